// Asks a shell for the variables that have the name of a secret, and that the runner has not given it: those that a step
// has set or loaded, and those that the login on another host has brought. One that gets a fetched secret may have any name.

import { printsFields, printsValue } from '../../mask/fetched-secrets.ts';
import type { Masker } from '../../mask/masker.ts';
import { classifyName, namesSecret } from '../../mask/names.ts';
import { sourcesOf } from '../../mask/unknown-secret.ts';
import type { Plan } from '../../model/plan.ts';
import type { PrintedPipeline } from '../../model/printed-pipeline.ts';
import type { Step } from '../../model/runbook.ts';
import { listAssignedPipelines } from '../../page/bash/printed.ts';
import { readVariables } from '../../shell/kept-variables.ts';
import type { Session } from '../../shell/session.ts';
import { readState } from '../../shell/shell-state.ts';

export class UndeclaredSecrets {
  readonly #masker: Masker;
  readonly #hasOtherHost: boolean;
  readonly #asked = new WeakSet<Session>();

  constructor({ target, fixture }: Plan, masker: Masker) {
    this.#masker = masker;
    this.#hasOtherHost = Boolean(target?.prefix.length) || fixture?.fixture?.shell !== undefined;
  }

  /** Returns whether the step may print a secret that is known only once its shell has been asked. */
  maySet(step: Step): boolean {
    return step.language === 'shell' && (step.shell?.loaders !== undefined || this.#assigns(step));
  }

  /** To be called after the step. Resolves to false if it has set a secret that cannot be read any more. */
  async learn(step: Step, session: Session): Promise<boolean> {
    if (step.background !== undefined || session.isLost) return !this.#assigns(step);
    const fetched = findFetchedVariables(step);
    for (const [name, { value }] of await readVariables([...fetched.keys()], session))
      this.#masker.learnFetched(name, value, fetched.get(name) ?? []);
    const isNewLogin = this.#hasOtherHost && !this.#asked.has(session);
    this.#asked.add(session);
    if (isNewLogin || step.shell?.loaders !== undefined) {
      this.#masker.learnVariables((await readState(session))?.values ?? []);
      return true;
    }
    const read = await readVariables(listSecretNames(step), session);
    this.#masker.learnVariables([...read].map(([name, { value }]) => [name, value]));
    return true;
  }

  /** A copy of a known secret is nothing new, and a name such as `KEY` says too little without its value. */
  #assigns(step: Step): boolean {
    if (findFetchedVariables(step).size > 0) return true;
    return listSecretNames(step)
      .filter(namesSecret)
      .flatMap((name) => sourcesOf(step, name))
      .some((source) => source === undefined || !this.#masker.knows(source));
  }
}

/** Returns the names of secrets that the step uses as variables, as in `$DB_PASS`, `token=$(…)` or `read TOKEN`. */
function listSecretNames({ code }: Step): readonly string[] {
  const names =
    code.match(
      /(?<=\$\{?)[A-Za-z_]\w*|\b[A-Za-z_]\w*(?==["']?[$`])|(?<=\bread [\w -]{0,40})\b[A-Za-z_]\w*/g,
    ) ?? [];
  return [...new Set(names)].filter((name) => name !== 'PWD' && classifyName(name) !== undefined);
}

/** Returns the variables whose whole value the step fetches from a store for secrets, with the pipelines that do so. */
function findFetchedVariables(step: Step): ReadonlyMap<string, readonly PrintedPipeline[]> {
  if (step.shell?.writes === undefined) return new Map();
  const fetches = (each: PrintedPipeline) =>
    each.before + each.after === '' && (printsValue(each) || printsFields(each));
  return new Map(
    [...listAssignedPipelines(step.code)]
      .map(([name, pipelines]) => [name, pipelines.filter(fetches)] as const)
      .filter(([, pipelines]) => pipelines.length > 0),
  );
}
