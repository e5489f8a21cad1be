// What the line below a runbook's title says about its tests. test-summary.ts has the full account. A pure function.
import { findDatingRun, isEditedSince, type PageSummary } from '../data/page-summary.ts';
import { testLabels } from '../labels/tests.ts';
import { useLabels } from '../labels/translate.ts';
import { dayInWords } from './date.ts';
import { hasUntestedEdit, nameSystem, type Setting } from './test-summary.ts';

const verdictLabels = {
  passed: 'line.passed',
  failed: 'line.failed',
  'could not judge': 'line.error',
  outdated: 'line.outdated',
  'partly tested': 'line.partly',
  'never run': 'line.never',
} as const;

export function describeTestLine(
  summary: PageSummary,
  setting: Setting,
): Record<'verdict' | 'details', string> {
  const t = useLabels(testLabels, setting.wording);
  const { verdict, tests } = summary;
  const name = t(verdictLabels[verdict]);
  const run = findDatingRun(summary);
  if (run === undefined) return { verdict: name, details: '' };
  const { commit, inputs } = run;
  const release = inputs?.project.runner;
  const day = dayInWords(run.startedAt, setting.wording);
  const system = setting.system ?? nameSystem(tests, setting);
  let details = t('line.details', { day, system });
  if (release !== undefined) details = t('line.release', { day, release, system });
  else if (commit !== undefined) details = t('line.commit', { day, commit, system });
  const isEdited = isEditedSince(summary) || hasUntestedEdit(summary);
  return { verdict: name, details: isEdited ? t('line.edited', { details }) : details };
}
