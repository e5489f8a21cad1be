// What the fixes of Engram's findings take for granted. A finding whose precondition the evidence denies is only a lead.
import {
  type FixPrecondition,
  findHostPrecondition,
  outsideTheHosts,
} from '../../../../host/index.ts';
import type { Code } from '../codes.ts';
import type { Facts } from '../facts.ts';
import type { Finding } from '../findings/finding.ts';
import { listVoters } from '../findings/situation.ts';

/** The fixes of the other codes help whatever has caused the finding. */
const preconditions: Readonly<Partial<Record<Code, FixPrecondition>>> = {
  'node-missing': outsideTheHosts,
  'secret-file-unusable': { rivals: ['job', 'mount'] },
  'cluster-secret-differs': {
    corrects: ['secret', 'settings'],
    rivals: ['job'],
    blamesOddHost: true,
  },
  'restart-needed': { corrects: ['settings', 'secret'] },
  'disk-slow': { corrects: ['mount'], rivals: ['client', 'load'], isAnywhere: true },
  'replication-lag': { corrects: [], rivals: ['client', 'load'], isAnywhere: true },
  'node-not-answering': { corrects: [], rivals: ['client', 'load'], isAnywhere: true },
};

export function findPrecondition(found: Finding, facts: Facts): FixPrecondition | undefined {
  const { data, configuration } = facts.nodes.find(({ id }) => id === found.node)?.host ?? {};
  const certificate = configuration?.settings?.certificateFile;
  // A new certificate helps only if it is the old one that has changed, and not the authority.
  if (found.code === 'certificate-untrusted' && certificate)
    return { corrects: ['secret'], files: [certificate], needsChange: true };
  // A directory that holds the node's data is the right one, even if the setting that names it is new.
  if (found.code === 'data-directory-read-only' && data?.node === found.node) return undefined;
  // A member that has lost its data waits to be filled, and no setting is wrong unless the finding names one.
  if (found.code === 'node-not-joined' && found.object === undefined && data?.cluster === null)
    return { isRefuted: listVoters(facts).includes(found.node ?? '') };
  return preconditions[found.code] ?? findHostPrecondition(found);
}
