// The transcript on the page about `runbook guide` is what the program shows.
import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';
import { openGuide, steady } from './guide-page.ts';

const file = resolve(import.meta.dirname, '../../../../content/guides/step-through.md');
const prompt = 'q quit ›';

const runbook = `---
title: A disk is full
runbook:
  risk: medium
  duration: 15m
  prerequisites: [Shell access to the operator host]
  rollback: Start the node again with its old data directory.
---

## Steps

### 1. Find the node

The alert names it.

\`\`\`bash name=find-node risk=read-only
cat alert
\`\`\`

\`\`\`text expect
<NODE word> is full
\`\`\`

### 2. Wipe its old disk

The new disk must be mounted.

\`\`\`bash name=wipe-disk risk=destructive
test -e mounted && touch wiped
\`\`\`

**Failure mode:** the new disk is not mounted. Mount it, and try again.

## Verification

\`\`\`bash name=verify risk=read-only
echo "$NODE has a new disk"
\`\`\`

\`\`\`text expect
<$NODE> has a new disk
\`\`\`
`;

test('the transcript of the guide page is a real one', async () => {
  const text = readFileSync(file, 'utf8');
  const transcript = /^```text transcript\n(?<lines>.*?)^```$/ms.exec(text)?.groups?.['lines'];
  const folder = await scratchFolder({
    'disk-full.md': runbook,
    alert: 'node-7 is full\n',
    'runbook.config.mjs': 'export const config = { template: [], local: true };\n',
  });
  const screen = openGuide(folder, ['disk-full.md'], { columns: 80 });
  await screen.waitFor(prompt);
  screen.answer('');
  await screen.waitFor(prompt);
  screen.answer('wipe-disk');
  await screen.waitFor(prompt);
  await writeFile(join(folder, 'mounted'), '');
  screen.answer('r');
  await screen.waitFor(prompt);
  screen.answer('wipe-disk');
  await screen.waitFor(prompt);
  screen.answer('');
  await screen.exit();
  const shown = steady(screen.shown().replace(/\nexit \d+$/, '')).replaceAll(/\b0 ms/g, '12 ms');
  expect(`$ runbook guide disk-full.md\n${shown}\n`).toBe(transcript);
});
