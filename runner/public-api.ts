// Public API of the npm package. Its types do not depend on any library.

export { type RunOptions, runRunbooks } from './engine/library.ts';
export type { Diagnostic, Severity } from './model/diagnostic.ts';
export type {
  DrillCheck,
  DrillFindings,
  DrillNotification,
  DrillTimes,
  FinishedDrill,
} from './model/drill.ts';
export type { RunEvent } from './model/event.ts';
export type { Plan, PlannedPhase } from './model/plan.ts';
export type { PolicyConfig, PolicyDecision } from './model/policy.ts';
export type { RunbookReport, RunReport, StepReport, Totals } from './model/report.ts';
export type { Runbook, RunbookFacts, Section, Step, StepRisk } from './model/runbook.ts';
export type { Mismatch, Outcome } from './model/verdict.ts';
export { checkRunbook } from './page/check/check-runbook.ts';
export type { Template, TemplateSection } from './page/check/template.ts';
export { alertSlug, runbookUrlPath } from './page/parse/alert-slug.ts';
export { type PageSource, type ParsedRunbook, parseRunbook } from './page/parse/parse-runbook.ts';
export { planRun, planRuns } from './plan/plan-run.ts';
export type {
  AlertsConfig,
  DrillConfig,
  InputsConfig,
  RunbookConfig,
  SiteConfig,
  TargetConfig,
  TemplateSectionConfig,
} from './project/config/runbook-config.ts';
