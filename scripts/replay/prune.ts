// Makes saved facts small enough to commit. It drops what a host has in all of its states and no rule reads.
import type { Inspected } from '../../host/index.ts';
import type { Facts } from '../../ops/commands/doctor/facts.ts';
import { formatSavedFacts, parseSavedFacts } from '../../ops/commands/doctor/saved-facts.ts';
import { maskSettingLine } from '../../runner/mask/secrets.ts';

type Inspection = Inspected['inspections'][number];
type Snapshot = Inspection['now'];

/** These are only ever compared, so a line that no state lacks says nothing. */
const comparedKinds = ['sysctl', 'package'];
/** The parser has already turned these into the files of a snapshot. */
const parsedKinds = ['file', 'text'];
const roleKinds = ['config', 'program', 'uses', 'data', 'job'];

export function pruneFacts(text: string): string {
  const saved = parseSavedFacts(text);
  if (saved.surroundings === undefined) return text;
  const { hosts } = saved.surroundings;
  // A host without a record is compared with its peers, and by the times of all its files.
  const hasRecords = hosts.inspections.every(({ records }) => records.length > 0);
  const inspections = hosts.inspections.map((one) => pruneInspection(one, hasRecords));
  const surroundings = { ...saved.surroundings, hosts: { ...hosts, inspections } };
  const looks = saved.looks.map((look) => ({ ...look, facts: pruneLogs(look.facts) }));
  return formatSavedFacts({ ...saved, looks, surroundings }, maskPasswordOption);
}

/** Other programs' command lines are never printed, but they are saved, and may have a form such as `-pSECRET`. */
function maskPasswordOption(text: string): string {
  return text.replace(/^.* -p[^\s-].*$/gm, maskSettingLine);
}

/** A node logs each write of a client. Only the last lines of a log are ever read whatever they say. */
function dropAuditLines(lines: readonly string[]): readonly string[] {
  return lines.filter(
    (line, index) => index >= lines.length - 10 || !line.includes('"message":"audit"'),
  );
}

function pruneLogs(facts: Facts): Facts {
  const nodes = facts.nodes.map((node) => ({
    ...node,
    host: node.host && { ...node.host, log: dropAuditLines(node.host.log) },
  }));
  return { ...facts, nodes };
}

function pruneInspection(inspection: Inspection, hasRecords: boolean): Inspection {
  const { now, records } = inspection;
  const states = [now, ...records];
  const listAll = (kinds: readonly string[]) =>
    states.flatMap(({ facts }) => kinds.flatMap((kind) => facts.get(kind) ?? []));
  const roles = listAll(roleKinds);
  const folders = [...listAll(['data']), '/opt'];
  const describe = (state: Snapshot, path: string) => {
    const { type, mode, user, group, content } = state.files.get(path) ?? {};
    return [type, mode, user, group, content].join();
  };
  const isKept = (path: string): boolean =>
    !hasRecords ||
    states.some((state) => describe(state, path) !== describe(now, path)) ||
    Boolean(now.files.get(path)?.text) ||
    roles.some((role) => `${role}/`.startsWith(`${path}/`)) ||
    folders.some((folder) => path.startsWith(`${folder}/`)) ||
    /\.(?:service|timer)$/.test(path);
  const prune = (state: Snapshot): Snapshot => {
    const facts = new Map(state.facts);
    for (const kind of parsedKinds) facts.delete(kind);
    facts.set('log', dropAuditLines(facts.get('log') ?? []));
    for (const kind of hasRecords ? comparedKinds : []) {
      const everywhere = states.map((other) => new Set(other.facts.get(kind)));
      facts.set(
        kind,
        (facts.get(kind) ?? []).filter((line) => !everywhere.every((lines) => lines.has(line))),
      );
    }
    return { ...state, facts, files: new Map([...state.files].filter(([path]) => isKept(path))) };
  };
  return { ...inspection, now: prune(now), records: records.map(prune) };
}
