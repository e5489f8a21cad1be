// Shared by the grammars of several commands.

/** Called with the exit code of the command. */
export type OnExit = (code: number) => void;

export const configOption = [
  '--config <file>',
  'config file (default: `$RUNBOOK_CONFIG`, or the nearest `runbook.config.*`, searching up to the repository root)',
] as const;

export const pathsArgument = [
  '<path...>',
  'Markdown files, folders of Markdown files, or quoted patterns such as `docs/**/*.md`',
] as const;

export function examples(lines: readonly (readonly [command: string, what: string])[]): string {
  const width = Math.max(...lines.map(([command]) => command.length));
  const shown = lines.map(([command, what]) => `  ${command.padEnd(width)}   ${what}`);
  return `\nExamples:\n${shown.join('\n')}\n`;
}
