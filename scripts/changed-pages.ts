// `node scripts/changed-pages.ts BASE REPORT`: a Markdown table of the runbooks that differ from the commit BASE, with
// their verdicts, for the summary of a pull request.
import { readFileSync } from 'node:fs';
import { execa } from 'execa';
import { type RunbookReport, runReportSchema } from '../runner/index.ts';

const [base, file] = process.argv.slice(2);
if (base === undefined || file === undefined) {
  console.error('Usage: node scripts/changed-pages.ts BASE REPORT');
  process.exit(2);
}

const words = { pass: '✅ pass', fail: '❌ fail', error: '⚠️ error', skip: '⏭️ skip' };

/** Numeric references, so that no name can become a link, a mention or a column. */
function asText(name: string): string {
  return `<code>${name.replaceAll(/[^\p{L}\p{N} ./-]/gu, (sign) => `&#${sign.codePointAt(0)};`)}</code>`;
}

function row({ file: page, branch, outcome, flaky, reused, startedAt }: RunbookReport): string {
  const note = reused ? `, reused from ${startedAt.slice(0, 10)}` : flaky ? ', flaky' : '';
  const run = branch === undefined ? 'main path' : asText(branch);
  return `| ${asText(page)} | ${run} | ${words[outcome]}${note} |`;
}

const { stdout } = await execa('git', ['diff', '--name-only', '-z', base, '--']);
const changed = new Set(stdout.split('\0'));
const { runbooks } = runReportSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
const rows = runbooks.filter((run) => changed.has(run.file)).map(row);
const table = ['| Page | Run | Verdict |', '| --- | --- | --- |', ...rows].join('\n');
console.log(`## Changed runbooks\n\n${rows.length === 0 ? 'None.' : table}\n`);
