// Replaces the release of a node that is a pod. The operator sets the image; the StatefulSet restarts nothing itself.
import { Failure } from '../../cli/failure.ts';
import type { StatefulSet } from '../../client/kubernetes/stateful-set.ts';
import type { AwayHost } from './next-task.ts';
import { LiveUpgradeActions, type UpgradeNeeds } from './steps.ts';

export class PodUpgradeActions extends LiveUpgradeActions {
  readonly #set: StatefulSet;

  constructor(needs: UpgradeNeeds, set: StatefulSet) {
    super(needs);
    this.#set = set;
  }

  override async drain(node: string): Promise<void> {
    const [{ status }, pods] = await Promise.all([this.#set.definition(), this.#set.pods()]);
    const pod = pods.find(({ metadata }) => metadata.name === node);
    if (pod?.metadata.labels['controller-revision-hash'] === status.updateRevision)
      throw new Failure('check-failed', `${node} would come back with the image that it has now`, {
        hint: 'set the new tag in your kustomization, apply it, and run the same command again',
      });
    await super.drain(node);
  }

  /** Kubernetes starts a pod by itself, so there is only ever something to wait for. */
  protected override hostOf(): Promise<AwayHost> {
    return Promise.resolve({ service: 'activating', release: null });
  }

  protected override async swap(node: string): Promise<void> {
    await this.#set.deletePod(node);
  }
}
