// Recognizes shell code that a reader would not type as it stands: a script to save, or an unfilled template.
import { posix } from 'node:path';
import { readCommands } from '../../page/check/shell/commands.ts';

/** Matches the name of a file behind a block's language, as in `title="a.sh"`, `file=bin/a`, `[a.sh]` and `:a.sh`. */
const fileTitle =
  /\bfile(?:name)?=|(?:\b(?:title|caption)=["']?|\[|^:)[\w~-]*[./][\w./-]*\w(?:["'\]}]|$| \w+=)/;
/** Matches `mark.sh` and `~/.bashrc`. */
const scriptName = /^[\w~$./-]*\.(?:(?:ba|z)?sh(?:rc)?|(?:bash_|z)?profile|env)$/;

/** `info` is what follows the block's language, and `captions` are the code spans of the paragraph above it. */
export function isScript(code: string, info: string, captions: readonly string[]): boolean {
  const [, comment = ''] = /^\s*#(.*)/.exec(code) ?? [];
  if (comment.startsWith('!') || scriptName.test(comment.trim()) || fileTitle.test(info))
    return true;
  // A block that calls or writes the script has its name.
  const isNamed = captions.some(
    (name) => scriptName.test(name) && !code.includes(posix.basename(name)),
  );
  return isNamed || takesArguments(code);
}

/** Whether the code uses `$1` or `$@`, which only a script or a function has. */
function takesArguments(code: string): boolean {
  if (readCommands(code).some(({ definedIn }) => definedIn !== undefined)) return false;
  // The shell expands nothing in single quotes and comments, and a here-document may hold a script of its own.
  const pieces = code.match(/"(?:\\.|[^"\\])*"|'[^']*'|\\.|(?<!\S)#[^\n]*|<<.*|\$\{?./gs) ?? [];
  return pieces.some((piece) => /^["$]/.test(piece) && /(?<!\\)\$\{?[1-9@*]/.test(piece));
}

/** Matches a template that the program fills itself, as in `--format '{{.State}}'` and `-o go-template="{{.kind}}"`. */
const ownTemplate = /(?:--format|-f|template)[= ]\s*(?:'[^']*'|"(?:\\.|[^"\\])*"|\{\{\S*)/g;
/** Matches `{{ version }}`, `{% version %}`, `<%= version %>`, `@VERSION@` and a snippet of MkDocs. */
const siteTemplate = /\{\{.*?\}\}|\{%.+?%\}|<%.+?%>|@[A-Z][A-Z_]+@|--8<--/;
/** Matches what a synopsis leaves to its reader: `{version}`, `[OPTIONS]`, `<a|b>` and `...`. */
const blank =
  /(?<![$%@^])\{[A-Za-z][\w-]+\}|(?<=\s)(?:\[-*[A-Za-z][\w .=|-]+\]|\.\.\.|…)(?=\s|$)|<[^\s<>()]+>/;

/** Returns the first part of the code that a site generator or a reader has to fill in. */
export function findTemplate(code: string): string | undefined {
  const text = code.replaceAll(/^\s*#.*/gm, '');
  const foreign = text.replaceAll(ownTemplate, (own) => (isFormat(own) ? '' : own));
  // A quoted text and a here-document may hold any language.
  const unquoted = text.replaceAll(/'[^']*'|"[^"]*"|<<.*|\s#[^\n]*/gs, '');
  return (siteTemplate.exec(foreign) ?? blank.exec(unquoted))?.[0];
}

/** A format of Go reads a field, such as `.State`, and has no variable of a site or a Helm chart. */
function isFormat(text: string): boolean {
  return /\{\{(?:[^{}]*\s)?\./.test(text) && !/\.(?:Values|Site)\b|\{\{[<%]/.test(text);
}
