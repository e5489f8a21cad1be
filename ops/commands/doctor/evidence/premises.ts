// What the fixes of Engram's findings take for granted. A finding whose premise the evidence denies is only a lead.
import { hostPremises, outsideTheHosts, type Premise } from '../../../../host/index.ts';
import type { Code } from '../codes.ts';

/** The fixes of the other codes help whatever has caused the finding. */
export const premises: Readonly<Partial<Record<Code, Premise>>> = {
  ...hostPremises,
  'node-missing': outsideTheHosts,
  'secret-file-unusable': { mends: ['access', 'secret', 'settings'], rivals: ['job'] },
  'cluster-secret-differs': { mends: ['secret', 'settings'], rivals: ['job'], blamesOddHost: true },
  'certificate-untrusted': { mends: ['secret'], blamesOddHost: true },
  'disk-slow': { mends: ['mount'], rivals: ['client', 'load'], isAnywhere: true },
  'replication-lag': { mends: [], rivals: ['client', 'load'], isAnywhere: true },
  'node-not-answering': { mends: [], rivals: ['client', 'load'], isAnywhere: true },
};
