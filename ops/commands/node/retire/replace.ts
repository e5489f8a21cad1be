// `node replace`: puts a new host in the place of a node that is gone for good.
import { Failure, Refusal } from '../../../cli/failure.ts';
import { print, printJson } from '../../../cli/output.ts';
import { connect } from '../../../connect/connect.ts';
import {
  doWork,
  printPlan,
  requireUnmarked,
  runTasks,
  type WorkOptions,
} from '../../../procedures/work.ts';
import { addHost, prepareAddition, requireNodeName } from '../add/action.ts';
import { planAddition } from '../add/run.ts';
import { readStanding, requireDead } from './leave.ts';
import { listOthers } from './lists.ts';
import { planRemoval } from './remove.ts';

type Options = WorkOptions & { readonly within: string };

export async function replaceNode(
  name: string,
  successor: string,
  options: Options,
): Promise<void> {
  requireNodeName(successor);
  const connection = await connect(options);
  const node = connection.requireNode(name);
  if (connection.statefulSet || successor === node)
    throw new Failure('usage', `${node} would keep its name, so it needs no replacement`, {
      hint: connection.statefulSet
        ? 'give the pod a new volume'
        : `run \`engram-ops node rebuild ${node}\``,
    });
  const others = (await listOthers(connection, node)).map(({ id }) => id);
  const work = { why: `replace ${node}`, nodes: [successor, node], others };
  await requireUnmarked(connection, work, options);
  const standing = await readStanding(connection, node);
  if (standing !== 'gone') await requireDead(connection, node);
  else if (!others.includes(successor))
    throw new Refusal(`refused: ${node} is not a node of this cluster`, {
      hint: `check the name; if it has been forgotten, run \`engram-ops node add ${successor}\``,
    });
  const adding = { ...options, replaces: node };
  const steps = await prepareAddition(connection, successor, adding);
  if (standing !== 'gone') await planAddition(steps, successor);
  const add = {
    what: `Start ${successor} as a new node`,
    run: () => addHost(connection, steps, successor, adding),
  };
  const removal = await planRemoval(connection, node, standing, { ...options, dead: true });
  const tasks = standing === 'gone' ? removal.tasks : [add, ...removal.tasks];
  if (options.dryRun)
    return printPlan(
      options,
      `replace ${node} with ${successor}`,
      tasks.map(({ what }) => what),
      removal.notes,
    );
  await doWork(connection, work, options, () => runTasks(tasks, options));
  if (options.json) printJson({ node, successor });
  else print(`${successor} has replaced ${node}, and every space has all its copies`);
}
