// Changes to the StatefulSet: its template and its size. Pure functions.
import { compareFields, hideAssignments } from './diff.ts';
import {
  type Facts,
  isRecent,
  listFailing,
  listNames,
  type Member,
  type PodChange,
} from './facts.ts';
import { findLastWrite, type Revision, readLastApplied } from './objects.ts';

/** The parts of a template that can leave a pod in a state. */
const partsByState: Readonly<Record<Member['state'], RegExp | null>> = {
  absent: /./,
  unscheduled:
    /^\S+ \S*(resources|affinity|nodeSelector|topology|volumes|hostPort|ClassName)|^- spec.tolerations/,
  'host-lost': null,
  'no-image': /image/,
  'no-volume': /volume/,
  starting: /./,
  running: /./,
  ended: /^. spec\./,
};

export function findTemplateChanges(facts: Facts): readonly PodChange[] {
  const revisions = facts.revisions.toSorted((a, b) => b.revision - a.revision);
  const working = revisions.find((one) =>
    listUsers(one, facts).some(({ health }) => health === 'ready'),
  );
  return revisions.flatMap((revision, at) => {
    const users = listUsers(revision, facts);
    if (users.length === 0 && revision.metadata.name !== facts.set.status.updateRevision) return [];
    const before =
      working && working !== revision && !users.some(({ health }) => health === 'ready')
        ? working
        : revisions[at + 1];
    if (before === undefined) return [];
    const change = compareRevisions(before, revision, before === working, facts);
    return change.tie !== 'none' || isRecent(change.at, facts.now) ? [change] : [];
  });
}

function listUsers({ metadata }: Revision, { members }: Facts): readonly Member[] {
  return members.filter(({ revision }) => revision === metadata.name);
}

function compareRevisions(
  before: Revision,
  after: Revision,
  isProven: boolean,
  facts: Facts,
): PodChange {
  const { metadata, status } = facts.set;
  const fields = compareFields(before.data.spec.template, after.data.spec.template);
  const users = listUsers(after, facts);
  const hit = listFailing(users).filter(({ state }) =>
    fields.some(({ line }) => partsByState[state]?.test(line)),
  );
  // A template that is used again keeps its object, and gets a new number.
  const at = findLastWrite(after.metadata, [['revision']]).at ?? after.metadata.creationTimestamp;
  const isOnTrial = users.length > 0 && !isProven && isRecent(at, facts.now);
  const paths = fields.map(({ path }) => ['spec', 'template', ...path]);
  const [oldNote, note] = [before, after].map(
    (one) => one.metadata.annotations['kubernetes.io/change-cause'],
  );
  const who = [
    after.metadata.name === status.updateRevision && findLastWrite(metadata, paths).who,
    // Each revision inherits the note until somebody writes another.
    note && note !== oldNote && `note: ${hideAssignments(note)}`,
  ];
  return {
    object: `statefulset:${metadata.name}`,
    pods: listNames(users),
    what: `revision ${after.revision} of the template differs from revision ${before.revision}${isProven ? ', with which a pod works' : ''}`,
    at,
    who: who.filter(Boolean).join(', ') || null,
    diff: fields.map(({ line }) => line),
    tie:
      hit.length > 0 && isProven
        ? 'fits'
        : isOnTrial && (hit.length > 0 || listFailing(facts.members).length === 0)
          ? 'coincides'
          : 'none',
    earlierRevision: before.revision,
    goBackFrom:
      isProven && before.revision < after.revision
        ? hit.find(({ state }) => state !== 'absent')?.name
        : undefined,
  };
}

/** Kubernetes keeps no earlier size, but the volumes of removed pods stay. */
export function findScaling({ set, claims, members, now }: Facts): readonly PodChange[] {
  const { metadata, spec } = set;
  const volumes = claims.filter(
    (name) => name.replace(/-\d+$/, '') === `data-${metadata.name}`,
  ).length;
  const applied = readLastApplied(metadata).spec?.replicas ?? spec.replicas;
  const before = volumes > spec.replicas ? volumes : applied;
  if (before === spec.replicas) return [];
  const write = findLastWrite(metadata, [['spec', 'replicas']]);
  const isFelt = before > spec.replicas || listFailing(members.slice(before)).length > 0;
  const isNew = write.at === null || isRecent(write.at, now);
  const hasLostMajority = spec.replicas <= volumes / 2;
  return [
    {
      object: `statefulset:${metadata.name}`,
      pods: [],
      what: `its size differs from ${before === applied ? 'the last applied manifest' : 'the number of its volumes'}`,
      ...write,
      diff: [`- replicas: ${before}`, `+ replicas: ${spec.replicas}`],
      tie: !(isFelt && isNew) ? 'none' : hasLostMajority ? 'fits' : 'coincides',
    },
  ];
}
