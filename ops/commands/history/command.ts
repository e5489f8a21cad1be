// `history …`: checks the recorded history of a load.
import { OpsCommand, type SetExitCode } from '../../cli/options.ts';

export function historyCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('history')
    .description('Check the recorded history of a load.')
    .examples('history verify writes.jsonl');
  group
    .command('verify')
    .description(
      'Read every acknowledged memory back from every live node, and fail if one is lost. Also check how stale the reads in the history were.',
    )
    .argument('<file>', 'history file of `load write`')
    .option('--every-copy', 'also read each memory directly from every copy of its space')
    .option(
      '--max-staleness <duration>',
      'exit code 1 if more than 0.1 % of the reads missed writes that were acknowledged longer ago than this; default: 5s',
    )
    .clusterOptions()
    .examples(
      'history verify writes.jsonl',
      'history verify writes.jsonl --every-copy --json',
      'history verify writes.jsonl --max-staleness 500ms',
    )
    .action(async (file, options) =>
      exit(await (await import('./action.ts')).historyVerify(file, options)),
    );
  return group;
}
