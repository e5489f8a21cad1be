// The command line's grammar, which each command declares in its `command.ts`. Commands are loaded on demand, so help starts fast.

import { Command } from 'commander';
import { exitCodeMeanings } from '../system/exit-code.ts';
import type { Io } from '../system/io.ts';
import { addApprove } from './commands/approve/command.ts';
import { addCheck } from './commands/check/command.ts';
import { addComplete, addCompletion } from './commands/completion/command.ts';
import { addDrill } from './commands/drill/command.ts';
import { addExplain } from './commands/explain/command.ts';
import { addGuide } from './commands/guide/command.ts';
import { addImport } from './commands/import/command.ts';
import { addInit } from './commands/init/command.ts';
import { addJournal } from './commands/journal/command.ts';
import { addJudge } from './commands/judge/command.ts';
import { addList } from './commands/list/command.ts';
import { addLsp } from './commands/lsp/command.ts';
import { addMcp } from './commands/mcp/command.ts';
import { addMerge } from './commands/merge/command.ts';
import { addReference } from './commands/options/reference.ts';
import type { OnExit } from './commands/options/shared.ts';
import { addPlan } from './commands/plan/command.ts';
import { addReceive } from './commands/receive/command.ts';
import { addRecord } from './commands/record/command.ts';
import { addRun } from './commands/run/command.ts';
import { addTrain } from './commands/train/command.ts';
import { addUpdate } from './commands/update/command.ts';
import { addVacuity } from './commands/vacuity/command.ts';
import { addWatch } from './commands/watch/command.ts';

type Grammars = Readonly<Record<string, (program: Command, io: Io, onExit: OnExit) => void>>;

/** The commands, below the headings that they have in the help. */
const groups: Readonly<Record<string, Grammars>> = {
  'For everyone:': {
    init: addInit,
    explain: addExplain,
    list: addList,
    check: addCheck,
    plan: addPlan,
    run: addRun,
  },
  'For writers:': {
    import: addImport,
    watch: addWatch,
    update: addUpdate,
    judge: addJudge,
    vacuity: addVacuity,
  },
  'For operators:': {
    guide: addGuide,
    journal: addJournal,
    train: addTrain,
  },
  'For CI and monitoring:': {
    merge: addMerge,
    record: addRecord,
    drill: addDrill,
    receive: addReceive,
  },
  'For editors, shells and assistants:': {
    lsp: addLsp,
    completion: addCompletion,
    mcp: addMcp,
    approve: addApprove,
  },
};

/** Internal commands, which need the complete grammar except themselves. */
const hidden: Readonly<
  Record<string, (program: Command, io: Io, onExit: OnExit, whole: () => Command) => void>
> = { complete: addComplete, reference: addReference };

export interface ProgramOptions {
  readonly version: string;
  /** The first argument. If it is a command, only its grammar is built, which saves most of the startup time. */
  readonly called: string | undefined;
  /** Called with the exit code of the command. */
  readonly onExit: OnExit;
}

export function createProgram(process: Io, { version, called, onExit }: ProgramOptions): Command {
  const program = new Command('runbook')
    .description('Run Markdown runbooks and report which line of a page is no longer true.')
    .version(version, '--version', 'print the version')
    .helpOption('-h, --help', 'print this help')
    .option('--no-color', 'disable colored output, as with NO_COLOR=1')
    .configureHelp({ showGlobalOptions: true })
    .helpCommand(false)
    .showSuggestionAfterError()
    .exitOverride();
  const io = withoutColor(process, () => program.opts()['color'] === false);
  const addHidden =
    called !== undefined && Object.hasOwn(hidden, called) ? hidden[called] : undefined;
  if (addHidden !== undefined) {
    const whole = (): Command => createProgram(process, { version, called: undefined, onExit });
    addHidden(program, io, onExit, whole);
    return program;
  }
  addCommands(program, called, io, onExit);
  program.hook('preAction', (_, command) => defaultConfig(command, io));
  program.addHelpText('after', exitCodeHelp);
  return program;
}

function addCommands(program: Command, called: string | undefined, io: Io, onExit: OnExit): void {
  const isKnown = Object.values(groups).some((group) => Object.hasOwn(group, called ?? ''));
  for (const [heading, grammars] of Object.entries(groups)) {
    program.commandsGroup(heading);
    for (const [name, add] of Object.entries(grammars))
      if (!isKnown || name === called) add(program, io, onExit);
  }
}

function defaultConfig(command: Command, { env }: Io): void {
  const file = env['RUNBOOK_CONFIG'];
  const hasOption = command.options.some(({ long }) => long === '--config');
  if (file && hasOption && command.getOptionValue('config') === undefined)
    command.setOptionValueWithSource('config', file, 'env');
}

/** Evaluated lazily, because the option is only known after parsing. */
function withoutColor(io: Io, isAsked: () => boolean): Io {
  return {
    ...io,
    get env() {
      return isAsked() ? { ...io.env, NO_COLOR: '1' } : io.env;
    },
  };
}

const exitCodeHelp = `\nExit codes:\n${exitCodeMeanings
  .map(([code, meaning]) => `  ${String(code).padEnd(3)}  ${meaning}\n`)
  .join('')}`;
