// Reads the last cell of a row. Wording that a person could take differently from a run is refused.

import type { PhrasingContent } from 'mdast';
import { type DecisionRow, isExternal, type RowLink } from '../../model/decision.ts';
import { isVerificationAnchor } from './heading-roles.ts';
import { textOf } from './markdown.ts';

type Action = DecisionRow['action'];
type Refusal = { readonly message: string; readonly hint: string };

const undoPrefix = /^undo(?: (?:it|that|the changes?))?(?:,? (?:and then|and|then) |\.?$|:[^§]*$)/;

export function readAction(
  nodes: readonly PhrasingContent[],
  definitions: ReadonlyMap<string, string>,
): Pick<DecisionRow, 'action' | 'link' | 'title' | 'undoes' | 'isSetback'> | Refusal {
  const title = nodes.map(textOf).join('').trim();
  const { text, urls } = takeLinks(nodes, definitions);
  const whole = text
    .toLowerCase()
    .replace(/^(?::\w+:|[^\p{L}§~])+/u, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
  const undoes = undoPrefix.test(whole);
  const words = undoes ? whole.replace(undoPrefix, '') || 'return' : whole;
  const link = urls[0] === undefined ? undefined : readLink(urls[0]);
  const action = findKeyword(words) ?? (handsOver(words, link) ? 'stop' : classifyLink(link));
  const hint = 'link to the section with the steps, as in `[Free disk space](#free-disk-space)`';
  if (urls.length > 1)
    return { message: 'Unexpected second link in the action of a row, expected one', hint };
  if (link === undefined && action === 'remedy')
    return {
      message: `Unexpected action \`${title}\`, expected a link, \`Continue\`, \`Return\` or \`Stop\``,
      hint: `to leave this to a person, write \`Stop: ${title}\`; otherwise ${hint}`,
    };
  if (
    isAmbiguous(words, action, link) ||
    (action !== 'stop' && /^[❌⛔🚫🛑]/u.test(title) && words === '§')
  )
    return {
      message: `Ambiguous action \`${title}\`: a run would ${effects[action][link ? 1 : 0]}`,
      hint: 'write only a link, `Continue`, `Continue with` and a link, `Return`, or `Stop:` and a reason; explain in a column before `Then`',
    };
  return { action, ...(link && { link }), title, ...(undoes && { undoes }), ...readSetback(words) };
}

function readSetback(words: string): Pick<DecisionRow, 'isSetback'> {
  return /^continue anyway\b/.test(words) ? { isSetback: true } : {};
}

/** Without a link, and with one. */
const effects: Readonly<Record<Action, readonly [string, string]>> = {
  remedy: ['', 'always execute the linked steps, and then this step again'],
  continue: ['always take the next step', 'always jump to the link'],
  return: ['end the remedy or the page', 'end the remedy or the page, and not follow the link'],
  stop: ['hand over', 'execute the linked steps, and then hand over'],
};

/** In `text`, `§` stands for a link. Words count only outside it: `[Stop the writer](#…)` is a remedy. */
function takeLinks(nodes: readonly PhrasingContent[], definitions: ReadonlyMap<string, string>) {
  const urls: string[] = [];
  const read = (node: PhrasingContent): string => {
    if (node.type !== 'link' && node.type !== 'linkReference')
      return 'children' in node
        ? node.children.map(read).join('')
        : textOf(node).replaceAll('§', '');
    urls.push(node.type === 'link' ? node.url : (definitions.get(node.identifier) ?? ''));
    return '§';
  };
  return { text: nodes.map(read).join(''), urls };
}

function findKeyword(words: string): Action | undefined {
  if (/^(?:stop|escalate)\b/.test(words)) return 'stop';
  if (/^(?:return|done)\b/.test(words)) return 'return';
  return /^continue\b/.test(words) ? 'continue' : undefined;
}

/** Whether the row sends its reader to a person, as `Ask in #shop` does, and says nothing about going on afterward. */
function handsOver(words: string, link: RowLink | undefined): boolean {
  return (
    (link === undefined || isExternal(link)) &&
    /^(?:ask|call|contact|page|hand over)\b/.test(words) &&
    !/\b(?:then|before|continu\w+|go on|carry on|proceed\w*|return|retry|repeat|again|next)\b/.test(
      words,
    )
  );
}

function classifyLink(link: RowLink | undefined): Action {
  const last = link?.anchor ?? link?.page.replace(/(?:\.mdx?|\/)$/, '').replace(/^.*\//, '') ?? '';
  if (/^(?:\d+-)?(?:when-to-)?escalat(?:e|ion)$/.test(last)) return 'stop';
  return link?.page === '' && isVerificationAnchor(last) ? 'continue' : 'remedy';
}

const negatedLink =
  /(?:\b(?:not|cannot|no|never|avoid|without|instead of|rather than|skip(?! to)|refrain|abstain|resist|beware|hold off|(?:stay|keep) away|steer clear|anything but|except)|n['’]t)\b[^:.;,–—]*§|§[^:.;,–—]*(?:\b(?:not|never|forbidden|prohibited|off[- ]limits)|n['’]t)\b/;
const prohibition = /(?:^|[:.;,(–—] ?)(?:do not|don['’]t|never|avoid)\b(?! (?:wait|delay|panic))/;
const condition =
  /\b(?:if|unless|only (?:when|after|with)|optional(?:ly)?|consider|maybe|approval|ask)\b/;
const laterStop =
  /(?:^|[:.;,!(–—-] ?|\b(?:and|then|or|but|please|must) )(?:(?:stop|abort|halt)(?! (?:the|it)\b)|escalate|hand over)\b/;

function isAmbiguous(words: string, action: Action, link: RowLink | undefined): boolean {
  if (words.includes('~~')) return true;
  const isNegated = negatedLink.test(words);
  if (action === 'stop') {
    if (link === undefined || isExternal(link) || classifyLink(link) === 'stop') return false;
    return (
      isNegated ||
      condition.test(words) ||
      /^stop (?!(?:and|here|now|immediately|at once)\b)\p{L}/u.test(words)
    );
  }
  if (isNegated || laterStop.test(words) || condition.test(words)) return true;
  if (action === 'remedy')
    return prohibition.test(words) || /^skip to\b|\bcontinue (?:with|at) §/.test(words);
  return action === 'return' ? !isPlainReturn(words) : !isPlainContinue(words);
}

/** Not *Return it to service*, nor *Done with this node*. */
function isPlainReturn(words: string): boolean {
  const rest = words.replace(/^\w+ ?/, '');
  if (
    /^(?:to (?:the )?(?:§|diagnos|step|table|top|start|first|previous|main|page)|and \w+ again)/.test(
      rest,
    )
  )
    return true;
  return !/^\p{L}|\b(?:continue|next|go to|then|now)\b.*§|\bnext\b/u.test(rest);
}

/** Not *Continue with step 5* without a link, nor *Continue after* or *Continue, see* with one. */
function isPlainContinue(words: string): boolean {
  if (!words.startsWith('continue')) return true;
  if (words.includes('§')) return !/\b(?:see|after|once|when|but|first)\b.*§/.test(words);
  const rest = words.replace(
    /^continue(?: on)?(?: (?:with|to|at) (?:the )?(?:next (?:step|command)s?|steps? below|care|caution)\b)?/,
    '',
  );
  return !/^ (?:with|at|to|in|from|after|once|when|until|the)\b|\[.*\]|#\w|\b(?:skip|go to|step \d)/.test(
    rest,
  );
}

function readLink(url: string): RowLink {
  const [page = '', anchor] = url.split('#').map(decode);
  return { page: page.replace(/\?.*$/, ''), ...(anchor && { anchor }) };
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    // A lone `%` stands for itself.
    return text;
  }
}
