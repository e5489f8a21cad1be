/** What archived logs have in a span of time, log by log and group by group. */
import { gapsIn } from '../../backup/log-archive.ts';
import type { BackupPlace } from '../../io/backup-place.ts';
import { type Entry, entryTypes } from '../../model/entry.ts';
import { compareIds } from '../../model/ids.ts';
import { readRecord } from '../../replication/record.ts';
import { momentText } from '../moment.ts';
import {
  type FoundLog,
  findLogs,
  isForeign,
  type LogRecord,
  readArchived,
} from '../restore/read-logs.ts';

export type SurveyRow = {
  readonly node_id: string;
  readonly log_id: string;
  readonly cluster_epoch: string;
  readonly group: string;
  /** With a stamp in the span: after `from`, up to `to`. */
  readonly entries: number;
  readonly first_sequence: number;
  readonly last_sequence: number;
  readonly first_at: string;
  readonly last_at: string;
  /** The log has everything that was written before. */
  readonly through: string;
  /** How often records are missing or damaged in it. */
  readonly gaps: number;
};

export type Span = { readonly fromMs: number | null; readonly toMs: number };

export type Stamp = {
  readonly sequence: number;
  readonly wallMs: number;
  readonly isWrite: boolean;
  /** For a command of the catalog, what it has changed, as in `create-space orders`. */
  readonly change: string | undefined;
};

const ownTypes: readonly number[] = [
  entryTypes.checkpoint,
  entryTypes.snapshotMarker,
  entryTypes.consolidation,
];
const ownCommands: readonly unknown[] = ['record-copies', 'note-move'];

/** The cluster appends some entries by itself, such as after every election. Nobody would miss those. */
function isWrite({ type, payload }: Entry): boolean {
  if (type !== entryTypes.catalogCommand) return !ownTypes.includes(type);
  return !ownCommands.includes((payload as { readonly kind?: unknown } | null)?.kind);
}

/** Names a command of the catalog by its kind, and by the space, node or setting that it is about. */
function nameChange({ type, payload }: Entry): string | undefined {
  if (type !== entryTypes.catalogCommand) return undefined;
  const { kind, space, node, name } = (payload ?? {}) as Record<string, unknown>;
  return [kind, space ?? node ?? name].filter((part) => typeof part === 'string').join(' ');
}

/** Collects the entries of one log that have a stamp in the span. */
export class SpanReader {
  readonly groups = new Map<string, Stamp[]>();
  /** The node got a whole state in the span, in place of entries that its log therefore lacks. */
  hasInstall = false;
  readonly #span: Span;

  constructor(span: Span) {
    this.#span = span;
  }

  add({ type, payload, timestampNs }: LogRecord): void {
    const record = readRecord(type, payload);
    if (record?.kind === 'install' && this.#includes(Number(timestampNs / 1_000_000n)))
      this.hasInstall = true;
    if (record?.kind !== 'entry') return;
    const { sequence, hlc } = record.entry;
    const stamps = this.groups.get(record.group) ?? [];
    this.groups.set(record.group, stamps);
    // An entry at a sequence that was there already replaces it and all after it.
    while ((stamps.at(-1)?.sequence ?? 0) >= sequence) stamps.pop();
    if (this.#includes(hlc.wallMs))
      stamps.push({
        sequence,
        wallMs: hlc.wallMs,
        isWrite: isWrite(record.entry),
        change: nameChange(record.entry),
      });
  }

  writes(): ReadonlyMap<string, readonly Stamp[]> {
    return new Map(
      [...this.groups].map(([group, stamps]) => [group, stamps.filter((stamp) => stamp.isWrite)]),
    );
  }

  #includes(wallMs: number): boolean {
    return wallMs > (this.#span.fromMs ?? -1) && wallMs <= this.#span.toMs;
  }
}

export async function surveyLogs(
  place: BackupPlace,
  span: Span,
  clusterId: string | null,
): Promise<{ readonly rows: readonly SurveyRow[]; readonly faults: readonly string[] }> {
  const found = await findLogs(place);
  const rows: SurveyRow[] = [];
  const faults = [...found.faults];
  for (const log of found.logs.filter((one) => !isForeign(one, clusterId))) {
    const surveyed = await surveyLog(place, log, span);
    rows.push(...toRows(log, surveyed));
    faults.push(...surveyed.faults);
  }
  rows.sort(
    (left, right) => compareIds(left.group, right.group) || compareIds(left.node_id, right.node_id),
  );
  return { rows, faults };
}

type Surveyed = {
  readonly reader: SpanReader;
  readonly gaps: number;
  readonly faults: readonly string[];
};

export async function surveyLog(
  place: BackupPlace,
  { folder, manifest }: FoundLog,
  span: Span,
): Promise<Surveyed> {
  const reader = new SpanReader(span);
  const faults: string[] = [];
  for (const segment of manifest.segments) {
    const records = await readArchived(place, folder, segment);
    if (typeof records === 'string') faults.push(records);
    else for (const record of records) reader.add(record);
  }
  return { reader, gaps: gapsIn(manifest.segments).length + faults.length, faults };
}

function toRows({ manifest }: FoundLog, { reader, gaps }: Surveyed): readonly SurveyRow[] {
  const { node_id, log_id, cluster_epoch, through_ms: throughMs } = manifest;
  return [...reader.groups].flatMap(([group, stamps]) => {
    const [first, last] = [stamps[0], stamps.at(-1)];
    if (first === undefined || last === undefined) return [];
    return [
      {
        node_id,
        log_id,
        cluster_epoch,
        gaps,
        group,
        entries: stamps.length,
        first_sequence: first.sequence,
        last_sequence: last.sequence,
        first_at: momentText(first.wallMs),
        last_at: momentText(last.wallMs),
        through: momentText(throughMs),
      },
    ];
  });
}
