import type { APIContext } from 'astro';

export function GET({ site, url }: APIContext): Response {
  const sitemap = new URL('sitemap-index.xml', new URL(url.pathname, site));
  return new Response(`User-agent: *\nAllow: /\n\nSitemap: ${sitemap}\n`);
}
