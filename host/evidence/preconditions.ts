// Tests what the fix of each finding takes for granted against the evidence. A finding that fails is only a lead, and
// gets no link to a fix. The functions are pure.

import type { HostCode } from '../findings/codes.ts';
import { createFinding, type Finding, readDetails } from '../findings/finding.ts';
import { deniedError } from '../model/directives.ts';
import { quoteText } from '../model/mask.ts';
import type { Evidence } from './evidence.ts';
import { type Lead, rankLeads, strengths } from './lead.ts';

/** What the fix of a finding takes for granted. */
export type FixPrecondition = {
  /**
   * The kinds of change that the fix would correct. A strong change of another kind points elsewhere. Without this list,
   * the fix helps whatever has changed.
   */
  readonly corrects?: readonly Lead['subject'][];
  /** The service's own facts have already shown that the precondition is false. */
  readonly isRefuted?: boolean;
  /** The fix replaces only these files, so it does not correct a change of another one. */
  readonly files?: readonly string[];
  /** Leads of these kinds produce the same symptom, and the fix would not end them. */
  readonly rivals?: readonly Lead['subject'][];
  /** The cause may be on any host, and not only on the one that has the symptom. */
  readonly isAnywhere?: boolean;
  /** It blames a host for differing from the others. That is wrong if the others are the ones that have changed. */
  readonly blamesOddHost?: boolean;
  /** The fix puts something back. It cannot help if that is still as it was when the service worked. */
  readonly needsChange?: boolean;
  /** The fix only starts the service or clears its count. It cannot help while a change keeps ending the service. */
  readonly onlyStarts?: boolean;
  /** The fix only moves files away. It cannot help while a job keeps writing new ones, or if they are not what fills the volume. */
  readonly onlyMakesRoom?: boolean;
};

/** A lost connection is put down to the network only while nothing on the hosts could have lost it. */
export const outsideTheHosts: FixPrecondition = {
  corrects: [],
  rivals: ['load'],
  isAnywhere: true,
};

/** The fixes of the other codes help whatever has caused the finding. */
const hostPreconditions: Readonly<Record<string, FixPrecondition>> = {
  'program-not-executable': {
    corrects: ['release', 'access'],
    rivals: ['mount'],
    needsChange: true,
  },
  'data-directory-read-only': { corrects: ['mount', 'unit'] },
  'data-directory-owner': { corrects: ['access', 'mount'] },
  'data-directory-mode': { corrects: ['access', 'mount'] },
  // A disk that is full already needs room first, whatever fills it.
  'disk-filling-up': { onlyMakesRoom: true },
  'service-stopped': { rivals: ['job'], onlyStarts: true },
  'route-missing': { corrects: ['route', 'interface'] },
  'packet-filter': { corrects: ['firewall'] },
  'udp-blocked': outsideTheHosts,
  'tcp-blocked': outsideTheHosts,
  'traffic-shaped': { corrects: ['shaping'], rivals: ['load'], needsChange: true },
} satisfies Partial<Record<HostCode, FixPrecondition>>;

export function findHostPrecondition(found: Finding<string>): FixPrecondition | undefined {
  const { code, object, severity } = found;
  // A mount that forbids the program to run is a known cause. One that hides the program is not.
  if (code === 'program-not-executable' && deniedError.test(readDetails(found).error ?? ''))
    return { corrects: ['release', 'access', 'mount'], needsChange: true };
  // A mere warning says that the service runs again. One that names a directive or a signal has a fix of its own.
  if (code === 'service-crashing' && severity === 'warning' && object === undefined)
    return { onlyStarts: true };
  // A finding that names a static neighbour entry has found its cause on the host.
  return object?.kind === 'neighbour' ? undefined : hostPreconditions[code];
}

