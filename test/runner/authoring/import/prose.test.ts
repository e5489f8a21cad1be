// What the original tool did not run is no step, and does not change the steps.
import { expect, test } from 'vitest';
import { convert } from '../../../../runner/authoring/import/convert.ts';
import { parseRunbook, planRun } from '../../../../runner/index.ts';

/** Those of a live run. */
function importCommands(file: string, source: string): readonly string[] {
  const { text = '' } = convert(file, Buffer.from(source));
  const { runbook, diagnostics } = parseRunbook({ path: 'page.md', text });
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  return planRun(runbook, undefined, { isLive: true })
    .phases.flatMap(({ kind, steps }) => (kind === 'steps' ? steps : []))
    .filter(({ skipReason, decision }) => skipReason === undefined && decision === undefined)
    .map(({ code }) => code.trim());
}

test.for([
  '```sh\ndropdb shop\n```',
  '~~~console\n$ dropdb shop\n~~~',
  '> ```bash\n> dropdb shop\n> ```',
  '1. ```bash\n   dropdb shop\n   ```',
  '```python run\ndrop()\n```',
  '```text expect\nother\n```',
  'Title\n~~~~~',
  '```',
  '<!-- unfinished',
  '## Setup',
  '## Teardown',
  'Rollback\n--------',
  '| If it reports | Then |\n| --- | --- |\n| anything else | Stop |',
])('the comment %j of a cram test stays prose', (prose) => {
  expect(importCommands('a.t', `  $ one\n\n${prose}\n\n  $ two\n`)).toEqual(['one', 'two']);
});

test('a cram command inside a fence runs, as in cram', () => {
  expect(importCommands('a.t', '```sh\n  $ one\n```\n\n  $ two\n')).toEqual(['one', 'two']);
});

const scrut = '```scrut\n$ one\n```\n\n';

test.for(['python run', 'text expect', 'text by=hand'])(
  '`%s` stays an example for scrut',
  (info) => {
    expect(importCommands('a.md', `${scrut}~~~${info}\ndrop\n~~~\n`)).toEqual(['one']);
  },
);

test('a block that is marked as skipped stays skipped', () => {
  expect(importCommands('a.md', '```sh skip="an example"\ndropdb shop\n```\n')).toEqual([]);
});

test.for(['- ```sh\n  dropdb shop\n  ```', '- Never:\n\n\t```sh\n\tdropdb shop\n\t```'])(
  'the block in the list %j stays an example for scrut',
  (block) => {
    expect(importCommands('a.md', scrut + block)).toEqual(['one']);
  },
);
