// `fault inject KIND`, `fault clear` and `fault list`.

import { formatDuration, parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import { print, printJson, table } from '../../cli/output.ts';
import { requireNode } from '../../client/connection.ts';
import {
  amountOf,
  type ClusterFault,
  changeFaults,
  type FaultKind,
  type FaultOutcome,
  getFaults,
  selectCluster,
  whereOf,
} from '../../testbed/index.ts';
import { kindsOfFault } from './kinds/all.ts';
import type { OptionValues } from './kinds/kind.ts';

type Common = { readonly cluster?: string; readonly json?: boolean };

export async function faultInject(
  kind: FaultKind,
  options: Common & OptionValues & { readonly for?: string },
): Promise<void> {
  const chosen = selectCluster(options.cluster);
  const forMs = options.for === undefined ? null : parseDuration(options.for, '--for');
  const faults =
    kindsOfFault.find((known) => known.kind === kind)?.read(options, chosen.record) ?? [];
  show(await changeFaults(chosen, { kind: 'inject', faults, forMs }), options.json);
}

export type ClearOptions = Common & {
  readonly all?: boolean;
  readonly node?: string;
  readonly from?: string;
  readonly to?: string;
};

export async function faultClear(kind: string | undefined, options: ClearOptions): Promise<void> {
  const { all, node, from, to } = options;
  const narrowed = [kind, node, from, to].some((word) => word !== undefined);
  if ((all ?? false) === narrowed) {
    throw new Failure(
      'usage',
      'Select the faults to clear: by kind, --node, --from or --to, or --all without any of these',
      {
        hint: 'list the active faults with `engram-ops fault list`',
      },
    );
  }
  const known = kindsOfFault.find((candidate) => candidate.kind === kind);
  if (kind !== undefined && known === undefined) throw unknownKind(kind);
  const chosen = selectCluster(options.cluster);
  for (const name of [node, from, to]) if (name !== undefined) requireNode(chosen.record, name);
  const selector = { kind: known?.kind, host: node, from, to };
  const outcomes = await changeFaults(chosen, { kind: 'clear', selector });
  if (outcomes.length === 0 && !options.json) print('No such fault is active');
  else show(outcomes, options.json);
}

export async function faultList(options: Common): Promise<void> {
  const chosen = selectCluster(options.cluster);
  const faults = await getFaults(chosen);
  if (options.json) {
    printJson({
      cluster: chosen.record.name,
      isolation: chosen.record.isolation,
      faults: faults.map(({ id, fault, since, endsAt, state }) => ({
        id,
        ...fieldsOf(fault),
        where: whereOf(fault),
        since: new Date(since).toISOString(),
        ends_at: endsAt === null ? null : new Date(endsAt).toISOString(),
        state,
      })),
    });
    return;
  }
  if (faults.length === 0) return print('No fault is active');
  const now = Date.now();
  const rows = faults.map(({ fault, since, endsAt, state }) => [
    fault.kind,
    whereOf(fault),
    amountOf(fault) || undefined,
    formatDuration(now - since),
    endsAt === null ? undefined : formatDuration(Math.max(endsAt - now, 0)),
    state ?? undefined,
  ]);
  print(table(['FAULT', 'WHERE', 'HOW MUCH', 'FOR', 'ENDS IN', 'STATE'], rows));
}

/** In the output, a host is called `node`, like its option. */
function fieldsOf(fault: ClusterFault): object {
  if (!('host' in fault)) return fault;
  const { kind, host, ...numbers } = fault;
  return { kind, node: host, ...numbers };
}

function show(outcomes: readonly FaultOutcome[], json: boolean | undefined): void {
  if (json) printJson({ faults: outcomes });
  else for (const { message } of outcomes) print(message);
}

function unknownKind(kind: string): Failure {
  const known = kindsOfFault.map((candidate) => `\`${candidate.kind}\``).join(', ');
  return new Failure('usage', `Unexpected fault \`${kind}\`, expected one of ${known}`);
}
