// `partition status`: the network as every node sees it. Exit code 0 if no node is missing a member, else 1.
import { green, print, printJson, red, table } from '../../cli/output.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import { connect } from '../../connect/connect.ts';
import { askNodes } from './ask.ts';
import { missedBy, type NodeView, type Overview, overview } from './overview.ts';

export async function partitionStatus(options: ConnectOptions): Promise<number> {
  const views = await askNodes(await connect({ ...options, seesOtherClusters: true }));
  const found = overview(views);
  if (options.json) {
    const nodes = views.map(({ node, status }) =>
      typeof status === 'string' ? { id: node, error: status } : { id: node, ...status },
    );
    printJson({ ...found, nodes });
  } else {
    // The names are joined as `partition unfreeze` takes them.
    const frozen = found.forced.length > 0 ? [`Frozen: ${found.forced.join(',')}`] : [];
    print([tableOf(views), ...frozen, sentenceOf(found, views)].join('\n'));
  }
  return found.verdict === 'connected' ? 0 : 1;
}

function tableOf(views: readonly NodeView[]): string {
  const rows = views.map(({ node, status, refusal }) => {
    if (typeof status === 'string') return [node, refusal ? `answered ${refusal}` : 'no answer'];
    const { mode, forced, forced_until: until, is_majority, state, reachable, total } = status;
    return [
      node,
      forced ? `${mode} (forced${until === null ? '' : ` until ${until}`})` : mode,
      is_majority ? 'yes' : 'no',
      state,
      `${reachable} of ${total}`,
      missedBy(status).join(', ') || undefined,
    ];
  });
  return table(['NODE', 'MODE', 'MAJORITY', 'STATE', 'REACHES', 'UNREACHABLE'], rows);
}

function sentenceOf(found: Overview, views: readonly NodeView[]): string {
  const { verdict, sides } = found;
  const absent = absences(found, views);
  const rest = absent.map((words) => `; ${words}`).join('');
  const groups = sides.map(({ nodes, writable }) => {
    return `${nodes.join(', ')} (${writable ? 'accepts writes' : 'read-only'})`;
  });
  switch (verdict) {
    case 'connected':
      return green('Connected');
    case 'node_missing':
      if (views.every(({ refusal }) => refusal))
        return red(`No node told its status: ${absent.join('; ')}`);
      return red(`Nodes are missing: ${(absent.length > 0 ? absent : gaps(views)).join('; ')}`);
    case 'split':
      return red(`Split: ${groups.join(' / ')}${rest}`);
    case 'split_brain':
      return red(`Split brain, more than one side accepts writes: ${groups.join(' / ')}${rest}`);
  }
}

function absences({ silent, missing }: Overview, views: readonly NodeView[]): readonly string[] {
  const responses = new Map(views.map(({ node, refusal }) => [node, refusal]));
  const mute = silent.filter((node) => !responses.get(node));
  const unasked = missing.filter((id) => !silent.includes(id));
  return [
    ...(mute.length === 0 ? [] : [`${mute.join(', ')} did not answer`]),
    ...silent
      .filter((node) => responses.get(node))
      .map((node) => `${node} answered ${responses.get(node)}`),
    ...(unasked.length === 0 ? [] : [`${unasked.join(', ')} cannot be reached by the others`]),
  ];
}

/** All nodes answer and are on one side, but some reach each other only through a third. */
function gaps(views: readonly NodeView[]): readonly string[] {
  return views.flatMap(({ node, status }) => {
    const missed = typeof status === 'string' ? [] : missedBy(status);
    return missed.length === 0 ? [] : [`${node} does not reach ${missed.join(', ')}`];
  });
}
