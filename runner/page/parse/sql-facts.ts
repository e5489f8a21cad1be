// Adds to each SQL step what its execution needs to know of its text, so that neither a run nor a browser needs the parser.
import { includeUndos } from '../../model/outline.ts';
import type { Runbook, Section, SqlFacts, Step } from '../../model/runbook.ts';
import { namesSetBy } from '../../model/step-variables.ts';
import {
  type FileReader,
  insertFiles,
  listIncludeCommands,
  locateInStep,
  readIncludedFiles,
} from '../sql/included-files.ts';
import { findOutsideEffect } from '../sql/outside-effects.ts';
import { findNodes } from '../sql/parser.ts';
import { listStatements, readSqlScript, type SqlScript } from '../sql/script.ts';
import { listCommitPlaces, readControl, refusesTransaction } from '../sql/transactions.ts';
import { connectionVariables, resultVariables } from '../sql/variables.ts';

/** Returns the page with facts that also cover the files behind `\i`. */
export function withIncludedFiles(page: Runbook, read: FileReader): Runbook {
  const parameters = new Set(page.runbook?.parameters.map(({ name }) => name));
  return { ...page, sections: withSqlFacts(page.sections, parameters, read) };
}

export function withSqlFacts(
  sections: readonly Section[],
  parameters: ReadonlySet<string>,
  read?: FileReader,
): readonly Section[] {
  const steps = includeUndos(sections.flatMap((section) => section.steps));
  if (!steps.some(({ language }) => language === 'sql')) return sections;
  const declared = new Set([...parameters, ...steps.flatMap(namesSetBy)]);
  const annotate = (step: Step): Step => ({
    ...step,
    ...(step.undo && { undo: annotate(step.undo) }),
    ...(step.language === 'sql' && { sql: readFacts(step, declared, read) }),
  });
  return sections.map((section) => ({ ...section, steps: section.steps.map(annotate) }));
}

function readFacts(step: Step, declared: ReadonlySet<string>, read?: FileReader): SqlFacts {
  const { code, risk, transaction } = step;
  const included =
    read && listIncludeCommands(code).length > 0 ? readIncludedFiles(code, read) : undefined;
  const expanded = insertFiles(code, included ?? []);
  const [script, whole] = [readSqlScript(code), readSqlScript(expanded)];
  const outsideEffect = findOutsideEffect(expanded);
  const needsNone = listStatements(whole).some(
    (statement) => readControl(statement) === 'begin' || refusesTransaction(statement),
  );
  // The client's command may set the other variables of a file.
  const ofFiles = listValues(whole).filter((name) => declared.has(name));
  const names = [...new Set([...listValues(script), ...ofFiles])].filter(
    (name) => name !== 'USER' || declared.has(name),
  );
  return {
    isOneTransaction: risk === 'read-only' || (transaction !== 'none' && !needsNone),
    // A fixture or a linking page may supply `HOST`. Every login sets `USER`, so only the page itself can mean its own.
    values: names.map((name) => ({
      name,
      hasFallback: connectionVariables.has(name) && !declared.has(name),
    })),
    commitsAt: listCommitPlaces(whole).map(
      (start) => locateInStep(included, { start, end: start }).start,
    ),
    ends: script.ends,
    ...(outsideEffect !== undefined && { outsideEffect }),
    ...(included && { included }),
  };
}

/** Returns the variables that the step takes from its shell. Those in lower case, and those that it sets, are psql's own. */
function listValues(script: SqlScript): readonly string[] {
  // A variable that is also used bare gets no value, so the server refuses the statement.
  const bare = script.variables.flatMap(({ name, isBare }) => (isBare ? name : []));
  const own = new Set([...bare, ...resultVariables, ...listOwnVariables(script)]);
  const names = new Set(script.variables.map(({ name }) => name));
  return [...names].filter((name) => /^[A-Z][A-Z0-9_]*$/.test(name) && !own.has(name));
}

/** Returns the variables of `\set` and `\getenv`, and the columns of `\gset` below their prefix. */
function listOwnVariables({ parts }: SqlScript): readonly string[] {
  return parts.flatMap((part, index) => {
    if (part.kind !== 'command') return [];
    const [first = ''] = part.args.split(/\s/);
    if (part.name === 'set' || part.name === 'getenv') return first;
    const query = parts[index - 1];
    if (part.name !== 'gset' || query?.kind !== 'statement') return [];
    const columns = findNodes(query.node, 'ResTarget').flatMap(
      ({ name, val }) => name ?? findNodes(val, 'String').at(-1)?.sval ?? [],
    );
    return columns.map((column) => first + column);
  });
}
