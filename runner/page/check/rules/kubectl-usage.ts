// Finds calls of kubectl that cannot work on any cluster.
import { closestWord } from '../../../model/closest-word.ts';
import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';
import { optionsOf } from '../shell/known-options.ts';
import { type Program, programOf } from '../shell/program.ts';

const verbs =
  `annotate api-resources api-versions apply attach auth autoscale certificate cluster-info completion config
  cordon cp create debug delete describe diff drain edit events exec explain expose get kustomize label logs options
  patch plugin port-forward proxy replace rollout run scale set taint top uncordon version wait`.split(
    /\s+/,
  );

/** The verbs of OpenShift's `oc` and of early releases, with what takes their place. */
const foreignVerbs = new Map([
  ['log', 'logs'],
  ['rsh', 'exec'],
  ['rsync', 'cp'],
]);

export function* kubectlUsage({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, commands } of scripts) {
    for (const program of commands.flatMap((command) => programOf(command) ?? [])) {
      const mistake = program.name === 'kubectl' ? findMistake(program) : undefined;
      if (mistake !== undefined)
        yield {
          code: 'check/kubectl-usage',
          span: codeSpan(lines, step, program.word),
          ...mistake,
        };
    }
  }
}

/** Any other word may be a plugin, so only those that resemble a verb are reported. */
function findMistake(program: Program): Pick<Violation, 'message' | 'hint'> | undefined {
  const texts = program.args.map(({ text }) => text);
  const [verb = '', ...operands] = optionsOf(program).operands.map(({ text }) => text);
  if (
    verb === 'exec' &&
    operands.length < 2 &&
    !texts.some((text) => text === '--' || /^\$\{?[@*]/.test(text))
  )
    return {
      message: 'Unexpected `kubectl exec` without a command, expected one after `--`',
      hint: 'as in `kubectl exec POD -- ls /data`',
    };
  if (verbs.includes(verb)) return undefined;
  const meant =
    foreignVerbs.get(verb) ?? (/^[a-z]{5,}$/.test(verb) ? closestWord(verb, verbs) : undefined);
  if (meant === undefined) return undefined;
  return {
    message: `Unexpected \`kubectl ${verb}\`, expected a command that kubectl has`,
    hint: `did you mean \`${meant}\`?`,
  };
}
