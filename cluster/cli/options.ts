/** What the commands share in reading their options. */
import { type Command, Option } from 'commander';

export type Env = Readonly<Record<string, string | undefined>>;

/** Adds a command to the program. Its action does nothing but pass the work that was asked for to `choose`. */
export type Grammar<Work> = (program: Command, env: Env, choose: (work: Work) => void) => void;

/** The command line is wrong. */
export class UsageError extends Error {}

export function refuse(message: string): never {
  throw new UsageError(message);
}

export const jsonOption = (): Option => new Option('--json', 'print JSON').default(false);

export const configOption = (): Option =>
  new Option('--config <file>', "the node's configuration, or ENGRAM_CONFIG");

/** For an option that can be repeated. */
export function collect(text: string, earlier: readonly string[] = []): string[] {
  return [...earlier, text];
}

export function toSnapshotId(text: string): string {
  if (/^snap_\d{4}(_\d\d){5}(_\d+)?$/.test(text)) return text;
  return refuse(`Unexpected snapshot \`${text}\`, expected \`snap_YYYY_MM_DD_HH_MM_SS\`.`);
}

export function requireSnapshot(id: string | undefined): string {
  return id ?? refuse('Expected the snapshot: add `--snapshot ID`.');
}

/** Minutes, hours or days. */
export function toPeriodMs(text: string): number {
  const [, amount, unit = ''] = /^(\d{1,5})([mhd])$/.exec(text) ?? [];
  const unitMs = { m: 60_000, h: 3_600_000, d: 86_400_000 }[unit];
  if (unitMs !== undefined) return Number(amount) * unitMs;
  return refuse(`Unexpected time \`${text}\`, expected one such as \`30d\` or \`12h\`.`);
}

export const clusterIdOption = (): Option =>
  new Option(
    '--cluster-id <id>',
    "whose backups are meant; default: the cluster of this host's data, or else the only one there",
  );
