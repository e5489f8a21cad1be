// The link that doctor prints leads where a run would go with the same output.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createFinding, type readDetails } from '../../host/index.ts';
import { docsPath } from '../../ops/cli/docs.ts';
import { type Code, codes, findingCodes } from '../../ops/commands/doctor/codes.ts';
import type { Finding } from '../../ops/commands/doctor/findings/finding.ts';
import { reportOf, reportText } from '../../ops/commands/doctor/report.ts';
import { runbookUrlPath } from '../../runner/index.ts';
import { judgePasted } from '../../runner/judge/judge-pasted.ts';
import { findingsPage } from '../../scripts/generate/findings-page.ts';
import { healthy } from '../ops/doctor/facts.ts';
import { publishedRunbooks } from '../site/support/project.ts';

const pages = publishedRunbooks();
const table = pages.find(({ url }) => url.endsWith('/fix-a-finding/'));
const [diagnose] = table?.runbook.sections.flatMap(({ steps }) => steps) ?? [];
if (diagnose === undefined) throw new Error('The page with the table of fixes has no step');

type Given = Partial<Finding> & {
  readonly code: Code;
  readonly details?: ReturnType<typeof readDetails>;
};

function printFinding(given: Given): { readonly text: string; readonly link: URL } {
  const { code, severity = 'critical', ...content } = given;
  const found = createFinding(
    code,
    severity,
    { id: 'db-b' },
    { evidence: [], command: 'true', ...content },
  );
  const text = reportText(reportOf(healthy(['db-a', 'db-b', 'db-c']), [found]));
  return { text, link: new URL(/Fix: (.*)/.exec(text)?.[1] ?? '') };
}

function resolvePage({ pathname }: URL): string {
  const path = pathname.slice(docsPath.length);
  const page = pages.find(({ runbook }) =>
    runbook.runbook?.aliases.some((alias) => runbookUrlPath(alias) === path),
  );
  return page?.url ?? path;
}

test.for<Given>([
  ...findingCodes.map((code) => ({ code })),
  { code: 'service-crashing', object: { kind: 'directive', name: 'WatchdogSec' } },
  { code: 'service-crashing', object: { kind: 'signal', name: 'KILL' } },
  { code: 'service-crashing', severity: 'warning' },
  { code: 'config-differs', object: { kind: 'key', name: 'consolidation.interval' } },
  { code: 'config-differs', object: { kind: 'key', name: 'log.level' } },
  ...[400, 404, 503].map(
    (status): Given => ({
      code: 'probe-failing',
      evidence: [`A probe gets status ${status}`],
      details: { status },
    }),
  ),
])('$code links to the steps of its row, with the values that the row captures', async (given) => {
  const { text, link } = printFinding(given);
  const verdict = await judgePasted(diagnose, text, {});
  const row = diagnose.decision?.rows[verdict.row ?? -1];
  // A finding without a fix leads to its explanation. Without a known cause, there is only the method.
  const hasNoCause = ['cause-unknown', 'service-crashing'].includes(given.code);
  const wanted =
    row?.action === 'stop' || (row?.when.kind === 'anything' && !hasNoCause)
      ? ['/reference/doctor/', given.code]
      : [row?.link?.page || table?.url, row?.link?.anchor ?? ''];
  expect([resolvePage(link), link.hash.slice(1)]).toEqual(wanted);
  expect(Object.fromEntries(link.searchParams)).toMatchObject(verdict.captured);
  expect(codes.filter((code) => text.includes(code))).toEqual([given.code]);
});

test('the link for an unknown cause names the alerts that are firing', () => {
  const alerts = ['EngramClockSkew', 'EngramSnapshotStale'];
  const { link } = printFinding({ code: 'cause-unknown', details: { alerts } });
  expect(link.searchParams.get('ALERT')).toBe('EngramClockSkew,EngramSnapshotStale');
});

test('the link for a pod opens its fix, on the page for pods', () => {
  const { link } = printFinding({ code: 'pod-silent' });
  expect(link.href).toMatch(/\/fix-a-pod\/\?NODE=db-b#replace-the-pod$/);
});

test('the reference links each code to the fix of its row: run `npm run reference`', async () => {
  const { path, text } = await findingsPage();
  expect(text).toMatch(/^### service-stopped\n\n.*\n\n\*\*Fix:\*\* .*#start-the-service\)$/m);
  expect(readFileSync(path, 'utf8')).toBe(text);
});
