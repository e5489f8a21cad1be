// When `runbook-doctor` may give an all-clear, and what it says about a start that systemd does not make.
import { expect, test } from 'vitest';
import { chooseExitCode } from '../../host/commands/service-report.ts';
import { checkUnit } from '../../host/findings/unit.ts';
import { readBasics, viewBasics } from '../../host/index.ts';
import { answered, judge, judgeAll } from './report-hosts.ts';
import { transcribe } from './transcripts.ts';

test.each([
  [3, 'nothing is known about its clients', []],
  [3, 'its last client was served an hour ago', [answered(3_600, '/', 200)]],
  [3, 'its clients have only been refused', [answered(5, '/', 403)]],
  [0, 'a client was just served', [answered(5, '/', 200)]],
  [0, 'its health check has passed', ['health\t0']],
])('the exit code is %i if %s', (code, _, activity) => {
  const { report, screen } = judge(...activity);
  expect(chooseExitCode(report)).toBe(code);
  expect(screen.includes('No finding')).toBe(code === 0);
});

test('clients on one host say nothing about another', () => {
  const { screen } = judgeAll({ 'db-a': { activity: [answered(5, '/', 200)] }, 'db-b': {} });
  expect(screen).toMatch(/^Could not measure: .* at work on db-b$/m);
});

function examine(properties: readonly string[], more: Record<string, readonly string[]>) {
  const unit = ['Id=db.service', 'LoadState=loaded', 'UnitFileState=enabled', ...properties];
  const host = readBasics(transcribe('db-a', { clock: ['0'], unit, ...more }));
  const service = viewBasics(host, { unit: 'db', findError: () => undefined })?.service;
  const responds = service?.state === 'running';
  const view = { id: 'db-a', login: 'ssh db-a', traits: { unit: 'db' }, log: [], service };
  return checkUnit({ ...view, responds, isServing: responds })
    .map(({ code, severity, evidence }) => `${code} ${severity}: ${evidence.join(' ')}`)
    .join('\n');
}

const inactive = 'ActiveState=inactive';
const started = { starts: ['Started db.service.'] };
const cycle = (unit: string) => ({
  cycles: [
    `multi-user.target: Found ordering cycle on ${unit}/start`,
    'multi-user.target: Found dependency on late.service/start',
  ],
});

test.each([
  ['was stopped', [inactive], started, /^service-stopped critical: The service is stopped/],
  ['was never started', [inactive], { starts: [] }, /^start-blocked critical: It is enabled.*$/],
  [
    'is disabled, and was never started',
    [inactive, 'UnitFileState=disabled'],
    { starts: [] },
    /^service-stopped critical: The service has not been started/,
  ],
  [
    'waits in the queue',
    [inactive, 'Job=91'],
    { ...started, queue: ['91 db.service start waiting', '87 ntp.service start running'] },
    /^start-blocked critical: .*waiting for ntp.service$/,
  ],
  [
    'has an unmet condition',
    [inactive, 'ConditionResult=no', 'ConditionTimestamp=Mon 2026-01-05 10:00:00 UTC'],
    started,
    /^start-blocked critical: .*condition.*$/,
  ],
  [
    'runs, and is in a cycle at boot',
    ['ActiveState=active'],
    cycle('db.service'),
    /^start-blocked warning: At boot, db.service, late.service wait/,
  ],
  ['runs beside a cycle of other units', ['ActiveState=active'], cycle('web.service'), /^$/],
])('a service that %s', (_, properties, sections, expected) => {
  expect(examine(properties, sections)).toMatch(expected);
});
