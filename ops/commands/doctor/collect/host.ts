// Collects the facts of a host in two logins: what is installed, and then what follows from it.

import {
  findGap,
  type Gap,
  linesOf,
  notRunCode,
  type Offset,
  readLog,
  readSections,
  readVolume,
  reportLogin,
  type Sections,
  type Subject,
  sectionScript,
} from '../../../../host/index.ts';
import { runProgram } from '../../../cli/run-program.ts';
import { loginTo } from '../../../client/ssh.ts';
import { type HostFacts, type LoginFailure, tooLate } from '../facts.ts';
import type { LookOrder } from '../next-look.ts';
import { type EarlierAnswers, type HostAnswers, selectKept } from './kept.ts';
import { readData } from './read-data.ts';
import { readConfiguration, readInstallation, readProgram } from './read-installation.ts';
import { readNodeNetwork } from './read-network.ts';
import { readNodeService } from './read-service.ts';
import {
  firstCommands,
  firstPrelude,
  type Installation,
  type Peer,
  secondCommands,
  secondPrelude,
} from './scripts.ts';

export type Login = {
  readonly host: string;
  readonly environment: NodeJS.ProcessEnv;
  /** Milliseconds that are left. */
  readonly left: () => number;
  /** The time limit of each command on the host. */
  readonly commandSeconds: number;
};

export type Arrival = {
  readonly sections: Sections;
  readonly clock: Offset;
  readonly service: HostFacts['service'];
  readonly installation: Installation | null;
};

export type Examination = {
  readonly order: LookOrder;
  readonly peers: readonly Peer[];
  readonly salt: string;
};

export type { Gap };

const asRootIfAllowed = `sh -c '${reportLogin}; if sudo -n sh -s </dev/null 2>/dev/null; then exec sudo -n sh -s; else exec sh -s; fi'`;

/** What is not known if one of Engram's own commands fails or takes too long. */
const subjects: Readonly<Record<string, Subject>> = {
  program: { what: 'the program', answersBelow: Infinity },
  release: { what: 'the release' },
  check: { what: 'the configuration', answersBelow: notRunCode },
  segments: { what: 'the files of the log' },
  udp: { what: 'the UDP connections' },
};

function run({ host, environment, left }: Login, script: string) {
  return runProgram([...loginTo(host), asRootIfAllowed], environment, left(), script);
}

export async function arrive(login: Login): Promise<Arrival | LoginFailure> {
  const before = Date.now();
  const ran = await run(login, sectionScript(firstCommands, login.commandSeconds, firstPrelude));
  const sections = readSections(ran.out);
  const now = Number(linesOf(sections, 'clock')[0]);
  if (Number.isNaN(now)) {
    const said = ran.err.trim().split(/\r?\n/).at(-1) || 'the login ended without an answer';
    const text = ran.code === null ? tooLate.answer : said;
    const isAway =
      ran.code === null || /timed out|No route|unreachable|Could not resolve/.test(text);
    return { kind: isAway ? 'unreachable' : 'denied', text };
  }
  if (['user', 'unit', 'path', 'mark'].some((name) => !sections.has(name)))
    return { kind: 'denied', text: tooLate.answer };
  const service = readNodeService(sections, now);
  if (service === null)
    return { kind: 'denied', text: 'systemctl does not report the state of the service' };
  // A greeting of the login may come before the clock's reading, so only the end of the login is certain.
  const clock: Offset = [now - Date.now(), now - before];
  return { sections, clock, service, installation: readInstallation(sections) };
}

export async function examine(
  login: Login,
  { sections: first, clock, service, installation }: Arrival,
  { peers, salt, order }: Examination,
  before: EarlierAnswers | undefined,
): Promise<{
  readonly host: HostFacts;
  readonly gaps: readonly Gap[];
  readonly answers?: HostAnswers;
}> {
  const known = { clock, service, log: readLog(first) };
  if (installation === null || linesOf(first, 'user')[0] !== '0') {
    const why =
      installation === null
        ? 'systemd has no unit that says where they are'
        : '`sudo -n` is refused';
    const host = {
      ...known,
      program: null,
      configuration: null,
      data: null,
      volume: null,
      network: null,
    };
    return { host, gaps: [{ what: 'the files and the network', why }] };
  }
  const commands = secondCommands(installation, peers, salt);
  const kept = selectKept(before, { commands, sections: first }, order);
  const open = Object.fromEntries(Object.entries(commands).filter(([name]) => !kept.has(name)));
  // In later looks these run side by side, so that a check that hangs does not hide the version.
  const inTurn = order.reason === 'first' ? ['check', 'program'] : [];
  const ran = await run(
    login,
    sectionScript(open, login.commandSeconds, secondPrelude(installation), inTurn),
  );
  const sections = new Map([...first, ...kept, ...readSections(ran.out)]);
  const host = {
    ...known,
    program: readProgram(sections, installation),
    configuration: readConfiguration(sections, installation),
    data: readData(sections),
    volume: readVolume(sections),
    network: readNodeNetwork(sections, installation.settings === null ? [] : peers),
  };
  const gaps = Object.keys({ ...firstCommands, ...commands }).flatMap(
    (name) => findNodeGap(name, sections) ?? [],
  );
  const unread = {
    what: 'the data directory and the network',
    why: 'the configuration cannot be read',
  };
  return {
    host,
    gaps: installation.settings === null ? [...gaps, unread] : gaps,
    answers: { commands, sections },
  };
}

function findNodeGap(name: string, sections: Sections): Gap | undefined {
  const isPingSilent =
    name === 'udp' && sections.get(name)?.lines.some((line) => /^\d+ $/.test(line));
  if (isPingSilent)
    return { what: 'the UDP connections', why: '`engram ping` does not work there' };
  return findGap(name, sections, subjects);
}
