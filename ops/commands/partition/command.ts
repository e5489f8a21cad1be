// `partition …`: network partitions as all nodes see them, and checks of the writes afterwards.
import { OpsCommand, type SetExitCode } from '../../cli/options.ts';

export function partitionCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('partition')
    .description('Show a network partition as all nodes see it, and check the recovery from it.')
    .examples('partition status', 'partition check-recovery --history writes.jsonl');
  group
    .command('status')
    .description(
      'Show which nodes each node reaches, and whether it accepts writes. Exit code 1 unless every node reaches all others.',
    )
    .clusterOptions()
    .examples('partition status', 'partition status --nodes node-1,node-2,node-3 --json')
    .action(async (options) => exit(await (await import('./status.ts')).partitionStatus(options)));
  group
    .command('check-recovery')
    .description(
      'Check after a partition that every acknowledged write is on every copy, and that all copies are equal. Exit code 1 if not.',
    )
    .option(
      '--history <file...>',
      'histories that `load write` recorded before and during the partition',
    )
    .option(
      '--baseline <file>',
      'earlier output of `convergence status --json`: no space may be behind that state',
    )
    .option(
      '--before <time>',
      'time at which the partition began, Unix seconds; earlier writes are reported separately',
    )
    .option(
      '--after <time>',
      'ignore writes that were acknowledged after this time, Unix seconds; default: none',
    )
    .clusterOptions()
    .examples(
      'partition check-recovery --history writes.jsonl --before 1762000496',
      'partition check-recovery --baseline before.json --json',
    )
    .action(async (options) =>
      exit(await (await import('./check-recovery.ts')).partitionCheckRecovery(options)),
    );
  return group;
}
