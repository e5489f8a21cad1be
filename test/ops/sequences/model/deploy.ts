// The access of `deploy` to the model.
import { Failure } from '../../../../ops/cli/failure.ts';
import { deploymentRules } from '../../../../ops/procedures/deployment.ts';
import { awaitAllCopies, findWitness, login, readCluster, waitFor } from './readings.ts';
import { clusterId } from './site.ts';

export function deploy(process, { nodes, options }) {
  const { site, step } = process;
  if (site.statefulSet || new Set(nodes).size < Math.max(3, nodes.length))
    throw new Failure('usage', 'Expected at least three different hosts');
  const readHost = (node) => {
    const { link, configuration, seeds, data, secret } = login(site, node);
    const isOurs = configuration === 'deployed' && `${seeds}` === `${nodes}`;
    const kind = configuration ? (isOurs ? 'ours' : 'other') : 'none';
    return {
      node,
      version: link,
      configuration: kind,
      data: !configuration && data ? 'wal' : null,
      errors: [],
      secret,
    };
  };
  const onEach = async (change) => {
    for (const node of nodes) {
      change(login(site, node));
      await step();
    }
  };
  const acts = {
    configure: () =>
      onEach((host) => Object.assign(host, { configuration: 'deployed', seeds: nodes })),
    'start-all': () =>
      onEach((host) => {
        host.isEnabled = true;
        if (!host.process && host.configuration) site.start(host);
      }),
    async initialize() {
      await waitFor(
        process,
        () => nodes.every((node) => site.hosts[node].process),
        'The nodes did not find each other',
      );
      if (!findWitness(site)) site.initialize(nodes.toSorted());
      await awaitAllCopies(process);
    },
    remember: () => Object.assign(site.terminal, { pinnedId: readCluster(site).id }),
  };
  const access = {
    observe: () => ({
      hosts: nodes.map(readHost),
      pinnedId: site.terminal.pinnedId,
      foundId: findWitness(site) && site.hosts[nodes[0]].process ? clusterId : null,
    }),
    act: ({ kind }) => acts[kind](),
    measure: () => ({ cluster: readCluster(site), pinnedId: site.terminal.pinnedId }),
  };
  return process.perform(deploymentRules(nodes), access, options);
}
