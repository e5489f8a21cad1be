// The file in which a team lists the notices that it has accepted.
import { parse, TomlError } from 'smol-toml';
import * as z from 'zod';
import { Failure } from '../../cli/failure.ts';
import { readTextFile } from '../../cli/text-file.ts';
import { type Finding, isDifference } from './findings/finding.ts';
import type { DoctorReport } from './report.ts';

const text = z.string().trim().min(1);
const entrySchema = z.strictObject({
  code: text,
  node: text,
  object: text.optional(),
  reason: text,
});
const fileSchema = z.strictObject({ accept: z.array(entrySchema).default([]) });

type Acceptance = z.output<typeof entrySchema>;

/** A string says why the file is unusable. That must not keep `doctor` from working in an incident. */
export function readAcceptances(path: string): readonly Acceptance[] | string {
  try {
    const { data, error } = fileSchema.safeParse(parse(readTextFile(path, 'the file')));
    if (data) return data.accept;
    const index = error.issues[0]?.path[1];
    const place = typeof index === 'number' ? `, entry ${index + 1}` : '';
    return `${path}${place}: expected [[accept]] with code, node, object and reason`;
  } catch (error) {
    if (error instanceof TomlError) return `${path}:${error.line}:${error.column}: invalid TOML`;
    if (error instanceof Failure) return error.message;
    throw error;
  }
}

/** Findings and planned work are never accepted. */
export function acceptNotices(
  report: DoctorReport,
  entries: readonly Acceptance[] | string,
): DoctorReport {
  if (typeof entries === 'string') {
    const gap = { node: null, what: 'which notices are accepted', why: entries };
    return { ...report, not_checked: [...report.not_checked, gap] };
  }
  const notices = report.notices.filter(
    (one) => !isDifference(one) || !entries.some((entry) => covers(entry, one)),
  );
  const accepted = report.notices.length - notices.length;
  return { ...report, notices, ...(accepted > 0 && { accepted }) };
}

function covers({ code, node, object }: Acceptance, notice: Finding): boolean {
  return (
    code.replaceAll(' ', '-') === notice.code &&
    node === (notice.node ?? 'cluster') &&
    object === notice.object?.name
  );
}
