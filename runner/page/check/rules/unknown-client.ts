import { findCommand, nameClient, needsClient } from '../../../model/clients.ts';
import type { Step } from '../../../model/runbook.ts';
import { databaseClients } from '../changes/sql.ts';
import { type CheckedPage, stepSpan, type Violation } from '../rule.ts';

/** The parser takes any language with the word `run` for a step. Only the config says what runs it. */
export function* unknownClient({ traces, lines }: CheckedPage): Iterable<Violation> {
  for (const { step } of traces) {
    if (!needsClient(step) || step.isByHand) continue;
    const other = findOtherDatabase(step);
    if (other !== undefined)
      yield {
        code: 'check/unknown-client',
        span: stepSpan(lines, step),
        message: `Unexpected client \`${other}\` of an \`sql\` step, expected \`psql\``,
        hint: `name it as a language in the config, such as \`clients: { ${other}: 'COMMAND' }\`, and write \`${other} run\` on the block`,
      };
    if (findCommand(step) !== undefined) continue;
    const name = nameClient(step);
    yield {
      code: 'check/unknown-client',
      span: stepSpan(lines, step),
      message: `Unexpected ${step.client ? 'client' : 'language'} \`${name}\`, expected one that \`clients\` of the config names`,
      hint: `add a command that reads the step from standard input: \`clients: { '${name}': 'COMMAND' }\``,
    };
  }
}

/** Returns the client of another database, to which an SQL step would give the options and commands of psql. */
function findOtherDatabase({ language, command = '' }: Step): string | undefined {
  if (language !== 'sql' || command.includes('psql')) return undefined;
  return command.split(/[\s/]/).find((word) => databaseClients.test(word));
}
