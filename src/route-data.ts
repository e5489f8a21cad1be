// Adds to the head of each page what the site's own look needs.
import { defineRouteMiddleware } from '@astrojs/starlight/route-data';
import mono from '@fontsource-variable/atkinson-hyperlegible-mono/files/atkinson-hyperlegible-mono-latin-wght-normal.woff2?url';
import text from '@fontsource-variable/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-wght-normal.woff2?url';
import homeStyles from './home.css?url';

export const onRequest = defineRouteMiddleware(({ locals }) => {
  const { head, id } = locals.starlightRoute;
  // The fonts come with the page, so that the first page of a visit looks like the later ones.
  for (const href of [text, mono])
    head.push({
      tag: 'link',
      attrs: { rel: 'preload', as: 'font', type: 'font/woff2', crossorigin: true, href },
    });
  if (id === '') head.push({ tag: 'link', attrs: { rel: 'stylesheet', href: homeStyles } });
});
