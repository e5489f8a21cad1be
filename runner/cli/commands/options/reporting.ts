// The options that select reporters, shared by all commands that write reports.
import type { Command } from 'commander';
import {
  parseReporter,
  type ReporterChoice,
  reporterNames,
} from '../../../results/files/reporter-option.ts';

export function addReporting(command: Command): Command {
  return command
    .option(
      '--reporter <name[:file]>',
      `${reporterNames.join(', ')}; may be repeated, but only one without a file (default: pretty)`,
      (value: string, others: readonly ReporterChoice[] = []) => [...others, parseReporter(value)],
    )
    .option('--json', 'shorthand for --reporter json')
    .option('--report <file>', 'shorthand for --reporter json:<file>');
}
