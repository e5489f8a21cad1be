// `validate …`: decides whether a cluster is ready for production.
import { Argument, Option } from 'commander';
import {
  cluster,
  givenOptions,
  json,
  nodes,
  OpsCommand,
  type SetExitCode,
} from '../../cli/options.ts';
import { loadDefaults } from '../../load/defaults.ts';
import { validationDefaults as usual } from '../../validation/defaults.ts';

const actions = () => import('./action.ts');
const exitText =
  'Exit code 0 if the cluster is ready, 1 if it is not or a signed report was edited, 3 if the report is incomplete.';

export function validateCommands(exit: SetExitCode): OpsCommand {
  const group = new OpsCommand('validate')
    .description('Run the production checklist against a cluster, and write a report to sign.')
    .examples('validate --plan', 'validate run --help', 'validate status')
    .addCommand(runCommand(exit), { isDefault: true });
  group
    .command('status')
    .description(`Show every check and question of the report. ${exitText}`)
    .examples('validate status')
    .action(async (options) => exit((await actions()).validateStatus(options)));
  group
    .command('answer')
    .description('Answer questions, or waive questions and checks that have not run.')
    .addArgument(new Argument('<answer>', 'your answer').choices(['yes', 'no', 'waived']))
    .argument('<ids...>', 'from `validate status`')
    .requiredOption('--by <name>', 'your name; the report adds the date')
    .option('--note <text>', 'where the evidence is, or the reason for a waiver')
    .option('--exercise <file>', 'the record of `npm run train`, as evidence')
    .examples(
      'validate answer yes cost-model scaling-triggers --by "$USER"',
      'validate answer waived rolling-upgrade --by "$USER" --note "No newer release yet"',
    )
    .action(async (word, ids, options) => (await actions()).validateAnswer(word, ids, options));
  addSignatureCommands(group, exit);
  for (const command of group.commands)
    command.option('--out <folder>', 'folder of the report', 'validation').addOption(json());
  return group;
}

function addSignatureCommands(group: OpsCommand, exit: SetExitCode): void {
  const signing = () => import('./signature.ts');
  group
    .command('sign')
    .description(
      'Sign the report. It cannot be changed afterwards. Exit code 1 unless the cluster is ready.',
    )
    .requiredOption('--by <name>', 'your name')
    .option('--key <file>', 'also sign with this ssh key, so that others can verify who signed')
    .examples('validate sign --by "$USER"', 'validate sign --by "$USER" --key ~/.ssh/id_ed25519')
    .action(async (options) => exit(await (await signing()).validateSign(options)));
  group
    .command('verify')
    .description(
      'Check that the report is signed and has not been edited since. Exit code 1 if not, 3 if its signature cannot tell.',
    )
    .option(
      '--allowed-signers <file>',
      'require an ssh signature by a key that this file lists for the name of the signer',
    )
    .examples('validate verify', 'validate verify --allowed-signers allowed_signers')
    .action(async (options) => exit(await (await signing()).validateVerify(options)));
}

function runCommand(exit: SetExitCode): OpsCommand {
  return new OpsCommand('run')
    .description(
      `Run the checks that have no result yet, with the options of earlier runs. This is the default command. ${exitText}`,
    )
    .option('--plan', 'only show what would happen, how long it takes and what it touches')
    .option(
      '--only <names>',
      'run these checks or sections, even if they have a result; the exit code covers only these',
    )
    .addOption(
      new Option(
        '--allow <class...>',
        'consent to checks of this class; test clusters need none',
      ).choices(['mutating', 'destructive']),
    )
    .option('--prometheus <url>', 'the Prometheus that watches the cluster')
    .option(
      '--backup-destination <url>',
      'where to export a backup: file:///PATH or s3://BUCKET/PREFIX',
    )
    .option('--spare <host>', 'an empty host to add as a node and remove again')
    .option('--upgrade-to <version>', 'a release to upgrade to; it must be on every host')
    .option('--rate <number>', 'the target load, in operations per second', usual.rate)
    .option('--for <duration>', 'how long to sustain it', usual.for)
    .option('--fault-for <duration>', 'how long each fault lasts', usual.faultFor)
    .option('--step <duration>', 'how long to measure each rate of a ramp', usual.step)
    .option('--ramp-to <rate>', 'the highest rate of a ramp', usual.rampTo)
    .option('--workload <file>', 'take the data and the mix of operations from a YCSB workload')
    .option('--keys <count>', 'memories that the load reads and overwrites', loadDefaults.keys)
    .option('--batch <count>', 'maximum number of operations in a request', loadDefaults.batch)
    .option('--connections <count>', 'connections to each node', loadDefaults.connections)
    .option('--agents <hosts>', 'generate the load on these hosts, over ssh; they get your API key')
    .addOption(nodes())
    .addOption(cluster())
    .examples(
      'validate run --plan --spare node-6',
      'validate run --only configuration,monitoring --prometheus http://prometheus:9090',
      'validate run --allow mutating --allow destructive',
      'validate run --cluster engram --rate 5000 --for 30s --fault-for 10s --step 3s',
    )
    .action(async (options, command) =>
      exit(await (await actions()).validate(options, givenOptions(command))),
    );
}
