// Whoever has the key of a hand-over can write its journal. So a fetched journal tells what has happened, but gives the
// shell only what the pages themselves could have put there. Pure.
import { isAbsolute } from 'node:path';
import { hasMask } from '../../../mask/secrets.ts';
import { allSteps, includeUndos } from '../../../model/outline.ts';
import type { Step } from '../../../model/runbook.ts';
import { exportedNames, namesSetBy } from '../../../model/step-variables.ts';
import { listCaptures } from '../../../plan/walk/program.ts';
import { refuseCapture } from '../../log/captures.ts';
import type { Entry, EntryOf, Start } from '../../log/entries.ts';
import type { PageLibrary } from '../../log/library.ts';
import { listDeclaredNames } from '../../log/needs.ts';

export function isInsideFolder(path: string): boolean {
  return !isAbsolute(path) && !path.split('/').includes('..');
}

export function distrustStart(start: Start): Start {
  return isInsideFolder(start.folder ?? '') ? start : { ...start, folder: undefined };
}

export class Distrust {
  readonly #pages: PageLibrary;
  /** The parameters, the captures and the variables of loops. */
  readonly #declared: ReadonlySet<string>;
  /** Also those that a step assigns, whose values an undo may need. */
  readonly #written: ReadonlySet<string>;
  readonly #entersFolders: boolean;

  constructor(pages: PageLibrary) {
    const all = [...pages.pages.values()];
    const steps = includeUndos(all.flatMap(allSteps));
    this.#pages = pages;
    this.#declared = new Set(all.flatMap(listDeclaredNames));
    this.#written = this.#declared.union(
      new Set(steps.flatMap((step) => [...namesSetBy(step), ...exportedNames(step)])),
    );
    this.#entersFolders = steps.some(({ shell }) =>
      shell?.calls?.some((name) => name === 'cd' || name === 'pushd'),
    );
  }

  /** Returns what may be kept of each entry. */
  filter(entries: readonly Entry[]): readonly Entry[] {
    return entries.flatMap((entry) => this.#filterEntry(entry));
  }

  #filterEntry(entry: Entry): Entry | [] {
    switch (entry.kind) {
      case 'command':
        return { ...entry, isFetched: true };
      case 'output':
        return { ...entry, directory: undefined };
      case 'close':
        return { ...entry, secrets: undefined };
      case 'value':
        return this.#declared.has(entry.name) ? entry : [];
      case 'copy':
        return { ...entry, ...this.#filterStep(entry) };
      case 'result': {
        const step = this.#pages.findStep(entry.file ?? '', entry.step);
        const captured = pick(entry.captured, (name, value) => couldCapture(step, name, value));
        const shell = this.#filterShell(entry, step);
        return { ...entry, ...this.#filterStep(entry), captured, shell };
      }
      default:
        return entry;
    }
  }

  #filterStep({ each, change }: EntryOf<'copy' | 'result'>) {
    // An undo shows its directory before anybody agrees to it.
    const isKept = (name: string) => name === 'PWD' || this.#written.has(name);
    return {
      isFetched: true as const,
      each: pick(each, (name) => this.#declared.has(name)),
      change: change && {
        ...change,
        values: pick(change.values, isKept) ?? {},
        saved: pick(change.saved, isKept),
        given: pick(change.given, isKept),
      },
    };
  }

  /** Any other value counts as lost, so the guide names it. */
  #filterShell({ shell }: EntryOf<'result'>, step: Step | undefined): EntryOf<'result'>['shell'] {
    if (shell === undefined) return undefined;
    const variables = Object.entries(shell.variables).map(([name, value]) => {
      const isSpelledOut = ['', '"', "'"].some((quote) =>
        step?.code.includes(`${name}=${quote}${value}${quote}`),
      );
      return [name, this.#declared.has(name) || (value && isSpelledOut) ? value : null];
    });
    return {
      variables: Object.fromEntries(variables),
      functions: shell.functions,
      directory: this.#entersFolders ? shell.directory : undefined,
    };
  }
}

/** A masked value only says that the next operator must be asked for it. */
function couldCapture(step: Step | undefined, name: string, value: string): boolean {
  if (step === undefined || !listCaptures(step).includes(name)) return false;
  return hasMask(value) || refuseCapture([step], name, value) === undefined;
}

function pick<Value>(
  all: Readonly<Record<string, Value>> | undefined,
  isKept: (name: string, value: Value) => boolean,
): Record<string, Value> | undefined {
  return all && Object.fromEntries(Object.entries(all).filter((pair) => isKept(...pair)));
}
