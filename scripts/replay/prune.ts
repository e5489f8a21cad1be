// Makes saved facts small enough to commit. It drops the lines that a host has in all of its states and no rule reads.
import type { Transcript } from '../../host/index.ts';
import { maskLine } from '../../host/index.ts';
import { findHostOutput, readHostOutput } from '../../ops/commands/doctor/collect/read-host.ts';
import type { NodeFacts } from '../../ops/commands/doctor/facts.ts';
import { formatSavedFacts, parseSavedFacts } from '../../ops/commands/doctor/saved-facts.ts';

const roleKinds = ['config', 'program', 'uses', 'data', 'job'];

export function pruneFacts(text: string): string {
  const saved = parseSavedFacts(text);
  if (saved.surroundings === undefined) return text;
  // A host without a record is compared with its peers, and by the times of all its files.
  const hasRecords = saved.surroundings.hosts.examined.every(({ records }) => records.length > 0);
  const transcripts = saved.surroundings.transcripts.map((one) => pruneTranscript(one, hasRecords));
  const looks = saved.looks.map(({ facts, endedMs }) => ({
    facts: { ...facts, nodes: facts.nodes.map(pruneNode) },
    endedMs,
  }));
  const surroundings = { ...saved.surroundings, transcripts };
  return formatSavedFacts({ ...saved, looks, surroundings }, maskPasswordOption);
}

/** Other programs' command lines are never printed, but they are saved, and may have a form such as `-pSECRET`. */
function maskPasswordOption(text: string): string {
  return text.replace(/^.* -p[^\s-].*$/gm, maskLine);
}

function pruneNode(node: NodeFacts): NodeFacts {
  const output = findHostOutput(node);
  if (output === undefined) return node;
  const transcript = pruneTranscript(output.transcript, false);
  return { ...node, ...readHostOutput({ ...output, transcript }) };
}

function pruneTranscript(transcript: Transcript, hasRecords: boolean): Transcript {
  const sections = [...transcript.sections].map(([name, { lines, code }]) => {
    const kept = name === 'survey' && hasRecords ? dropUnchanged(lines) : lines;
    return [name, { lines: dropAuditLines(kept).map(dropNoise), code }] as const;
  });
  return { ...transcript, sections: new Map(sections) };
}

/** Fractions of a millisecond, and the order in which the journal prints its fields, are random and do not compress. */
function dropNoise(line: string): string {
  if (!/^journal\t\{.*\}$/.test(line)) return line.replace(/\b(\d{10}\.\d{3})\d+/g, '$1');
  const fields = JSON.parse(line.slice('journal\t'.length));
  const sorted = JSON.stringify(fields, Object.keys(fields).sort());
  return `journal\t${sorted.replace(/(?<=TIMESTAMP":"\d{13})\d{3}/, '000')}`;
}

/** A node logs each write of a client. Only the last lines of a log are ever read whatever they say. */
function dropAuditLines(lines: readonly string[]): readonly string[] {
  return lines.filter(
    (line, index) => index >= lines.length - 10 || !line.includes('"message":"audit"'),
  );
}

/** The part `shared` has what is the same in all states. Of that, only the files that concern the service are read. */
function dropUnchanged(lines: readonly string[]): readonly string[] {
  const rows = lines.map((line) => line.split('\t'));
  const listPaths = (kinds: readonly string[]) =>
    rows.filter(([kind = '']) => kinds.includes(kind)).map(([, path = '']) => path);
  const roles = listPaths(roleKinds);
  const folders = [...listPaths(['data']), '/opt'];
  const withText = new Set(listPaths(['text']));
  const isRead = (path: string): boolean =>
    withText.has(path) ||
    roles.some((role) => `${role}/`.startsWith(`${path}/`)) ||
    folders.some((folder) => path.startsWith(`${folder}/`)) ||
    /\.(?:service|timer)$/.test(path);
  let part = '';
  const kept = rows.filter(([kind, path = '']) => {
    if (kind === 'part') part = path;
    return part !== 'shared' || kind === 'part' || (kind === 'file' && isRead(path));
  });
  return kept.map((row) => row.join('\t'));
}
