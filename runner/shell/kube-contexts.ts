// Reads kubeconfigs as `kubectl` merges them, and says which cluster and namespace each context stands for.

interface Entry {
  readonly name?: string;
  readonly context?: {
    readonly cluster?: string;
    readonly user?: string;
    readonly namespace?: string;
  };
  readonly cluster?: { readonly server?: string };
}

type List = 'contexts' | 'clusters' | 'users';
export type KubeConfig = Partial<Record<List, readonly Entry[]>> & {
  readonly 'current-context'?: string;
};

export interface KubeDestination {
  readonly server: string;
  readonly namespace: string;
}

/** Leaves out a text that is no kubeconfig. `kubectl` itself says what is wrong with it. */
export async function parseKubeConfigs(texts: readonly string[]): Promise<readonly KubeConfig[]> {
  const filled = texts.filter((text) => text.trim() !== '');
  if (filled.length === 0) return [];
  const { parseDocument } = await import('yaml');
  return filled.flatMap((text) => {
    const document = parseDocument(text);
    return document.errors.length === 0 ? (document.toJS() ?? []) : [];
  });
}

/** The first file that has a name wins. */
export function findEntry(
  configs: readonly KubeConfig[],
  list: List,
  name: string | undefined,
): Entry | undefined {
  return listEntries(configs, list).find((entry) => entry.name === name);
}

function listEntries(configs: readonly KubeConfig[], list: List): readonly Entry[] {
  return configs.flatMap((config) => config[list] ?? []).filter((entry) => entry?.name);
}

/** Returns undefined if there is no current context. */
export function findDestination(configs: readonly KubeConfig[]): KubeDestination | undefined {
  const current = findCurrent(configs);
  return current && describeContext(configs, current);
}

function findCurrent(configs: readonly KubeConfig[]): Entry | undefined {
  const name = configs.map((config) => config['current-context']).find(Boolean);
  return findEntry(configs, 'contexts', name);
}

/** A cluster without an address is known by its name. */
function describeContext(configs: readonly KubeConfig[], { context }: Entry): KubeDestination {
  const server = findEntry(configs, 'clusters', context?.cluster)?.cluster?.server;
  return {
    server: String(server ?? context?.cluster ?? '').replace(/\/$/, ''),
    namespace: String(context?.namespace || 'default'),
  };
}

/**
 * Returns a kubeconfig that leads to the destination if it precedes the others. There is none if no context has that
 * server, or if it would take a guess to choose among several users.
 */
export function writeSelection(
  configs: readonly KubeConfig[],
  { server, namespace }: KubeDestination,
): string | undefined {
  const ofServer = listEntries(configs, 'contexts')
    .filter((entry) => entry === findEntry(configs, 'contexts', entry.name))
    .filter((entry) => describeContext(configs, entry).server === server);
  const current = findCurrent(configs);
  const candidates = [
    ofServer.filter((entry) => describeContext(configs, entry).namespace === namespace),
    ofServer.filter((entry) => entry === current),
    ofServer,
  ].find((entries) => entries.length > 0);
  const [chosen] = candidates ?? [];
  if (!chosen || candidates?.some(({ context }) => context?.user !== chosen.context?.user))
    return undefined;
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': chosen.name,
    contexts: [{ name: chosen.name, context: { ...chosen.context, namespace } }],
  });
}
