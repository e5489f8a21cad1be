// Verdicts in the reader's language. Their English names stay in attributes, for styles.
import type { PageVerdict } from '../data/page-summary.ts';
import { testLabels } from '../labels/tests.ts';
import { useLabels, type Wording } from '../labels/translate.ts';

const keys = {
  passed: 'passed',
  failed: 'failed',
  'could not judge': 'error',
  'never run': 'never',
  outdated: 'outdated',
  'partly tested': 'partly',
} as const;

export function nameVerdict(word: PageVerdict, wording: Wording): string {
  return useLabels(testLabels, wording)(`verdict.${keys[word]}`);
}
