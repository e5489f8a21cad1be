// Made-up hosts on which the service `db` has been running for a day, for the tests of the report.
import { formatServiceReport, reportService } from '../../host/commands/service-report.ts';
import type { Finding } from '../../host/findings/finding.ts';
import { type Host, inspect, now } from './evidence-hosts.ts';

export const startedAgo = 86_400;
export const logFile = '/var/log/db/error.log';
export const accessFile = '/var/log/db/access.log';

export function inspectRunning(name: string, { facts = [], activity = [], ...rest }: Host) {
  return inspect(name, {
    isUnrecorded: true,
    ...rest,
    facts: [...facts, `run\tStarted=${now - startedAgo}`, 'run\tLoadState=loaded'],
    activity: ['property\tReloadResult=success', 'property\tResult=success', ...activity],
  });
}

export function judgeAll(hosts: Record<string, Host>, found: readonly Finding[] = []) {
  const report = reportService({
    unit: 'db',
    hosts: Object.keys(hosts),
    examined: Object.entries(hosts).map(([name, host]) => inspectRunning(name, host)),
    failures: [],
    findings: found,
    gaps: [],
  });
  const codes = report.findings.map(({ code }) => code);
  return { report, codes, screen: formatServiceReport(report, false) };
}

/** Judges one host, `db-a`, that has printed these rows. */
export function judge(...activity: readonly string[]) {
  return judgeAll({ 'db-a': { activity } });
}

export function said(secondsAgo: number, text: string, source = 'db[7]'): string {
  return `said\tjournal\t${now - secondsAgo}.0 ${source}: ${text}`;
}

export function filed(secondsAgo: number, text: string, file = logFile): string {
  return `said\t${file}\t${new Date(1_000 * (now - secondsAgo)).toISOString()} ${text}`;
}

export function answered(secondsAgo: number, path: string, code: number): string {
  return filed(secondsAgo, `10.0.0.9 "GET ${path} HTTP/1.1" ${code} 17`, accessFile);
}

/** The same line 30, 20 and 10 seconds ago. */
export function thrice(text: string): readonly string[] {
  return [30, 20, 10].map((secondsAgo) => filed(secondsAgo, text));
}

export function status(path: string, changedAgo: number): string {
  const at = now - changedAgo;
  return `status\t${at}\t${at}\t${at}\tdb:db\t644\t${path}`;
}

export function clients(count: number, address = '10.0.0.9'): string {
  return `connections\t${count}\tESTAB\tin\t5000\t${address}\tdb.service\tdb\t0\t0\t0\t0\t0`;
}

export function failedUnit(name: string, secondsAgo: number): string {
  const time = new Date(1_000 * (now - secondsAgo)).toISOString().replace(/T(.*)\..*/, ' $1 UTC');
  return `related\tId=${name}\tActiveState=failed\tResult=exit-code\tStateChangeTimestamp=Mon ${time}`;
}
