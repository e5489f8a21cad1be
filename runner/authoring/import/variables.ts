// Declares the variables that an imported page uses without setting them, and says which label fills each parameter.

import type { Runbook } from '../../model/runbook.ts';
import { findOuterNames } from '../../page/check/shell/outer-names.ts';
import { chooseLabel, type KnownAlert } from './alert-labels.ts';
import { describeParameter, type ImportedParameter } from './placeholders.ts';

type Parameters = Readonly<Record<string, ImportedParameter>>;

/** These configure a tool, and belong in the reader's environment. */
const toolSetting =
  /^(?:KUBECONFIG|EDITOR|PAGER|(?:AWS|AZURE|CLOUDSDK|ETCDCTL|VAULT|XDG)_\w+|PG[A-Z]+)$/;

/** `page` is the converted text, with `declared` in its front matter, and `runbook` is that text parsed. */
export function declareVariables(
  page: string,
  runbook: Runbook,
  declared: Parameters,
  alert: KnownAlert | undefined,
): Parameters {
  const unset = [...findOuterNames(runbook).byStep.values()].flatMap((names) => [...names.keys()]);
  // A variable in the text is worth a field only if the alert can fill it.
  const inline = Array.from(page.matchAll(/(?<!`)`[^`\n]+`(?!`)/g), ([span]) => span)
    .flatMap((span) =>
      Array.from(span.matchAll(/\$\{?([A-Z][A-Z\d_]*)\b/g), ([, name = '']) => name),
    )
    .filter((name) => alert && chooseLabel(name, page, alert).label && !page.includes(`${name}=`));
  const added = [...unset, ...inline]
    .filter((name) => /^[A-Z][A-Z\d_]*$/.test(name) && !toolSetting.test(name))
    .map(
      (name) => [name, describeParameter(name, name.toLowerCase().replaceAll('_', ' '))] as const,
    );
  return Object.fromEntries(
    Object.entries({ ...Object.fromEntries(added), ...declared }).map(([name, parameter]) => {
      const isOpen = alert && parameter.label === undefined && parameter.type !== 'secret';
      return [name, isOpen ? { ...parameter, ...chooseLabel(name, page, alert) } : parameter];
    }),
  );
}
