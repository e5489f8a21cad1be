// Checks that need both the runbook and its fixture.
import type { Diagnostic } from '../model/diagnostic.ts';
import { allSteps } from '../model/outline.ts';
import type { Runbook } from '../model/runbook.ts';
import type { SourceSpan } from '../model/source.ts';
import { type PlanCode, planCodes } from './codes.ts';
import type { ResolvedFixture } from './resolve-fixture.ts';

/** `at`: position of the fixture's name in the runbook. */
export function fixtureNotFound(
  runbook: Runbook,
  resolved: Extract<ResolvedFixture, { tried: readonly string[] }>,
  at: SourceSpan,
): Diagnostic {
  const [nearest = ''] = resolved.tried;
  return planDiagnostic('plan/unknown-fixture', runbook, at, {
    message: `Unexpected fixture \`${(runbook.runbook ?? runbook.scenario)?.fixture}\`, expected the name of a document in a \`_fixtures\` folder`,
    hint: `create \`${nearest}\`, or add the fixture to the \`_fixtures\` of a folder above`,
  });
}

/** `at`: position of the fixture's name in the runbook. */
export function notAFixture(runbook: Runbook, document: Runbook, at: SourceSpan): Diagnostic {
  return planDiagnostic('plan/not-a-fixture', runbook, at, {
    message: `Unexpected document \`${document.file}\` as a fixture, expected one with a \`fixture:\` key`,
  });
}

export function checkFixture(runbook: Runbook, fixture: Runbook): readonly Diagnostic[] {
  const taken = new Set(allSteps(fixture).flatMap((step) => step.captures));
  return allSteps(runbook).flatMap((step) =>
    step.captures
      .filter((name) => taken.has(name))
      .map((name) =>
        planDiagnostic('plan/captured-twice', runbook, step.span, {
          message: `Unexpected capture of \`${name}\`, expected a name that \`${fixture.file}\` does not capture`,
        }),
      ),
  );
}

export function planDiagnostic(
  code: PlanCode,
  { file }: Runbook,
  span: SourceSpan,
  text: { readonly message: string; readonly hint?: string },
): Diagnostic {
  return { code, severity: planCodes[code].severity, file, span, ...text };
}
