// From some hosts to the state of the service on each, and the leads that an operator should see. The functions are pure.
import type { Subject } from '../compare/context.ts';
import { rankChanges } from '../compare/rank.ts';
import type { Host } from '../model/host.ts';
import { listErrors } from '../model/logs.ts';
import { rateLine } from '../model/messages.ts';
import { readProperty } from '../model/snapshot.ts';
import { listActorLeads } from './actors.ts';
import { listChangeLeads } from './changes.ts';
import { findMissingMounts, listFileLeads } from './files.ts';
import { type Lead, rankLeads, type Sign } from './lead.ts';
import { listLoadLeads } from './load.ts';
import { findComplaints, listLogLeads } from './logs.ts';
import { findRelapse, type Relapse } from './relapse.ts';
import { createScenes } from './scene.ts';
import { listSpaceLeads } from './space.ts';
import { describeState, type HostState } from './state.ts';
import { findPortHolders, listTrafficLeads } from './traffic.ts';
import { listHostSigns } from './trouble.ts';

export type Evidence = {
  /** With `.service`, or whatever else runs the service. */
  readonly unit: string;
  readonly states: readonly HostState[];
  /** The strongest first. */
  readonly leads: readonly Lead[];
  readonly relapses: readonly Relapse[];
  /** The hosts that have a record of a healthy state. Only there does it mean something that nothing has changed. */
  readonly recorded: readonly string[];
};

/**
 * A caller that measures its service passes no `signs`. The service's last complaints are then quoted as they are,
 * because nothing depends on what they mean.
 */
export function gatherEvidence(
  given: Subject,
  hosts: readonly Host[],
  signs?: readonly Sign[],
): Evidence {
  const subject = { ...given, furtherErrors: mapFurtherErrors(hosts, signs ?? []) };
  const scenes = createScenes(subject, hosts);
  const entries = rankChanges(subject, hosts);
  const described = scenes.map((scene) => ({ scene, state: describeState(scene) }));
  const states = described.map(({ state }) => state);
  const uptimes = new Map(subject.hosts.map((host) => [host, Infinity]));
  for (const { scene, state } of described)
    if (state.kind !== 'failing' && readProperty(scene.now, 'ActiveState') === 'active')
      uptimes.set(scene.host, Number(readProperty(scene.now, 'Started')));
  // Of two leads with the same strength, that of the earlier rule comes first.
  const leads = [
    ...scenes.flatMap(findPortHolders),
    ...scenes.flatMap((scene) => findMissingMounts(scene, scenes)),
    ...listChangeLeads(entries, scenes),
    ...(signs ?? scenes.flatMap((scene) => listHostSigns(scene))).map(({ lead }) => lead),
    ...scenes.flatMap((scene) => listLoadLeads(scene, entries)),
    ...scenes.flatMap((scene) => listTrafficLeads(scene, scenes, entries)),
    ...scenes.flatMap((scene) => listActorLeads(scene, entries, scenes)),
    ...scenes.flatMap((scene) => listSpaceLeads(scene, scenes)),
    ...(signs
      ? []
      : described.flatMap(({ scene, state }) => findComplaints(scene, state, uptimes))),
    ...scenes.flatMap(listLogLeads),
    ...described.flatMap(({ scene, state }) => listFileLeads(scene, state, scenes)),
  ];
  return {
    unit: `${subject.unit}.service`,
    states,
    leads: rankLeads(leads),
    relapses: scenes.flatMap((scene) => findRelapse(scene, entries)),
    recorded: scenes.filter(({ records }) => records.length > 0).map(({ host }) => host),
  };
}

/** Returns for each host the errors of a failure that are in log files, and those that a running service keeps logging. */
function mapFurtherErrors(
  hosts: readonly Host[],
  signs: readonly Sign[],
): ReadonlyMap<string, readonly string[]> {
  const entries = hosts.map((examined) => {
    const { host, activity } = examined;
    const filed = listErrors(examined, activity.service.log)
      .filter(({ file, text }) => file !== undefined && rateLine(text) === 'error')
      .map(({ text }) => text);
    const open = signs
      .filter(({ lead }) => lead.hosts.includes(host))
      .flatMap(({ fault }) => fault?.error ?? []);
    return [host, [...filed, ...open]] as const;
  });
  return new Map(entries);
}
