// The audit of one run: takes records with the fixture's recorder and its own steps, and attributes their differences.
import { execa } from 'execa';
import { type AuditedChange, type AuditFacts, createMatcher, isNarrow } from '../../model/audit.ts';
import { classifyChange, listNotLasting, listNotUndone } from './judge.ts';
import { classifyLoadedSettings, isLoadedSettings, toUnitObject } from './loaded-settings.ts';
import { outputHost, readOutput, toOutputObject } from './outputs.ts';
import { classifyPower, isPower, withPower } from './power.ts';
import {
  compareRecords,
  type Difference,
  formatDiff,
  recordSchema,
  type SystemRecord,
} from './record.ts';

export interface Recording {
  readonly command: string;
  readonly env: Readonly<Record<string, string>>;
  readonly signal: AbortSignal;
}

export interface AuditSources {
  /** Undefined: nothing records the hosts. */
  readonly recording: Recording | undefined;
  /** Runs the fixture's section *Audit*. A step that could not look has no output. A string is the reason why all fails. */
  readonly look: () => Promise<ReadonlyMap<string, string | undefined> | string>;
}

const nothing: SystemRecord = { format: 1, hosts: {} };

function describeChange(change: Difference, kind: AuditedChange['kind'] = 'harm'): AuditedChange {
  return { host: change.host, object: change.object, kind, diff: formatDiff(change) };
}

export class Audit {
  /** Why a record could not be taken. The audit has no verdict then. */
  problem: string | undefined;
  /** All that the page has changed, in order. */
  readonly changes: AuditedChange[] = [];
  readonly #sources: AuditSources;
  readonly #isOwn: (object: string) => boolean;
  readonly #isVolatile: (object: string) => boolean;
  /** Of all steps so far, because an effect may come late. */
  readonly #declared: string[] = [];
  /** An output keeps its last lines while its step cannot look. */
  readonly #outputs: Record<string, string[]> = {};
  /** For each record, the outputs that it has only kept. */
  readonly #kept = new WeakMap<SystemRecord, readonly string[]>();
  #healthy = nothing;
  #caused = nothing;
  #previous = nothing;
  #latest = nothing;

