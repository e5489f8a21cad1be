// `runbook-doctor` for a unit that is no service, such as a socket or a timer: its own state, and the service that it starts.
import { askFurther } from '../collect/examination.ts';
import type { HostState } from '../evidence/state.ts';
import { quoteLog } from '../evidence/words.ts';
import { createFinding } from '../findings/finding.ts';
import { groupBy, quoteWords } from '../model/change.ts';
import { ChangesError } from '../model/error.ts';
import { quoteText } from '../model/mask.ts';
import { linesOf, type Sections } from '../model/sections.ts';
import { readProperties } from '../model/unit.ts';
import { sectionScript } from '../shell/script.ts';
import type { Run } from '../shell/ssh.ts';
import { examineService, type ProgressListener, requireAnswer } from './doctor.ts';
import { reportUnreached, type ServiceReport } from './service-report.ts';

const limitSeconds = 10;

export function isOtherKind(name: string): boolean {
  return /\.(?:socket|timer|path|mount|automount|swap|target|slice|scope|device)$/.test(name);
}

export async function examineOtherUnit(
  name: string,
  hosts: readonly string[],
  run: Run,
  say: ProgressListener,
): Promise<readonly ServiceReport[]> {
  const commands = {
    unit: quoteWords('systemctl', 'show', name, '-p', 'LoadState,ActiveState,Result,Triggers'),
    log: quoteWords('journalctl', '-q', '-u', name, '-p', 'warning', '-n', '3', '-o', 'cat'),
  };
  const script = sectionScript(commands, limitSeconds);
  const ask = async (host: string) => [host, await askFurther(run, host, script)] as const;
  const answers = new Map(await Promise.all(hosts.map(ask)));
  const own = judgeOtherUnit(name, answers);
  const services = await Promise.all(
    listStarted(answers).map((service) => examineService({ ...service, run }, say)),
  );
  // While it waits as it should, only its service can say whether the work is done.
  return own.findings.length === 0 && services.length > 0
    ? services.flat()
    : [...services.flat(), own];
}

/** systemd quotes a name that has a backslash, and doubles the backslash. */
function listStarted(answers: ReadonlyMap<string, Sections>) {
  const started = [...answers].flatMap(([host, sections]) =>
    (readProperties(sections)['Triggers'] ?? '')
      .split(' ')
      .map((name) => name.replaceAll('"', '').replaceAll('\\\\', '\\'))
      .filter((name) => name.endsWith('.service'))
      .map((name) => ({ host, unit: name.replace(/\.service$/, '') })),
  );
  return [...groupBy(started, ({ unit }) => unit)].map(([unit, places]) => ({
    unit,
    hosts: places.map(({ host }) => host),
  }));
}

/** `answers` has what each host has printed. Throws if none has answered, or none has the unit. */
export function judgeOtherUnit(
  name: string,
  answers: ReadonlyMap<string, Sections>,
): ServiceReport {
  const hosts = [...answers.keys()];
  const failures = [...answers]
    .filter(([, sections]) => readProperties(sections)['LoadState'] === undefined)
    .map(([host]) => ({ host, kind: 'could-not', reason: 'systemctl has not answered' }) as const);
  if (failures.length === hosts.length) requireAnswer({ examined: [], failures });
  const states = [...answers].flatMap(([host, sections]) => describeTrouble(host, sections));
  if (states.filter(({ kind }) => kind === 'absent').length === hosts.length)
    throw new ChangesError('usage', `No host has ${name}`, 'check the name after --unit');
  const unit = quoteText(name);
  const findings = states.map(({ host, text }) =>
    createFinding(
      'cause-unknown',
      'critical',
      { id: host },
      {
        evidence: [`${unit} ${text}`],
        command: quoteWords('ssh', host, quoteWords('systemctl', 'status', name, '--no-pager')),
      },
    ),
  );
  return {
    hosts,
    findings: [...failures.map(reportUnreached), ...findings],
    notices: [],
    evidence: { unit, states, leads: [], relapses: [], recorded: hosts },
    gaps: [],
    idle: [],
    unmeasured: hosts,
  };
}

function describeTrouble(host: string, sections: Sections): readonly HostState[] {
  const { LoadState: load, ActiveState: state, Result: result = '' } = readProperties(sections);
  if (load === undefined || state === 'active') return [];
  if (load === 'not-found' && state !== 'failed')
    return [{ host, kind: 'absent', text: 'does not exist', lastError: undefined }];
  if (state !== 'failed')
    return [{ host, kind: 'stopped', text: 'is not active', lastError: undefined }];
  const [lastError, ...furtherErrors] = linesOf(sections, 'log').map(quoteLog);
  return [
    { host, kind: 'failing', text: `has failed (${quoteText(result)})`, lastError, furtherErrors },
  ];
}
