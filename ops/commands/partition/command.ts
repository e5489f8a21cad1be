// `partition …`: network partitions as all nodes see them, the freeze of one side, and checks of the writes afterwards.
import { during, OpsCommand, plan, type SetExitCode } from '../../cli/options.ts';

export function partitionCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('partition')
    .description(
      'Show a network partition as all nodes see it, freeze one side, and check the recovery.',
    )
    .examples('partition status', 'partition check-recovery --history writes.jsonl');
  group
    .command('status')
    .description(
      'Show which nodes each node reaches, and whether it accepts writes. Exit code 1 unless every node reaches all others.',
    )
    .clusterOptions()
    .examples('partition status', 'partition status --nodes node-1,node-2,node-3 --json')
    .action(async (options) => exit(await (await import('./status.ts')).partitionStatus(options)));
  const procedure = (name: string, description: string): OpsCommand =>
    group
      .command(name)
      .description(description)
      .argument('<side>', 'its nodes, separated by commas')
      .addOption(plan())
      .addOption(during())
      .clusterOptions();
  procedure(
    'freeze',
    'Make one side read-only, save its records in ~/engram-frozen, and copy its files on each host. Refused for the side that serves your cluster.',
  )
    .examples('partition freeze node-3 --dry-run', 'partition freeze node-4,node-5')
    .action(async (side, options) =>
      (await import('./freeze/action.ts')).freezeSide(side, options),
    );
  procedure('unfreeze', 'End a freeze. Refused if two sides would then accept writes.')
    .examples('partition unfreeze node-3 --dry-run', 'partition unfreeze node-4,node-5')
    .action(async (side, options) =>
      (await import('./freeze/action.ts')).unfreezeSide(side, options),
    );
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
