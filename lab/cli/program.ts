// The commands of `runbook-lab`: arguments, help and output.
import { basename } from 'node:path';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { addFault } from '../faults/command.ts';
import { serveAsRelay } from '../faults/relay.ts';
import { operatorHost } from '../file/plan.ts';
import { labProgram, scriptPath } from '../location.ts';
import { sendCommand } from '../set-up/commands.ts';
import { servePackages } from '../set-up/package-route.ts';
import { explain, start } from '../set-up/start.ts';
import {
  type FileLabRecord,
  labFiles,
  labs,
  noteLabsOfRoot,
  runningLabs,
  selectLab,
} from '../state/labs.ts';
import { endLab } from '../supervisor/launch.ts';
import { reap } from '../supervisor/reaper.ts';
import { supervise } from '../supervisor/supervisor.ts';
import { examples, labOption, printNote, readDuration } from '../system/command-line.ts';
import { type KubernetesOptions, runWithKubernetes } from './kubernetes.ts';
import { prepare } from './prepare.ts';
import { shell } from './shell.ts';
import { describeLab, type UpOptions, up } from './up.ts';

type Shared = { readonly lab?: string; readonly json?: boolean };

export function defineProgram(program: Command, args: readonly string[]): void {
  program
    .description('Start Debian machines from a lab file, and break them on purpose.')
    .addHelpText(
      'after',
      examples('up lab.yml', 'shell db-1', 'fault inject kill --host db-2', 'down'),
    )
    .addHelpText(
      'after',
      '\nExit codes: 0 done, 2 a mistake in the arguments or a file, 3 it could not be done.\nManual: runbook explain labs',
    );
  addStarting(program);
  addRunning(program, args);
  addKubernetes(program);
  addFault(program, (_, lab) => forwardToLab(lab, args));
  program
    .command('record')
    .description("print the state of all hosts as JSON, for a fixture's audit")
    .addOption(labOption())
    .addHelpText('after', examples('record > before.json'))
    .action(({ lab }: Shared) => forwardToLab(lab, ['record']));
  // Listed for the help. The launcher runs it, because it must work without a bundle.
  program.command(
    'container',
    'run a command in a privileged container, where machines can start',
    { executableFile: scriptPath('run.sh', 'outer') },
  );
  program.command('reap <folder>', { hidden: true }).action(async (folder: string) => {
    servePackages(basename(folder));
    process.exit(await reap(labs, folder, [...labProgram, 'supervise', folder]));
  });
  program
    .command('supervise <folder>', { hidden: true })
    .action((folder: string) => supervise(labs, folder, { start, explain }));
  program
    .command('relay', { hidden: true })
    .action(() => serveAsRelay().then(() => process.exit()));
}

async function forwardToLab(lab: string | undefined, args: readonly string[]): Promise<void> {
  const { code, stdout, stderr } = await sendCommand(selectLab(lab).name, args);
  process.stdout.write(stdout);
  process.stderr.write(stderr);
  process.exitCode = code;
}

function addStarting(program: Command): void {
  const read = async (file: string) =>
    (await import('../file/read.ts')).readLab(file, { onNote: printNote });
  program
    .command('check <file>')
    .description('find mistakes in a lab file; needs no root')
    .action(async (file: string) => {
      await read(file);
      print({}, `${file} is valid`);
    });
  program
    .command('prepare <file>')
    .description('download the packages into the cache, which the first `up` would do')
    .action(async (file: string) => {
      await prepare(await read(file));
      print({}, `the packages of ${file} are cached`);
    });
  const time = (flags: string, text: string, usual: string) =>
    new Option(flags, text).argParser(readDuration).default(readDuration(usual), usual);
  program
    .command('up <file>')
    .description('start a lab, and wait until its `ready` command succeeds')
    .option('--seed <number>', 'randomize the names and the number of hosts', readSeed)
    .option('--count <group=number>', 'set the number of hosts in a group; repeatable', readCount)
    .option('--monitoring', 'also start Prometheus and Alertmanager, as a drill does')
    .addOption(time('--ttl <time>', 'end the lab after this time', '2h'))
    .addOption(time('--timeout <time>', 'limit for each `setup`, service start and wait', '2m'))
    .option('--keep', 'leave the machines running if their setup fails')
    .option('--json', 'print JSON, for a fixture')
    .addHelpText('after', examples('up lab.yml', 'up lab.yml --seed 7 --count db=5'))
    .action(async (file: string, options: UpOptions & Shared) => {
      const record = await up(file, options);
      print(options, summary(record), describeLab(record));
    });
}

