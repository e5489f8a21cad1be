// Markdown for scrut and runme, and pages that were written for people. Their prose stays.

import { parseRunbook } from '../../page/parse/parse-runbook.ts';
import type { AlertRule } from '../../project/alerts/rule-file.ts';
import { describeAlert } from './alert-labels.ts';
import type { CollectedPage } from './collection.ts';
import { convertBody } from './convert-body.ts';
import {
  adaptFrontMatter,
  joinPage,
  readData,
  readUpkeep,
  removeTitle,
  type SplitPage,
  splitFrontMatter,
  writeFacts,
} from './front-matter.ts';
import { fillInOwnValues } from './generators/erb.ts';
import { convertGenerators, listLeftovers } from './generators/generators.ts';
import { joinLines, type Line } from './lines.ts';
import { convertLinks } from './links.ts';
import type { ImportedPage, ImportNote } from './page.ts';
import { Placeholders } from './placeholders.ts';
import { declareVariables } from './variables.ts';

/** What is known about a file besides its content. */
export interface Surroundings {
  readonly rules?: readonly AlertRule[];
  readonly place?: CollectedPage;
}

export interface MarkdownPage extends ImportedPage {
  /** The page as the site needs it, but without steps: first with the key `runbook`, and then without it. */
  readonly fallbacks: readonly string[];
}

/** Front matter with which scrut and runme change how a page runs. */
const settings = /^(?:cwd|prepend|append|defaults|total_timeout|shell(?!: *(?:\S*\/)?bash *$)):/;

export function fromMarkdown(
  source: string,
  name: string,
  { rules = [], place }: Surroundings = {},
): MarkdownPage {
  const notes: ImportNote[] = [];
  const split = splitFrontMatter(source);
  const filled = fillInOwnValues(split.body, readData(split.own ?? []));
  const titled = convertLinks(convertGenerators(filled), place, notes);
  noteUnconverted({ ...split, body: titled }, notes);
  const own = adaptFrontMatter({ ...split, body: titled }, name, notes);
  const title = String(readData(own)['title']);
  const body = removeTitle(titled, title);
  const isNew = !own.some((line) => line.startsWith('runbook:'));
  const alert = describeAlert(rules, name, title, source);
  // A site does not build if two of its pages list the same alert.
  const isContested = alert.name !== undefined && place?.collection.hasNamesake(place.name);
  if (isContested)
    notes.push({
      line: 1,
      message: `several pages are named after \`${alert.name}\`: list it under \`alerts\` in one of them`,
    });
  const placeholders = new Placeholders(source);
  const isForAlert = isNew && alert.isForAlert;
  const { lines, steps, isForPeople } = convertBody(body, { placeholders, notes, isForAlert });
  for (const parameter of isNew ? [] : Object.keys(placeholders.parameters))
    notes.push({ line: 1, message: `declare the parameter \`${parameter}\`` });

  const hadFrontMatter = split.own !== undefined;
  const known = {
    ...readUpkeep(own),
    ...(alert.name && !isContested && { alerts: [alert.name] }),
  };
  const writePage = (facts: object, content: readonly Line[]) =>
    joinPage([...own, ...(isNew ? writeFacts(facts) : [])], content, hadFrontMatter);
  const write = (parameters: object) =>
    writePage({ ...known, ...(Object.keys(parameters).length > 0 && { parameters }) }, lines);
  const draft = joinLines(write(placeholders.parameters));
  const { runbook } = parseRunbook({ path: 'page.md', text: draft });
  const page = write(
    isForPeople && isNew
      ? declareVariables(draft, runbook, placeholders.parameters, alert.known)
      : placeholders.parameters,
  );
  return {
    text: `${joinLines(page).trimEnd()}\n`,
    origins: page.map(({ origin }) => origin),
    fallbacks: [
      joinLines(writePage({ ...known, run: 'marked' }, body)),
      joinLines(joinPage(own, steps > 0 ? body : lines, hadFrontMatter)),
    ],
    steps,
    notes: notes.toSorted((a, b) => a.line - b.line),
  };
}

function noteUnconverted({ own = [], body }: SplitPage, notes: ImportNote[]): void {
  for (const [{ origin }, called] of listLeftovers(body))
    notes.push({
      line: origin,
      message: `\`${called}\` of your site generator was not converted: replace it with what it shows`,
    });
  for (const [index, line] of own.entries())
    if (settings.test(line))
      notes.push({ line: index + 2, message: `\`${line}\` has no counterpart` });
}
