// Lints a parsed page. The rules are in `rules/`.

import type { Clients } from '../../model/clients.ts';
import type { Diagnostic, Severity } from '../../model/diagnostic.ts';
import { includeUndos } from '../../model/outline.ts';
import type { Runbook } from '../../model/runbook.ts';
import { withClients } from '../bash/with-clients.ts';
import { tracePage } from './changes/recognise.ts';
import { checkCodes } from './codes.ts';
import { type Rule, type Script, splitLines } from './rule.ts';
import { allOfNothing } from './rules/all-of-nothing.ts';
import { ambiguousNo } from './rules/ambiguous-no.ts';
import { consumedList } from './rules/consumed-list.ts';
import { cutOffChange } from './rules/cut-off-change.ts';
import { cutOffInput } from './rules/cut-off-input.ts';
import { discardedFailure, unstoppableChange } from './rules/discarded-failure.ts';
import { emptiedFile } from './rules/emptied-file.ts';
import { exhaustedLoop } from './rules/exhausted-loop.ts';
import { fenceInStep } from './rules/fence-in-step.ts';
import { auditSteps, fixture } from './rules/fixture.ts';
import { foreignPlaceholder } from './rules/foreign-placeholder.ts';
import { hiddenFailure } from './rules/hidden-failure.ts';
import { hiddenRedisError } from './rules/hidden-redis-error.ts';
import { hiddenSqlError } from './rules/hidden-sql-error.ts';
import { historyExpansion } from './rules/history-expansion.ts';
import { interactive } from './rules/interactive.ts';
import { invisibleCharacter } from './rules/invisible-character.ts';
import { kubectlUsage } from './rules/kubectl-usage.ts';
import { lostFailure } from './rules/lost-failure.ts';
import { misplacedTeardown } from './rules/misplaced-teardown.ts';
import { misplacedUnchecked } from './rules/misplaced-unchecked.ts';
import { noStep } from './rules/no-step.ts';
import { onlyExitCode } from './rules/only-exit-code.ts';
import { onlyInRollback } from './rules/only-in-rollback.ts';
import { printedFailure } from './rules/printed-failure.ts';
import { prompt } from './rules/prompt.ts';
import { repeatedChange } from './rules/repeated-change.ts';
import { scenario } from './rules/scenario.ts';
import { secondShell } from './rules/second-shell.ts';
import { sections } from './rules/sections.ts';
import { shellSyntax } from './rules/shell-syntax.ts';
import { sql } from './rules/sql.ts';
import { typedSecret } from './rules/typed-secret.ts';
import { unchainedChange } from './rules/unchained-change.ts';
import { unclassedChange } from './rules/unclassed-change.ts';
import { unclearRollback } from './rules/unclear-rollback.ts';
import { destroyingSubcommand, readOnlyChange, understatedRisk } from './rules/understated-risk.ts';
import { undetectedFailure } from './rules/undetected-failure.ts';
import { unguardedDestruction } from './rules/unguarded-destruction.ts';
import { unknownAlert } from './rules/unknown-alert.ts';
import { unknownClient } from './rules/unknown-client.ts';
import { unmatchableRow } from './rules/unmatchable-row.ts';
import { unreachableCommand } from './rules/unreachable-command.ts';
import { unsafeRemoval } from './rules/unsafe-removal.ts';
import { unsavedOldState } from './rules/unsaved-old-state.ts';
import { unseenChange } from './rules/unseen-change.ts';
import { unusedParameter } from './rules/unused-parameter.ts';
import { unverifiedChange } from './rules/unverified-change.ts';
import { unwrittenRollback } from './rules/unwritten-rollback.ts';
import { wait } from './rules/wait.ts';
import { readCommands } from './shell/commands.ts';
import { applySilences } from './silences.ts';
import type { Template } from './template.ts';
import { chooseSeverities, toDiagnostics } from './to-diagnostics.ts';

const rules: readonly Rule[] = [
  sections,
  noStep,
  misplacedTeardown,
  fenceInStep,
  invisibleCharacter,
  prompt,
  kubectlUsage,
  shellSyntax,
  onlyExitCode,
  unverifiedChange,
  unseenChange,
  onlyInRollback,
  unclearRollback,
  fixture,
  auditSteps,
  scenario,
  misplacedUnchecked,
  unmatchableRow,
  wait,
  interactive,
  undetectedFailure,
  lostFailure,
  hiddenFailure,
  hiddenSqlError,
  hiddenRedisError,
  sql,
  unknownClient,
  unchainedChange,
  unstoppableChange,
  cutOffInput,
  printedFailure,
  exhaustedLoop,
  discardedFailure,
  cutOffChange,
  ambiguousNo,
  emptiedFile,
  consumedList,
  historyExpansion,
  unreachableCommand,
  allOfNothing,
  unsafeRemoval,
  unsavedOldState,
  understatedRisk,
  destroyingSubcommand,
  readOnlyChange,
  unclassedChange,
  repeatedChange,
  secondShell,
  unguardedDestruction,
  typedSecret,
  foreignPlaceholder,
  unusedParameter,
  unknownAlert,
  unwrittenRollback,
];

export interface CheckOptions {
  /** Default: no section is required. */
  readonly template?: Template;
  /** Those of the config. Default: only the built-in ones. */
  readonly clients?: Clients | undefined;
  /** Valid alert names for `alerts:`. Default: any. */
  readonly alerts?: ReadonlySet<string>;
  /** Severity of single checks, by code. Default: that of the check. */
  readonly rules?: Readonly<Record<string, Severity | 'off'>>;
}

/** `source` is the text that `parsed` was read from. Returns the diagnostics in page order. */
export function checkRunbook(
  parsed: Runbook,
  source: string,
  { template = [], alerts, clients, rules: chosen = {} }: CheckOptions = {},
): readonly Diagnostic[] {
  // The rules would only miss the steps that the parser has not read.
  if (parsed.isRefused) return [];
  const runbook = withClients(parsed, clients);
  const lines = splitLines(source);
  const scripts = scriptsOf(runbook);
  const traces = tracePage(runbook).filter(({ step }) => step.skipReason === undefined);
  const page = { runbook, lines, template, scripts, traces, ...(alerts && { alerts }) };
  const findings = rules.flatMap((rule) => [...rule(page)]);
  const left = applySilences(findings, lines, (code) => Object.hasOwn(checkCodes, code));
  return toDiagnostics(left, runbook.file, chooseSeverities(runbook, chosen));
}

function scriptsOf({ sections }: Runbook): readonly Script[] {
  return sections
    .flatMap(({ steps }) => includeUndos(steps))
    .filter(
      ({ language, skipReason, isByHand }) =>
        language === 'shell' && skipReason === undefined && !isByHand,
    )
    .map((step) => ({ step, commands: readCommands(step.code) }));
}
