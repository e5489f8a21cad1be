// The page that the guide's tests lead through, and the program on its screen.
import { readdirSync } from 'node:fs';
import { join, parse } from 'node:path';
import { openJournal } from '../../../../runner/incident/live/journal/file.ts';
import type { Entry } from '../../../../runner/incident/log/entries.ts';
import type { Journal } from '../../../../runner/incident/log/journal.ts';
import { openScreen, type Screen } from '../../../support/screen.ts';
import { cliEnvironment, main, node, page } from '../../cli/run-cli.ts';

export const diskPage = `---
title: Replace a full disk
runbook:
  risk: medium
  duration: 15m
  prerequisites:
    - Shell access to an operator host, with the right to mount and unmount file systems
    - A spare disk
  rollback: Start the node again with its old data directory.
---

## When to use

The alert **DiskFull** fired. See [the manual](https://example.org/disks) and run \`df -h\`.

| Usage | Urgency |
| --- | --- |
| above 90 % | today |
| above 99 % | at once: writes fail |

## Steps

### 1. Find the node

\`\`\`bash name=find-node
cat alert
\`\`\`

\`\`\`text expect
<NODE word> is full
\`\`\`

### 2. Stop it

\`\`\`bash name=stop-node risk=mutating
echo "$NODE" >stopped
\`\`\`

### 3. Wipe its old disk

The new disk must be mounted.

\`\`\`bash name=wipe-disk risk=destructive
test -e mounted && touch wiped
\`\`\`

**Failure mode:** the new disk is not mounted. Mount it, see that \`mounted\` is there, and try again.

## Verification

\`\`\`bash name=verify
echo "$NODE has a new disk"
\`\`\`

\`\`\`text expect
<$NODE> has a new disk
\`\`\`

## Troubleshooting

| Symptom | Cause | Resolution |
| --- | --- | --- |
| Still full | A process keeps a deleted file open | Restart it; see \`lsof +L1\` |

## Success metrics

- The disk is below 80 %.
`;

export const diskFiles = {
  'disk.md': diskPage,
  alert: 'node-7 is full\n',
  'runbook.config.mjs': `export const config = {
  template: [], local: true,
  targets: { prod: { policy: 'production' } },
};
`,
};

/** A read-only step that takes as long as `code` says, and a change below it. */
export function slowPage(code: string): string {
  return page(
    `## Steps\n\n\`\`\`bash name=set-up\necho node-3\n\`\`\`\n\n\`\`\`text expect\n<NODE word>\n\`\`\`\n\n\`\`\`bash name=wait\n${code}\n\`\`\`\n\n\`\`\`bash name=change risk=mutating\ntouch "changed-$NODE"\n\`\`\`\n`,
  );
}

export interface GuideOptions {
  readonly columns?: number;
  readonly rows?: number;
  readonly env?: Readonly<Record<string, string>>;
}

export function openGuide(
  cwd: string,
  args: readonly string[],
  { env = {}, columns = 120, rows = 24 }: GuideOptions = {},
): Screen {
  return openScreen([node, main, 'guide', ...args], {
    cwd,
    env: { ...cliEnvironment, USER: 'alice', NO_COLOR: '1', ...env },
    columns,
    rows,
  });
}

/** What differs from run to run, put out of the way. */
export function steady(text: string): string {
  return text
    .replaceAll(/\d+(?:\.\d)? (?:ms|s)\b/g, '0 ms')
    .replaceAll(/(?<= at )\d{4}-[\d-]+T[\d:]+Z/g, '2026-01-05T03:12:05Z')
    .replaceAll(/(?<=--close )\w+/g, '3f9c0a71d2b8')
    .replaceAll(/\d{8}T\d{6}Z/g, '20260105T031205Z');
}

/** Returns the first one. A second run in the same second gets `-2`, which would sort before the extension. */
export function journalPath(cwd: string): string {
  const names = readdirSync(join(cwd, '.runbook/journal'));
  const [name = 'none'] = names.toSorted((one, other) =>
    parse(one).name < parse(other).name ? -1 : 1,
  );
  return join('.runbook/journal', name);
}

export function readJournal(cwd: string, path = journalPath(cwd)): Journal {
  return openJournal(path, cwd);
}

/** One short line an entry. */
export function storyOf({ start, entries }: Journal): readonly string[] {
  return [`started by ${start.witness.who} on ${start.target}`, ...entries.map(describeEntry)];
}

function describeEntry(entry: Entry): string {
  switch (entry.kind) {
    case 'value':
      return `${entry.name}=${entry.value} ${entry.source}`;
    case 'copy':
      return `run ${entry.step}`;
    case 'jump':
      return `jump ${entry.step}`;
    case 'result': {
      const captured = Object.entries(entry.captured ?? {}).map((pair) => `, ${pair.join('=')}`);
      const { step, outcome, reason } = entry;
      const what = outcome === 'skip' ? `skip ${step}` : `${step} ${outcome}`;
      return `${what}${reason ? `: ${reason}` : ''}${captured.join('')}`;
    }
    case 'close':
      return `ended ${entry.how}${entry.step ? ` at ${entry.step}` : ''}`;
    default:
      return entry.kind;
  }
}
