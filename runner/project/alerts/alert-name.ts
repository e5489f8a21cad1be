// Recognises the names of alerts in pages that do not declare them.
import { basename, dirname } from 'node:path';

/** The same for `DiskFull`, `disk-full` and `Disk full`. */
export function nameKey(name: string): string {
  return name.toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, '');
}

/** The file's name without its extension; for an index, the folder's name. */
export function pageName(file: string): string {
  const name = basename(file).replace(/\.[^.]*$/, '');
  return /^(?:_?index|readme)$/i.test(name) ? basename(dirname(file)) : name;
}

/** Whether the page has the section *Meaning*, with which the runbooks of Prometheus's alerts begin. */
export function hasAlertLayout(text: string): boolean {
  return /^#+ Meaning\s*$/m.test(text);
}

/** The alert that a page appears to be named after: a word in camel case, or any word above a section *Meaning*. */
export function guessAlert(name: string, text: string): string | undefined {
  const headings = [...text.matchAll(/^(?:# +|title *[:=] *)["'`]?(\w+)["'`]?\s*$/gm)].map(
    ([, word = '']) => word,
  );
  const words = [...headings.filter((word) => nameKey(word) === nameKey(name)), name];
  // A wiki writes the spaces of a title as underscores, as in `Rotate_the_Mail_Logs`.
  const camelCase = /^[A-Za-z\d]+[A-Z][a-z][A-Za-z\d]*$/;
  const form = hasAlertLayout(text) ? /^\w*[A-Z]\w+$/ : camelCase;
  return words.find((word) => form.test(word));
}
