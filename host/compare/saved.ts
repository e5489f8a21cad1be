// A setting of the kernel is often saved in a file too, and would be back after the next boot.
import { type Change, formatDiff, planWrite, type Step, subtract } from '../model/change.ts';
import { maskLine } from '../model/mask.ts';
import { type Context, listCodeLines } from './context.ts';

const sysctlFile = /^\/etc\/sysctl\.(?:conf|d\/.*\.conf)$/;

function restoreLines(text: string, removed: readonly string[], added: readonly string[]): string {
  const lines = text.replace(/[^\n]$/, '$&\n').split(/(?<=\n)/);
  const first = lines.findIndex((line) => added.includes(line.trim()));
  const kept = lines.filter((line) => !added.includes(line.trim()));
  kept.splice(first < 0 ? kept.length : first, 0, ...removed.map((line) => `${line}\n`));
  return kept.join('');
}

/** Extends a change by the new and lost lines for which `isAbout` holds. */
export function addSavedLines(
  context: Context,
  change: Change,
  isAbout: (line: string) => boolean,
): Change {
  const steps: Step[] = [];
  const savedIn: string[] = [];
  const diff = [...change.diff];
  for (const [path, file] of context.now.files) {
    const old = context.before.files.get(path);
    if (
      file.text === undefined ||
      old?.content === file.content ||
      /(?:~|\.(?:bak|orig|old|md|txt))$/.test(path)
    )
      continue;
    const [from, to] = [listCodeLines(old?.text), listCodeLines(file.text)];
    const [removed, added] = [
      subtract(from, to).filter(isAbout),
      subtract(to, from).filter(isAbout),
    ];
    if (removed.length + added.length === 0) continue;
    // A new script has an owner and a purpose. In one with blocks, a missing line could break the rest.
    const isSimple =
      old?.text !== undefined &&
      !added.some((line) => /[;&|\\]/.test(line)) &&
      (removed.length === added.length ||
        !to.some((line) => /^(?:if|for|while|case) |[{\\]$/.test(line)));
    if (!isSimple && !sysctlFile.test(path))
      return { ...change, savedIn: [path], remedy: { reason: `somebody else's ${path} sets it` } };
    steps.push(planWrite(path, file, file, restoreLines(file.text, removed, added)));
    savedIn.push(path);
    const show = (lines: readonly string[]) =>
      lines.map((line) => `${maskLine(line.replace(/\s#.*/, ''))} (in ${path})`);
    diff.push(...formatDiff(show(removed), show(added)));
  }
  const { remedy, identity = change.diff } = change;
  return {
    ...change,
    diff,
    identity,
    savedIn,
    remedy: 'steps' in remedy ? { ...remedy, steps: [...steps, ...remedy.steps] } : remedy,
  };
}