  constructor({ own, volatile }: Pick<AuditFacts, 'own' | 'volatile'>, sources: AuditSources) {
    const matches = createMatcher(volatile);
    this.#sources = sources;
    this.#isOwn = createMatcher([...own, ...volatile]);
    this.#isVolatile = (object) => {
      // The files of the system's own units already show what a page does to them.
      if (isLoadedSettings(object)) return matches(object) || this.#isOwn(toUnitObject(object));
      // Who owns such a folder is still of interest.
      return matches(object) && !volatile.some((each) => each === object && each.endsWith('/'));
    };
  }

  get seesHosts(): boolean {
    return this.#sources.recording !== undefined;
  }

  get changedHosts(): readonly string[] {
    return [...new Set(this.changes.map(({ host }) => host))].filter((host) => host !== outputHost);
  }

  get hostsOff(): readonly string[] {
    return Object.entries(this.#latest.hosts).flatMap(([name, { isOff }]) => (isOff ? name : []));
  }

  async recordHealthy(): Promise<void> {
    this.#healthy = await this.record();
  }

  async recordCaused(): Promise<void> {
    this.#caused = await this.record();
    if (this.#healthy === nothing) this.#healthy = this.#caused;
  }

  /** What has changed since the last record is the page's doing. A variable cannot widen a declaration. */
  async recordChanges(
    declared: readonly string[] | 'everything' = [],
  ): Promise<readonly AuditedChange[]> {
    if (declared !== 'everything') this.#declared.push(...declared.filter(isNarrow));
    const entitlement = {
      healthy: this.#healthy,
      caused: this.#caused,
      isOwn: this.#isOwn,
      isDeclared: declared === 'everything' ? () => true : createMatcher(this.#declared),
    };
    const differences = this.#compare(this.#latest, await this.record());
    const edits = differences
      .filter(({ object }) => !isLoadedSettings(object))
      .map((each) => {
        const classify = isPower(each.object) ? classifyPower : classifyChange;
        return describeChange(each, classify(each, entitlement));
      });
    const allEdits = [...this.changes, ...edits];
    const effects = differences
      .filter(({ object }) => isLoadedSettings(object))
      .map((each) => describeChange(each, classifyLoadedSettings(each, entitlement, allEdits)));
    const changes = [...edits, ...effects];
    for (const change of changes) this.changes.push(change);
    return changes;
  }

  /** After the undo of the latest change. Returns what is not as it was before that change, or undefined if it has seen nothing. */
  async recordUndo(): Promise<readonly AuditedChange[] | undefined> {
    const [before, changed] = [this.#previous, this.#latest];
    const after = await this.record();
    const unseen = [before, after].flatMap((record) => this.#kept.get(record) ?? []);
    const isBlind = Object.keys(this.#outputs).every((object) => unseen.includes(object));
    if (isBlind && !this.seesHosts && this.problem === undefined) return undefined;
    const remains = this.#compare(before, after).filter(({ object }) => !unseen.includes(object));
    return listNotUndone(remains, changed, this.#isOwn).map((each) => describeChange(each));
  }

  /** After a reboot. Returns the page's changes that have not lasted. */
  async recordReboot(): Promise<readonly AuditedChange[]> {
    const changes = this.#compare(this.#caused, this.#latest).filter(
      ({ object }) => !this.#isOwn(object),
    );
    return listNotLasting(changes, this.#healthy, await this.record()).map((each) =>
      describeChange(each),
    );
  }

  /** Blames nobody for what has changed. */
  async record(): Promise<SystemRecord> {
    this.#previous = this.#latest;
    if (this.problem !== undefined) return this.#latest;
    const read = await this.#read();
    if (typeof read === 'string') this.problem = read;
    else this.#latest = read;
    return this.#latest;
  }

  async #read(): Promise<SystemRecord | string> {
    const { recording, look } = this.#sources;
    const recorded = recording ? await takeRecord(recording) : nothing;
    if (typeof recorded === 'string') return recorded;
    const outputs = await look();
    if (typeof outputs === 'string') return outputs;
    const kept: string[] = [];
    for (const [step, stdout] of outputs) {
      if (stdout === undefined) kept.push(toOutputObject(step));
      else this.#outputs[toOutputObject(step)] = readOutput(stdout);
    }
    const inside = { objects: { ...this.#outputs }, base: {} };
    const record = { ...recorded, hosts: { ...withPower(recorded).hosts, [outputHost]: inside } };
    this.#kept.set(record, kept);
    return record;
  }

  #compare(older: SystemRecord, newer: SystemRecord): readonly Difference[] {
    return this.problem === undefined
      ? compareRecords(older, newer).filter(({ object }) => !this.#isVolatile(object))
      : [];
  }
}

/** Runs a command that the fixture has captured for the audit, on the runner's host. */
export async function runRecorder({
  command,
  env,
  signal,
}: Recording): Promise<{ readonly stdout: string } | { readonly problem: string }> {
  const { failed, stdout, stderr, shortMessage } = await execa('sh', ['-c', command], {
    env,
    extendEnv: false,
    cancelSignal: signal,
    timeout: 120_000,
    stdin: 'ignore',
    reject: false,
  });
  if (!failed) return { stdout };
  const said = `${stdout.slice(0, 500)} ${stderr}`.trim() || shortMessage;
  return { problem: `The command for a record failed: ${said}` };
}

/** A string is the reason why there is none. */
async function takeRecord(recording: Recording): Promise<SystemRecord | string> {
  const answer = await runRecorder(recording);
  if ('problem' in answer) return answer.problem;
  try {
    const { data, error } = recordSchema.safeParse(JSON.parse(answer.stdout));
    return (
      data ??
      `Unexpected \`${error?.issues[0]?.path.join('.')}\` in a record: ${error?.issues[0]?.message}`
    );
  } catch {
    return 'Unexpected output of the command for a record, expected JSON';
  }
}
