// Watches the nodes until the rule in `verdict.ts` is sure.
import { setTimeout as pause } from 'node:timers/promises';
import type { Target } from '../../client/targets.ts';
import { chooseSpaces, type Look, type Space, takeLook } from './look.ts';
import type { Symptom } from './symptom.ts';
import { judgeLooks, listGaps, type Question } from './verdict.ts';

export type Watched = {
  readonly looks: readonly Look[];
  readonly symptoms: readonly Symptom[];
  readonly gaps: readonly string[];
};

export const lookIntervalMs = 1_000;

export async function watchNodes(targets: readonly Target[], question: Question): Promise<Watched> {
  const needsReads = question.kinds.some((kind) => kind === 'serving' || kind === 'reads');
  const spaces = needsReads ? await chooseSpaces(targets) : [];
  const looks: Look[] = [];
  // Our reads count in the metrics, so a node that has served them gets only one in each look.
  const listSpaces = (id: string): readonly Space[] => {
    const hasServed = looks.at(-1)?.readings.find(({ node }) => node === id)?.misses.length === 0;
    return spaces?.filter((_, at) => !hasServed || at === looks.length % spaces.length) ?? [];
  };
  for (;;) {
    const look = await takeLook(targets, listSpaces);
    looks.push(look);
    const symptoms = judgeLooks(looks, question);
    if (symptoms !== undefined) {
      const gaps = [...listGaps(looks, question), ...(spaces ? [] : ['no node lists the spaces'])];
      return { looks, symptoms, gaps };
    }
    await pause(Math.max(0, 1_000 * look.at + lookIntervalMs - performance.now()) + 1);
  }
}
