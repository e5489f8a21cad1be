// `runbook explain`: prints the pages of the documentation, which are included in the package.
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { UserError } from '../../../errors.ts';
import { renderBlocks } from '../../../incident/screens/render-markdown.ts';
import { closestWord } from '../../../model/closest-word.ts';
import { parseMarkdown } from '../../../page/parse/markdown.ts';
import { createColors } from '../../../system/colors.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import { guides } from '../../../system/guides.ts';
import { type Io, wantsColor } from '../../../system/io.ts';
import { manualFolder } from '../../../system/shipped-files.ts';

const widestText = 100;

export async function explainCommand(subject: string | undefined, io: Io): Promise<number> {
  await io.stdout.write(subject === undefined ? listGuides(io) : show(read(subject), io));
  return exitCodes.pass;
}

interface Page {
  readonly title: string;
  readonly description: string;
  /** The names of the pages that have moved into this one. */
  readonly earlierNames: readonly string[];
  /** Markdown without front matter. */
  readonly text: string;
}

function read(subject: string): Page {
  const guide = guides.find((path) => basename(path) === subject);
  const codes = diagnosticCodes();
  if (guide !== undefined) return readPage(guide);
  if (codes.includes(subject)) return readPage(`reference/errors/${subject}`);
  const moved = guides.map(readPage).find(({ earlierNames }) => earlierNames.includes(subject));
  if (moved !== undefined) return moved;
  const near = closestWord(subject, [...guides.map((path) => basename(path)), ...codes]);
  throw new UserError(
    `Unexpected subject \`${subject}\`, expected a guide or a diagnostic code`,
    near === undefined ? '`runbook explain` lists the guides' : `did you mean \`${near}\`?`,
  );
}

function diagnosticCodes(): readonly string[] {
  return readdirSync(join(manualFolder, 'reference/errors'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.includes('/') && path.endsWith('.md'))
    .map((path) => path.replace(/\.md$/, ''));
}

function readPage(path: string): Page {
  const source = readFileSync(join(manualFolder, `${path}.md`), 'utf8');
  const [head = ''] = /^---\n[\s\S]*?\n---\n/.exec(source) ?? [];
  const field = (name: string): string => {
    const value = new RegExp(`^${name}: (.*)$`, 'm').exec(head)?.[1] ?? '';
    return value.startsWith('"') ? String(JSON.parse(value)) : value;
  };
  const text = source.slice(head.length).replace(/^\s*(?:<!--[\s\S]*?-->\s*)?/, '');
  return {
    title: field('title'),
    description: field('description'),
    // The field is a list such as `[/guides/vacuity/, /guides/training/]`.
    earlierNames: field('redirectFrom').match(/(?<=\/guides\/)[a-z-]+/g) ?? [],
    text,
  };
}

function listGuides(io: Io): string {
  const { bold, dim } = createColors(wantsColor(io.stdout, io.env));
  const width = Math.max(...guides.map((path) => basename(path).length));
  const lines = guides.map((path) => {
    const { description } = readPage(path);
    return `${bold(basename(path).padEnd(width))}  ${dim(description)}`;
  });
  const codes = `and ${diagnosticCodes().length} diagnostic codes, as printed by \`runbook check\``;
  return `${[...lines, codes, '', 'next: runbook explain runbook-format'].join('\n')}\n`;
}

/** Rendered for a terminal, Markdown otherwise. */
function show({ title, text }: Page, io: Io): string {
  const markdown = `# ${title}\n\n${text}`;
  if (!io.stdout.isTerminal) return markdown;
  const lines = renderBlocks(parseMarkdown(markdown).children, {
    width: Math.min(Math.max(40, io.stdout.columns), widestText),
    colors: createColors(wantsColor(io.stdout, io.env)),
    steps: new Set(),
    expectations: new Set(),
  });
  return `${lines.join('\n')}\n`;
}
