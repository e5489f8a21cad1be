// Ranks the changes, and words the answer. Pure functions.
import { maskLikelySecrets, quoteText, shieldQuote } from '../../../../host/index.ts';
import { hideAssignments } from './diff.ts';
import { type Facts, type PodChange, ties } from './facts.ts';
import { findSourceChanges } from './sources.ts';
import { findHostChanges, findPolicyChanges, findWarnings } from './surroundings.ts';
import { findScaling, findTemplateChanges } from './templates.ts';

const mostChanges = 10;
const mostLines = 20;

export type PodChanges = ReturnType<typeof reportChanges>['json'];

export function reportChanges(facts: Facts, node: string | undefined) {
  const changes = rankChanges(facts)
    .filter(({ pods }) => node === undefined || pods.length === 0 || pods.includes(node))
    .map((change) => ({
      ...change,
      what: showText(change.what),
      who: change.who && showText(change.who),
      diff: change.diff.map(showText),
    }));
  const pods = facts.members
    .filter(({ name, health }) => health !== 'ready' && name === (node ?? name))
    .map(({ name, health, lastError }) => ({
      name,
      health,
      lastError: showText(hideAssignments(lastError)),
    }));
  const unchecked = facts.unchecked.map(quoteText);
  const advice = giveAdvice(changes[0]);
  const lines = [
    ...pods.map(({ name, health, lastError }) => `${name} is ${health}: ${shieldQuote(lastError)}`),
    changes.length > 0 ? 'Changes, likeliest first:' : 'No change was found.',
    ...changes.slice(0, mostChanges).flatMap(describeChange),
    ...(changes.length > mostChanges
      ? [`and ${changes.length - mostChanges} more; --json lists all`]
      : []),
    ...unchecked.map((text) => `Not checked: ${shieldQuote(text)}`),
    ...suggestRevision(changes[0]),
    advice,
  ];
  return {
    json: { platform: 'kubernetes', pods, changes, unchecked, advice },
    text: lines.join('\n'),
  };
}

function rankChanges(facts: Facts): readonly PodChange[] {
  const templates = findTemplateChanges(facts);
  const explained = templates.flatMap(({ tie, pods }) => (tie === 'fits' ? pods : []));
  return [
    ...templates,
    ...findScaling(facts),
    ...findSourceChanges(facts),
    ...findPolicyChanges(facts),
    ...findHostChanges(facts),
    ...findWarnings(facts, explained),
  ].sort(
    (a, b) => ties.indexOf(a.tie) - ties.indexOf(b.tie) || (b.at ?? '').localeCompare(a.at ?? ''),
  );
}

function nameChange({ object, pods }: PodChange): string {
  return pods.length > 0 ? `${object} on ${pods.join(' ')}` : object;
}

function describeChange(change: PodChange, index: number): readonly string[] {
  const { what, at, who, diff, tie } = change;
  const details = [
    `${at ?? 'time unknown'}${who ? `, by ${shieldQuote(who)}` : ''}${tie === 'none' ? '; nothing ties it to a failure' : ''}`,
    ...diff.slice(0, mostLines).map(shieldQuote),
    ...(diff.length > mostLines ? [`and ${diff.length - mostLines} more lines`] : []),
  ];
  return [
    `${index + 1}. ${nameChange(change)}: ${shieldQuote(what)}`,
    ...details.map((line) => `   ${line}`),
  ];
}

function suggestRevision(first: PodChange | undefined): readonly string[] {
  if (first?.goBackFrom === undefined || first.tie === 'none') return [];
  return [`Suggestion for ${first.goBackFrom}: go back to revision ${first.earlierRevision}`];
}

function giveAdvice(first: PodChange | undefined): string {
  if (first === undefined || first.tie === 'none') return 'Nothing to try';
  return first.goBackFrom
    ? `Template to go back from: ${first.goBackFrom}`
    : `Ask the owner: ${nameChange(first)}`;
}

function showText(text: string): string {
  return quoteText(maskLikelySecrets(text));
}
