// Translated runbooks: an original is tested for them, and they run only while their steps are its steps.
import { planDiagnostic } from '../../plan/check-plan.ts';
import { findOriginal } from '../site/layout.ts';
import type { PageFile } from './collect-files.ts';
import type { PageFiles, ReadFile } from './page-files.ts';

export class Translations {
  readonly #files: PageFiles;
  readonly #originals = new Map<ReadFile, ReadFile | undefined>();

  constructor(files: PageFiles) {
    this.#files = files;
  }

  /** Leaves each procedure in one language, the original's if it is there, so that none runs twice. */
  dropRepeats(files: readonly PageFile[]): readonly PageFile[] {
    const taken = new Set(files.map(({ absolute }) => absolute));
    return files.filter(({ absolute }) => {
      const original = findOriginal(this.#files.site, absolute);
      return original === undefined || (!taken.has(original) && taken.add(original));
    });
  }

  /** The original, if the file is a translation with the same steps. One that differs gets a diagnostic. */
  async compare(file: ReadFile): Promise<ReadFile | undefined> {
    const { site } = this.#files;
    const path = findOriginal(site, file.absolute);
    if (!site || !path || this.#originals.has(file)) return this.#originals.get(file);
    const original = await this.#files.find(path);
    if (!original || !(original.runbook.runbook ?? file.runbook.runbook)) return undefined;
    const { compareTranslation } = await import('../site/translation.ts');
    const difference = compareTranslation(site, file, original);
    if (difference)
      file.diagnostics.push(
        planDiagnostic('plan/translation-differs', file.runbook, difference.span, {
          message: difference.message,
          hint:
            difference.hint ??
            'use the original until this is fixed; commands, expected output, the keywords of tables, and the headings Setup, Teardown and Rollback are not translated',
        }),
      );
    this.#originals.set(file, difference ? undefined : original);
    return this.#originals.get(file);
  }
}
