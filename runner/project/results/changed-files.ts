// Says what each changed file concerns: one command, one fixture or scenario, everything, or nothing.
import { existsSync } from 'node:fs';
import { normalize, relative, resolve } from 'node:path';
import { globSync } from 'glob';
import { UserError } from '../../errors.ts';
import type { Plan } from '../../model/plan.ts';
import { parseRunbook } from '../../parse/parse-runbook.ts';
import type { Concern } from '../../record/affected.ts';
import { digestSteps } from '../../record/digests.ts';
import { readPageBytes } from '../../site/page-bytes.ts';
import type { GitChanges } from '../../system/git-changes.ts';
import { loadCommandTable } from '../config/command-table.ts';
import type { LoadedConfig } from '../config/config.ts';

type Matches = (file: string) => boolean;

export interface Concerns {
  readonly concerns: readonly Concern[];
  /** Whether a stored verdict would notice each of those files, because `inputs.files` has it. */
  readonly mayReuse: boolean;
}

/** Edits of pages are not among them, because the record tells what those have changed. */
export async function listConcerns(
  changes: GitChanges,
  plans: readonly Plan[],
  { settings, cwd }: { readonly settings: LoadedConfig; readonly cwd: string },
): Promise<Concerns> {
  const { config, folder } = settings;
  const newestFirst = [...changes.ages].toSorted(([, one], [, other]) => one - other);
  const findNewest = (matches: Matches) =>
    newestFirst
      .filter(([file]) => matches(file))
      .slice(0, 1)
      .map(([file, age]) => ({ file, age }));
  const table = await loadCommandTable(config.inputs?.commands ?? {}, 'inputs.commands', folder);
  const commands = Object.keys(table);
  const owners = Object.entries(table).map(([command, patterns]) => ({
    command,
    matches: createMatcher(patterns, folder, `inputs.commands.${command}`),
  }));
  const isInput = createInputTest(settings);
  const isOwned = (file: string) => owners.some(({ matches }) => matches(file));
  const isShared = (file: string) => isInput(file) && !isOwned(file);
  const ofCommands = owners.flatMap(({ command, matches }) =>
    findNewest(matches).map((newest) => ({
      kind: 'command' as const,
      command,
      commands,
      ...newest,
    })),
  );
  const mayReuse =
    config.inputs?.files !== undefined &&
    newestFirst.every(([file]) => isInput(file) || !isOwned(file));
  const concerns = [
    ...findNewest(isShared).map((newest) => ({ kind: 'everything' as const, ...newest })),
    ...ofCommands,
    ...(await listEditedTests(
      changes,
      plans,
      (page) => relative(folder, resolve(cwd, page)),
      folder,
    )),
  ];
  return { concerns, mayReuse };
}

/** Without `inputs.files`, nobody has said what the runs depend on, so any file but a page or the record may matter. */
function createInputTest({ config, folder, file: configFile = '' }: LoadedConfig): Matches {
  const declared =
    config.inputs?.files && createMatcher(config.inputs.files, folder, 'inputs.files');
  const records = new Set(globSync(config.record ?? [], { cwd: folder }));
  return (file) => {
    if (records.has(file) || /\.(?:mdx?|markdown)$/i.test(file)) return false;
    const isOfTests = /(?:^|\/)_(?:fixtures|scenarios)\//.test(file);
    return isOfTests || file === relative(folder, configFile) || (declared?.(file) ?? true);
  };
}

function createMatcher(patterns: readonly string[], folder: string, key: string): Matches {
  const found = new Set(patterns.flatMap((pattern) => expand(pattern, folder, key)));
  // A deleted file matches no pattern any more. It counts if it lay where the pattern begins.
  const starts = patterns.flatMap(
    (pattern) => /^[^*?[{]*(?=[*?[{])/.exec(normalize(pattern)) ?? [],
  );
  return (file) => {
    const parts = file.split('/');
    if (found.has('') || parts.some((_, at) => found.has(parts.slice(0, at + 1).join('/'))))
      return true;
    return starts.some((start) => file.startsWith(start)) && !existsSync(resolve(folder, file));
  };
}

/** A misspelled path would keep its changes from ever being tested. */
function expand(pattern: string, folder: string, key: string): readonly string[] {
  const path = resolve(folder, pattern);
  const found = existsSync(path) ? [relative(folder, path)] : globSync(pattern, { cwd: folder });
  if (found.length > 0) return found;
  throw new UserError(
    `No file matches \`${pattern}\` of \`${key}\` in the config`,
    `paths are relative to \`${folder}\``,
  );
}

/** Returns the fixtures and scenarios in which more than prose has changed. */
async function listEditedTests(
  { ages, readBefore }: GitChanges,
  plans: readonly Plan[],
  locate: (page: string) => string,
  folder: string,
): Promise<readonly Concern[]> {
  const concerns: Concern[] = [];
  for (const kind of ['fixture', 'scenario'] as const) {
    for (const page of new Set(plans.flatMap((plan) => plan[kind]?.file ?? []))) {
      const file = locate(page);
      const age = ages.get(file);
      if (age === undefined) continue;
      const before = await readBefore(file);
      const now = readPageBytes(resolve(folder, file));
      if (before === undefined || outlineTest(file, before) !== outlineTest(file, now))
        concerns.push({ kind, page, file, age });
    }
  }
  return concerns;
}

function outlineTest(path: string, text: Uint8Array): string {
  const { runbook: page } = parseRunbook({ path, text });
  const parts = page.sections.map(({ title, steps }) => [title, steps.length]);
  return JSON.stringify([digestSteps(page), parts, page.fixture, page.scenario]);
}
