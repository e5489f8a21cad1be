// Property 2: a run does nothing that its plan did not list, and refuses whatever its plan refuses.
import { listNotes } from './output.ts';
import { describeChange } from './truth.ts';

/** The words by which a task announces each kind of change. */
const announcements = {
  process: /start|stop|leave|disable|scale/i,
  link: /\d+\.\d+\.\d+|start|scale/i,
  isEnabled: /disable|start|scale|stop all pods/i,
  isDrained: /drain|restart|leave|start/i,
  secret: /secret/i,
  accepted: /secret/i,
  seeds: /seed|configur|new node|\.toml/i,
  history: /restore|data|start|volume|scale|initialize/i,
  log: /restore|data|start|volume|scale/i,
  snapshots: /delete|remove/i,
  exports: /export/i,
  version: /finaliz|restore|earlier data|volume/i,
  membership: /start|leave|forget|restore|earlier data|volume|initialize|scale/i,
};

/** A plan may name a folder or count writes by the time at which it is made. */
const blur = (line) => line.replace(/\d{4}[\d_:.TZ-]{6,}/g, 'TIME');

/** Compares the output of a run with that of the `--dry-run` just before it. */
export function compareWithPlan(plan, output) {
  if (plan.isRefusal) return output.isRefusal ? [] : ['the plan refuses, and the run does not'];
  if (plan.code !== 0) return output.code === 0 ? ['the plan fails, and the run does not'] : [];
  if (output.isRefusal) return ['the run refuses, and the plan does not'];
  const listed = plan.listed.map(blur);
  const unlisted = output.begun.filter((task) => !listed.includes(blur(task)));
  const unsaid = listNotes(plan).filter((note) => !blur(output.text).includes(blur(note)));
  return [
    ...unlisted.map((task) => `the plan does not list: ${task}`),
    ...(output.code === 0 ? unsaid : []).map((note) => `only the plan says: ${note}`),
  ];
}

/** Compares a run with the plan that it has printed itself. */
export function compareWithItself({ code, hasPlan, listed, begun }) {
  const expected = code === 0 ? listed : listed.slice(0, begun.length);
  return !hasPlan || `${begun}` === `${expected}` ? [] : ['its tasks are not those that it lists'];
}

export function listUnannounced(tasks, changes) {
  const concerns = (task, node) =>
    node === undefined ||
    task.includes(node) ||
    /\b(all|each|every|other) (\w+ )?(node|host|pod)|seed list|StatefulSet|\d pods/i.test(task);
  return changes
    .filter(
      ({ what, node }) =>
        !tasks.some((task) => announcements[what].test(task) && concerns(task, node)),
    )
    .map((change) => `no task says that ${describeChange(change)}`);
}
