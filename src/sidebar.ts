// The sidebar: the pages for an incident, the runbooks, one short path for each kind of reader, and the reference.
// A page that is not named here is listed with its folder.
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

/** Within a group of runbooks, these come first. The other pages follow by file name. */
const firstRunbooks = splitNames(`
  unplanned-node-failure crash-loop node-cannot-start node-cannot-join majority-lost
  space-without-quorum fix-a-pod rebuild-a-node replace-a-failed-node add-a-node remove-a-node
  disk-full replication-lag
  detect-a-partition
  error-rate-high high-latency shed-an-overload
  point-in-time-recovery snapshot-and-export
  rolling-upgrade roll-back-before-finalize reboot-all-hosts
  operator-host install-on-a-host fresh-three-node-cluster`);

/** Runbooks that readers look for in another group than that of their folder. */
const otherFolders: Readonly<Record<string, string>> = {
  'node-cannot-start': 'cluster-management',
  'node-cannot-join': 'cluster-management',
};

/** Readers come to these from a message, or from the page that lists or needs them. */
const unlisted = /^reference\/(?:errors\/.+\/|http-api\/|site-labels\.md)|\/fix-a-finding\.md$/;

const unpublished = /(?:^|\/)_/;

export function sidebar(root: string) {
  const left = new Set(listPages(root));
  /** Takes pages by their file names, in that order. Each page is listed only once. */
  const take = (names: string): string[] =>
    splitNames(names)
      .flatMap((name) => [...left].filter((id) => basename(id) === name))
      .filter((id) => left.delete(id));
  const takeRest = (folder: string): string[] =>
    [...left].filter((id) => id.startsWith(folder) && left.delete(id));

  const incident = [
    { label: 'Alert index', link: '/alerts/' },
    ...take('decision-trees availability-slo-breach unknown-cause take-back-a-change'),
    ...take('nobody-answers doctor index-of-issues escalation'),
  ];
  const runbooks = [
    { label: 'All runbooks', link: '/operations/' },
    ...groupRunbooks(takeRest('operations/')),
  ];
  const operators = [
    { label: 'Try an incident', link: '/try-an-incident/' },
    ...take('follow-a-runbook how-engram-works what-cannot-be-undone'),
    folded('More about Engram', take('secure-a-cluster change-a-host load-tests test-cluster')),
    folded(
      'More tools',
      take(
        'step-through hand-over learn-from-an-incident read-the-evidence diagnose-alerts assistants',
      ),
    ),
  ];
  const writers = [
    ...take('write-a-runbook your-own-system'),
    folded('Write pages', take('runbook-format expectations parameters decisions undo sql-steps')),
    folded('Test pages', take('scenarios fixtures labs audit drills test-an-edit')),
    folded('Other ways to begin', take('existing-runbooks standard-alerts kubernetes')),
  ];
  const ownersOfCi = [
    ...take('set-up-ci check-a-target starlight-plugin'),
    { label: 'Status of the runbooks', link: '/status/' },
  ];
  const reference = [
    ...take('engram-glossary glossary specification benchmarks'),
    folded(
      'The operator’s tools',
      take('engram-ops evidence measurements validation incidents receiver'),
    ),
    folded('An Engram node', take('a-healthy-host node-config metrics http-api conformance')),
    folded(
      'The runner and the site',
      take(`page-keys decision-rules runbook-cli runbook-config errors reports import-rules
        standard-pages starlight-plugin-options site-address`),
    ),
    folded('Tests', take('scenario-keys audit-rules lab-file faults histories')),
    ...takeRest('reference/'),
  ];
  return [
    { label: 'In an incident', items: incident },
    { label: 'Runbooks', items: runbooks },
    { label: 'For operators', items: operators },
    folded('For writers', [...writers, ...left]),
    folded('For owners of CI', ownersOfCi),
    folded('Reference', reference),
  ];
}

function listPages(root: string): string[] {
  return globSync('*/**/*.md', { cwd: join(root, 'content') })
    .filter((file) => !unpublished.test(file) && !unlisted.test(file))
    .map((file) => file.replace(/(?:\/index)?\.md$/, ''))
    .sort((a, b) => a.localeCompare(b, 'en'));
}

function groupRunbooks(pages: readonly string[]) {
  const rank = (id: string): number => {
    const place = firstRunbooks.indexOf(basename(id));
    return place === -1 ? firstRunbooks.length : place;
  };
  const byFolder = Map.groupBy(
    pages.toSorted((a, b) => rank(a) - rank(b)),
    (id) => otherFolders[basename(id)] ?? basename(dirname(id)),
  );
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

function splitNames(names: string): string[] {
  return names.trim().split(/\s+/);
}

function folded<Item>(label: string, items: Item[]) {
  return { label, collapsed: true, items };
}
