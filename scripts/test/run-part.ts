// Runs what was chosen of one part, once.
import type { Choice } from './choose.ts';
import { addCounts, type Count, countFailure } from './count.ts';
import type { Options } from './options.ts';
import { showStage } from './progress.ts';

export const logFolder = '.cache/test';

export async function runPart(
  { part, ids }: Choice,
  { size, seed }: Pick<Options, 'size' | 'seed'>,
): Promise<Count> {
  const log = `${logFolder}/${part.name}.log`;
  const results = new Map<string, Count>();
  const count = await showStage(part.title ?? part.name, ids.length, async (show) => {
    const onResult = (id: string, result: Count): void => {
      if (!ids.includes(id)) return;
      // A part may report a result at once, and again with its details.
      if (!results.has(id)) show(id, result);
      results.set(id, result);
    };
    const total = await part.run(ids, { size, seed, log, onResult });
    const silent = ids.filter((id) => !results.has(id));
    if (total.failed > 0 || silent.length === 0) return total;
    return addCounts([total, countFailure('No result was reported for:', silent.join('\n'))]);
  });
  if (count.failed === 0) return count;

  const hints = [`  log: ${log}`];
  if (size === 'full') {
    const failed = ids.filter((id) => results.get(id)?.failed).map((id) => `'${id}'`);
    const words = ['--part', part.name, '--seed', seed, ...failed];
    hints.push(`  repeat: npm run test:full -- ${words.join(' ')}`);
  }
  return { ...count, failures: [...count.failures, ...hints] };
}
