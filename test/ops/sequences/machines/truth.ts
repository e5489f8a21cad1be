// Turns what look.sh has printed into the truth that the judge reads.

/** A damaged file of the backups is cut to this many bytes. */
export const stumpBytes = 20;

/** `served` collects the processes that have answered. Such a one counts while it runs, even if it is slow once. */
export function parseTruth(text, { names, off, served }) {
  const facts = Object.fromEntries([...names, 'backups'].map((name) => [name, {}]));
  for (const line of text.split('\n')) {
    const [, host, name, value] = /^(\S+) (\S+) ?(.*)/.exec(line) ?? [];
    if (host) facts[host][name] = value;
  }
  const hosts = Object.fromEntries(
    names.map((name) => [name, off.has(name) ? { isOn: false } : parseHost(facts[name], served)]),
  );
  return { hosts, ...parseCluster(facts, names), ...parseBackups(facts.backups, hosts) };
}

function parseJson(text) {
  return text?.startsWith('{') && text.endsWith('}') ? JSON.parse(text) : undefined;
}

function parseHost(facts, served) {
  const health = parseJson(facts.health);
  const running = facts.ActiveState === 'active' ? facts.InvocationID : undefined;
  if (health && running) served.add(running);
  const identity = parseJson(facts['node.json']);
  const restored = parseJson(facts['restored.json']);
  return {
    isOn: true,
    process: served.has(running) ? running : undefined,
    release: health?.version,
    link: facts.link,
    isEnabled: facts.enabled === 'enabled',
    isDrained: Boolean(identity?.drain) && (health?.draining ?? true),
    secret: facts.secret,
    accepted: facts.accepted,
    seeds: facts.seeds?.match(/node-\d+/g) ?? [],
    mark: parseJson(facts['maintenance.json'])?.why,
    history: identity && `${identity.cluster_epoch} ${identity.recovery}`,
    restoredTo: restored && restored.until_ms / 1_000,
    log: identity?.log_id,
    snapshots: facts.snapshots?.match(/snap_[\d_]+/g) ?? [],
  };
}

/** The node that sees the most others is believed, because one that was left out may see only itself. */
function parseCluster(facts, names) {
  const countAlive = ({ status }) => status.nodes.filter(({ state }) => state === 'alive').length;
  const [best] = names
    .map((name) => ({ name, status: parseJson(facts[name]['cluster/upgrade/status']) }))
    .filter(({ status }) => status?.nodes?.length > 0)
    .toSorted((left, right) => countAlive(right) - countAlive(left));
  if (best === undefined) return {};
  const members = Object.fromEntries(best.status.nodes.map(({ id, state }) => [id, state]));
  const spaces = parseJson(facts[best.name]['cluster/spaces'])?.spaces ?? [];
  const read = (node, space) =>
    parseJson(facts[node]?.[`memories?space=${space}&consistency=local&limit=1000`])?.memories?.map(
      ({ id }) => id,
    );
  const primaries = spaces.map(({ id, primary_node }) => read(primary_node, id));
  const hasMajority = countAlive(best) * 2 > best.status.nodes.length;
  const isReadable = hasMajority && spaces.length > 0 && primaries.every(Boolean);
  const isCopied = spaces.every(
    ({ id, replicas, under_replicated }, at) =>
      !under_replicated && replicas.every((node) => `${read(node, id)}` === `${primaries[at]}`),
  );
  return {
    members,
    version: best.status.cluster_version,
    writes: isReadable ? primaries.flat() : undefined,
    isCopied: isReadable && isCopied,
  };
}

function parseBackups(sizes, hosts) {
  const exports = {};
  const archived = new Set();
  for (const [path, size] of Object.entries(sizes)) {
    const [folder, node, ...rest] = path.split('/');
    const isWhole = Number(size) > stumpBytes;
    if (rest[0] === 'space-0.jsonl') exports[folder] ||= isWhole;
    if (folder === 'wal' && rest[0] === hosts[node]?.log && rest[1].endsWith('.log') && isWhole)
      archived.add(node);
  }
  return { exports, archived: [...archived] };
}
