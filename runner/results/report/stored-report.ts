// Reads a report that any release has stored, and returns it in today's shape.
import * as z from 'zod';
import { runReportSchema } from '../../model/schemas/report.ts';

const branchRun = z.looseObject({ file: z.string(), sha256: z.string(), branch: z.string() });
const anyReport = z.looseObject({
  runbooks: z.array(z.looseObject({})),
  environment: z.record(z.string(), z.unknown()).optional(),
});

export const storedReportSchema = z.preprocess(upgradeReport, runReportSchema);

function upgradeReport(value: unknown): unknown {
  const { data: report } = anyReport.safeParse(value);
  if (report === undefined) return value;
  // The first reports named one kind of hosts for all their runs.
  const hosts = report.environment?.['fixture.ISOLATION'];
  const isForAll = hosts !== undefined && report.runbooks.every((run) => !('facts' in run));
  const shared = isForAll ? { facts: { ISOLATION: hosts } } : {};
  return { ...report, runbooks: report.runbooks.map((run) => upgradeRun({ ...shared, ...run })) };
}

/** The run of a branch becomes that of a scenario. It keeps its outcome, and is never taken for the page's own run. */
function upgradeRun(value: unknown): unknown {
  const { data } = branchRun.safeParse(value);
  if (data === undefined) return value;
  const { branch, ...run } = data;
  const file = `${run.file}#${branch}`;
  return {
    ...run,
    scenario: { file, title: `branch ${branch}`, sha256: run.sha256, ends: 'mended' },
  };
}
