// The command that silences an alert in Alertmanager.
import { quoteWord } from '../../runner/browser.ts';

export function formatSilence(labels: Readonly<Record<string, string>>): string {
  const matchers = Object.entries(labels).map(([name, value]) =>
    // Without quotes, amtool would read a value such as `~.*` as a pattern.
    /^[\w.:/-]+$/.test(value) ? `${name}=${value}` : quoteWord(`${name}=${JSON.stringify(value)}`),
  );
  return `amtool silence add ${matchers.join(' ')} --duration=1h --comment='Working on it'`;
}
