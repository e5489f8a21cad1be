// Calls the shell functions of this folder on a host. All travels on standard input, so nothing gets into the sudo log.
import { gunzipSync } from 'node:zlib';
import { quoteWords } from '../model/change.ts';
import { ChangesError } from '../model/error.ts';
import { maskLine, quoteText } from '../model/mask.ts';
import { parseSurvey, type Survey } from '../model/snapshot.ts';
import { operatorScript, recorderScript } from './scripts.precomputed.ts';

export type Profile = {
  /** A shell command that succeeds while the service is healthy. */
  readonly healthy: string;
  /** Files and folders with settings, besides those that the unit names. */
  readonly config: readonly string[];
  readonly data: readonly string[];
  /** Files that change by themselves. */
  readonly ignore: readonly string[];
};

export type Ran = { readonly code: number | null; readonly out: string; readonly err: string };

export type Fleet = {
  /** Without `.service`. */
  readonly unit: string;
  readonly hosts: readonly string[];
  /** Default: the one that the host got with its recorder. */
  readonly profile?: Profile;
  /** Throws if the service cannot do without this host now. Asked before a revert or an undo that acts at once. */
  readonly requireSpare?: (host: string) => Promise<void>;
  /** Runs a shell command on a host. */
  readonly run: (host: string, command: string, input: Buffer) => Promise<Ran>;
};

/** The exit code on a host without systemd. */
export const unsupportedCode = 44;
const refusedCode = 45;
const startLine = 'runbook-changes-begins\n';
const asRoot = `[ -d /run/systemd/system ] || exit ${unsupportedCode}
[ "$(id -u)" != 0 ] || exec sh -s runbook-changes; exec sudo -n sh -s runbook-changes`;

function writeProfile({ healthy, config, data, ignore }: Profile): string {
  return Object.entries({ HEALTHY: [healthy], CONFIG: config, DATA: data, IGNORE: ignore })
    .map(([name, lines]) => `${name}=${quoteWords(lines.join('\n'))}`)
    .join('\n');
}

function writeRecorder({ unit, profile }: Fleet): string {
  const stored = `HEALTHY=true CONFIG= DATA= IGNORE=; [ ! -e "$STORE/profile" ] || . "$STORE/profile"`;
  return `UNIT=${quoteWords(unit)}; STORE=/var/lib/runbook-changes/$UNIT
${profile ? writeProfile(profile) : stored}
${recorderScript}`;
}

export function writeInstallCall(fleet: Fleet, profile: Profile): string {
  const script = `${writeRecorder(fleet)}\nrecord_start`;
  return Buffer.from(quoteWords('install_recorder', writeProfile(profile), script)).toString(
    'latin1',
  );
}

/** `call` has one character for each byte, like all text of a survey. */
export async function callHost(fleet: Fleet, host: string, call: string): Promise<string> {
  const input = Buffer.concat([
    Buffer.from(`{\ncd /; echo ${startLine}${writeRecorder(fleet)}\n${operatorScript}\n`),
    Buffer.from(`${call}\n} </dev/null\n`, 'latin1'),
  ]);
  const { code, out, err } = await fleet.run(host, asRoot, input);
  if (code === 0 && out.includes(startLine))
    return out.slice(out.indexOf(startLine) + startLine.length).trim();
  if (code === unsupportedCode)
    throw new ChangesError('unsupported', `${host}: it has no systemd of its own`);
  const last = quoteText(maskLine(err.trim().split('\n').at(-1) || `exit code ${code}`));
  if (code === refusedCode) throw new ChangesError('refused', `on ${host}, ${last}`);
  throw new ChangesError(
    'could-not',
    `${host}: ${code === null ? 'timed out' : last}`,
    `check that \`ssh ${host} sudo -n true\` works, fix the cause, and run the same command again`,
  );
}

export async function surveyHost(fleet: Fleet, host: string): Promise<Survey> {
  const packed = await callHost(fleet, host, 'print_survey | gzip -1 | base64');
  let text: string;
  try {
    text = gunzipSync(Buffer.from(packed, 'base64')).toString('latin1');
  } catch {
    throw new ChangesError('could-not', `${host}: its answer is damaged`, 'check that it has gzip');
  }
  return parseSurvey(host, text);
}
