// The sentence with which `npm start` says what its runs have shown, and what they have not. The function is pure.
import type { RunReport } from '../../runner/index.ts';

export function summarizeRuns({ runbooks }: Pick<RunReport, 'runbooks'>): string {
  const passed = runbooks.filter(({ outcome }) => outcome === 'pass').length;
  const reused = runbooks.filter((runbook) => runbook.reused !== undefined).length;
  const result = `${passed} of ${runbooks.length} runbooks did their job on a test cluster`;
  const earlier = reused > 0 ? ` (${reused} in an earlier run, and unchanged since)` : '';
  const steps = runbooks.flatMap((runbook) => runbook.steps);
  const gaps = new Intl.ListFormat('en').format([
    'their other cases',
    ...(steps.some(({ byHand, later }) => byHand || later)
      ? ['the steps that a person does by hand']
      : []),
    ...(steps.some(({ unchecked }) => unchecked) ? ['some checks for lost data'] : []),
  ]);
  return `${result}${earlier}; ${gaps} were left out.`;
}
