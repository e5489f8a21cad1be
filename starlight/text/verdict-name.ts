// Verdicts in the reader's language. Their English names stay in attributes, for styles.
import type { shortVerdict } from '../data/verdict.ts';
import { testLabels } from '../labels/tests.ts';
import { useLabels, type Wording } from '../labels/translate.ts';

const keys = {
  passed: 'passed',
  failed: 'failed',
  'could not judge': 'error',
  skipped: 'skipped',
  'never run': 'never',
  'changed since': 'changed',
} as const;

export function nameVerdict(word: ReturnType<typeof shortVerdict>, wording: Wording): string {
  return useLabels(testLabels, wording)(`verdict.${keys[word]}`);
}
