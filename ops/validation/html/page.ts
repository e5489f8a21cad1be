// The report as one HTML file without scripts or links to other files. The first screen has the verdict, the signature and the limits.
import type { Item, Report } from '../report.ts';
import {
  byState,
  explain,
  headlineOf,
  limitsOf,
  reservationsOf,
  type State,
  stateOf,
} from '../verdict.ts';
import { evidenceOf, timeText } from './evidence.ts';
import { html, type Markup } from './markup.ts';
import { style } from './style.ts';

const signs: Readonly<Record<State, string>> = {
  failed: '✗',
  inconclusive: '?',
  'not-checked': '–',
  unanswered: '☐',
  waived: '–',
  confirmed: '✓',
  passed: '✓',
};

export function reportPage(report: Report): string {
  const { cluster, items, verdict } = report;
  const sections = [...Map.groupBy(items, ({ section }) => section)];
  const tone = verdict === 'ready' && limitsOf(report).length > 0 ? 'limited' : verdict;
  return html`<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>${headlineOf(report)} | Engram production validation</title><link rel="icon" href="data:,"><style>${{ markup: style }}</style></head>
<body><main>
<header class="${tone}"><p>Engram production validation</p><h1>${headlineOf(report)}</h1>
<p>${cluster.nodes.length} nodes, cluster ${cluster.id}, ${timeText(report.updated_at)}</p></header>
<ul class="counts">${byState(items).map(([state, found]) => html`<li class="${state}"><b>${found.length}</b> ${state.replace('-', ' ')}</li>`)}</ul>
${signatureOf(report)}
${summaryOf(report)}
<h2 class="part">Checklist</h2>
${sections.map(([section, own]) => html`<h3 class="section">${section}</h3>${listOf(own)}`)}
<h2 class="part">Evidence</h2>
${items.filter(hasEvidence).map(
  (item) => html`<section id="${item.id}"><h3>${badgeOf(item)} ${item.title}</h3>
${item.result?.reason !== undefined && html`<p><b>${item.result.reason}</b></p>`}
${item.earlier.map((line) => html`<p>Earlier: ${line}</p>`)}${item.result && evidenceOf(item.result)}</section>`,
)}
<h2 class="part">Versions and configuration</h2>
<p>As they were at the start, ${timeText(report.started_at)}. Validated with ${report.program}.</p>
${configurationOf(report)}
</main></body></html>
`.markup;
}

function signatureOf({ signature, verdict }: Report): Markup {
  if (signature === undefined)
    return verdict === 'ready'
      ? html`<p class="signature"><b>Not signed yet.</b> To sign, run <code>engram-ops validate sign</code>.</p>`
      : html`<p class="signature"><b>Not signed.</b> This report can be signed when every box has passed, or a person has confirmed or waived it.</p>`;
  const { by, at, ssh_key: key, sha256 } = signature;
  return html`<p class="signature">Signed by <b>${by}</b>, ${timeText(at)}, ${key === undefined ? 'by name only' : html`with the ssh key <code>${key}</code>`}
<span class="minor">${sha256 !== undefined && html`Checksum <code>${sha256}</code>. `}This page cannot show that it was edited: <code>engram-ops validate verify</code> does.</span></p>`;
}

function summaryOf(report: Report): Markup {
  const notable = byState(report.items)
    .filter(([state]) => !['passed', 'confirmed', 'unanswered'].includes(state))
    .flatMap(([, found]) => found);
  const reservations = reservationsOf(report);
  return html`${reservations.length > 0 && html`<h2>Limits of this validation</h2><ul class="limits">${reservations.map((line) => html`<li>${line}.</li>`)}</ul>`}
${notable.length > 0 && html`<h2>What failed, was not checked or was waived</h2>${listOf(notable)}`}`;
}

function listOf(items: readonly Item[]): Markup {
  const rows = items.map(
    (
      item,
    ) => html`<li>${badgeOf(item)}<div>${hasEvidence(item) ? html`<a href="#${item.id}">${item.title}</a>` : item.title}
<code>${item.id}</code><div class="minor">${explain(item)}</div></div></li>`,
  );
  return html`<ul class="boxes">${rows}</ul>`;
}

function hasEvidence({ result, earlier }: Item): boolean {
  return earlier.length + (result?.criteria.length ?? 0) + (result?.commands.length ?? 0) > 0;
}

function badgeOf(item: Item): Markup {
  const state = stateOf(item);
  return html`<span class="badge ${state}">${signs[state]} ${state.replace('-', ' ')}</span>`;
}

/** One row for each key. Nodes are named only where they differ. */
function configurationOf({ cluster: { nodes } }: Report): Markup {
  const all = nodes.flatMap(({ id, url, version, configuration }) =>
    [...flatten({ version, url }), ...flatten(configuration)].map(([key, value]) => ({
      id,
      key,
      value,
    })),
  );
  const rows = [...Map.groupBy(all, ({ key }) => key)].map(([key, found]) => {
    const values = [...Map.groupBy(found, ({ value }) => value)].map(
      ([value, on]) =>
        html`<div>${on.length < nodes.length && `${on.map(({ id }) => id).join(', ')}: `}${value}</div>`,
    );
    return html`<tr><th scope="row">${key}</th><td>${values}</td></tr>`;
  });
  return html`<table class="configuration"><tbody>${rows}</tbody></table>`;
}

function flatten(
  value: unknown,
  path: readonly string[] = [],
): readonly (readonly [string, string])[] {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    return [
      [
        path.join('.') || 'configuration',
        typeof value === 'string' ? value : JSON.stringify(value),
      ],
    ];
  return Object.entries(value).flatMap(([key, inner]) => flatten(inner, [...path, key]));
}
