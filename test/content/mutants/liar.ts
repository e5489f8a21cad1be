// What a step printed is judged anew by each page that says something else of it.
import { readFile } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import type { AttemptedStep } from '../../../runner/run/after-step.ts';
import { mutantsOf } from './generate.ts';
import { type Fate, fateOf } from './judge.ts';

/** It lies about each step once, however many scenarios run it. */
export function createLiar() {
  const seen = new Set<string>();
  const fates: Record<Fate, number> = { refused: 0, failed: 0, survived: 0 };
  async function findSurvivors(tried: readonly AttemptedStep[]): Promise<readonly string[]> {
    const survivors: string[] = [];
    for (const step of tried) {
      const { file } = step.phase;
      const key = `${file}\0${step.step.id}`;
      if (seen.has(key)) continue;
      seen.add(key);
      const lines = (await readFile(file, 'utf8')).split('\n');
      for (const mutant of step.step.expectations.flatMap((each) => mutantsOf(lines, each))) {
        // Other scenarios are running in this process.
        await setImmediate();
        const fate = await fateOf(mutant, file, step);
        fates[fate] += 1;
        if (fate === 'survived')
          survivors.push(
            `${file}:${mutant.line} ${mutant.kind}: ${mutant.before} -> ${mutant.after}`,
          );
      }
    }
    return survivors;
  }
  return { fates, findSurvivors };
}
