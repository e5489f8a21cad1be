// Finds the alert that an imported page is for, and the label that has the value of each of its parameters.
import { guessAlert, hasAlertLayout, nameKey } from '../../project/alerts/alert-name.ts';
import type { AlertRule } from '../../project/alerts/rule-file.ts';
import type { ImportedParameter } from './placeholders.ts';

export interface KnownAlert {
  readonly name: string;
  readonly labels: readonly string[];
}

export interface PageAlert {
  /** The name for the page's `alerts`. */
  readonly name: string | undefined;
  readonly known: KnownAlert | undefined;
  /** An alert may lead to the page, even if the page does not list it. */
  readonly isForAlert: boolean;
}

export function describeAlert(
  rules: readonly AlertRule[],
  pageName: string,
  title: string,
  source: string,
): PageAlert {
  const known = findAlert(rules, pageName);
  // A name alone says nothing, because wikis call any page `RotateMailLogs`.
  const guess = (name: string) => (hasAlertLayout(source) ? guessAlert(name, source) : undefined);
  const guessed = guess(pageName);
  // A page may list only alerts that the rules define.
  const name = rules.length > 0 ? known?.name : guessed;
  const titled = findAlert(rules, title) ?? guess(title);
  return { name, known, isForAlert: (known ?? guessed ?? titled) !== undefined };
}

/** One alert often has a rule for each severity. */
function findAlert(rules: readonly AlertRule[], pageName: string): KnownAlert | undefined {
  const own = rules.filter(({ name }) => nameKey(name) === nameKey(pageName));
  const [first] = own;
  return first && { name: first.name, labels: [...new Set(own.flatMap(listLabels))] };
}

/** An alert has the labels that its texts name. An expression does not tell, because it may drop any of them later. */
function listLabels({
  summary,
  description,
  runbookUrl,
  dashboardUrl,
}: AlertRule): readonly string[] {
  const texts = [summary, description, runbookUrl, dashboardUrl].join(' ');
  return Array.from(
    texts.matchAll(/(?:\$labels|\.Labels)\.([A-Za-z_]\w*)/g),
    ([, label = '']) => label,
  );
}

/** By the word that a writer uses, the labels that can have its value, the likeliest first. */
const synonyms = new Map([
  ['ns', ['namespace']],
  ['pv', ['persistentvolume']],
  ['pvc', ['persistentvolumeclaim']],
  ['sts', ['statefulset']],
  ['ds', ['daemonset']],
  // The label `job` is Prometheus' own, and never the name of a Kubernetes Job.
  ['job', ['job_name']],
  ['node', ['node', 'instance']],
  ['host', ['host', 'node', 'instance']],
  ['hostname', ['hostname', 'host', 'node', 'instance']],
]);

/** `text` is the page, in which `$NAME` may be explained by the word before it, as in `describe deployment $NAME`. */
export function chooseLabel(
  name: string,
  text: string,
  { labels }: KnownAlert,
): Pick<ImportedParameter, 'label' | 'withoutPort'> {
  const kinds = Array.from(text.matchAll(/([a-z]+?)s?[ /]"?\$\{?NAME\b/g), ([, kind = '']) => kind);
  const written = name === 'NAME' && new Set(kinds).size === 1 ? (kinds[0] ?? '') : name;
  const word = nameKey(written.replace(/^(?:GIVEN_)?(?:MY_|THE_|YOUR_)?|_NAME$/g, ''));
  const label = (synonyms.get(word) ?? [word])
    .map((wanted) => labels.find((each) => nameKey(each) === nameKey(wanted)))
    .find((each) => each !== undefined);
  if (label === undefined) return {};
  return label === 'instance' && word !== 'instance' ? { label, withoutPort: true } : { label };
}
