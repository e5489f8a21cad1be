// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Rewrites a step so that bash calls the ERR trap for every failure that the step does not handle. Pure.
//
// The new code does the same as the old, keeps its line numbers, and also works in a shell without the trap, such as
// one to which `declare -f` sends a function. Conditions stay as they are, because a condition handles a failure.
import {
  type AndOr,
  type Command,
  type CommandNode,
  type PipelineNode,
  parse,
  type Statement,
} from 'unbash';
import { listAnsweringCodes } from '../model/exit-code.ts';
import { listBodies, readsStatus } from '../model/shell-syntax.ts';
import { type Edit, editText, type Range } from './edit-text.ts';
import { findSubstitutions, type Substitution } from './substitutions.ts';

export interface StrictOptions {
  /** The step may end with a code other than 0, so the trap must know whether the last command was reached. */
  readonly acceptsFailure: boolean;
  /** The step has a table, for which the "no" of a program such as `grep` is an answer in any place. */
  readonly acceptsAnswers: boolean;
}

export interface StrictCode {
  readonly code: string;
  /** The first value of `__rb_early`. */
  readonly beginsEarly: boolean;
}

/** No command may be put before one that has `$?`, `$PIPESTATUS` or `$_`. */
const readsLastCommand = /^[^;&|\n]*(?:\$\{?(?:\?|_\b)|PIPESTATUS)/;
/** A command that may replace the ERR trap or limit it, such as `trap cleanup ERR`, `. lib.sh` or `set +E`. */
const replacesTrap = /^(?:trap\s.*\b[Ee][Rr][Rr]\b|(?:source|\.)\s|set\s.*(?:\+\w*E|errtrace))/s;
/** For example: `read -r PID < "$FOLDER/app.pid"`. */
const readsFile = /^(?:IFS=\S* )?read [^<|(`]*< *([^\s<(`]+)$/;

export function makeStrict(code: string, options: StrictOptions): StrictCode {
  const { commands, errors = [] } = parse(code);
  // Bash will name the mistake.
  if (errors.length > 0) return { code, beginsEarly: false };
  const rewriter = new Rewriter(code, options);
  const isGrouped = rewriter.openGroup(commands);
  const beginsEarly = rewriter.markLast(commands);
  rewriter.list(commands);
  return { code: editText(code, rewriter.edits) + (isGrouped ? '\n\n}' : ''), beginsEarly };
}

class Rewriter {
  readonly edits: Edit[] = [];
  readonly #code: string;
  readonly #options: StrictOptions;

  constructor(code: string, options: StrictOptions) {
    this.#code = code;
    this.#options = options;
  }

  /** After an error in an expansion, bash goes on with the next line, unless braces make the lines one command. */
  openGroup(statements: readonly Statement[]): boolean {
    // Bash must have run these before it reads the next line.
    const above = statements.findLastIndex((each) => /\b(?:alias|shopt)\s/.test(this.#text(each)));
    const [first, second] = statements.slice(above + 1);
    if (first === undefined || second === undefined) return false;
    this.#insert(first.pos, '{ ');
    return true;
  }

  /** Clears `__rb_early` before the last command. Returns whether any other command can run before it. */
  markLast(statements: readonly Statement[], isEarly = false): boolean {
    const place = statements.findLastIndex((each) => !readsLastCommand.test(this.#text(each)));
    const last = statements[Math.max(place, 0)];
    if (last === undefined || !this.#options.acceptsFailure) return false;
    const node = last.command.type === 'Redirected' ? last.command.command : last.command;
    if (/^(?:For|ArithmeticFor|Select|While)$/.test(node.type)) return true;
    if (node.type === 'If' || node.type === 'Case' || node.type === 'BraceGroup') {
      for (const body of listBodies(node)) this.markLast(body, true);
      return true;
    }
    if (place > 0 || (isEarly && place === 0)) this.#insert(last.pos, '__rb_early=; ');
    return place > 0;
  }

  list(statements: readonly Statement[]): void {
    for (const [index, statement] of statements.entries()) {
      const next = statements[index + 1];
      if (statement.background) this.#job(statement);
      else if (next !== undefined && readsStatus.test(this.#text(next)))
        // This makes it a condition. Unlike `:`, an empty `case` leaves `$PIPESTATUS` alone.
        this.#insert(statement.command.end, ' && case _ in esac');
      else this.#statement(statement.command);
    }
  }

  #job({ command, pos, end }: Statement): void {
    // Nobody asks for the exit code of a job that the step does not wait for, so the trap must report it.
    const isLeft = !/\bwait\b/.test(this.#code);
    if (isLeft) this.#insert(pos, '__rb_is_job=1; ');
    // Braces around a program would change what `$!` is.
    if (command.type !== 'Command' && command.type !== 'Pipeline') this.#statement(command);
    this.#insert(end, isLeft ? ' __rb_is_job=;' : ' __rb_jobs="${__rb_jobs-} $!";');
  }

  /** The body of a function or of a subshell has a last command of its own. */
  #scope(statements: readonly Statement[], declaration = ''): void {
    const first = statements.find((each) => !readsLastCommand.test(this.#text(each)));
    const marks = new Rewriter(this.#code, this.#options);
    if (marks.markLast(statements) && first !== undefined)
      this.#insert(first.pos, `${declaration}__rb_early=1; `);
    this.edits.push(...marks.edits);
    this.list(statements);
  }

  /** Bash takes `a` in `a && b` for a condition. That is only meant if `a` asks a question, as `test` does. */
  #chain({ commands, operators, pos, end }: AndOr): void {
    // As in a loop that retries with `connect && break`.
    if (/&&\s*(?:break|continue|return|exit)(?: \d+)?$/.test(this.#text({ pos, end }))) return;
    const afterOr = operators.lastIndexOf('||') + 1;
    const firstAction = commands.findIndex((each) => !this.#isQuestion(each));
    const from = afterOr > 0 ? afterOr : firstAction < 0 ? operators.length : firstAction;
    const [first, ...others] = commands.slice(from);
    if (first === undefined) return;
    if (others.length === 0) {
      this.#pipeline(first);
      return;
    }
    this.#insert(afterOr > 0 ? pos : first.pos, '{ ');
    this.#pipeline(first);
    let before = first;
    for (const command of others) {
      const at = this.#code.indexOf('&&', before.end);
      this.edits.push({ pos: at, end: at + 2, text: '; case $? in 0)' });
      this.#pipeline(command);
      before = command;
    }
    this.#insert(end, `${';; *) (exit $?);; esac'.repeat(others.length)}; }`);
  }

  #isQuestion(node: PipelineNode): boolean {
    if (node.type === 'TestCommand' || node.type === 'ArithmeticCommand') return true;
    if (this.#isNegated(node)) return true;
    const text = this.#text(node);
    // With its output, as in `dump | grep -v secret > file`, the command does work that may fail.
    if (node.type === 'Pipeline')
      return /\|\s*[ef]?grep [^|]*(?:-\w*q|--quiet|> ?\/dev\/null)[^|]*$/.test(text);
    return listAnsweringCodes(text).length > 0 && !/>(?! ?\/dev\/null|&)/.test(text);
  }

  #isNegated(node: PipelineNode): boolean {
    return node.type === 'Pipeline' && node.prefixes.some(({ type }) => type === 'Negation');
  }

  #statement(node: Statement['command']): void {
    const answers = this.#listAnswers(node);
    const [, file] = readsFile.exec(this.#text(node)) ?? [];
    if (node.type === 'AndOr') this.#chain(node);
    else if (this.#isNegated(node)) this.#insert(node.end, '; (exit $?)');
    // `read` fails at the end of a file without a last line break, although it has read the line.
    else if (file !== undefined) this.#insert(node.end, ` || [ -f ${file} -a -r ${file} ]`);
    else if (answers.length === 0) this.#pipeline(node);
    else this.#insert(node.end, ` || __rb_answer '${answers.join(' ')}' "\${PIPESTATUS[@]}"`);
  }

  /** The exit code of the step's last command needs no help, because it ends nothing. */
  #listAnswers(node: Statement['command']): readonly number[] {
    const isProgram = node.type === 'Command' || node.type === 'Pipeline';
    const isLast = this.#code.slice(node.end).trim() === '';
    if (!this.#options.acceptsAnswers || !isProgram || isLast) return [];
    return listAnsweringCodes(this.#text(node));
  }

  #pipeline(node: PipelineNode): void {
    if (this.#isNegated(node)) return;
    for (const command of node.type === 'Pipeline' ? node.commands : [node]) this.#command(command);
  }

  #command(node: CommandNode): void {
    if (node.type === 'Command' && this.#replaceWait(node)) return;
    const substitutions = findSubstitutions(node, this.#code);
    const isMovable = !readsLastCommand.test(this.#text(node));
    const ahead = substitutions.filter(({ kind }) => kind === 'word' && isMovable);
    const inPlace = substitutions.filter((each) => !ahead.includes(each));
    const isWatched = isMovable && inPlace.some(({ kind }) => kind !== 'status');
    const mayReplaceTrap = replacesTrap.test(this.#text(node));
    const before = [
      ...ahead.map((each) => `__rb_value${each.pos}=${this.#rewrite(each)}; `),
      isWatched
        ? `__rb_file=\${__rb_d:+$__rb_d/failed-\${__rb_step-}-${node.pos}} __rb_level=$BASH_SUBSHELL; `
        : '',
    ].join('');
    const after = [
      mayReplaceTrap ? '; ${__rb_trap:+__rb_rearm}' : '',
      isWatched ? `; case $? in 0) ${checkFile(node.pos)};; *) (exit $?) && :;; esac` : '',
    ].join('');
    const isWrapped = before !== '' || after !== '';
    if (isWrapped) this.#insert(node.pos, `{ ${before}`);
    for (const { pos, end } of ahead) this.edits.push({ pos, end, text: `\${__rb_value${pos}}` });
    for (const { statements } of inPlace) this.#scope(statements);
    this.#inside(node);
    if (isWrapped) this.#insert(node.end, `${after}; }`);
  }

  #inside(node: CommandNode): void {
    const inner = node.type === 'Redirected' ? node.command : node;
    if (inner.type === 'Subshell') this.#scope(inner.body.commands);
    else if (inner.type !== 'Function') for (const body of listBodies(inner)) this.list(body);
    else if (inner.body.type === 'BraceGroup') this.#scope(inner.body.body.commands, 'local ');
    else if (inner.body.type !== 'CompoundList') this.#inside(inner.body);
  }

  /** `wait` returns only the exit code of the last job that it is given, and 0 if it is given none. */
  #replaceWait(node: Command): boolean {
    const [, jobs] = /^wait((?: +"?\$[\w!{}[\]@"]+)*)$/.exec(this.#text(node)) ?? [];
    if (jobs === undefined || (node.args.length === 1 && !jobs.includes('@'))) return false;
    // These codes are those of a job that the page has killed, or that another shell has started.
    const each = 'wait "$__rb_job" 2>/dev/null || [ $? -gt 126 ]';
    const loop = `for __rb_job in ${jobs || '${__rb_jobs-}'}; do ${each}; done`;
    const text = jobs === '' ? `{ ${loop}; __rb_jobs=; wait; }` : loop;
    this.edits.push({ pos: node.pos, end: node.end, text });
    return true;
  }

  #rewrite(substitution: Substitution): string {
    const inner = new Rewriter(this.#code, this.#options);
    inner.#scope(substitution.statements);
    return editText(this.#code, inner.edits, substitution);
  }

  #insert(pos: number, text: string): void {
    this.edits.push({ pos, end: pos, text });
  }

  #text({ pos, end }: Range): string {
    return this.#code.slice(pos, end);
  }
}

/** Fails with the exit code that a subshell of the command at `pos` has left behind, if any has. */
function checkFile(pos: number): string {
  const file = `"\${__rb_d-}/failed-\${__rb_step-}-${pos}"`;
  return `__rb_file=; [ ! -s ${file} ] || { __rb_early=1; (exit "$(<${file})"); }`;
}
