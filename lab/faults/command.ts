// `runbook-lab fault …`: arguments and help.
import { Argument, type Command, InvalidArgumentError, Option } from 'commander';
import { examples, labOption, readDuration } from '../system/command-line.ts';
import { type Fault, isSelected } from './fault.ts';
import type { MachineFaults } from './machine-faults.ts';
import type { ActiveFault } from './registry.ts';

/** The supervisor does the work and prints its text; any other process sends its arguments there. */
type Perform = (
  work: (faults: MachineFaults) => Promise<string>,
  lab: string | undefined,
) => Promise<void>;

type Shared = { readonly lab?: string; readonly json?: boolean };

type Selection = { readonly host?: string; readonly service?: string; readonly all?: boolean };

const required = (flags: string, text: string) => new Option(flags, text).makeOptionMandatory();
const service = [
  required('--host <name>', 'the host'),
  new Option('--service <unit>', 'which of its services (default: the first)'),
];
const link = [required('--from <host>', 'the sender'), required('--to <host>', 'the receiver')];
const share = (text: string, most: number, usual: number) =>
  new Option('--share <percent>', text).default(usual / 100, `${usual}%`).argParser((written) => {
    const percent = Number(/^(\d+)%$/.exec(written)?.[1]);
    if (percent >= 1 && percent <= most) return percent / 100;
    throw new InvalidArgumentError(`Expected 1% to ${most}%.`);
  });

const kinds = {
  partition: [
    'cut every link between hosts of different sides',
    required('--sides <hosts>', 'such as db-1,db-2/db-3').argParser(readSides),
  ],
  drop: ['lose packets from one host to another', ...link, share('of the packets', 100, 100)],
  delay: [
    "delay TCP from one host to another on the services' ports; resets their open connections",
    ...link,
    required('--by <time>', 'up to 10s').argParser(readDelay),
  ],
  kill: ['kill the service with SIGKILL, and leave it stopped', ...service],
  pause: ['freeze the service with SIGSTOP', ...service],
  'slow-node': [
    'let the service run for only a share of the time',
    ...service,
    share('of the time', 90, 10),
  ],
  'full-disk': ["fill the file system of the service's data with the file `filler`", ...service],
} satisfies Partial<Record<Fault['kind'], readonly [string, ...Option[]]>>;

export function addFault(program: Command, perform: Perform): void {
  const fault = program
    .command('fault')
    .description('inject faults, list them, and clear them')
    .addHelpText(
      'after',
      examples(
        'fault inject partition --sides db-1,db-2/db-3',
        'fault inject delay --from db-1 --to db-2 --by 200ms --for 30s',
        'fault inject kill --host db-1 --service pgbouncer',
        'fault clear --all',
      ),
    );
  const leaf = (parent: Command, name: string, text: string): Command =>
    parent.command(name).description(text).addOption(labOption()).option('--json', 'print JSON');
  const print = (
    { lab, json }: Shared,
    verb: string,
    work: (faults: MachineFaults) => Promise<readonly ActiveFault<Fault>[]>,
  ) =>
    perform(async (faults) => {
      const found = await work(faults);
      if (json) return `${JSON.stringify({ faults: found.map(toJson) }, null, 2)}\n`;
      return found.map((each) => `${verb} ${describeFault(each)}\n`).join('') || 'no faults\n';
    }, lab);

  const inject = fault
    .command('inject')
    .description('inject a fault; exits with 3 unless it is seen to act');
  for (const [kind, [text, ...options]] of Object.entries(kinds)) {
    const command = leaf(inject, kind, text);
    for (const option of options) command.addOption(option);
    command
      .option('--for <time>', 'clear it after this time', readDuration)
      .action((given: Shared & { readonly for?: number; readonly by?: number }) => {
        const { lab: _, json: __, for: forMs = null, by, ...rest } = given;
        const asked = { kind, ...rest, ...(by && { byMs: by }) } as Fault;
        return print(given, 'injected', (faults) =>
          faults.registry.injectAnew(faults.check(asked), forMs),
        );
      });
  }
  const clear = leaf(fault, 'clear', 'undo faults, and start the services that they stopped')
    .addArgument(new Argument('[kind]', 'only this kind').choices(Object.keys(kinds)))
    .option('--host <name>', 'only those that involve this host')
    .option('--service <unit>', 'only those that act on this service')
    .option('--all', 'every fault');
  clear.action((kind: string | undefined, given: Shared & Selection) => {
    if (!(kind || given.host || given.service || given.all))
      clear.error('error: name a kind, `--host`, `--service` or `--all`');
    return print(given, 'cleared', (faults) => clearSelected(faults, kind, given));
  });
  leaf(fault, 'list', 'list the faults that have not been cleared').action((given: Shared) =>
    print(given, 'injected', async ({ registry }) => {
      await registry.settled();
      return registry.list();
    }),
  );
}

/** Returns them in the order of the list. */
async function clearSelected(
  faults: MachineFaults,
  kind: string | undefined,
  { host, service: unit }: Selection,
) {
  const cleared = await faults.registry.clear(
    (each) => isSelected(each, { kind, host }) && (unit === undefined || faults.actsOn(each, unit)),
  );
  return cleared.toReversed();
}

function describeFault({ id, fault }: ActiveFault<Fault>): string {
  if ('byMs' in fault) return `${id} by ${fault.byMs}ms`;
  return 'share' in fault ? `${id} ${Math.round(fault.share * 100)}%` : id;
}

/** The fields have the names of the options, and times are RFC 3339. */
function toJson({ fault, since, endsAt }: ActiveFault<Fault>): object {
  return {
    ...fault,
    ...('byMs' in fault && { byMs: undefined, by: fault.byMs }),
    since: new Date(since).toISOString(),
    until: endsAt === null ? null : new Date(endsAt).toISOString(),
  };
}

function readSides(text: string): readonly (readonly string[])[] {
  const sides = text.split('/').map((side) => side.split(/[\s,]+/).filter(Boolean));
  if (sides.length > 1 && sides.every((side) => side.length > 0)) return sides;
  throw new InvalidArgumentError('Expected two sides or more, such as db-1,db-2/db-3.');
}

function readDelay(text: string): number {
  if (readDuration(text) <= 10_000) return readDuration(text);
  throw new InvalidArgumentError('Expected at most 10s.');
}
