import { isChange } from '../../../model/step-class.ts';
import { usedNames } from '../../../model/used-names.ts';
import { readShellFacts } from '../../bash/facts.ts';
import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';

/** What a step sets is saved when it ends. A value that it reads only for its undo could be on disk before it begins. */
export function* unsavedOldState({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, commands } of scripts) {
    if (step.undo === undefined || !isChange(step)) continue;
    const needed = usedNames(step.undo);
    const own = commands.filter(({ definedIn }) => definedIn === undefined);
    const assignments = own.flatMap((command) => (command.words[0] ? [] : command.assignments));
    for (const { text, scripts: substitutions, start, end } of assignments) {
      const [name = ''] = text.split('=');
      if (substitutions.length === 0 || !needed.includes(name)) continue;
      const goesOn = own.some(({ words }) => (words[0]?.start ?? 0) >= end);
      // If the rest of the step needs the value too, it belongs to the change itself.
      const { reads = [] } = readShellFacts(`${step.code.slice(0, start)}:${step.code.slice(end)}`);
      if (!goesOn || reads.some((read) => read.name === name)) continue;
      yield {
        code: 'check/unsaved-old-state',
        span: codeSpan(lines, step, { start, end }),
        message: `The undo needs \`${name}\`, which is lost if this step times out or the run is killed`,
        hint: `set \`${name}\` in a step of its own above the change`,
      };
    }
  }
}
