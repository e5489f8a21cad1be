// Adds a node that is a pod. All pods share one configuration, and its seeds are enough for any number of them.
import { Failure } from '../../../cli/failure.ts';
import type { StatefulSet } from '../../../client/kubernetes/stateful-set.ts';
import { type AdditionNeeds, LiveAdditionActions } from './steps.ts';

export class PodAdditionActions extends LiveAdditionActions {
  readonly #node: string;
  readonly #set: StatefulSet;

  constructor(needs: AdditionNeeds, set: StatefulSet) {
    super(needs);
    this.#node = needs.node;
    this.#set = set;
  }

  override async isRunning(): Promise<boolean> {
    return (await this.#set.pods()).some(({ metadata }) => metadata.name === this.#node);
  }

  protected override async unfitness(): Promise<readonly string[]> {
    const next = `${this.#set.name}-${(await this.#set.definition()).spec.replicas}`;
    if (next !== this.#node)
      throw new Failure(
        'usage',
        `Unexpected node \`${this.#node}\`, expected the next pod, \`${next}\``,
      );
    const claim = `data-${next}`;
    return (await this.#set.claims()).includes(claim)
      ? [`the claim ${claim} is left from an earlier pod: delete it first`]
      : [];
  }

  override configure(): Promise<void> {
    return Promise.resolve();
  }

  override async start(): Promise<void> {
    await this.#set.scale(Number(this.#node.split('-').at(-1)) + 1);
  }

  override spreadSeed(): Promise<readonly string[]> {
    return Promise.resolve([]);
  }
}
