// The command line's grammar, one file per command in `grammar/`. Commands are loaded on demand, so help starts fast.

import { Command } from 'commander';
import { addApprove } from '../commands/approve/command.ts';
import { addCheck } from '../commands/check/command.ts';
import { addComplete, addCompletion } from '../commands/completion/command.ts';
import { addDrill } from '../commands/drill/command.ts';
import { addExplain } from '../commands/explain/command.ts';
import { addGuide } from '../commands/guide/command.ts';
import { addImport } from '../commands/import/command.ts';
import { addInit } from '../commands/init/command.ts';
import { addJournal } from '../commands/journal/command.ts';
import { addJudge } from '../commands/judge/command.ts';
import { addList } from '../commands/list/command.ts';
import { addLsp } from '../commands/lsp/command.ts';
import { addMcp } from '../commands/mcp/command.ts';
import { addMerge } from '../commands/merge/command.ts';
import { addReference } from '../commands/options/reference.ts';
import type { OnExit } from '../commands/options/shared.ts';
import { addPlan } from '../commands/plan/command.ts';
import { addReceive } from '../commands/receive/command.ts';
import { addRecord } from '../commands/record/command.ts';
import { addRun } from '../commands/run/command.ts';
import { addTrain } from '../commands/train/command.ts';
import { addUpdate } from '../commands/update/command.ts';
import { addVacuity } from '../commands/vacuity/command.ts';
import { addWatch } from '../commands/watch/command.ts';
import { exitCodeMeanings } from '../system/exit-code.ts';
import type { Io } from '../system/io.ts';

const grammars: Readonly<Record<string, (program: Command, io: Io, onExit: OnExit) => void>> = {
  init: addInit,
  import: addImport,
  run: addRun,
  drill: addDrill,
  train: addTrain,
  receive: addReceive,
  check: addCheck,
  judge: addJudge,
  list: addList,
  plan: addPlan,
  merge: addMerge,
  record: addRecord,
  update: addUpdate,
  vacuity: addVacuity,
  watch: addWatch,
  completion: addCompletion,
  explain: addExplain,
  guide: addGuide,
  journal: addJournal,
  lsp: addLsp,
  mcp: addMcp,
  approve: addApprove,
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
  const one =
    called !== undefined && Object.hasOwn(grammars, called) ? grammars[called] : undefined;
  const addHidden =
    called !== undefined && Object.hasOwn(hidden, called) ? hidden[called] : undefined;
  if (addHidden !== undefined) {
    const whole = (): Command => createProgram(process, { version, called: undefined, onExit });
    addHidden(program, io, onExit, whole);
    return program;
  }
  for (const add of one === undefined ? Object.values(grammars) : [one]) add(program, io, onExit);
  program.hook('preAction', (_, command) => defaultConfig(command, io));
  program.addHelpText('after', exitCodeHelp);
  return program;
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
