// SQL blocks that were written for people. They may have placeholders, or be a session of psql with its output.

import { isPlainQuery } from '../../page/check/changes/plain-query.ts';
import { readSqlScript } from '../../page/sql/script.ts';
import type { ProseContext } from './from-prose.ts';
import { type Block, type Converted, readOnlyRisk, statedRisk, unknownRisk } from './page.ts';
import { leaveToPerson, type Restraint } from './restraint.ts';
import { findTemplate } from './untyped.ts';

/** Matches the prompts of psql, such as `shop=# `, `shop-> ` and `shop(# `. */
const prompt = /^[\w-]+[=(*!-]{1,2}[#>] ?/;
const statement =
  /^(?:select|with|show|table|explain|insert|update|delete|merge|create|alter|drop|truncate|grant|revoke|set|reset|vacuum|analyze|reindex|cluster|checkpoint|refresh|call|do|begin|commit|rollback|lock|copy|comment)\b/i;
const omission = /\.\.\.|^\(\d+ rows?\)$/m;
/** Matches the line below the heading of a result, or the one that counts its rows. */
const resultLine = /^(?:-+\+[-+]+|\(\d+ rows?\))$/m;
/** Matches the `SHOW` commands of PgBouncer. PostgreSQL has no setting with one of these names. */
const poolerCommand =
  /^\s*show\s+(?:active_sockets|clients|config|databases|dns_hosts|dns_zones|fds|help|lists|mem|peer_pools|peers|pools|servers|sockets|state|stats(?:_averages|_totals)?|totals|users|version)\s*(?:;|$)/im;

export function fromSql(block: Block, context: ProseContext): Converted {
  const { fence, info, content, line } = block;
  const { placeholders, notes } = context;
  const isSession = content.some((text) => prompt.test(text));
  const typed = isSession ? content.filter((text) => prompt.test(text)) : content;
  const output = isSession ? content.filter((text) => !prompt.test(text)) : [];
  const written = typed.map((text) => text.replace(prompt, '')).join('\n');
  if (poolerCommand.test(written) || !isComplete(written)) return decline(block, written, context);
  const { code, left } = placeholders.replaceInSql(written);
  const template = left[0] ?? findTemplate(code);
  const isNeeded = context.isAboveChange && !isPlainQuery(code);
  const restraint =
    context.restraint ?? (template === undefined ? undefined : restrainSql(template, isNeeded));
  if (restraint !== undefined)
    notes.push({ line, message: restraint.note, isSuggestion: true, unrun: 'step' });
  const risk = statedRisk(info) ?? (isPlainQuery(code) ? readOnlyRisk : unknownRisk);
  const words = ['sql', risk, restraint?.word ?? []].flat().join(' ');
  const example = output.some((text) => text.trim() !== '')
    ? ['', 'Example output:', '', `${fence}text`, ...output, fence]
    : [];
  return { lines: [fence + words, ...code.split('\n'), fence, ...example], steps: 1 };
}

/** For a block that cannot be an SQL step. `written` is its text without prompts and their output. */
function decline(block: Block, written: string, { notes, isAboveChange }: ProseContext): Converted {
  const { fence, content, line } = block;
  if (isAboveChange && !resultLine.test(written)) return leaveToPerson(block, notes);
  const message = poolerCommand.test(written)
    ? "this block is for PgBouncer's console, which has no transactions, so it is not a step: give it a language of its own in the config"
    : 'this block does not look like complete SQL for one server, so it is not a step: make it `sql risk=…` if it is one';
  notes.push({ line, message, isSuggestion: true });
  return { lines: [`${fence}text`, ...content, fence], steps: 0 };
}

/** `isNeeded`: a later change may depend on this step. */
function restrainSql(template: string, isNeeded: boolean): Restraint {
  return {
    word: isNeeded ? 'by=hand' : 'skip="has an unfilled template"',
    note: `\`${template}\` is an unfilled template, so this step does not run: write it as \`:'NAME'\`, and remove \`${isNeeded ? 'by=hand' : 'skip='}\``,
  };
}

/** Output and omissions, such as `(1 row)` and `...`, are no statements. One with a placeholder is, though the parser refuses it. */
function isComplete(code: string): boolean {
  const { parts, unclosed } = readSqlScript(code);
  const isStatement = (part: (typeof parts)[number]): boolean => {
    if (part.kind === 'command') return !/^(?:c|connect|!.*)$/.test(part.name);
    return (
      part.node !== undefined || (statement.test(part.text.trim()) && !omission.test(part.text))
    );
  };
  return parts.length > 0 && unclosed === undefined && parts.every(isStatement);
}
