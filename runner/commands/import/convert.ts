// Decides what becomes of one file: a runbook, or a copy.

import { basename } from 'node:path';
import { pageName } from '../../alerts/alert-name.ts';
import type { AlertRule } from '../../alerts/rule-file.ts';
import { checkRunbook } from '../../check/check-runbook.ts';
import { UserError } from '../../errors.ts';
import { allSteps } from '../../model/outline.ts';
import { longestPage } from '../../model/source.ts';
import { classOf } from '../../model/step-class.ts';
import { parseRunbook } from '../../parse/parse-runbook.ts';
import { safeLine } from '../../report/safe-lines.ts';
import { decodeUtf8 } from '../../system/utf-8.ts';
import { fromCram } from './from-cram.ts';
import { fromMarkdown } from './from-markdown.ts';
import { addTitle } from './front-matter.ts';
import { convertLinks } from './links.ts';
import { factsNote, type ImportedPage, type ImportNote } from './page.ts';

/** Without `text`, the file stays as it is. */
export type Conversion = Omit<ImportedPage, 'text'> & { readonly text?: string };

export const cramFile = /\.(?:t|cram)$/i;

/** What is known about a file besides its content. */
export interface Surroundings {
  readonly rules?: readonly AlertRule[];
  /** The file's path in its collection, and those of all files there. */
  readonly name?: string;
  readonly names?: readonly string[];
}

export function convert(file: string, bytes: Uint8Array, around: Surroundings = {}): Conversion {
  const source = decodeUtf8(bytes, file).replaceAll(/\r\n?/g, '\n');
  if (cramFile.test(file))
    return limitLength(file, fromCram(source, basename(file).replace(cramFile, '')));
  const { text, notes } = convertLinks(source, around.name ?? file, around.names ?? []);
  const name = pageName(file).replace(/^\.*$/, 'index');
  const page = fromMarkdown(text, name, around.rules);
  if (page.steps > 0) return limitLength(file, { ...page, notes: [...page.notes, ...notes] });
  const titled = addTitle(text, name);
  return {
    ...(titled !== source && { text: titled }),
    steps: 0,
    notes: [...page.notes.filter((note) => note !== factsNote), ...notes],
  };
}

function limitLength(file: string, page: ImportedPage): ImportedPage {
  if (page.text.length <= longestPage) return refuseStraySteps(file, page);
  const message = `the page has ${page.text.length} characters, and runs only with at most ${longestPage}: replace long outputs with \`...\``;
  return { ...page, notes: [...page.notes, { line: 1, message }] };
}

/** One bad page must neither stop a collection nor keep its other pages from running. */
export function convertInCollection(
  file: string,
  bytes: Uint8Array,
  around: Surroundings = {},
): Conversion {
  const isPage = cramFile.test(file) || /\.(?:md|mdx|markdown)$/i.test(file);
  if (!isPage || /^(?:runbook|fixture|scenario):\s*(?:\{|$)/m.test(new TextDecoder().decode(bytes)))
    return { steps: 0, notes: [] };
  try {
    const page = convert(file, bytes, around);
    if (page.text !== undefined && (page.steps > 0 || cramFile.test(file)))
      return checked(file, { ...page, text: page.text });
    const { diagnostics } = parseRunbook({ path: file, text: page.text ?? bytes });
    const mistakes = diagnostics.map(({ span: { line }, message }) => ({ line, message }));
    return { ...page, notes: [...page.notes, ...mistakes] };
  } catch (error) {
    if (error instanceof UserError) return notConverted(error.message);
    throw error;
  }
}

/** Every shell block that an importer has seen states a risk. */
function refuseStraySteps(file: string, page: ImportedPage): ImportedPage {
  const { runbook } = parseRunbook({ path: file, text: page.text });
  const stray = allSteps(runbook).find(
    (step) =>
      step.language === 'shell' && step.skipReason === undefined && classOf(step) === 'unclassed',
  );
  if (stray === undefined) return page;
  throw new UserError(
    `Put each fence on a line of its own, indented like the text around it, with spaces: \`${safeLine(stray.code.split('\n')[0] ?? '')}\` in \`${file}\` would become a step without being converted`,
  );
}

function checked(file: string, page: ImportedPage): Conversion {
  const { runbook, diagnostics } = parseRunbook({ path: file, text: page.text });
  const found = [...diagnostics, ...checkRunbook(runbook, page.text, { template: [] })];
  const error = found.find(({ severity }) => severity === 'error');
  if (error !== undefined) return notConverted(error.message);
  // A block that only the runner finds would lack `risk=unknown`.
  if (allSteps(runbook).length !== page.steps)
    return notConverted('Put each fence on a line of its own, indented like the text around it');
  const stuck = found.filter(
    ({ code }) => code === 'check/interactive' || code === 'check/foreign-placeholder',
  );
  const notes = [...new Set(stuck.map(({ message }) => message))].map(
    (message): ImportNote => ({ line: 1, message }),
  );
  return { ...page, notes: [...page.notes, ...notes] };
}

function notConverted(reason: string): Conversion {
  return { steps: 0, notes: [{ line: 1, message: `copied but not converted. ${reason}` }] };
}
