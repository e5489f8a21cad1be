import { findCommand, nameClient, needsClient } from '../../../model/clients.ts';
import { type CheckedPage, stepSpan, type Violation } from '../rule.ts';

/** The parser takes any language with the word `run` for a step. Only the config says what runs it. */
export function* unknownClient({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step } of traces) {
    if (!needsClient(step) || step.isByHand || findCommand(step) !== undefined) continue;
    const name = nameClient(step);
    yield {
      code: 'check/unknown-client',
      span: stepSpan(lines, step),
      message: `Unexpected ${step.client ? 'client' : 'language'} \`${name}\`, expected one that \`clients\` of the config names`,
      hint: `add a command that reads the step from standard input: \`clients: { '${name}': 'COMMAND' }\``,
    };
  }
}
