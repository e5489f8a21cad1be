// Writes the scripts that a host runs. They travel on standard input, so nothing of them gets into the log of sudo.
import { quoteWords } from '../model/change.ts';
import { fewInodesShare, shortShare } from '../model/disk-usage.ts';
import {
  examinationScript,
  listsScript,
  probesScript,
  recorderScript,
  sectionsScript,
} from './scripts.precomputed.ts';

export type Profile = {
  /** A shell command that succeeds while the service is healthy. */
  readonly healthy: string;
  /** Files and folders with settings, besides those that the unit names. */
  readonly config: readonly string[];
  readonly data: readonly string[];
  /** Files that change by themselves. */
  readonly ignore: readonly string[];
};

export type ServiceTerms = {
  /** Without `.service`. */
  readonly unit: string;
  /** Default: the one that the host got with its recorder. */
  readonly profile?: Profile;
};

/** Lines of shell, by the name of the section that each prints. Names have no spaces. */
export type Commands = Readonly<Record<string, string>>;

/** How far an examination goes, with the word that shell/examine.sh has for it. That file says what each collects. */
export const shellDepths = { basics: 'glance', survey: 'survey', whole: 'whole' } as const;

export type Depth = keyof typeof shellDepths;

/** What a kind of service adds to the examination of its hosts. */
export type Addition = {
  /** It defines the function that `command` calls. */
  readonly script: string;
  /** It prints further sections with the basics. */
  readonly command: string;
  /** The variables that hold no secret, so that their lines may leave the host. */
  readonly variables: readonly string[];
  /** An option of the runtime. A line that sets it is named after it. */
  readonly option: string;
};

/** Whoever examines a host gives up sooner. This only ends what is left behind there. */
const examinationSeconds = 60;

const thresholds = `SHORT_BYTES=${100 * shortShare} SHORT_INODES=${100 * fewInodesShare}`;

export function writeProfile({ healthy, config, data, ignore }: Profile): string {
  return Object.entries({ HEALTHY: [healthy], CONFIG: config, DATA: data, IGNORE: ignore })
    .map(([name, lines]) => `${name}=${quoteWords(lines.join('\n'))}`)
    .join('\n');
}

function writeService({ unit, profile }: ServiceTerms): string {
  const stored = `HEALTHY=true CONFIG= DATA= IGNORE=; [ ! -r "$STORE/profile" ] || . "$STORE/profile"`;
  return `UNIT=${quoteWords(unit)}; STORE=/var/lib/runbook-changes/$UNIT
${profile ? writeProfile(profile) : stored}
${recorderScript}`;
}

/** Defines the functions that keep records. They run as root, whatever PATH the caller has. */
export function writeRecorder(service: ServiceTerms): string {
  return `export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
${listsScript}
${writeService(service)}`;
}

/** One `timeout` ends all commands, because it signals its whole process group. */
function writeLimited(body: string, limitSeconds: number): string {
  const script = `{\n${listsScript}\n${sectionsScript}\nsplit_lines\n${body}\n} </dev/null\n`;
  return `{
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
cd / && printf %s ${quoteWords(script)} | timeout -k 1 ${limitSeconds} sh -s runbook-changes
}\n`;
}

export function writeExamination(service: ServiceTerms, depth: Depth, addition?: Addition): string {
  const { script = '', command = 'true', variables = [], option = '' } = addition ?? {};
  const call = quoteWords('examine_host', command, variables.join('|'), option);
  const parts = [
    `DEPTH=${shellDepths[depth]} ${thresholds}`,
    writeService(service),
    examinationScript,
    script,
  ];
  return writeLimited([...parts, call].join('\n'), examinationSeconds);
}

/** Prints only the sections about the network and the packet filter. */
export function writeNetworkScript(limitSeconds: number): string {
  return writeLimited(`${recorderScript}\nreport_network`, limitSeconds);
}

/** A prelude that prints only the sections about the unit. */
export function writeUnitPrelude(unit: string): string {
  return `${writeService({ unit })}\nload_unit\nreport_unit`;
}

/** Defines the functions of probes.sh, which then ask as this user. */
export function writeProbesPrelude(user: string): string {
  return `${thresholds}\n${probesScript}\n${quoteWords('become', user)}`;
}

/**
 * Runs commands side by side within a time limit, after `prelude`. The commands of one of the `turns` run one after the
 * other, which takes fewer processes, and find the output before theirs in `$output`.
 */
export function sectionScript(
  commands: Commands,
  limitSeconds: number,
  prelude = '',
  turns: readonly (readonly string[])[] = [],
): string {
  const names = Object.keys(commands);
  const alone = names.filter((name) => !turns.some((turn) => turn.includes(name)));
  const jobs = [
    ...turns.map((turn) => turn.filter((name) => names.includes(name))),
    ...alone.map((name) => [name]),
  ];
  const call = (name: string) => quoteWords('section', name, commands[name] ?? '');
  const starts = jobs
    .filter((job) => job.length > 0)
    .map((job) => `{ ${job.map(call).join('; ')}; } &`);
  return writeLimited([prelude, ...starts, 'wait'].join('\n'), limitSeconds);
}
