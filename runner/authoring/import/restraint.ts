// Decides whether a step must be kept from running where and when a run would come to it.
import { entersShell, leavesShell, worksFromAnyHost } from './hosts.ts';
import type { Line } from './lines.ts';
import { type Block, type Converted, type ImportNote, unknownRisk } from './page.ts';

export interface Restraint {
  /** The attribute of the step. */
  readonly word: string;
  readonly note: string;
}

/** `isNeeded`: a later change may depend on the script, so a run must not pass over it. */
export function restrainScript(isNeeded: boolean): Restraint {
  const word = isNeeded ? 'by=hand' : 'skip="a script to save"';
  const result = isNeeded ? 'and a change follows it, so it is a step by hand' : 'so it is skipped';
  return {
    word,
    note: `this block is a script to save, ${result}: add a step that writes the file`,
  };
}

/** For a block that begins in this line, and that not every reader sees. */
export function restrainHidden({ isAlternative, enclosure }: Line): Restraint | undefined {
  if (isAlternative)
    return {
      word: 'skip="an alternative to the first tab"',
      note: 'only the first tab runs, and this step is skipped: move `skip=` to test another tab',
    };
  if (enclosure === undefined) return undefined;
  return {
    word: 'skip="may be hidden, or one of several"',
    note: `\`${enclosure}\` around this block may hide it, so it is skipped: remove \`skip=\` if every reader runs it`,
  };
}

/** Matches a command that says where later ones act, such as `cd`, an assignment or `kubectl config use-context`. */
const setsPlace = /(?:^|[;&])\s*(?:(?:cd|pushd|export|source|\.|oc project) |\w+=)|-context /m;

/** `isNeeded`: a later change may depend on this step, as it does on a backup. */
export function restrainTemplate(code: string, template: string, isNeeded: boolean): Restraint {
  const word = isNeeded || setsPlace.test(code) ? 'by=hand' : 'skip="has an unfilled template"';
  return {
    word,
    note: `\`${template}\` is an unfilled template, so this step does not run: make it a parameter, and remove \`${nameOf(word)}\``,
  };
}

/** `isElsewhere`: the reader is not on the host of the run. */
export function restrainRemote(
  code: string,
  onlyReads: boolean,
  isElsewhere: boolean,
): Restraint | undefined {
  if (entersShell(code) || leavesShell(code))
    return {
      word: 'by=hand',
      note: 'this command enters or leaves another shell, so it is a step by hand',
    };
  if (!isElsewhere || worksFromAnyHost(code)) return undefined;
  // A run can go on without a look at the other host, but not without a change there.
  const word = onlyReads ? 'skip="meant for another host"' : 'by=hand';
  return {
    word,
    note: `this may be meant for another host: put \`ssh HOST\` before it if it is, and remove \`${nameOf(word)}\``,
  };
}

/** For commands that the import does not understand. A run must not reach a change below them without them. */
export function leaveToPerson({ fence, content, line }: Block, notes: ImportNote[]): Converted {
  const message =
    'this block was not understood, and a change follows it, so it is a step by hand: write it as plain commands, or make it `text` if it is output';
  notes.push({ line, message, isSuggestion: true, unrun: 'step' });
  return { lines: [`${fence}text by=hand ${unknownRisk}`, ...content, fence], steps: 1 };
}

function nameOf(word: string): string {
  return word.replace(/".*/, '');
}
