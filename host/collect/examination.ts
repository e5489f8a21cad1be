// The two logins of every examination. The first runs shell/examine.sh, and its answers can be read as they come. The
// second asks the questions that follow from them.
import { gunzipSync } from 'node:zlib';
import { type Gap, listGaps, notRunCode, type Topics } from '../model/gaps.ts';
import { reportLogin } from '../model/network.ts';
import { readSections, type Sections } from '../model/sections.ts';
import { type Fleet, unsupportedCode } from '../shell/call.ts';
import {
  type Addition,
  type Commands,
  type Depth,
  sectionScript,
  shellDepths,
  writeExamination,
} from '../shell/script.ts';
import type { Ran, Run } from '../shell/ssh.ts';
import type { Transcript } from './transcript.ts';

export type Examination = {
  /** Resolves to what has come when the basics are there, the login is over, or the time is up. */
  readonly basics: (timeoutMs: number) => Promise<Transcript>;
  /** The same, but it also waits for what fills the volumes. */
  readonly basicsAndFillers: (timeoutMs: number) => Promise<Transcript>;
  /** Resolves to all answers but the sample of the load, which takes a second, and ends the login. */
  readonly allButLoad: () => Promise<Transcript>;
  /** Resolves to all answers. */
  readonly whole: () => Promise<Transcript>;
  readonly stop: () => void;
};

/** A sudo that refuses reads no input, so the script then runs as the operator, and collects what it can. */
const asRootIfAllowed = `${reportLogin}; sudo -n sh -s runbook-changes || exec sh -s runbook-changes`;

export function beginExamination(
  fleet: Omit<Fleet, 'hosts'>,
  host: string,
  depth: Depth,
  addition?: Addition,
): Examination {
  const askedAt = Date.now();
  const giveUp = new AbortController();
  const waiting = new Set<() => void>();
  let ran: Ran = { code: null, out: '', err: '' };
  let answeredAt: number | undefined;
  const hasEnded = (section: string) => ran.out.includes(`\n${section} @exit `);
  const note = (latest: Ran): void => {
    ran = latest;
    if (hasEnded('clock')) answeredAt ??= Date.now();
    for (const check of waiting) check();
  };
  const script = Buffer.from(writeExamination(fleet, depth, addition));
  const onOutput = (out: string) => note({ ...ran, out });
  const ended = fleet
    .run(host, asRootIfAllowed, script, { onOutput, signal: giveUp.signal })
    .then(note);
  let read: { readonly length: number; readonly sections: Sections } | undefined;
  // Several callers ask for the same output, and a survey takes long to unpack.
  const readOutput = (): Sections => {
    const { length } = ran.out;
    if (read?.length !== length) read = { length, sections: unpackSurvey(readSections(ran.out)) };
    return read.sections;
  };
  const transcribe = (): Transcript => ({
    host,
    sections: readOutput(),
    between: [askedAt, answeredAt ?? Date.now()],
    ending: describeEnding(ran),
  });
  const awaitSection = async (section: string, timeoutMs?: number): Promise<Transcript> => {
    let timer: NodeJS.Timeout | undefined;
    const arrived = new Promise<void>((resolve) => {
      const check = () => hasEnded(section) && resolve();
      if (timeoutMs !== undefined) timer = setTimeout(resolve, timeoutMs);
      waiting.add(check);
      check();
    });
    await Promise.race([arrived, ended]);
    clearTimeout(timer);
    return transcribe();
  };
  return {
    basics: (timeoutMs) => awaitSection(shellDepths.basics, timeoutMs),
    basicsAndFillers: (timeoutMs) => awaitSection('fillers', timeoutMs),
    allButLoad: () => awaitSection('asked').finally(() => giveUp.abort()),
    whole: () => ended.then(transcribe),
    stop: () => giveUp.abort(),
  };
}

function describeEnding({ code, err }: Ran): Transcript['ending'] {
  if (code === null) return { kind: 'late' };
  if (code === unsupportedCode) return { kind: 'unsupported' };
  return { kind: 'ended', said: err.trim().split(/\r?\n/).at(-1) ?? '' };
}

/** The lines of the survey get one character for each byte, so that files in any encoding survive. */
function unpackSurvey(sections: Sections): Sections {
  const packed = sections.get('survey');
  if (packed === undefined) return sections;
  try {
    const text = gunzipSync(Buffer.from(packed.lines.join(''), 'base64')).toString('latin1');
    return new Map(sections).set('survey', { lines: text.split('\n'), code: 0 });
  } catch {
    return new Map(sections).set('survey', { lines: ['check that it has gzip'], code: 1 });
  }
}

/** Every host gets this long, and a slow fleet gets three times as long as its fastest answer took. */
const patienceMs = 7_000;
const patienceFactor = 3;

/** Resolves to all answers of examinations that have begun together. It gives up on a host that hangs while others answer. */
export function finishExaminations(all: readonly Examination[]): Promise<readonly Transcript[]> {
  const finish = async (examination: Examination): Promise<Transcript> => {
    const transcript = await examination.whole();
    if (!transcript.sections.has('survey')) return transcript;
    const elapsedMs = Date.now() - transcript.between[0];
    const leftMs = Math.max(patienceMs, patienceFactor * elapsedMs) - elapsedMs;
    // The timer of the fastest answer is the first to end.
    for (const { stop } of all) setTimeout(stop, leftMs).unref();
    return transcript;
  };
  return Promise.all(all.map(finish));
}

/** What a doctor asks a host once it knows the basics. */
export type Questions = {
  readonly commands: Commands;
  readonly prelude: string;
  readonly limitSeconds: number;
  /** The commands that run one after the other, as for `sectionScript`. */
  readonly turns?: readonly (readonly string[])[];
  /** Earlier answers that still hold. Their commands are not run again. */
  readonly kept?: Sections;
  /** The topics of the commands that are not in commands.ts or shell/probes.sh. */
  readonly topics: Topics;
};

const probeTopics: Topics = {
  volume: { what: 'the data volume' },
  access: { what: 'the data directory' },
  name: { what: 'the names', answersBelow: notRunCode },
  tcp: { what: 'the TCP connections', answersBelow: notRunCode },
};

export async function askQuestions(
  run: Run,
  host: string,
  { commands, prelude, limitSeconds, turns, kept = new Map(), topics }: Questions,
): Promise<{ readonly answers: Sections; readonly gaps: readonly Gap[] }> {
  const open = Object.entries(commands).filter(([name]) => !kept.has(name));
  const script = sectionScript(Object.fromEntries(open), limitSeconds, prelude, turns);
  const fresh = open.length === 0 ? [] : await askFurther(run, host, script);
  const answers = new Map([...kept, ...fresh]);
  return { answers, gaps: listGaps(answers, Object.keys(commands), { ...probeTopics, ...topics }) };
}

/** Runs a script of sections. Those that have ended count, even if the time limit ends the others. */
export async function askFurther(run: Run, host: string, script: string): Promise<Sections> {
  return readSections((await run(host, asRootIfAllowed, Buffer.from(script))).out);
}
