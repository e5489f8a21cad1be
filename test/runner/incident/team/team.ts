// Three people with a checkout each, who share one target. Their programs run in this process, and their shells are real.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { inThisProcess } from '../../../promises/one-rule/programs.ts';
import { Person } from '../../../promises/one-rule/terminal-ways.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { page, readIfThere, runCli } from '../../cli/run-cli.ts';
import { journalPath } from '../guide/guide-page.ts';

export type Name = 'alice' | 'bob' | 'carol';

interface Setting {
  readonly facts?: string;
  readonly target?: object;
  readonly config?: object;
}

export const live = ['a.md', '--target', 'live'];

/** Steps find the file `$EFFECTS`, which all three share. */
export async function openTeam(body: string, { facts, target, config }: Setting = {}) {
  const [locks, system] = [await scratchFolder(), await scratchFolder()];
  const env = { RUNBOOK_LOCKS: locks, EFFECTS: join(system, 'effects') };
  const targets = { live: { shell: 'env', policy: 'open', env, ...target } };
  const files = {
    'a.md': page(body, facts),
    'runbook.config.mjs': `export const config = ${JSON.stringify({ template: [], rules: { 'check/unverified-change': 'off' }, targets, ...config })};`,
  };
  const folders = {
    alice: await scratchFolder(files),
    bob: await scratchFolder(files),
    carol: await scratchFolder(files),
  };
  /** Starts a command, and types each line at a prompt. Resolves at the next prompt, or at the end. */
  const start = async (who: Name, args: readonly string[], ...lines: readonly string[]) => {
    const person = new Person(inThisProcess.start(folders[who], args, who));
    onTestFinished(() => person.program.pressCtrlC());
    await person.wait();
    for (const line of lines) await person.type(line);
    return person;
  };
  /** Resolves to the whole screen. */
  const use = async (who: Name, args: readonly string[], ...lines: readonly string[]) =>
    (await start(who, args, ...lines)).program.screen();
  const listShared = (prefix = '') => readdirSync(locks).filter((name) => name.startsWith(prefix));
  return {
    folders,
    locks,
    start,
    use,
    listShared,
    readShared: () =>
      listShared()
        .map((name) => name + readFileSync(join(locks, name), 'utf8'))
        .join('\n'),
    effectsFile: env.EFFECTS,
    effects: () => readIfThere(env.EFFECTS)?.trimEnd().split('\n') ?? [],
    postMortem: async (who: Name) =>
      (await runCli(folders[who], ['journal', journalPath(folders[who])])).stdout,
  };
}

/** Returns the arguments of the command that hands over. */
export function findHandOver(screen: string): readonly string[] {
  return /^ {4}runbook (guide live\.[\da-f]{32}.*)$/m.exec(screen)?.[1]?.split(' ') ?? [];
}
