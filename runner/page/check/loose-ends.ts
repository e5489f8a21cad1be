// Finds what a page asks of its reader outside its steps. No test executes that, and *Next* passes over it.
import { allSteps } from '../../model/outline.ts';
import type { Runbook } from '../../model/runbook.ts';
import type { Snippet, SourceSpan } from '../../model/source.ts';
import { verbTools } from './changes/verb-table.ts';
import type { Violation } from './rule.ts';
import { readCommands } from './shell/commands.ts';

/** These programs are known besides those that the page calls. Words that also begin sentences are left out. */
export const commonProgram = new RegExp(
  `^(?:sudo|ssh|scp|rsync|curl|wget|cd|ls|cat|grep|tail|df|du|ps|ss|dig|rm|mv|cp|chmod|chown|mkdir|tar|openssl|journalctl|psql|mysql|${verbTools.map(({ names }) => names).join('|')})$`,
);

/** `blocks` are the page's code blocks that have no language, or that of plain text. `queries` are its `sql` blocks without attributes. */
export function* findPlainCommands(
  runbook: Runbook,
  blocks: readonly Snippet[],
  queries: readonly SourceSpan[] = [],
): Iterable<Violation> {
  // Such a page says that it has commands which are not steps yet.
  if (runbook.runbook?.run === 'marked') return;
  for (const span of queries)
    yield {
      code: 'check/plain-command',
      span,
      message: 'Unexpected `sql` block without `risk=`, expected a step: no test runs it',
      hint: 'write `sql risk=read-only` or another risk; if it must not run, give the reason: `sql skip="…"`',
    };
  const called = allSteps(runbook)
    .filter(({ language }) => language === 'shell')
    .flatMap(({ code }) => readCommands(code).flatMap(({ words }) => words[0]?.text ?? []));
  for (const { code, span } of blocks) {
    const program = findProgram(code, called);
    if (program === undefined) continue;
    yield {
      code: 'check/plain-command',
      span,
      message: `Unexpected command \`${program}\` in a plain code block, expected a step: no test runs it`,
      hint: 'make the block `bash`; if it must not run, give the reason: `bash skip="…"`',
    };
  }
}

/** Returns the program with which a block begins. Output, formulas and settings have none. */
function findProgram(code: string, called: readonly string[]): string | undefined {
  // Such as `$ dbctl drain db-1`.
  const prompted = /^\s*\$ +([\w./~-]+)/m.exec(code)?.[1];
  if (prompted !== undefined) return prompted;
  // Such as `# as root` and `NODE=db-1`.
  const preamble = /^\s*(?:#.*|(?:export +)?\w+=\S*)?\s*$/;
  const line = code.split('\n').find((each) => !preamble.test(each)) ?? '';
  // Such as `for NODE in $NODES; do`.
  const keyword = /^\s*(for|while|until|if) .*; *(?:do|then)\b/.exec(line)?.[1];
  if (keyword !== undefined) return keyword;
  // One space follows a program, but the columns of output have more between them.
  const [, program = '', rest = ''] =
    /^\s*(?:\w+=\S* +)*([a-z./~][\w./~-]*)((?: [^\s=:].*)?)\s*$/.exec(line) ?? [];
  if (/^ \S+ {2}/.test(rest)) return undefined;
  const isKnown = called.includes(program) || commonProgram.test(program);
  const hasOption = /^(?: [\w"$./:=-]+){0,4} --?[a-z]/.test(rest);
  return isKnown || hasOption || program.startsWith('./') ? program : undefined;
}

/** Matches `Follow §. Come back here afterward` and `Follow §, and return to this step`, where `§` is the link. */
const returnAfterLink =
  /§[^.]*(?:\.[^.]*)?\b(?:(?:come|go) back|return) (?:here|afterwards?|to this (?:page|step))\b|§,? (?:and|then|and then) come back\b/i;

/** In `paragraphs`, `§` stands for each link to another page. */
export function* findDetours(paragraphs: readonly Snippet[]): Iterable<Violation> {
  for (const { code, span } of paragraphs) {
    if (!returnAfterLink.test(code)) continue;
    yield {
      code: 'check/come-back',
      span,
      message:
        'Unexpected request to come back from another page, expected a row that links to it: a run would not follow the link',
      hint: 'put the link into a row of a decision; its step runs again when that page has ended',
    };
  }
}
