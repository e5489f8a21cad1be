// Collects the facts of a node's host: the examination that any service gets, and then the questions that follow from the
// node's unit and configuration.

import {
  askQuestions,
  beginExamination,
  createSsh,
  type Depth,
  type Examination,
  type Gap,
  type HostBasics,
  notRunCode,
  readBasics,
  type Service,
  type Topics,
  type Transcript,
} from '../../../../host/index.ts';
import { giveUpIfAbsent, type LoginWatch } from '../../../client/absent-login.ts';
import { recordedService } from '../../../client/recorder.ts';
import { type LoginFailure, tooLate } from '../facts.ts';
import type { LookOrder } from '../next-look.ts';
import { type EarlierAnswers, type HostAnswers, selectKept } from './kept.ts';
import { readInstallation } from './read-installation.ts';
import { readNodeService } from './read-service.ts';
import {
  dropCostly,
  type Installation,
  listFurtherCommands,
  listTurns,
  nodeAddition,
  type Peer,
  writeFurtherPrelude,
} from './scripts.ts';

export type Login = {
  readonly host: string;
  readonly environment: NodeJS.ProcessEnv;
  readonly depth: Depth;
  /** Milliseconds that are left. */
  readonly left: () => number;
  /** The time limit of each command on the host. */
  readonly commandSeconds: number;
};

export type Arrival = {
  /** It may still be going on. */
  readonly examination: Examination;
  /** What had come with the basics. */
  readonly transcript: Transcript;
  readonly basics: HostBasics;
  readonly service: Service;
  readonly installation: Installation | null;
};

/** What a host is asked about. */
export type Questions = {
  readonly order: LookOrder;
  readonly peers: readonly Peer[];
  readonly salt: string;
  /** The checks that start the program or read its release are left out. */
  readonly isSpared: boolean;
};

export type { Gap };

/** This only limits a host that is very busy. */
const examinationMs = 30_000;

/** What is not known if one of Engram's own commands fails or takes too long. */
const topics: Topics = {
  program: { what: 'the program', answersBelow: Infinity },
  release: { what: 'the release' },
  check: { what: 'the configuration', answersBelow: notRunCode },
  segments: { what: 'the files of the log' },
  udp: {
    what: 'the UDP connections',
    findFlaw: ({ lines }) =>
      lines.some((line) => /^\d+ $/.test(line)) ? '`engram ping` does not work there' : undefined,
  },
};

export function examineNode(
  host: string,
  environment: NodeJS.ProcessEnv,
  depth: Depth,
  watch?: LoginWatch,
): Examination {
  const ssh = createSsh(environment, examinationMs);
  const run = watch ? giveUpIfAbsent(ssh, environment, watch) : ssh;
  return beginExamination({ ...recordedService, run }, host, depth, nodeAddition);
}

export async function arrive(login: Login, watch: LoginWatch): Promise<Arrival | LoginFailure> {
  const examination = examineNode(login.host, login.environment, login.depth, watch);
  const limitMs = Math.min(login.left(), 1_000 * login.commandSeconds);
  const transcript = await examination.basics(limitMs);
  const arrival = readArrival(transcript);
  if ('service' in arrival) return { ...arrival, examination, transcript };
  examination.stop();
  return arrival;
}

function readArrival(
  transcript: Transcript,
): Pick<Arrival, 'basics' | 'service' | 'installation'> | LoginFailure {
  const { sections, ending } = transcript;
  const basics = readBasics(transcript);
  if (basics.clock === undefined) {
    if (ending.kind !== 'ended') return { kind: 'unreachable', text: tooLate.answer };
    const text = ending.said || 'the login ended without an answer';
    const isAway = /timed out|No route|unreachable|Could not resolve/.test(text);
    return { kind: isAway ? 'unreachable' : 'denied', text };
  }
  if (['user', 'unit', 'path', 'mark'].some((name) => !sections.has(name)))
    return { kind: 'denied', text: tooLate.answer };
  const service = readNodeService(basics);
  if (service === null)
    return { kind: 'denied', text: 'systemctl does not report the state of the service' };
  return { basics, service, installation: readInstallation(basics, sections) };
}

export type Answered = {
  /** It has the sections of both logins. */
  readonly transcript: Transcript;
  readonly gaps: readonly Gap[];
  readonly answers?: HostAnswers;
};

export async function askNodeHost(
  login: Login,
  { examination, transcript, basics, installation }: Arrival,
  { peers, salt, order, isSpared }: Questions,
  before: EarlierAnswers | undefined,
): Promise<Answered> {
  if (installation === null || !basics.isRoot) {
    const why =
      installation === null
        ? 'systemd has no unit that says where they are'
        : '`sudo -n` is refused';
    return { transcript, gaps: [{ what: 'the files and the network', why }] };
  }
  const all = listFurtherCommands(installation, basics.storage, peers, salt);
  const commands = isSpared ? dropCostly(all) : all;
  const [asked, latest] = await Promise.all([
    askQuestions(createSsh(login.environment, login.left()), login.host, {
      commands,
      prelude: writeFurtherPrelude(installation),
      limitSeconds: login.commandSeconds,
      turns: listTurns(commands, order),
      kept: selectKept(before, { commands, sections: transcript.sections }, order),
      topics,
    }),
    examination.basicsAndFillers(login.left()),
  ]);
  const sections = new Map([...latest.sections, ...asked.answers]);
  const gaps = [...readBasics(latest).gaps, ...asked.gaps];
  const unread = {
    what: 'the data directory and the network',
    why: 'the configuration cannot be read',
  };
  return {
    transcript: { ...transcript, sections },
    gaps: installation.settings === null ? [...gaps, unread] : gaps,
    answers: { commands, sections },
  };
}
