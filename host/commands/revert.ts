// The command `revert`: one change, on one host at a time.
import { randomBytes } from 'node:crypto';
import { canRevert } from '../compare/rank.ts';
import { formatObject, showChange } from '../compare/show.ts';
import { listKeys, type TracedChange } from '../compare/trace.ts';
import { actsAtOnce, quoteWords, type RevertPlan, reverseDiff } from '../model/change.ts';
import { ChangesError } from '../model/error.ts';
import type { Host } from '../model/host.ts';
import { quoteBytes, shieldQuote } from '../model/mask.ts';
import { readProperty } from '../model/snapshot.ts';
import { callHost } from '../shell/call.ts';
import { findChanges, formatFailures, type Inquiry } from './list.ts';
import { formatDetail, type Report } from './report.ts';

export const formatRestart = (isNeeded: boolean): string =>
  isNeeded ? 'restart needed' : 'no restart needed';

export function requireId(id: string): void {
  if (!/^[a-z\d]+-[\da-f]{6}$/.test(id))
    throw new ChangesError(
      'usage',
      `Unexpected ID \`${id}\`, expected one such as hosts-3fa91c`,
      '`list` prints the IDs',
    );
}

/** Returns the plan of a change, or throws the reason why it must stay. */
function requirePlan(change: TracedChange): RevertPlan {
  if ('steps' in change.remedy && canRevert(change)) return change.remedy;
  const shown = showChange({ findings: [change], evidence: [] });
  const { object, objection, owner, who, command } = shown;
  const message = shieldQuote(`${object} on ${change.host} stays: ${objection}`);
  if (change.isPutBack) {
    const tool = owner ?? 'the tool that manages the host';
    const hint = shieldQuote(`correct it in ${tool}; to try again, run \`undo\` first`);
    throw new ChangesError('put back', message, hint);
  }
  const way = command ? `, who can run: ${command}` : '';
  throw new ChangesError(
    'refused',
    message,
    shieldQuote(`ask ${owner ?? who ?? 'its owner'}${way}`),
  );
}

/** Returns what the revert does: the diff the other way round, and the commands that an operator would know. */
function previewRevert(change: TracedChange): readonly string[] {
  const { steps, reverses = change.diff } = requirePlan(change);
  const commands = steps.filter(({ isInternal }) => !isInternal).map(({ run }) => `$ ${run}`);
  return [...reverseDiff(reverses), ...commands].map(quoteBytes);
}

function listCautions({ hadWildcardAddress, owner }: TracedChange): readonly string[] {
  const cautions: string[] = [];
  if (hadWildcardAddress) cautions.push('the service will listen on all addresses again');
  if (owner) cautions.push(shieldQuote(`tell ${quoteBytes(owner)}, whom the file names`));
  return cautions;
}

function isDown(examined: readonly Host[], host: string): boolean {
  return examined.some(
    (one) => one.host === host && readProperty(one.now, 'ActiveState') !== 'active',
  );
}

/** Writes the call that makes the revert on the host, which keeps a description beside the undo for its history. */
function writeRevertCall(
  change: TracedChange,
  { steps, needsRestart }: RevertPlan,
  receipt: string,
): string {
  const about = [formatObject(change), formatRestart(needsRestart), ...listKeys(change)].join('\t');
  const commands = steps.flatMap(({ run, undo, look = '' }) => [run, undo, look]);
  return quoteWords('revert_change', change.id, receipt, about, ...commands);
}

/** Returns a caution if the host has said that it did not reload systemd. */
export function describeReload(answer: string): readonly string[] {
  if (!answer.split('\n').includes('not-loaded')) return [];
  return [
    'not in effect yet: systemd was not reloaded, because that would also apply the edits of other units',
  ];
}

function formatResult(object: string, isDryRun: boolean, needsRestart: boolean): string {
  if (!isDryRun) return `reverted ${shieldQuote(object)}`;
  return `would revert ${shieldQuote(object)} (restart: ${needsRestart ? 'yes' : 'no'})`;
}

/**
 * Takes a change back on the chosen host, or shows what that would do. A change that has gone already is no error.
 */
export async function revertChange(
  inquiry: Inquiry,
  id: string,
  isDryRun: boolean,
): Promise<Report> {
  requireId(id);
  if (!isDryRun && inquiry.node === undefined)
    throw new ChangesError(
      'usage',
      'Expected --node or --dry-run',
      'take a change back on one host, and measure before the next',
    );
  const { entries, failures, examined } = await findChanges(inquiry);
  const findings = entries.find((entry) => entry.findings[0].id === id)?.findings;
  if (findings === undefined)
    return {
      json: { id, changed: false, dry_run: isDryRun, hosts: [] },
      lines: [
        ...formatFailures(failures),
        `unchanged: ${id} is not among the changes of ${inquiry.node ?? 'the hosts'}`,
      ],
    };
  const [first] = findings;
  const plan = requirePlan(first);
  const needsRestart = plan.needsRestart || isDown(examined, first.host);
  const commands = plan.steps.map(({ run }) => run);
  // A revert that needs no restart can cut the node off at once, so the cluster must be able to spare it.
  if (inquiry.node !== undefined && actsAtOnce(commands, plan.needsRestart))
    await inquiry.requireSpare?.(first.host);
  // The receipt lets an undo prove that it means this revert, and not a colleague's.
  const receipt = isDryRun ? null : randomBytes(4).toString('hex');
  let answer = '';
  if (receipt !== null) {
    const call = writeRevertCall(first, { ...plan, needsRestart }, receipt);
    answer = await callHost(inquiry, first.host, call);
  }

  const object = formatObject(first);
  const hosts = findings
    .filter(canRevert)
    .map((one) => ({ host: one.host, diff: previewRevert(one) }));
  const names = hosts.map(({ host }) => host).join(' ');
  return {
    json: {
      id,
      object,
      changed: !isDryRun,
      dry_run: isDryRun,
      hosts,
      restart_needed: needsRestart,
      receipt,
      reload_pending: describeReload(answer).length > 0,
    },
    lines: [
      ...formatFailures(failures),
      ...hosts.flatMap(({ host, diff }) => [`${host}:`, ...diff.map((line) => formatDetail(line))]),
      ...listCautions(first),
      ...describeReload(answer),
      ...(receipt === null ? [] : [`receipt: ${receipt}`]),
      `${formatResult(object, isDryRun, needsRestart)} on ${names}`,
      formatRestart(needsRestart),
    ],
  };
}
