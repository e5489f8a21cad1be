// Pages on which a wrong guess about state would do harm. A change only appends a line to the file `effects`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readProcess } from '../../../../runner/shell/process-table.ts';
import { waitUntil } from '../../../../scripts/processes/wait-until.ts';
import { page, readIfThere } from '../../cli/run-cli.ts';

export function step(attributes: string, code: string, expected?: string): string {
  const sample = expected === undefined ? '' : `\`\`\`text expect\n${expected}\n\`\`\`\n\n`;
  return `\`\`\`bash name=${attributes}\n${code}\n\`\`\`\n\n${sample}`;
}

export function change(words: string, name = 'change'): string {
  return step(`${name} risk=mutating`, `echo "${words}" >>effects`);
}

export const findVictim = step('find risk=read-only', 'echo tenant-$((40+2))', '<VICTIM word>');
export const nodeParameter =
  '  parameters:\n    NODE: { description: The node., example: node-1, label: instance }\n';
/** Leaves state of each kind in a shell whose process is named in `shell.pid`. */
export const enter = step(
  'enter',
  'echo $$ >shell.pid; mkdir -p cache; cd cache\nread -r COLOUR <<<red; export ZONE=$((1+1))\nnote() { echo "$* in $(basename "$PWD")" >>../effects; }',
);

const config = `export const config = {
  template: [], local: true,
  secrets: ['TOKEN'],
  targets: {
    prod: { shell: 'env', policy: 'production' },
    staging: { policy: 'open', shell: process.env.STAGING ?? 'env' },
    careful: { policy: { unclassed: 'confirm', mutating: 'confirm', destructive: 'refuse' } },
  },
};
`;

/** The files of a folder with the page `docs/page.md`. */
export function livePage(steps: readonly string[], facts = ''): Record<string, string> {
  return {
    'docs/page.md': page(`## Steps\n\n${steps.join('')}`, facts),
    'runbook.config.mjs': config,
  };
}

export function effectsIn(folder: string): string | undefined {
  return readIfThere(join(folder, 'effects'));
}

export function shellOf(folder: string): number {
  return Number(readFileSync(join(folder, 'shell.pid'), 'utf8'));
}

export async function untilGone(pid: number): Promise<void> {
  await waitUntil(() => (readProcess(pid)?.state ?? 'Z') === 'Z', 30_000, `the end of ${pid}`);
}

/** As when a connection drops while somebody reads. */
export async function killShell(folder: string): Promise<void> {
  process.kill(shellOf(folder), 'SIGKILL');
  await untilGone(shellOf(folder));
}
