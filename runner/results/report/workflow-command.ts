// GitHub's workflow commands: output lines that the Actions runner interprets.

/** An annotation at a position of a file. Escapes line breaks and other special characters. */
export function annotation(
  level: 'error' | 'warning' | 'notice',
  properties: Readonly<Record<string, string | number>>,
  message: string,
): string {
  const words = Object.entries(properties).map(([key, value]) => `${key}=${property(value)}`);
  return `::${level} ${words.join(',')}::${data(message)}`;
}

/** The lines inside a group are folded in the log. */
export function group(title: string): string {
  return `::group::${data(title)}`;
}

export const endGroup = '::endgroup::';

/** Prevents the Actions runner from interpreting these lines. `token` must not occur in them. */
export function inert(token: string, lines: readonly string[]): readonly string[] {
  return [`::stop-commands::${token}`, ...lines, `::${token}::`];
}

function data(text: string): string {
  return text.replaceAll('%', '%25').replaceAll('\r', '%0D').replaceAll('\n', '%0A');
}

function property(value: string | number): string {
  return data(String(value)).replaceAll(':', '%3A').replaceAll(',', '%2C');
}
