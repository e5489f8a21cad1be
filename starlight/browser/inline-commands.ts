// Puts the reader's values into commands that stand within a sentence.
import { all } from './dom.ts';
import type { RunbookPage } from './page.ts';

const variable = /\$(?:\{([A-Z][A-Z\d_]*)\}|([A-Z][A-Z\d_]*))/g;
/** Such a value means the same to a shell with and without quotes, and cannot be taken for an option. */
const plainValue = /^[\w/][\w@:,./-]*$/;

export function startInlineCommands(page: RunbookPage): void {
  const commands = all(page.root, '.facts-page :is(p, li) > code')
    .filter((code) => !code.closest('.step') && /\S\s.*\$\{?[A-Z]/.test(code.textContent))
    .map((code) => ({ code, text: code.textContent }));
  page.watch(() => {
    const values = page.source.read();
    for (const { code, text } of commands) {
      const filled = text.replaceAll(variable, (whole, braced?: string, bare?: string) => {
        const value = values[braced ?? bare ?? ''] ?? '';
        return plainValue.test(value) ? value : whole;
      });
      if (filled !== code.textContent) code.textContent = filled;
    }
  });
}
