// `check` calls an image broken exactly if Astro cannot read its size.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { imageMetadata } from 'astro/assets/utils';
import { expect, test } from 'vitest';
import { findImageProblem } from '../../../runner/project/site/images.ts';

const readAsset = (name: string) => readFileSync(join(import.meta.dirname, '../../../src', name));
const long = 'x'.repeat(1000);

test.each(
  Object.entries({
    'a PNG': readAsset('assets/screenshots/incident.png'),
    'a WebP': readAsset('assets/healthy-panels.webp'),
    'a drawing': readAsset('drawings/failover.svg'),
    'an SVG with a size': '<?xml version="1.0"?>\n<svg width="4px" height="3px"></svg>',
    'an SVG with a relative size': '<svg width="100%" height="100%"></svg>',
    'an SVG with its source': `<svg viewBox="0 0 4 3" content="${long}"></svg>`,
    'an SVG below a long comment': `<!-- ${long} --><svg viewBox="0 0 4 3"></svg>`,
    'a pointer of Git LFS': 'version https://git-lfs.github.com/spec/v1\nsize 12\n',
    'a page of an error': '<html>Not found</html>',
    'an empty file': '',
  }),
)('%s is judged as Astro judges it', async (_, content) => {
  const bytes = Buffer.from(content);
  const isRead = await imageMetadata(bytes).then(
    () => true,
    () => false,
  );
  expect(findImageProblem(bytes) === undefined).toBe(isRead);
});
