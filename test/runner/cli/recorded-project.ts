// A small project in git whose scenarios have all been run and recorded, for the tests of `judge` and `--changed`.
import { chmod, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { runCli } from './run-cli.ts';

export const fence = (info: string, code: string) => `\`\`\`${info}\n${code}\n\`\`\`\n\n`;

const facts = 'risk: low, duration: 1m, prerequisites: [], rollback: None.';

const alertPage = `---
title: Node down
runbook: { ${facts}, alerts: [NodeDown] }
---

## Steps

${fence('bash name=diagnose risk=read-only', 'tool doctor')}| If it reports | Then |
| --- | --- |
| \`stopped <NODE word>\` | [Start it](#start-it) |
| \`off <NODE word>\` | [Switch it on](#switch-it-on) |
| \`healthy\` | Continue with [Verification](#verification) |
| another known cause | Continue with [its fix](findings.md) |
| anything else | Stop: call the owner |

### Start it

${fence('bash name=start risk=mutating', 'tool start "$NODE"')}${fence('text expect', '<$NODE> started')}${fence('bash undo', 'echo "stopped $NODE" > state')}### Switch it on

${fence('text name=power by=hand', 'Press the power button of $NODE.')}## Verification

${fence('bash name=verify risk=read-only', 'tool status')}${fence('text expect', 'all is well')}`;

const findings = `---
title: Findings
runbook: { ${facts} }
---

## Steps

${fence('bash name=diagnose risk=read-only', 'tool doctor')}| If it reports | Then |
| --- | --- |
| \`stopped <NODE word>\` | [Start it](down.md#start-it) |
| \`full\` | [Prune](#prune) |
| anything else | Stop: call the owner |

### Prune

${fence('bash name=prune risk=mutating', 'tool backup prune')}${fence('text expect', 'pruned <integer>')}`;

const tool = `#!/bin/sh
echo "$*" >> "$(dirname "$0")/../calls.log"
case $1 in
  doctor) cat state ;;
  start) echo healthy > state; echo "$2 started" ;;
  backup) echo healthy > state; echo pruned 3 ;;
  status) echo all is well ;;
esac
`;

function scenario(state: string, keys = '', more = ''): string {
  const outcome = fence('bash risk=read-only', 'cat state') + fence('text expect', 'healthy');
  return `---\ntitle: It is ${state}\nscenario: { alert: NodeDown${keys} }\n---\n\n## Cause\n\n${fence('bash risk=mutating', `echo ${state} > state`)}${more}## Outcome\n\n${outcome}`;
}

const config = {
  template: [],
  local: true,
  path: ['bin'],
  folder: 'new',
  pages: ['docs'],
  record: 'runbook-record.json',
  recordOutput: true,
  inputs: {
    files: ['bin', 'src'],
    commands: {
      'tool backup': ['src/backup'],
      'tool start': ['src/start.c'],
      'tool doctor': ['src/doctor.c'],
      'tool status': ['src/doctor.c'],
    },
  },
};

const byHand = `## By hand\n\n${fence('bash risk=mutating', 'echo healthy > state')}`;

export async function recordedProject() {
  const folder = await scratchFolder({
    'runbook.config.mjs': `export const config = ${JSON.stringify(config)};`,
    'bin/tool': tool,
    ...Object.fromEntries(
      ['backup/prune', 'start', 'doctor', 'shared'].map((name) => [`src/${name}.c`, '']),
    ),
    'README.txt': '',
    '.gitignore': '*.log',
    'docs/down.md': alertPage,
    'docs/findings.md': findings,
    'docs/_scenarios/stopped-a.md': scenario('stopped db-a'),
    'docs/_scenarios/stopped-b.md': scenario('stopped db-b'),
    'docs/_scenarios/full.md': scenario('full'),
    'docs/_scenarios/off.md': scenario('off db-c', ', asked: [power, db-c]', byHand),
  });
  await chmod(join(folder, 'bin/tool'), 0o755);
  const runbook = (words: string) => runCli(folder, words.split(' '));
  const git = (...words: string[]) =>
    execa('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...words], {
      cwd: folder,
    });
  const commit = async () => {
    await git('add', '--all');
    await git('commit', '--quiet', '--message', 'A change');
  };
  for (const words of ['run docs --prove undo', 'record']) {
    const { exitCode, stdout, stderr } = await runbook(words);
    expect(exitCode, stdout + stderr).toBe(0);
  }
  // As in a colleague's clone, only the committed record is there.
  await rm(join(folder, '.runbook'), { recursive: true });
  await git('init', '--quiet');
  await commit();
  return {
    folder,
    runbook,
    commit,
    /** Replaces the first occurrence, which must exist. Without `from`, it appends. */
    async edit(file: string, from = '', to = '// changed') {
      const text = await readFile(join(folder, file), 'utf8');
      expect(text).toContain(from);
      await writeFile(join(folder, file), from === '' ? text + to : text.replace(from, () => to));
    },
  };
}
