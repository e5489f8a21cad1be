// The sidebar, ordered by what people come for. A page that is not named here is listed with its folder.
import { globSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { groupLabel } from '../starlight/index.ts';

/** The folders of content/operations: incidents first, then planned work. */
export const operationLabels: Readonly<Record<string, string>> = {
  'cluster-management': 'Nodes and access',
  'distributed-troubleshooting': 'Disks, clocks and copies',
  'partition-handling': 'Network partitions',
  monitoring: 'Errors, latency and monitoring',
  'distributed-backup-restore': 'Backup and restore',
  'rolling-upgrades': 'Upgrades',
  'distributed-deployment': 'Deployment',
  'capacity-planning': 'Capacity',
  'production-validation': 'Production readiness',
};

/** Within a group, these come first. The other pages follow by file name. */
const first = `follow-a-runbook decision-trees unknown-cause take-back-a-change escalation
  unplanned-node-failure crash-loop majority-lost space-without-quorum fix-a-pod rebuild-a-node replace-a-failed-node add-a-node remove-a-node
  disk-full replication-lag detect-a-partition error-rate-high high-latency shed-an-overload
  point-in-time-recovery snapshot-and-export rolling-upgrade roll-back-before-finalize reboot-all-hosts
  operator-host install-on-a-host fresh-three-node-cluster
  how-engram-works when-things-fail snapshots-and-restores releases a-healthy-host what-cannot-be-undone
  step-through read-the-evidence what-changed change-a-host
  write-a-runbook runbook-format expectations parameters decisions undo scenarios fixtures audit
  test-an-edit set-up-ci use-it-anywhere existing-runbooks standard-alerts your-own-system kubernetes labs real-machines drills
  glossary engram-ops index-of-issues fix-a-finding runbook-cli runbook-config test-cluster`.split(
  /\s+/,
);

export function sidebar(root: string) {
  const rank = (id: string): number =>
    first.includes(basename(id)) ? first.indexOf(basename(id)) : first.length;
  let left = globSync('*/**/*.md', { cwd: join(root, 'content') })
    // Readers come to a diagnostic from its message.
    .filter((file) => !/(?:^|\/)_|^reference\/errors\/.*\//.test(file))
    .map((file) => file.replace(/(?:\/index)?\.md$/, ''))
    .sort((a, b) => rank(a) - rank(b) || a.localeCompare(b, 'en'));
  /** Each page is listed once, in the first group that takes it. */
  const take = (pattern: RegExp): string[] => {
    const taken = left.filter((id) => pattern.test(id));
    left = left.filter((id) => !taken.includes(id));
    return taken;
  };
  const incident = take(
    /\/(?:follow-a-runbook|decision-trees|unknown-cause|take-back-a-change|escalation)$/,
  );
  const lookups = take(/\/(?:glossary|engram-ops|index-of-issues|fix-a-finding)$/);
  const concepts = take(
    /\/(?:how-engram-works|when-things-fail|snapshots-and-restores|releases|a-healthy-host|what-cannot-be-undone)$/,
  );
  const operators = take(
    /\/(?:step-through|read-the-evidence|what-changed|change-a-host|assistants|diagnose-alerts|training|secure-a-cluster|load-tests)$/,
  );
  const setup = take(
    /^guides\/(?:test-an-edit|set-up-ci|use-it-anywhere|existing-runbooks|standard-alerts|your-own-system|kubernetes|labs|real-machines|drills|reports|starlight-plugin|publish-the-site)$/,
  );
  const developers = take(/^guides\/(?:test-cluster|test-on-kubernetes|faults|conformance)$/);
  return [
    { label: 'In an incident', items: [{ label: 'Alert index', link: '/alerts/' }, ...incident] },
    {
      label: 'Runbooks',
      items: [
        { label: 'All runbooks', link: '/operations/' },
        ...operationGroups(take(/^operations\//)),
      ],
    },
    folded('How Engram works', concepts),
    folded('For operators', operators),
    folded('For writers', take(/^(?!reference\/)/)),
    folded('CI and your own system', [
      ...setup,
      { label: 'Status of the runbooks', link: '/status/' },
    ]),
    folded('For Engram developers', developers),
    folded('Reference', [
      ...lookups,
      ...take(/^(?!reference\/http-api)/),
      folded('HTTP API', left),
    ]),
  ];
}

function operationGroups(pages: readonly string[]) {
  const byFolder = Map.groupBy(pages, (id) => basename(dirname(id)));
  const calculator = {
    label: 'Calculate how many nodes you need',
    link: '/operations/capacity-planning/calculator/',
  };
  return [...new Set([...Object.keys(operationLabels), ...byFolder.keys()])].flatMap((folder) => {
    const items = [
      ...(byFolder.get(folder) ?? []),
      ...(folder === 'capacity-planning' ? [calculator] : []),
    ];
    return items.length === 0 ? [] : [folded(operationLabels[folder] ?? groupLabel(folder), items)];
  });
}

function folded<Item>(label: string, items: Item[]) {
  return { label, collapsed: true, items };
}
