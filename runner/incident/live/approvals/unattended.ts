// Waits for the second person in a run that nobody leads.
import { isHostTrouble } from '../../../errors.ts';
import { usedNames } from '../../../model/used-names.ts';
import { canAsk } from '../../../project/runs/enforce-policy.ts';
import { safeLine } from '../../../results/report/safe-lines.ts';
import type { GateVisit } from '../../../run/gate-visit.ts';
import type { Io } from '../../../system/io.ts';
import type { Approvals } from './approvals.ts';

/** Resolves to the reason why the step must not run, if there is one. */
export async function awaitSecondPerson(
  visit: GateVisit,
  approvals: Approvals,
  io: Io,
): Promise<string | undefined> {
  if (!approvals.needSecondPerson(visit)) return undefined;
  const wait = () => askAndWait(visit, approvals, io);
  try {
    if (await (visit.alone?.(wait) ?? wait())) return undefined;
    return `No second person has approved step \`${visit.step.id}\``;
  } catch (error) {
    if (!isHostTrouble(error)) throw error;
    return visit.masker.mask(`Step \`${visit.step.id}\` needs a second person. ${error.message}`);
  }
}

/** Resolves to whether the step may run. */
async function askAndWait(visit: GateVisit, approvals: Approvals, io: Io): Promise<boolean> {
  const briefing = { values: await readValues(visit), above: [], warnings: [] };
  const request = await approvals.ask(visit, briefing, { first: approvals.operator });
  const say = (line: string) => io.stderr.write(`${safeLine(line)}\n`);
  for (const line of ['', ...approvals.describeWait(visit, request)]) await say(line);
  void request.chatProblem.then(async (problem) => {
    if (problem !== undefined) await say(`note: the chat has not got the request: ${problem}`);
  });
  const mayType = approvals.mayGoAlone && canAsk(io);
  if (mayType) await say('If nobody can be reached, type `alone: REASON` to go on without them.');

  const answered = new AbortController();
  const signal = AbortSignal.any([io.signal, answered.signal]);
  const outcome = await Promise.race([
    request.approval.then((given) => ({ approver: given?.who, reason: undefined })),
    awaitReason(mayType, signal, io).then((reason) => ({ approver: undefined, reason })),
  ]);
  answered.abort();
  if (outcome.approver !== undefined) {
    approvals.grant(visit, [outcome.approver]);
    await say(`Approved by ${outcome.approver}.`);
  } else if (outcome.reason === undefined) await approvals.withdraw();
  else await approvals.goAlone(visit, outcome.reason);
  return (outcome.approver ?? outcome.reason) !== undefined;
}

/**
 * Resolves to the reason for going on alone, or to undefined when `signal` aborts. A line that was meant for another
 * question must not run the step, and the end of the input leaves the colleague time.
 */
async function awaitReason(
  mayType: boolean,
  signal: AbortSignal,
  io: Io,
): Promise<string | undefined> {
  while (mayType) {
    const typed = await io.stdin.readLine(signal);
    if (typed === undefined) break;
    const [, reason] = /^alone:\s*(\S.*)$/.exec(typed.trim()) ?? [];
    if (reason !== undefined) return reason;
    await io.stderr.write('Still waiting. To go on alone, begin the line with `alone:`.\n');
  }
  if (signal.aborted) return undefined;
  await new Promise((resolve) => signal.addEventListener('abort', resolve));
  return undefined;
}

async function readValues({ step, read, masker }: GateVisit): Promise<Record<string, string>> {
  const known = Object.entries(await read(usedNames(step))).flatMap(([name, value]) =>
    value === null ? [] : [[name, masker.maskValue(name, value)]],
  );
  return Object.fromEntries(known);
}
