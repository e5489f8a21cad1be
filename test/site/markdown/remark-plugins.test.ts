// The plugin replaces Astro's default processor, so a site must learn what its pages would lose by that.
import { unified } from '@astrojs/markdown-remark';
import type { AstroConfig } from 'astro';
import { expect, test } from 'vitest';
import { addRemarkPlugins } from '../../../starlight/markdown/remark-plugins.ts';

type Arguments = Parameters<typeof addRemarkPlugins>;

async function switchProcessor(processor: object) {
  const markdown = { processor } as AstroConfig['markdown'];
  await addRemarkPlugins(markdown, {} as Arguments[1], {} as Arguments[2]);
  return markdown.processor;
}

const withFeatures = (features: object) => ({
  name: 'satteri',
  options: { mdastPlugins: [], hastPlugins: [], features },
});

test.each([
  [{ headingAttributes: true, definitionList: true }, '`headingAttributes`, `definitionList`.'],
  [{ directive: true, math: { singleDollarTextMath: false } }, ': `math`.'],
  [{ gfm: false }, ': `gfm`.'],
])('the build names what it cannot keep of %j', async (features, names) => {
  await expect(switchProcessor(withFeatures(features))).rejects.toThrow(names);
});

test.each([{}, { directive: true, gfm: true, math: false, smartPunctuation: true }])(
  'a site with the features %j loses nothing',
  async (features) => {
    expect(await switchProcessor(withFeatures(features))).toMatchObject({ name: 'unified' });
  },
);

test('a site that has chosen remark keeps its processor and its plugins', async () => {
  const own = () => undefined;
  const processor = unified({ remarkPlugins: [own] });
  expect(await switchProcessor(processor)).toBe(processor);
  expect(processor.options.remarkPlugins[0]).toBe(own);
});
