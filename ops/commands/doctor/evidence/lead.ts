// A lead that is about the cluster, and not about one of its hosts.
import { type Lead, type LeadLabel, maskLikelySecrets, quoteText } from '../../../../host/index.ts';

export function createLead(
  label: LeadLabel,
  object: string,
  text: string,
  strength: number,
  details: readonly string[] = [],
): Lead {
  const quote = (line: string) => quoteText(maskLikelySecrets(line));
  return {
    hosts: [],
    label,
    object: quote(object),
    text: quote(text),
    details: details.map(quote),
    strength,
    subject: 'difference',
  };
}
