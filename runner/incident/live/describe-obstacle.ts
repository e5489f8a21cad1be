// Words the obstacles of a step for a terminal and for an assistant.
import { describePlace } from '../../model/place.ts';
import type { Hold } from '../log/holds/way.ts';
import type { Obstacle } from '../log/obstacles.ts';

/** Returns sentences without their periods. An approval that is only lacking needs none. */
export function describeObstacle(obstacle: Obstacle): readonly string[] {
  switch (obstacle.kind) {
    case 'refusal':
    case 'leftover':
      return [obstacle.reason];
    case 'value': {
      const names = obstacle.names.map((name) => `\`${name}\``).join(', ');
      return [`The step uses ${names}, which no step of this run has set`];
    }
    case 'place': {
      const [recorded, now] = [obstacle.recorded, obstacle.now].map(describePlace);
      return [`The run has worked with ${recorded}, but this step would act with ${now}`];
    }
    case 'hold':
      return obstacle.holds.map(describeHold);
    case 'consent':
    case 'second-person':
      return [];
  }
}

function describeHold(hold: Hold): string {
  const { step, reason, elements, isTornDown, isUndone, cause, isStop, values = {} } = hold;
  const turn = Object.values(elements).join(', ');
  const name = `Step \`${step.id}\`${turn && ` for ${turn}`}`;
  if (isTornDown) return `${name} belongs to Setup, and Teardown has run since`;
  if (isUndone) return `${name} was undone`;
  if (cause === 'undo') return `${name} came after a change that was undone since`;
  if (cause) return `${name} has to be repeated`;
  if (isStop) return `${name} has an answer that says to stop`;
  return {
    failed: `${name} has failed`,
    open: `${name} has output that nobody has confirmed`,
    missing: `${name} is not done`,
    'other-values': `${name} was done with another ${Object.keys(values).join(', ')}`,
    'other-row': `${name} has an answer that does not lead here`,
  }[reason];
}
