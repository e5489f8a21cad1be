// `runbook approve`: a person decides about a step that changes something.

import { UserError } from '../../../errors.ts';
import { approve, readRequest } from '../../../incident/live/approvals.ts';
import { briefingLines } from '../../../incident/screens/briefing.ts';
import { safeLine, safeLines } from '../../../results/report/safe-lines.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import type { Io } from '../../../system/io.ts';

export async function approveCommand(id: string, io: Io): Promise<number> {
  if (!io.stdin.isTerminal || !io.stderr.isTerminal)
    throw new UserError(
      '`approve` needs a terminal: a person must review the step',
      'no option can answer the prompt',
    );
  const { request, text } = readRequest(id, io.cwd);
  const { page, title, step, target, code } = request;
  const kind = safeLine(request.class ?? request.risk);
  // Next to the question, where a long step cannot push them off the screen.
  const notes = briefingLines({ values: {}, above: request.above, warnings: request.warnings });
  await io.stderr.write(
    [
      request.byHand
        ? `An assistant waits for you to do a step by hand on \`${safeLine(target)}\`:`
        : `An assistant wants to run ${kind.startsWith('un') ? 'an' : 'a'} ${kind} step on \`${safeLine(target)}\`:`,
      '',
      `  ${safeLine(title)}  ${safeLine(page)}  step ${safeLine(step)}`,
      ...briefingLines({ ...request, above: [], warnings: [] }),
      '',
      ...safeLines(code).map((line) => `    ${line}`),
      '',
      ...notes,
      ...(notes.length === 0 ? [] : ['']),
      `Type \`${safeLine(target)}\` ${request.byHand ? 'when it is done' : 'to let it run once'}: `,
    ].join('\n'),
  );
  const typed = await io.stdin.readLine(io.signal);
  if (typed?.trim() !== target) {
    await io.stderr.write('Not approved.\n');
    return exitCodes.interrupted;
  }
  approve(id, text, io.cwd);
  await io.stderr.write('Approved. Tell the assistant to continue.\n');
  return exitCodes.pass;
}
