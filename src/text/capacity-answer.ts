// The answer of the capacity planner in words. The numbers come from the module of `engram-ops capacity plan` itself.
import { cautions, type PlanInput, planFor, project } from '../../ops/commands/capacity/plan.ts';
import { resources, utilisationTarget } from '../../ops/commands/capacity/usage.ts';

export interface CapacityAnswer {
  readonly nodesNeeded: number;
  /** It begins with the worst result. */
  readonly headline: string;
  /** For each resource: its name, usage now, nodes needed, usage then, and usage after one node is lost. */
  readonly rows: readonly (readonly string[])[];
  readonly hasCaution: boolean;
  /** Computes the same in a terminal. */
  readonly command: string;
}

export const capacityColumns = ['Resource', 'Now', 'Nodes needed', 'Then', 'With one node lost'];

export function capacityAnswer(input: PlanInput): CapacityAnswer {
  const { nodes, usage, growth, copies } = input;
  const plan = planFor(input);
  const then = project(input, plan.nodesNeeded);
  const { processor, memory, disk } = usage;
  const needed = plan.nodesNeeded === 1 ? '1 node' : `${plan.nodesNeeded} nodes`;
  const warnings = cautions(then).map(toSentence);
  const result = `${needed} needed for ${growth} times the load, decided by ${inProse(plan.decidedBy)}. While all run, no resource is above ${utilisationTarget} %.`;
  return {
    nodesNeeded: plan.nodesNeeded,
    headline: `${[...warnings, result].join(' ')}${describeFraction(usage)}`,
    rows: resources.map((resource) => [
      inProse(resource),
      percent(usage[resource]),
      String(plan.neededFor[resource]),
      percent(then.used[resource]),
      then.usedAfterLoss === null ? '–' : percent(then.usedAfterLoss[resource]),
    ]),
    hasCaution: warnings.length > 0,
    command: `engram-ops capacity plan --nodes ${nodes} --cpu ${processor} --memory ${memory} --disk ${disk} --growth ${growth} --replicas ${copies}`,
  };
}

/** Prometheus gives usage as a fraction, and 0.6 in place of 60 would plan far too few nodes. */
function describeFraction(usage: PlanInput['usage']): string {
  const resource = resources.find((each) => usage[each] > 0 && usage[each] < 1);
  if (resource === undefined) return '';
  const value = usage[resource];
  const meant = Number((value * 100).toFixed(1));
  return ` This takes ${inProse(resource)} as ${value} %. If you mean ${meant} %, enter ${meant}.`;
}

function toSentence(caution: string): string {
  return `${caution.charAt(0).toUpperCase()}${inProse(caution.slice(1))}.`;
}

function percent(value: number): string {
  return `${value.toFixed(1)} %`;
}

/** The command's output keeps `processor`, because programs read it. */
function inProse(text: string): string {
  return text.replace('processor', 'CPU');
}
