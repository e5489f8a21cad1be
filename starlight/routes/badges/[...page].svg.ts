// A badge for each runbook, to embed in other pages: /badges/operations/…/disk-full.svg.
import type { APIContext } from 'astro';
import { type RunbookPage, runbookPages } from '../../data/runbook-pages.ts';
import { findTests, lacksSteps } from '../../data/site-data.ts';
import { badgeSvg } from '../../text/badge-svg.ts';
import { dayInWords } from '../../text/date.ts';

export async function getStaticPaths() {
  const pages = (await runbookPages()).filter(({ file }) => !lacksSteps(file));
  return pages.map((page) => ({ params: { page: page.id }, props: { page } }));
}

export function GET({ props }: APIContext<{ page: RunbookPage }>): Response {
  const { file } = props.page;
  const { verdict, runs, changes } = findTests(file).summary;
  const day = runs[0] ? ` ${dayInWords(runs[0].startedAt)}` : '';
  const since = verdict === 'passed' && changes.length > 0 ? ', inputs changed since' : '';
  return new Response(badgeSvg('runbook', `${verdict}${day}${since}`, verdict), {
    headers: { 'content-type': 'image/svg+xml' },
  });
}
