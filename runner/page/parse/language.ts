// Reports code blocks that look executable, but do not run.
import { attributeNames } from './attribute-table.ts';
import type { Report } from './diagnostics.ts';
import type { Fence } from './fence.ts';

/** Whether people take the language for that of a step, in whatever tool's words. */
export function looksLikeShell(language: string): boolean {
  return /^(?:sh|bash|console)$/.test(language) || shellLike.test(language);
}

/** For a fence that is not a step. */
export function reportLanguage(fence: Fence, report: Report): void {
  // MyST names the language behind a directive.
  const isDirective = /^\{(?:code|code-block|code-cell|sourcecode)\}$/.test(fence.language);
  if (shellLike.test(isDirective ? fence.info.trim() : fence.language)) {
    report(
      'parse/shell-language',
      fence.languageSpan,
      `Unexpected language \`${fence.language}\`, expected \`bash\` or \`sh\`: this block would not run`,
      'for output use `text`, for commands with their output `console`; for a block that must not run use `bash skip="the reason"`',
    );
    return;
  }
  reportRunWord(fence, report);
}

/** Names for shell blocks in other tools, in upper or lower case, including `{.bash}` and `bash{1}`. */
const shellLike =
  /^(?:\W*(?:ba|z|k|da|c|tc|fi)?sh(?:\b.*)?|\W*(?:shell|console|terminal|shellscript|shellsession|zshell)(?:\b.*)?|(?:bash|shell|sh|zsh)[-_]?(?:session|script))$/i;

const codeLike = /^(?:py|python\d*|js|javascript|node|nodejs|mjs|cjs|\w*sql|postgres)$/i;

function reportRunWord(fence: Fence, report: Report): void {
  const words = fence.info.split(/\s+/);
  const run = words.find((word) => word.toLowerCase() === 'run');
  if (run !== undefined && !words.includes('expect')) {
    report(
      'parse/shell-language',
      run === 'run' ? fence.languageSpan : wordSpan(fence, run),
      run === 'run'
        ? `Unexpected language \`${fence.language}\` of a block with \`run\`, expected \`sql\`, \`python\`, \`js\` or one that the config names: it would not run`
        : `Unexpected word \`${run}\`, expected \`run\`: this block would not run`,
    );
    return;
  }
  const attribute = words.find((word) =>
    attributeNames.some((name) => word.startsWith(`${name}=`)),
  );
  // Other attributes, such as `name=`, may be meant for the site generator.
  const statesRisk =
    /(?:^|\s)risk=/.test(fence.info) && !/^(?:te?xt|plain\w*)$/i.test(fence.language);
  if (attribute === undefined || words.includes('expect')) return;
  if (!codeLike.test(fence.language) && !statesRisk) return;
  const [name = ''] = attribute.split('=');
  report(
    'parse/unknown-attribute',
    wordSpan(fence, attribute, name.length),
    `Unexpected \`${name}\` on a \`${fence.language}\` block that does not run, expected the word \`run\` too`,
    'blocks in this language are illustrations unless they have the word `run`',
  );
}

function wordSpan(fence: Fence, word: string, length = word.length): Fence['span'] {
  const column = fence.infoColumn + fence.info.indexOf(word);
  return { line: fence.line, column, endLine: fence.line, endColumn: column + length };
}
