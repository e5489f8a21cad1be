// Chooses the checks, test files and scenarios that a command line asks for.
import { pageChecks } from './checks.ts';
import { isExhaustive, listWholeQuickFiles, matchesFilters } from './files.ts';
import type { Options } from './options.ts';
import { fullParts, type Part, partsOfCheck, quickParts } from './parts.ts';

export interface Choice {
  readonly part: Part;
  readonly ids: readonly string[];
}

/** Returns the parts that have something to run, in their order. */
export async function choose(options: Options): Promise<readonly Choice[]> {
  const isFull = options.size === 'full';
  const parts = { quick: quickParts, check: partsOfCheck, full: fullParts }[options.size];
  const choices: Choice[] = [];
  for (const part of parts) {
    const ids = await (isFull ? chooseForFull(part, options) : chooseForCheck(part, options));
    if (ids.length > 0) choices.push({ part, ids });
  }
  return choices;
}

async function chooseForFull(part: Part, options: Options): Promise<readonly string[]> {
  const { parts, filters, shard } = options;
  if (parts !== undefined && !parts.includes(part.name)) return [];
  if (parts === undefined && part.isByName && filters.length > 0) return [];
  const ids = (await part.list()).filter((id) => matchesFilters(id, filters));
  return ids.filter((_, at) => at % shard.of === shard.index - 1);
}

async function chooseForCheck(part: Part, options: Options): Promise<readonly string[]> {
  const { parts, filters } = options;
  if (filters.length > 0) return await chooseByFilters(part, filters);
  if (parts !== undefined && !parts.includes(part.name)) return [];
  const done = options.skipsQuick ? await listWholeQuickFiles() : [];
  return (await listForCheck(part)).filter((id) => !done.includes(id));
}

async function chooseByFilters(part: Part, filters: readonly string[]): Promise<readonly string[]> {
  if (part.name === 'checks') return filters.includes('pages') ? pageChecks : [];
  const paths = filters.filter((filter) => filter !== 'pages');
  if (paths.length === 0) return [];
  return (await listForCheck(part)).filter((file) => matchesFilters(file, paths));
}

async function listForCheck(part: Part): Promise<readonly string[]> {
  return (await part.list()).filter((id) => part.isByName || !isExhaustive(id));
}
