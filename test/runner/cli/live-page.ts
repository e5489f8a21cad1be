// Pages whose steps note in the file `effects` that they ran, and targets to run them on.
import { join } from 'node:path';
import { scratchFolder } from '../../support/scratch.ts';
import { page, readIfThere, runCli } from './run-cli.ts';

export const fence = (info: string, code: string): string => `\`\`\`${info}\n${code}\n\`\`\`\n\n`;

export const effect = (name: string, attributes = 'risk=mutating'): string =>
  fence(`bash name=${name} ${attributes}`, `echo ${name} >>effects`);

export const check = (name: string, printed: string, expected = printed): string =>
  fence(`bash name=${name} risk=read-only`, `echo ${printed}`) + fence('text expect', expected);

/** What the steps write is no input of the next run. */
const written = 'effects\nstate\n*.state\nseen\n';

const config = `export const config = {
  template: [], local: true,
  rules: { 'check/sleep': 'off', 'check/unbounded-wait': 'off', 'check/unverified-change': 'off' },
  targets: {
    here: { policy: 'open' },
    there: { policy: 'open', shell: 'env' },
    plain: {},
    production: { policy: 'production' },
    half: { policy: { mutating: 'refuse' } },
    upside: { policy: { mutating: 'confirm', destructive: 'run' } },
    wary: { policy: { unclassed: 'confirm' } },
    strict: { policy: { unclassed: 'refuse', mutating: 'run' } },
  },
};
`;

export async function livePage(body: string, facts = '', others: Record<string, string> = {}) {
  const files = {
    'a.md': page(body, facts),
    'runbook.config.mjs': config,
    '.gitignore': written,
    ...others,
  };
  const folder = await scratchFolder(files);
  const effects = (): readonly string[] =>
    readIfThere(join(folder, 'effects'))?.trim().split('\n') ?? [];
  const runbook = async (words: string, env: Record<string, string> = {}) => ({
    ...(await runCli(folder, words.split(' '), env)),
    effects: effects(),
  });
  return { folder, runbook, effects, text: files['a.md'] };
}