function addRunning(program: Command, args: readonly string[]): void {
  program
    .command('down')
    .description('end a lab, and remove its machines')
    .addOption(labOption())
    .option('--all', 'every lab')
    .option('--json', 'print JSON')
    .action(async (options: Shared & { readonly all?: boolean }) => {
      const chosen = options.all ? runningLabs() : [selectLab(options.lab)];
      await Promise.all(
        chosen.map((record) => endLab(labs, { record, folder: labFiles(record.name).folder })),
      );
      const ended = chosen.map(({ name }) => name);
      print(options, ended.map((name) => `${name} is down`).join('\n') || describeNoLabs(), {
        ended,
      });
    });
  program
    .command('list')
    .description('list the running labs')
    .option('--json', 'print JSON')
    .action((options: Shared) => {
      const all = runningLabs();
      print(options, all.map(summary).join('\n') || describeNoLabs(), {
        labs: all.map(describeLab),
      });
    });
  program
    .command('shell')
    .description('log in to a host as `debian`, who may use sudo')
    .argument('[host]', 'a host, or a group for its first host', operatorHost)
    .argument('[command...]', 'run this instead of a shell, after `--`')
    .addOption(labOption())
    .addHelpText('after', examples('shell', 'shell db-1 -- sudo journalctl -n 20'))
    .action(async (host: string, command: string[], { lab }: Shared) => {
      // Commander does not say on which side of `--` an operand stood.
      const after = args.includes('--') ? args.slice(args.indexOf('--') + 1) : [];
      process.exitCode = await (after.length > command.length
        ? shell(selectLab(lab), operatorHost, after)
        : shell(selectLab(lab), host, command));
    });
}

function addKubernetes(program: Command): void {
  program
    .command('kubernetes')
    .description('start a Kubernetes cluster in a sandbox, run a command beside it, and end it')
    .argument('<command...>', 'what to run, after `--`; it gets `kubectl` and the context')
    .option('--hosts <number>', 'how many nodes the cluster has', readHosts, 1)
    .option('--images <folder>', 'give every node the image archives `*.tar` in this folder')
    .addHelpText(
      'after',
      examples('kubernetes -- runbook run docs --tag kubernetes', 'kubernetes --hosts 3 -- bash'),
    )
    .action(async (command: string[], options: KubernetesOptions) => {
      process.exitCode = await runWithKubernetes(command, options);
    });
}

function print({ json }: Shared, text: string, value?: object): void {
  process.stdout.write(`${json ? JSON.stringify(value, null, 2) : text}\n`);
}

function describeNoLabs(): string {
  return noteLabsOfRoot() ?? 'no lab is running';
}

function summary({ name, file, endsAt, hosts }: FileLabRecord): string {
  const minutes = Math.ceil((endsAt - Date.now()) / 60_000);
  const lines = hosts.map((host) => `  ${host.address}  ${host.name}`);
  return [`${name}  ${file}  ends in ${minutes} min`, ...lines].join('\n');
}

function readSeed(text: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a whole number.');
}

function readHosts(text: string): number {
  if (/^[1-9]$/.test(text)) return Number(text);
  throw new InvalidArgumentError('Expected a number from 1 to 9.');
}

function readCount(text: string, earlier: UpOptions['count']): UpOptions['count'] {
  const [, group, count] = /^(.+)=(\d{1,3})$/.exec(text) ?? [];
  if (group !== undefined) return new Map(earlier).set(group, Number(count));
  throw new InvalidArgumentError('Expected a group and a number, such as db=5.');
}
