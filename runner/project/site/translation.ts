// Compares a translated runbook with its original.

import { existsSync } from 'node:fs';
import { isExternal, type RowLink } from '../../model/decision.ts';
import { allSteps } from '../../model/outline.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import type { SiteLayout } from '../../model/site.ts';
import type { SourceSpan } from '../../model/source.ts';
import { readPageBytes } from '../../page/page-bytes.ts';
import { parseRunbook } from '../../page/parse/parse-runbook.ts';
import { spanInLine } from '../../page/parse/source-text.ts';
import { outlineParameters, outlineSteps, placeAnchor } from '../../page/step-outline.ts';
import { findLinked } from '../../plan/site-paths.ts';
import { findOriginal } from './layout.ts';

interface Page {
  readonly absolute: string;
  readonly runbook: Runbook;
}

/** The first difference, with its place in the translation. Undefined if both run in the same way. */
export function compareTranslation(
  site: SiteLayout,
  translation: Page,
  original: Page,
): { readonly span: SourceSpan; readonly message: string; readonly hint?: string } | undefined {
  const [own, wanted] = [outlinePage(site, translation), outlinePage(site, original)];
  const at = (own.length > wanted.length ? own : wanted).findIndex(
    (_, index) => own[index] !== wanted[index],
  );
  const [step, model] = [allSteps(translation.runbook)[at], allSteps(original.runbook)[at]];
  const { file } = original.runbook;
  const span = spanInLine(step?.span.line ?? 1, step?.span.column ?? 1, 3);
  const implied = step && model && findImpliedAction(step, model);
  if (implied !== undefined) return implied;
  if (model !== undefined) {
    const place = `\`${model.id}\` of the original, ${file}:${model.span.line}`;
    return {
      span,
      message: step
        ? `This step differs from ${place}`
        : `This translation lacks the step ${place}`,
    };
  }
  if (step !== undefined) return { span, message: `This step is not in the original, ${file}` };
  if (outlineParameters(translation.runbook) === outlineParameters(original.runbook))
    return undefined;
  return { span, message: `The parameters differ from those of the original, ${file}` };
}

/** A bare link to *Verification* or *Escalation* gets its meaning from the English heading, and loses it in a translation. */
function findImpliedAction(step: Step, model: Step): ReturnType<typeof compareTranslation> {
  for (const [index, { action, link, span }] of (step.decision?.rows ?? []).entries()) {
    const wanted = model.decision?.rows[index];
    if (action !== 'remedy' || link === undefined || wanted?.link === undefined) continue;
    if (wanted.action !== 'continue' && wanted.action !== 'stop') continue;
    const words = wanted.action === 'continue' ? 'Continue with' : 'Stop:';
    return {
      span,
      message: `This row leads to a remedy, but that of the original ${wanted.action === 'continue' ? 'continues' : 'stops'}`,
      hint: `write \`${words}\` before the link; only the English headings Verification and Escalation imply it`,
    };
  }
  return undefined;
}

function outlinePage(site: SiteLayout, { absolute, runbook }: Page): readonly string[] {
  const targets = new Map<string, Runbook>();
  const describeLink = (link: RowLink): unknown => {
    // It ends the run, and may have an address for each language.
    if (isExternal(link)) return 'external';
    const path = findLinked({ ...site, file: absolute }, link.page, existsSync);
    if (path === undefined) return link;
    const target = targets.get(path) ?? parseRunbook({ path, text: readPageBytes(path) }).runbook;
    targets.set(path, target);
    return [findOriginal(site, path) ?? path, placeAnchor(target, link.anchor)];
  };
  return outlineSteps(runbook, { describeLink, ignoresInstructions: true });
}
