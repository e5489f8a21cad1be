// What the fixes of Engram's findings take for granted. A finding whose premise the evidence denies is only a lead.
import { findHostPremise, outsideTheHosts, type Premise } from '../../../../host/index.ts';
import type { Code } from '../codes.ts';
import type { Facts } from '../facts.ts';
import type { Finding } from '../findings/finding.ts';

/** The fixes of the other codes help whatever has caused the finding. */
const premises: Readonly<Partial<Record<Code, Premise>>> = {
  'node-missing': outsideTheHosts,
  'secret-file-unusable': { rivals: ['job', 'mount'] },
  'cluster-secret-differs': { mends: ['secret', 'settings'], rivals: ['job'], blamesOddHost: true },
  'restart-needed': { mends: ['settings', 'secret'] },
  'disk-slow': { mends: ['mount'], rivals: ['client', 'load'], isAnywhere: true },
  'replication-lag': { mends: [], rivals: ['client', 'load'], isAnywhere: true },
  'node-not-answering': { mends: [], rivals: ['client', 'load'], isAnywhere: true },
};

export function findPremise(found: Finding, { nodes }: Facts): Premise | undefined {
  const { data, configuration } = nodes.find(({ id }) => id === found.node)?.host ?? {};
  const certificate = configuration?.settings?.certificateFile;
  // A new certificate helps only if it is the old one that has changed, and not the authority.
  if (found.code === 'certificate-untrusted' && certificate)
    return { mends: ['secret'], files: [certificate], needsChange: true };
  // A directory that holds the node's data is the right one, even if the setting that names it is new.
  if (found.code === 'data-directory-read-only' && data?.node === found.node) return undefined;
  return premises[found.code] ?? findHostPremise(found);
}
