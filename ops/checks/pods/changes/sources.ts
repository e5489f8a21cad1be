// Changes to the ConfigMaps and Secrets that pods read when they start. Pure functions.
import { compareFiles, listFields } from './diff.ts';
import {
  type Facts,
  isRecent,
  listFailing,
  listNames,
  type PodChange,
  type Source,
  type SourceFacts,
} from './facts.ts';
import { findLastWrite, readLastApplied, type Template } from './objects.ts';

export function listSources({ spec }: Template): readonly Source[] {
  const mounts = spec.containers.find(({ name }) => name === 'engram')?.volumeMounts ?? [];
  const sources = new Map<string, Source>();
  for (const { path, value: name } of listFields(spec)) {
    const [, type] =
      /^(configMap|secret)(?:Ref|KeyRef)?,(?:name|secretName)$/.exec(path.slice(-2).join()) ?? [];
    // The second is a list item that happens to have such a name.
    if (type === undefined || name === path.at(-2)) continue;
    const kind = type === 'secret' ? 'secret' : 'configmap';
    // The kubelet never updates a file that is mounted on its own.
    const mount = mounts.find(
      (one) => path[0] === 'volumes' && one.name === path[1] && !one.subPath,
    );
    const folder = mount?.mountPath ?? sources.get(kind + name)?.folder;
    sources.set(kind + name, { kind, name, folder });
  }
  return [...sources.values()];
}

export function findSourceChanges({ sources, members, now }: Facts): readonly PodChange[] {
  const failing = listFailing(members).filter(
    ({ state }) => state === 'ended' || state === 'running',
  );
  const ready = members.filter(({ health }) => health === 'ready');
  return sources.flatMap((source): readonly PodChange[] => {
    const { kind, name, folder, object, mountedAt = null } = source;
    const { at, who } = object
      ? findLastWrite(object.metadata, [['data']])
      : { at: mountedAt, who: null };
    if (at === null) return [];
    const older = members.filter(({ upMs }) => upMs !== null && now - upMs < Date.parse(at));
    const isNamed = failing.some(({ lastError }) => folder && lastError.includes(`${folder}/`));
    const isEdited = object !== undefined && at !== object.metadata.creationTimestamp;
    if (older.length === 0 && !(isEdited && (isNamed || isRecent(at, now)))) return [];
    const isProven = ready.some((member) => !older.includes(member));
    const hit = failing.filter((member) => !older.includes(member));
    const since =
      older.length > 0
        ? `written after ${listNames(older).join(', ')} started`
        : 'written before the pods started';
    const { basis, diff } = compareSource(source);
    // A running node reads its keys and certificates again, but not its configuration.
    const isRead = isProven || kind === 'secret';
    const weakTie = isRead && isRecent(at, now) ? 'coincides' : 'none';
    const tie = hit.length === 0 || isProven ? weakTie : isNamed ? 'explains' : 'fits';
    return [
      {
        object: `${kind}:${name}`,
        pods: listNames(hit),
        what: `${since}; ${basis}`,
        at,
        who,
        diff,
        tie,
      },
    ];
  });
}

function compareSource({ object, mounted }: SourceFacts) {
  if (object === undefined) return { basis: 'its content was not read', diff: [] };
  const earlier = [
    ['compared with the files of a running pod', { ...object.data, ...mounted }],
    [
      'compared with the last applied manifest',
      readLastApplied(object.metadata).data ?? object.data,
    ],
  ] as const;
  return (
    earlier
      .map(([basis, files]) => ({ basis, diff: compareFiles(files, object.data) }))
      .find(({ diff }) => diff.length > 0) ?? {
      basis: 'Kubernetes has no earlier text, so look in your version control',
      diff: [],
    }
  );
}
