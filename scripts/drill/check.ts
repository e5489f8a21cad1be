// Engram's own checks of a drill, for `drill.checks` in the config: the notification, the site, the probes and the dashboards.
import type { DrillCheck } from '../../runner/index.ts';
import { judgeRecording, notificationProblems } from './judge.ts';
import { openLink } from './links.ts';
import { readRecording } from './recording.ts';

export const check: DrillCheck = async (drill) => {
  const { alert, folder, report, times, first } = drill;
  const { servedMs, problems } = judgeRecording(await readRecording(folder, alert, times), times);
  const { path, isFilled } = await openLink(first.link ?? '');
  const page = report.file.replace(/^content|\.md$/g, '');
  return {
    servedMs,
    isBackfilled: report.facts?.['BACKFILL'] === 'true',
    problems: [
      ...notificationProblems(drill),
      ...problems,
      ...(path.endsWith(`${page}/`) ? [] : [`in a browser, its link leads to ${path}`]),
      ...(isFilled ? [] : ['its link fills in no value']),
    ],
  };
};
