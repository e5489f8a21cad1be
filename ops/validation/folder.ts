// The folder of a validation: its report as JSON and HTML, and the mark of the run that is using it.
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from '../cli/failure.ts';
import { identifyProcess, isAlive } from '../cli/process-identity.ts';
import { replaceFile } from '../cli/replace-file.ts';
import { readTextFile } from '../cli/text-file.ts';
import { jsonOf } from '../client/answers/contract.ts';
import { emptyChecklist } from './checklist.ts';
import { reportPage } from './html/page.ts';
import { type Report, reportSchema, type Signature } from './report.ts';
import { digestOf, pageDigestOf, whyVoid } from './seal.ts';
import { completeItems, requireUnsigned, verdictOf } from './verdict.ts';

export function hasReport(folder: string): boolean {
  return existsSync(join(folder, 'report.json'));
}

export function readReport(folder: string): Report {
  if (!hasReport(folder))
    throw new Failure('usage', `There is no report in \`${folder}\``, {
      hint: 'start one with `engram-ops validate`, or name its folder with --out',
    });
  const path = join(folder, 'report.json');
  const text = readTextFile(path, 'the report');
  const stored = jsonOf(text);
  const { data: parsed } = reportSchema.safeParse(stored);
  if (parsed === undefined)
    throw new Failure('usage', `\`${path}\` is damaged, or is not the report of a validation`, {
      hint: 'choose another folder with --out',
    });
  const items = completeItems(parsed.items, emptyChecklist());
  const verdict = verdictOf(items);
  const { signature, ...rest } = parsed;
  const page = join(folder, 'report.html');
  // The checksum also covers fields that the schema does not know.
  const reason = whyVoid(
    stored as Report,
    verdict,
    existsSync(page) ? readFileSync(page, 'utf8') : undefined,
  );
  const voided =
    signature && reason ? { by: signature.by, at: signature.at, reason } : parsed.void_signature;
  if (voided === undefined) return { ...parsed, items, verdict };
  return {
    ...rest,
    items,
    verdict: verdict === 'ready' ? 'incomplete' : verdict,
    void_signature: voided,
  };
}

/** Replaces both files atomically. Returns the report as it was written. */
export function writeReport(folder: string, changed: Report): Report {
  if (hasReport(folder)) requireUnsigned(readReport(folder));
  const report = reportSchema.parse({ ...changed, updated_at: new Date().toISOString() });
  write(folder, 'report.json', `${JSON.stringify(report)}\n`);
  write(folder, 'report.html', reportPage(report));
  return report;
}

type Files = { readonly json: string; readonly page: string };

/** The files of a signed report, with the checksums of both in its signature. */
export function sealedFiles(signed: Report): Files {
  const adding = (report: Report, sums: Partial<Signature>): Report =>
    reportSchema.parse({ ...report, signature: { ...report.signature, ...sums } });
  const sealed = adding(signed, { sha256: digestOf(adding(signed, {})) });
  const page = reportPage(sealed);
  return { json: `${JSON.stringify(adding(sealed, { page_sha256: pageDigestOf(page) }))}\n`, page };
}

/** report.json comes last, so that the report is not signed before the other files are there. */
export function writeSealed(folder: string, files: Files, sshSignature: string | undefined): void {
  requireUnsigned(readReport(folder));
  if (sshSignature !== undefined) write(folder, 'report.json.sig', sshSignature);
  write(folder, 'report.html', files.page);
  write(folder, 'report.json', files.json);
}

/** Two runs at once would add their faults up. Returns the function that releases the folder. */
export function claimFolder(folder: string): () => void {
  const path = join(folder, 'running');
  const [, pid, started = ''] =
    (existsSync(path) && /^(\d+) (.+)$/.exec(readFileSync(path, 'utf8'))) || [];
  if (pid !== undefined && isAlive({ pid: Number(pid), started }))
    throw new Failure('usage', `Another validation is running in \`${folder}\`, as process ${pid}`);
  write(folder, 'running', `${process.pid} ${identifyProcess(process.pid)?.started}`);
  return () => rmSync(path, { force: true });
}

function write(folder: string, name: string, text: string): void {
  try {
    mkdirSync(folder, { recursive: true });
    replaceFile(join(folder, name), text);
  } catch (error) {
    throw new Failure('could-not', `Cannot write to \`${folder}\`: ${(error as Error).message}`, {
      hint: 'choose another folder with --out',
    });
  }
}
