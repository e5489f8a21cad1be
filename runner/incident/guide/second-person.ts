// Waits in a guided run until a colleague has approved a step, or the operator has decided otherwise.
import { isHostTrouble } from '../../errors.ts';
import { safeLine } from '../../results/report/safe-lines.ts';
import type { StepTurn } from '../../run/step-controller.ts';
import type { Brief } from '../live/briefer.ts';
import { wrapText } from '../live/wrap-text.ts';
import { Prompts } from './prompts.ts';
import type { SessionOptions } from './session-options.ts';

/** Resolves to whether the step may run. If not, the operator is asked about it again. */
export async function awaitSecondPerson(
  turn: StepTurn,
  brief: Brief,
  options: SessionOptions,
): Promise<boolean> {
  const { approvals, signal } = options;
  if (!approvals.needSecondPerson(turn)) return true;
  const approver = await askAndWait(turn, brief, options).catch(async (error: unknown) => {
    if (!isHostTrouble(error)) throw error;
    await say(options, `${options.variables.masker.mask(error.message)}.`);
    return undefined;
  });
  if (approver !== undefined) {
    approvals.grant(turn, [approver]);
    await say(options, `Approved by ${approver}.`);
    return true;
  }
  await approvals.withdraw();
  if (signal.aborted) return false;
  if (!approvals.mayGoAlone) {
    await say(options, 'Nobody has approved the step, and the policy lets nobody go on alone.');
    return false;
  }
  await say(options, 'Nobody has approved the step. You may go on alone, if you say why.');
  const prompts = new Prompts(options);
  const reason = await prompts.untilLeaving(undefined, () => prompts.reason());
  if (reason !== undefined) await approvals.goAlone(turn, reason);
  return reason !== undefined;
}

async function askAndWait(
  turn: StepTurn,
  brief: Brief,
  options: SessionOptions,
): Promise<string | undefined> {
  const { approvals, terminal, signal } = options;
  const request = await approvals.ask(turn, brief, { first: approvals.operator });
  void request.chatProblem.then(async (problem) => {
    if (problem !== undefined) await say(options, `The chat has not got the request: ${problem}`);
  });
  const stop = new AbortController();
  const stopped = AbortSignal.any([signal, stop.signal]);
  const left = new Promise<undefined>((resolve) => {
    if (stopped.aborted) resolve(undefined);
    stopped.addEventListener('abort', () => resolve(undefined));
  });
  return await terminal.duringWork(
    async () => {
      await say(options, ...approvals.describeWait(turn, request), 'Waiting. Ctrl-C stops that.');
      return (await Promise.race([request.approval, left]))?.who;
    },
    () => stop.abort(),
  );
}

/** A command is indented, and stays on one line so that it can be copied. */
async function say({ terminal }: SessionOptions, ...lines: readonly string[]): Promise<void> {
  const wrapped = lines
    .map(safeLine)
    .flatMap((line) =>
      line === '' || line.startsWith(' ') ? line : wrapText(line, terminal.columns),
    );
  await terminal.print(`${wrapped.join('\n')}\n`);
}
