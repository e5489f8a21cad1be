// The checks that are off until `rules` in the config gives them a severity. Only `check` and `lsp` make them.
import type { DiagnosticKind } from '../../model/diagnostic.ts';

const optional = 'Off unless `rules` in the config turns it on; it never stops a run.';

export const optionalCodes = {
  'check/missing-undo': {
    severity: 'warning',
    meaning: `A change has no undo, and does not say why. ${optional}`,
    fix: 'Put a block `bash undo` below it, or give it `undo="unneeded: the reason"` or `undo="impossible: the reason"`.',
  },
  'check/long-change': {
    severity: 'warning',
    meaning: `A step that changes something is too long to review during an incident. ${optional}`,
    fix: 'Find the object in a read-only step above, split the change, or move its logic into a tested program. `maxChangeLines` in the config sets the limit.',
  },
  'check/hidden-state': {
    severity: 'warning',
    meaning: `A step relies on what an earlier one left in the shell, so it acts differently when it is pasted into a new shell. ${optional}`,
    fix: 'Print a value and capture it, or make it a parameter. Repeat a setting in each step that needs it, or limit it to a subshell.',
  },
  'check/unset-variable': {
    severity: 'warning',
    meaning: `A step uses a variable that no parameter, step, fixture or config sets. A change does not run unless the environment has it. ${optional}`,
    fix: 'Correct its name or declare it as a parameter. If it may be empty, give it a fallback with `:-`.',
  },
  'check/row-wording': {
    severity: 'warning',
    meaning: `A row has other words around its link than the few that are allowed. A reader obeys them, and a run does not. ${optional}`,
    fix: 'Write only the link, or `See`, `Run`, `Use`, `Follow`, `Go to` or `Continue with` before it. Explain in a column before `Then`.',
  },
  'check/shellcheck': {
    severity: 'warning',
    meaning: `ShellCheck has found a problem in a step. ${optional}`,
    fix: 'Correct the command, or put a comment such as `# shellcheck disable=SC2086` above it.',
  },
} as const satisfies Readonly<Record<string, DiagnosticKind>>;

export type OptionalCode = keyof typeof optionalCodes;
