// `runbook check`: reports all problems of the pages without running them.

import { relative, resolve } from 'node:path';
import { checkAcrossFiles, fixSharedSections } from '../../../authoring/check/across-files.ts';
import { checkAlerts } from '../../../authoring/check/alerts.ts';
import { identify, omitKnown, readBaseline } from '../../../authoring/check/baseline.ts';
import { checkLooseEnds } from '../../../authoring/check/loose-ends.ts';
import { checkUsage } from '../../../authoring/check/usage.ts';
import { UserError } from '../../../errors.ts';
import type { Diagnostic } from '../../../model/diagnostic.ts';
import { importedTag } from '../../../model/imported.ts';
import { findDiagnosticsSite } from '../../../project/config/diagnostics-site.ts';
import { describeOrphans } from '../../../project/pages/load-pages.ts';
import {
  type OpenedPages,
  onlyTagged,
  openPages,
  type PageOptions,
} from '../../../project/pages/open-pages.ts';
import { runOptionalChecks } from '../../../project/pages/optional-checks.ts';
import {
  countSeverities,
  diagnosticKinds,
  printDiagnostics,
  summarize,
} from '../../../project/pages/print-diagnostics.ts';
import { findSuggestions } from '../../../project/pages/suggestions.ts';
import type { CheckDocument } from '../../../results/report/check-schema.ts';
import { count } from '../../../results/report/format-time.ts';
import { toSarif } from '../../../results/report/sarif.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import { type Io, wantsColor } from '../../../system/io.ts';
import { annotationRoot, isOutside } from '../../../system/repository.ts';
import { version } from '../../../system/version.ts';

export interface CheckCommandOptions extends PageOptions {
  readonly json: boolean;
  readonly sarif: boolean;
  readonly fix: boolean;
  readonly baseline?: string;
  /** Treats warnings as errors. */
  readonly strict: boolean;
}

export async function checkCommand(
  paths: readonly string[],
  options: CheckCommandOptions,
  io: Io,
): Promise<number> {
  const baseline =
    options.baseline === undefined ? undefined : readBaseline(options.baseline, io.cwd);
  const open = () => openPages(paths, { ...options, isLive: false, keepsTranslations: true }, io);
  const found = await open();
  const fixed = options.fix ? fixSharedSections(found, io.cwd) : [];
  for (const path of fixed) await io.stderr.write(`Updated the shared sections of ${path}\n`);
  const opened = fixed.length > 0 ? await open() : found;
  await io.stderr.write(describeOrphans(opened));
  if (opened.pages.length === 0) {
    throw new UserError('No `.md` file found in the given paths');
  }
  const chosen = onlyTagged(opened, options);
  const { settings } = chosen;
  const alerts = checkAlerts(settings, io.cwd);
  const sources = new Map([...chosen.sources, ...alerts.sources]);
  // Both wait for other programs, which can work side by side.
  const ofPrograms = await Promise.all([
    checkUsage(chosen),
    runOptionalChecks(chosen, settings.config, io.env, (text) =>
      io.stderr.write(`note: ${text}\n`),
    ),
  ]);
  const all = [
    // A run is more lenient about copies.
    ...chosen.diagnostics.filter(({ code }) => code !== 'check/shared-section'),
    ...checkAcrossFiles(chosen, io.cwd),
    ...alerts.diagnostics,
    ...checkLooseEnds(chosen),
    ...ofPrograms.flat(),
  ];
  let diagnostics = identify(all, sources, io.cwd);
  if (baseline !== undefined) {
    const left = omitKnown(diagnostics, baseline, sources, io.cwd);
    diagnostics = left.diagnostics;
    await io.stderr.write(
      `Left out, because ${options.baseline} has them: ${all.length - diagnostics.length}\n`,
    );
    if (left.fixed > 0)
      await io.stderr.write(
        `Fixed since then: ${left.fixed}. Write the baseline again, so that these cannot come back unnoticed\n`,
      );
  }
  const suggestions = findSuggestions(diagnostics, listQuietPages(chosen, paths, options));
  diagnostics = diagnostics.filter((each) => !suggestions.has(each));
  if (suggestions.size > 0)
    await io.stderr.write(
      `note: imported pages have ${count(suggestions.size, 'suggestion')}; to see them, check one page by its name, or add \`--tag ${importedTag}\`\n`,
    );
  const { errors, warnings } = countSeverities(diagnostics);
  if (options.json) {
    const document: CheckDocument = {
      schema: 1,
      files: sources.size,
      errors,
      warnings,
      diagnostics,
    };
    await io.stdout.write(`${JSON.stringify(document, null, 2)}\n`);
  } else if (options.sarif) {
    const docs = findDiagnosticsSite(settings);
    const sarif = toSarif(fromRoot(diagnostics, io), { version, kinds: diagnosticKinds, docs });
    await io.stdout.write(`${JSON.stringify(sarif, null, 2)}\n`);
  } else {
    await printDiagnostics(diagnostics, sources, {
      output: io.stdout,
      env: io.env,
      docs: findDiagnosticsSite(settings),
    });
    await io.stdout.write(
      `${summarize(diagnostics, sources.size, wantsColor(io.stdout, io.env))}\n`,
    );
  }
  const bad = options.strict ? errors + warnings : errors;
  return bad > 0 ? exitCodes.usage : exitCodes.pass;
}

/** Returns the pages whose suggestions the caller has not asked for. */
function listQuietPages(
  { pages }: OpenedPages,
  paths: readonly string[],
  { tag }: PageOptions,
): OpenedPages['pages'] {
  if (tag?.includes(importedTag)) return [];
  return pages.filter(({ runbook }) => !paths.includes(runbook.file));
}

/** Code scanning looks for files from the root of the repository. */
function fromRoot(diagnostics: readonly Diagnostic[], io: Io): readonly Diagnostic[] {
  const root = annotationRoot(io);
  return diagnostics.map((diagnostic) => {
    const file = relative(root, resolve(io.cwd, diagnostic.file));
    return isOutside(file) ? diagnostic : { ...diagnostic, file };
  });
}
