// `doctor`: the first command of an incident.
import { Option } from 'commander';
import { during, OpsCommand, type SetExitCode } from '../../cli/options.ts';

export function doctorCommand(exit: SetExitCode): OpsCommand {
  return new OpsCommand('doctor')
    .description(
      'Show the evidence and the cause of a problem: examine every node and its host, over HTTP and ssh. Changes nothing. Exit code 1 if there is a finding, 3 if there is none but the service could not be measured.',
    )
    .option('--alert <name>', 'like --first, and begin with whether this alert is still true')
    .option(
      '--first',
      'show one screen: the evidence, and the finding to fix first; wait up to 30 s for one that is often transient',
    )
    .option('--node <node>', 'show only what concerns this node or the whole cluster')
    .option('--bundle <file>', 'also write findings, facts and logs to a new file, without secrets')
    .addOption(
      new Option('--prometheus <url>', 'also check what its scrapes and probes get').env(
        'PROMETHEUS_URL',
      ),
    )
    .addOption(
      new Option('--notices <file>', 'only count the notices that this TOML file accepts').env(
        'ENGRAM_NOTICES_FILE',
      ),
    )
    .addOption(during())
    .clusterOptions()
    .examples(
      'doctor --alert EngramNodeDown --node node-2',
      'doctor',
      'doctor --first',
      'doctor --node node-2',
      'doctor --json',
      'doctor --bundle incident.json',
    )
    .action(async (options) => exit(await (await import('./action.ts')).doctor(options)));
}