/** The findings that the evidence speaks against become leads, and one `cause-unknown` takes the place of the first. */
export function checkPreconditions<Code extends string>(
  findings: readonly Finding<Code>[],
  evidence: Evidence,
  findPrecondition: (finding: Finding<Code>) => FixPrecondition | undefined,
): { readonly findings: readonly Finding<Code | 'cause-unknown'>[]; readonly evidence: Evidence } {
  const contradicted = findings.filter((finding) => {
    const precondition = findPrecondition(finding);
    if (finding.severity === 'notice') return false;
    return precondition !== undefined && isContradicted(finding, precondition, evidence);
  });
  const [first] = contradicted;
  if (first === undefined) return { findings, evidence };
  const hosts = new Set(contradicted.flatMap(({ node, affects }) => [node ?? [], affects].flat()));
  const open = createFinding(
    'cause-unknown',
    first.severity,
    first.node === null ? null : { id: first.node },
    {
      evidence: [
        `This looks like "${first.code.replaceAll('-', ' ')}", but the usual fix may leave the cause in place`,
      ],
      command: first.command,
      affects: [...hosts].filter((host) => host !== first.node),
    },
  );
  const kept = findings.filter((finding) => finding === first || !contradicted.includes(finding));
  return {
    findings: kept.map((finding) => (finding === first ? open : finding)),
    evidence: {
      ...evidence,
      leads: rankLeads([...contradicted.map(demoteFinding), ...evidence.leads]),
    },
  };
}

/** What merely could matter does not overrule a finding, except for a load, because that has been measured. */
function isRival({ strength, subject, isGuess }: Lead): boolean {
  if (isGuess) return false;
  return subject === 'load' ? strength >= strengths.possible : strength > strengths.possible;
}

function isCorrected(
  { isChange, subject, object }: Lead,
  { corrects, files }: FixPrecondition,
): boolean {
  if (!isChange) return false;
  return (corrects?.includes(subject) ?? true) && (files?.includes(object) ?? true);
}

function isContradicted(
  { node }: Finding<string>,
  precondition: FixPrecondition,
  { leads, recorded }: Evidence,
): boolean {
  if (precondition.isRefuted) return true;
  const isHere = ({ hosts }: Lead) => node === null || hosts.includes(node);
  const corrected = leads.filter((lead) => isCorrected(lead, precondition));
  const support = corrected.find(isHere);
  if (support === undefined && precondition.blamesOddHost && corrected.length > 0) return true;
  if (support === undefined && precondition.needsChange && recorded.includes(node ?? ''))
    return true;
  return leads
    .filter((lead) => isRival(lead) && (precondition.isAnywhere || isHere(lead)))
    .some((lead) => pointsElsewhere(lead, precondition, support));
}

/** `support` is the strongest change that the fix would correct. */
function pointsElsewhere(
  lead: Lead,
  precondition: FixPrecondition,
  support: Lead | undefined,
): boolean {
  if (precondition.onlyMakesRoom) return lead.outlastsCleanup === true;
  if (precondition.rivals?.includes(lead.subject) && lead.isRunning !== false) {
    // A mount explains the changes of the files below it, and so does a job that was seen to make them.
    const explainsSupport = lead.subject === 'mount' || lead.strength >= strengths.direct;
    return support === undefined || explainsSupport;
  }
  if (precondition.onlyStarts && lead.hasEndedService) return true;
  if (!lead.isChange || isCorrected(lead, precondition)) return false;
  return support === undefined || (lead.isNamedInError === true && !support.isNamedInError);
}

/** Turns a finding that does not explain the evidence into a lead. Its code loses its hyphens, so no script finds it. */
function demoteFinding(finding: Finding<string>): Lead {
  const { code, node, evidence } = finding;
  // The screen has the last error already.
  const { error } = readDetails(finding);
  const [first = '', ...details] = evidence
    .slice(0, 2)
    .filter((line, index) => index === 0 || !error || !line.includes(error))
    .map(quoteText);
  return {
    hosts: node === null ? [] : [node],
    label: 'Symptom',
    object: code.replaceAll('-', ' '),
    text: first,
    details,
    strength: strengths.possible,
    subject: 'symptom',
  };
}
