// Writes the link to each code's fix into the reference of `doctor`, so that only the shared table says where a fix is.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { GeneratedFile } from './generated-file.ts';
import { joinAnchor, listRemedies } from './remedies-file.ts';

/** Matches a paragraph such as `**Fix:** [Set the clock](…)`. */
const fixParagraph = /\n\*\*Fix:\*\* .*\n/g;

/** Matches a heading such as `### clock-skew`, with its paragraphs. */
const codeSection = /^### (\S+)\n(?:\n(?:[^#\n].*\n)+)+/gm;

export async function findingsPage(): Promise<GeneratedFile> {
  const path = resolve(import.meta.dirname, '../../content/reference/doctor.md');
  const remedies = await listRemedies();
  const text = readFileSync(path, 'utf8')
    .replace(fixParagraph, '')
    .replace(codeSection, (section, code: string) => {
      const remedy = remedies.get(code);
      if (remedy === undefined) return section;
      return `${section}\n**Fix:** [${remedy.title}](${joinAnchor(remedy.page, remedy.anchor)})\n`;
    });
  return { path, text };
}
