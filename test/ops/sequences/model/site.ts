// The hosts of the model, and what their nodes do by themselves. All members share one log, whose entries are writes
// and changes of the catalog. An entry has the whole catalog as it is after it.
import { releases } from '../draw.ts';

export const clusterId = 'ours';
const decommissionMs = 400;

export class Site {
  now = 1_800_000_000_000;
  hosts = {};
  /** Null for hosts. */
  statefulSet = null;
  /** The files on the operator's machine. */
  terminal = { secret: 'first', pair: undefined, pinnedId: null };
  /** For each snapshot, the copy of each node. For each log, what is archived of it. */
  backups = { exports: new Map(), logs: new Map() };
  /** A node of the majority, if there is one. */
  leader;
  #serial = 0;

  /** With `hasTypo`, the last node runs, and somebody has left an error in its settings. */
  constructor({ size, release, hasPods, isEmpty, copies = 3, hasTypo }) {
    this.copies = copies;
    const first = hasPods ? 0 : 1;
    const names = Array.from({ length: size + 2 }, (_, at) => `node-${first + at}`);
    const members = names.slice(0, size);
    for (const name of names)
      this.hosts[name] = {
        name,
        isOn: true,
        link: release,
        secret: 'first',
        seeds: [],
        data: null,
      };
    if (hasPods) this.statefulSet = { replicas: size, image: release, restores: new Map() };
    if (isEmpty) return;
    for (const name of members) {
      Object.assign(this.hosts[name], { isEnabled: true, configuration: 'other', seeds: members });
      this.start(this.hosts[name]);
    }
    this.initialize(members);
    this.terminal.pinnedId = clusterId;
    this.hosts[members.at(-1)].hasTypo = hasTypo;
  }

  get catalog() {
    return this.leader && readCatalog(this.leader);
  }

  get all() {
    return Object.values(this.hosts);
  }

  nextId() {
    return ++this.#serial;
  }

  createData() {
    return { log: `log-${this.nextId()}`, since: this.now, entries: [], snapshots: [] };
  }

  initialize(members) {
    const { link: version } = this.hosts[members[0]];
    const catalog = { members, version, removed: [], decommissions: {}, snapshots: [] };
    const history = { epoch: 0, recovery: '' };
    for (const name of members)
      Object.assign(this.hosts[name].data, { history, entries: [{ at: this.now, catalog }] });
    this.settle();
  }

  start(host) {
    host.process = undefined;
    const isTooOld = releases.indexOf(host.link) < releases.indexOf(readCatalog(host)?.version);
    host.hasFailed = Boolean(host.data?.isDamaged) || host.badRelease === host.link || isTooOld;
    if (host.isOn && !host.hasFailed) {
      const { link: release, secret, accepted } = host;
      host.data ??= this.createData();
      host.process = { id: `start-${this.nextId()}`, release, secret, accepted };
      host.data.hasStarted = true;
      host.lastRelease = release;
      host.hasNewFiles = false;
    }
    this.settle();
  }

  stop(host) {
    host.process = undefined;
    host.hasFailed = false;
    this.settle();
  }

  pass(ms) {
    this.now += ms;
    for (const [node, { endsAt }] of Object.entries(this.catalog?.decommissions ?? {}))
      if (endsAt <= this.now && this.isAlive(node)) this.remove(node, { isEnded: true });
  }

  /** Returns false without a majority. `change` is a write, or a part of the catalog. */
  commit({ write, ...change }) {
    if (!this.leader) return false;
    const { data } = this.leader;
    data.entries = [
      ...data.entries,
      { at: this.now, write, catalog: { ...this.catalog, ...change } },
    ];
    this.settle();
    return true;
  }

  beginDecommission(node) {
    const { decommissions } = this.catalog;
    if (decommissions[node]?.endsAt) return;
    this.commit({
      decommissions: { ...decommissions, [node]: { endsAt: this.now + decommissionMs } },
    });
  }

  remove(node, decommission) {
    const { members, removed, admitted = [], decommissions } = this.catalog;
    this.commit({
      admitted: admitted.filter((one) => one !== node),
      members: members.filter((one) => one !== node),
      removed: [...removed, node],
      decommissions: { ...decommissions, [node]: decommission ?? {} },
    });
  }

  /** Whether the majority sees the node as a living member. */
  isAlive(node, witness = this.leader) {
    const host = this.hosts[node];
    return Boolean(
      witness && readCatalog(witness).members.includes(node) && arePeers(host, witness),
    );
  }

  /** Elects a leader, which passes its log on, takes empty nodes in, and stops those that were removed. */
  settle() {
    const running = this.all.filter((host) => host.process && readCatalog(host));
    this.leader = running
      .toSorted((left, right) => right.data.entries.length - left.data.entries.length)
      .find((host) => {
        const { members } = readCatalog(host);
        return 2 * members.filter((node) => this.isAlive(node, host)).length > members.length;
      });
    if (!this.leader) return;
    const { history, entries } = this.leader.data;
    const { members, removed, admitted = [], decommissions } = this.catalog;
    for (const host of this.all) {
      if (!host.process || !areTrusting(host, this.leader)) continue;
      const isEmpty = host.data.entries.length === 0;
      if (!isEmpty && !this.isAlive(host.name)) continue;
      if (removed.includes(host.name) && !admitted.includes(host.name)) {
        host.process = undefined;
        continue;
      }
      if (isEmpty && !members.includes(host.name)) {
        const { [host.name]: _earlier, ...others } = decommissions;
        const joined = [...members, host.name].toSorted();
        Object.assign(host.data, { history, entries });
        this.commit({
          members: joined,
          removed: removed.filter((one) => one !== host.name),
          decommissions: others,
        });
        return;
      }
      Object.assign(host.data, { history, entries });
    }
    const dismissed = this.all.filter(
      (host) => !members.includes(host.name) && arePeers(host, this.leader),
    );
    for (const host of dismissed) host.process = undefined;
    if (dismissed.includes(this.leader)) this.settle();
  }
}

export function readCatalog(host) {
  return host?.data?.entries.at(-1)?.catalog;
}

function areTrusting({ process: one }, { process: other }) {
  const accepts = (reader, { secret }) => reader.secret === secret || reader.accepted === secret;
  return accepts(one, other) && accepts(other, one);
}

function arePeers(host, other) {
  const [own, theirs] = [host.data?.history, other.data.history];
  const isSameHistory = own?.epoch === theirs.epoch && own.recovery === theirs.recovery;
  return Boolean(host.process) && isSameHistory && areTrusting(host, other);
}
