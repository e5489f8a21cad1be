// The copies that starlight-versions makes of all pages.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { assert, expect, test } from 'vitest';
import { readLayout, SiteMap } from '../../runner/index.ts';
import { scratchFolder } from '../support/scratch.ts';
import { docs, queue } from './support/guest-project.ts';

test('an alert leads to the current page, and not to an archived one', async () => {
  const root = await scratchFolder();
  const files = {
    [`${docs}/queue.md`]: queue,
    [`${docs}/1.0/queue.md`]: queue,
    'src/content/versions/1.0.json': '{}',
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const layout = readLayout({ site: { folder: docs } }, root);
  assert(layout);
  expect(new SiteMap(layout).findPage('/operations/runbooks/queue-long/')).toBe(
    join(root, docs, 'queue.md'),
  );
});
