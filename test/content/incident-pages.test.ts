// A page is read at night, on a cluster with other names and another cause than in any test.
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { findingCodes } from '../../ops/commands/doctor/codes.ts';
import { config } from '../../runbook.config.ts';
import { readAlertRules } from '../../runner/index.ts';
import { project, publishedRunbooks } from '../site/support/project.ts';

const pages = publishedRunbooks()
  .filter(({ url }) => url.startsWith('/operations/'))
  .map(({ runbook }) => ({ runbook, text: readFileSync(join(project, runbook.file), 'utf8') }));

test('no page has a fixture of its own, or names a node or a space of a test', () => {
  const wrong = pages.filter(
    ({ runbook, text }) =>
      runbook.runbook?.fixture !== undefined || /\bnode-\d|\borders\b/.test(text),
  );
  expect(pages.length).toBeGreaterThan(30);
  expect(wrong.map(({ runbook }) => runbook.file)).toEqual([]);
});

test('the page of an alert begins with a step that changes nothing, and says what it prints', () => {
  const firsts = pages
    .filter(({ runbook }) => (runbook.runbook?.alerts ?? []).length > 0)
    .map(
      ({ runbook }) => [runbook.file, runbook.sections.flatMap(({ steps }) => steps)[0]] as const,
    );
  expect(firsts.length).toBeGreaterThan(15);
  const wrong = firsts.filter(
    ([, step]) => step?.risk !== 'read-only' || !(step.decision || step.expectations.length > 0),
  );
  expect(wrong.map(([file]) => file)).toEqual([]);
});

test('every finding of doctor has a row, but for effects that follow their cause', () => {
  const { text = '' } =
    pages.find(({ runbook }) => runbook.file.endsWith('fix-a-finding.md')) ?? {};
  expect(findingCodes.filter((code) => !text.includes(`\`${code}`))).toEqual([
    'majority-lost',
    'space-without-quorum',
  ]);
});

// kubectl 1.34 can miss the deletion, and then waits for the new pod of the same name until it times out.
test('no page lets kubectl wait for the deletion of a pod that the StatefulSet replaces', () => {
  const deletions = pages.flatMap(({ text }) => text.match(/kubectl delete pod "[^&|\n]*/g) ?? []);
  expect(deletions).not.toEqual([]);
  expect(deletions.filter((command) => !command.includes('--wait=false'))).toEqual([]);
});

test('the Verification of every page with an alert measures that alert', () => {
  const wrong = pages.filter(({ runbook: { runbook }, text }) => {
    const fallback = runbook?.parameters.find(({ name }) => name === 'ALERT')?.default ?? '';
    const measured = /## Verification[\s\S]*?engram-ops alert check (.*)/.exec(text)?.[1] ?? '';
    // A slower burn has the condition of the fast one, and the watchdog always fires.
    const alerts = runbook?.alerts.filter((name) => !/(Medium|Slow)Burn|Watchdog/.test(name)) ?? [];
    return alerts.some((name) => !measured.replace('$ALERT', fallback).includes(name));
  });
  expect(wrong.map(({ runbook }) => runbook.file)).toEqual([]);
});

// A Rollback checks its own result.
test('no page ends in a section of another, where no Verification would follow', () => {
  expect(
    pages.flatMap(
      ({ text }) =>
        text.match(/\| [^|]*continue with \[[^\]]*\]\(\/[^)]*#(?!rollback\)).* \|$/gim) ?? [],
    ),
  ).toEqual([]);
});

const tables = pages.flatMap(({ runbook: { file, sections } }) =>
  sections.flatMap(({ steps }) =>
    steps.map(({ id, code, decision }) => ({
      code,
      name: `${basename(file)} ${id}`,
      rows: decision?.rows ?? [],
    })),
  ),
);

test('a table of findings says what to do if a fix does not help', () => {
  const open = tables.filter(
    ({ code, rows }) =>
      code.includes('engram-ops doctor') &&
      rows.some(({ action }) => action === 'remedy') &&
      // The shared table has such a row.
      rows.every(({ when }) => when.kind !== 'same' && when.kind !== 'shared'),
  );
  expect(open.map(({ name }) => name)).toEqual([]);
});

// A run executes the steps that a Stop links to.
test('a Stop links to text for the reader', () => {
  const anchors = tables
    .flatMap(({ rows }) => rows)
    .flatMap(({ action, link }) => (action === 'stop' && link ? [link.anchor] : []));
  expect([...new Set(anchors)].sort()).toEqual(['what-this-means']);
});

const deadlines: Record<string, string> = {
  critical: '5 minutes',
  warning: '30 minutes',
  info: 'next working day',
};

// The watchdog always fires. It is its silence that cannot wait.
const rules = readAlertRules(config.alerts, project).filter(
  ({ name }) => name !== 'EngramWatchdog',
);

test.for(rules)('the page of $name explains it before the first command', ({ name, severity }) => {
  const { text = '' } = pages.find(({ runbook }) => runbook.runbook?.alerts.includes(name)) ?? {};
  const opening = text.slice(text.indexOf('\n## '), text.indexOf('```bash'));
  expect(opening).toMatch(/^\n## What this means\n/);
  expect(opening).toMatch(/clients|writes/i);
  expect(opening).toContain(deadlines[severity ?? '']);
  expect(opening).toMatch(/:::caution\n(Do not|Never) /);
});

// Such as `for NODE in`, `if [`, `awk`, `sh -ec`, or a definition in jq.
const script = /(^|[\s(;])(for \w+ in|while|if|case|awk|def)\s|\bsh -\w*c\b/;

test('no step is a script', () => {
  const scripts = pages.flatMap(({ runbook: { file, sections } }) =>
    sections
      .flatMap(({ steps }) => steps)
      .filter(({ code, isByHand }) => !isByHand && script.test(code))
      .map(({ id }) => `${basename(file)} ${id}`),
  );
  expect(scripts).toEqual([]);
});
