// Markdown for scrut and runme, and pages that were written for people. Their prose stays.

import { allSteps } from '../../../model/outline.ts';
import { parseRunbook } from '../../../page/parse/parse-runbook.ts';
import type { AlertRule } from '../../../project/alerts/rule-file.ts';
import { describeAlert } from './alert-labels.ts';
import type { Place } from './collection.ts';
import { convertBody } from './convert-body.ts';
import {
  adaptFrontMatter,
  joinPage,
  readData,
  splitFrontMatter,
  yamlLines,
} from './front-matter.ts';
import { convertGenerators, listLeftovers } from './generators/generators.ts';
import { joinLines } from './lines.ts';
import { convertLinks } from './links.ts';
import { type ImportedPage, type ImportNote, writeFacts } from './page.ts';
import { Placeholders } from './placeholders.ts';
import { declareVariables } from './variables.ts';

/** What is known about a file besides its content. */
export interface Surroundings {
  readonly rules?: readonly AlertRule[];
  readonly place?: Place;
}

export interface MarkdownPage extends ImportedPage {
  /** The page as the site needs it, but without steps. */
  readonly plainText: string;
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
  const body = convertLinks(convertGenerators(split.body), place, notes);
  for (const [{ origin }, called] of listLeftovers(body))
    notes.push({
      line: origin,
      message: `\`${called}\` of your site generator was not converted: replace it with what it shows`,
    });
  for (const [index, line] of (split.own ?? []).entries())
    if (settings.test(line))
      notes.push({ line: index + 2, message: `\`${line}\` has no counterpart` });
  const own = adaptFrontMatter({ ...split, body }, name, notes);
  const isNew = !own.some((line) => line.startsWith('runbook:'));
  const alert = describeAlert(rules, name, String(readData(own)['title']), source);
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
  const write = (parameters: object, onlyReads: boolean) => {
    const found = yamlLines({
      ...(alert.name && !isContested && { alerts: [alert.name] }),
      ...(Object.keys(parameters).length > 0 && { parameters }),
    });
    const facts = isNew ? [...writeFacts(onlyReads), ...found.map((line) => `  ${line}`)] : [];
    return joinPage([...own, ...facts], lines, hadFrontMatter);
  };
  const draft = joinLines(write(placeholders.parameters, false));
  const { runbook } = parseRunbook({ path: 'page.md', text: draft });
  const page = write(
    isForPeople && isNew
      ? declareVariables(draft, runbook, placeholders.parameters, alert.known)
      : placeholders.parameters,
    allSteps(runbook).every(({ risk }) => risk === 'read-only'),
  );
  return {
    text: `${joinLines(page).trimEnd()}\n`,
    origins: page.map(({ origin }) => origin),
    plainText: joinLines(joinPage(own, steps > 0 ? body : lines, hadFrontMatter)),
    steps,
    notes: notes.toSorted((a, b) => a.line - b.line),
  };
}
