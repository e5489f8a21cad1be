// A small picture of a verdict, for pages that cannot use the site's styles.
import type { PageVerdict } from '../data/page-summary.ts';
import { escapeHtml } from './html.ts';

const colours: Readonly<Partial<Record<PageVerdict, string>>> = {
  passed: '#1f7a3f',
  failed: '#b3261e',
  'could not judge': '#8a5a00',
};

/** Pixels of a character of the font at this size, on average, rounded up. */
const characterWidth = 6.6;
const margin = 8;

export function badgeSvg(label: string, text: string, verdict: PageVerdict): string {
  const left = Math.ceil(label.length * characterWidth) + 2 * margin;
  const right = Math.ceil(text.length * characterWidth) + 2 * margin;
  const title = escapeHtml(`${label}: ${text}`);
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${left + right}" height="20" role="img" aria-label="${title}">
  <title>${title}</title>
  <clipPath id="round"><rect width="${left + right}" height="20" rx="4"/></clipPath>
  <g clip-path="url(#round)">
    <rect width="${left}" height="20" fill="#3a4048"/>
    <rect x="${left}" width="${right}" height="20" fill="${colours[verdict] ?? '#5b6470'}"/>
  </g>
  <g fill="#fff" font-family="Verdana,DejaVu Sans,sans-serif" font-size="11">
    <text x="${margin}" y="14" textLength="${left - 2 * margin}">${escapeHtml(label)}</text>
    <text x="${left + margin}" y="14" textLength="${right - 2 * margin}">${escapeHtml(text)}</text>
  </g>
</svg>
`;
}
