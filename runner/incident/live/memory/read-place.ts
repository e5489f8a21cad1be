// Turns the settings of a shell's clients into a place, which a journal may have and a person may see.
import { kubeNamespace, kubeServer, type Place, placeVariables } from '../../../model/place.ts';
import type { ClientSettings } from '../../../shell/client-settings.ts';
import {
  findDestination,
  type KubeConfig,
  parseKubeConfigs,
} from '../../../shell/kube-contexts.ts';
import type { Variables } from '../variables.ts';

export interface Whereabouts {
  readonly place: Place;
  /** As the shell has them. */
  readonly variables: ClientSettings['variables'];
  readonly kubeConfigs: readonly KubeConfig[];
}

export class PlaceReader {
  readonly #variables: Pick<Variables, 'shown'>;
  /** A large kubeconfig is slow to parse, and seldom changes. */
  #parsed: { readonly key: string; readonly configs: readonly KubeConfig[] } | undefined;

  constructor(variables: Pick<Variables, 'shown'>) {
    this.#variables = variables;
  }

  async read({ variables, kubeConfigs: texts }: ClientSettings): Promise<Whereabouts> {
    const key = texts.join('\0');
    if (this.#parsed?.key !== key) this.#parsed = { key, configs: await parseKubeConfigs(texts) };
    const kubeConfigs = this.#parsed.configs;
    const destination = findDestination(kubeConfigs);
    const settings = {
      ...Object.fromEntries(
        Object.entries(variables).filter(([name]) => placeVariables.includes(name)),
      ),
      ...(destination && {
        [kubeServer]: destination.server,
        [kubeNamespace]: destination.namespace,
      }),
    };
    const shown = Object.entries(settings).map(([name, value]) => [
      name,
      this.#variables.shown(name, omitCredentials(value)),
    ]);
    return { place: Object.fromEntries(shown), variables, kubeConfigs };
  }
}

/** Turns `https://ops:hunter2@vault:8200` into `https://vault:8200`, and leaves `ssh://ops@docker-1` as it is. */
function omitCredentials(value: string): string {
  return value.replaceAll(/(?<=:\/\/)(?<!ssh:\/\/(?=[^:/@]*@))[^/\s]*@/g, '');
}
