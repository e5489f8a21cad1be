// The words that findings share, and the lines in which one is printed.
import { quoteWords } from '../model/change.ts';
import type { Finding } from './finding.ts';

const mostNames = 5;

/** Returns the head line, and then the indented evidence, any suggestion, and the command that shows the same. */
export function formatFinding(finding: Finding<string>): string[] {
  const { code, node, severity, object, evidence, suggestion, command } = finding;
  const head = [code, node ?? 'cluster', severity];
  if (object) head.push(`${object.kind} ${object.name}`);
  // Evidence quotes logs, which must not pass for a suggestion.
  const body = evidence.map((line) => line.replaceAll('Suggestion', 'suggestion'));
  if (suggestion) body.push(`Suggestion for ${node}: ${suggestion}`);
  body.push(`See: ${command}`);
  return [head.join('  '), ...body.map((line) => `  ${line}`)].map(escapeControls);
}

/** Text from a host must neither control the terminal nor begin a line. */
function escapeControls(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (character) => {
    const digits = (character.codePointAt(0) ?? 0).toString(16);
    return digits.length <= 2 ? `\\x${digits.padStart(2, '0')}` : `\\u${digits.padStart(4, '0')}`;
  });
}

/** Returns the command line that runs these words on a host. They pass through two shells. */
export function formatCommand(
  { login }: { readonly login: string },
  ...words: readonly (string | number)[]
): string {
  const command = quoteWords(...words.map(String));
  return `${login} ${command.includes("'") ? quoteWords(command) : command}`;
}

export function formatLogCommand(host: { readonly login: string }, unit: string): string {
  return formatCommand(host, 'sudo', 'journalctl', '-u', unit, '-n', 20, '--no-pager');
}

export function formatList(names: readonly string[]): string {
  const unique = [...new Set(names)];
  const more = unique.length > mostNames ? ` and ${unique.length - mostNames} more` : '';
  return `${unique.slice(0, mostNames).join(', ')}${more}`;
}

export function formatSize(bytes: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  const power = Math.min(Math.floor(Math.log2(Math.max(bytes, 1)) / 10), units.length - 1);
  return `${Number((bytes / 1_024 ** power).toFixed(1))} ${units[power]}`;
}

export function formatDuration(ms: number): string {
  const seconds = Math.round(Math.max(ms, 0) / 1_000);
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7_200) return `${Math.round(seconds / 60)} min`;
  if (seconds < 172_800) return `${Math.round(seconds / 3_600)} h`;
  return `${Math.round(seconds / 86_400)} days`;
}

export function formatDate(ms: number): string {
  return new Date(ms).toISOString().replace(/\.\d+Z$/, 'Z');
}
