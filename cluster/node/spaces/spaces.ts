/** Finds spaces and their copies, and creates new spaces. The coordinator decides, all other nodes ask it. */

import { ApiError } from '../../errors.ts';
import type { Clock } from '../../io/clock.ts';
import type { Deadline } from '../../io/deadline.ts';
import { entryTypes } from '../../model/entry.ts';
import type { NodeId, SpaceId } from '../../model/ids.ts';
import { spacesMax } from '../../model/limits.ts';
import { assignCopies } from '../../placement/assign.ts';
import type { CatalogCommand, CatalogSpace } from '../../placement/catalog.ts';
import { ensureSpacePath, foundPath } from '../../rpc/messages.ts';
import type { CatalogHost, Groups } from '../groups/groups.ts';
import { type Peers, toFailedAttempt } from '../membership/peers.ts';
import { canFound, newSpaceLoads } from '../placement/placement-view.ts';
import type { Signal } from '../signal.ts';
import { describeRefusal, steppedDown } from './refusal.ts';
import { RetryQueue } from './retry-queue.ts';
import { type Attempt, refuseAsCoordinator, routeToPrimary } from './route-to-primary.ts';

export type SpacesDeps = {
  readonly groups: Groups;
  readonly peers: Peers;
  readonly changed: Signal;
  readonly clock: Clock;
  /** Copies of each space, the primary included. */
  readonly copies: number;
};

/**
 * The coordinator's answer about a space; null: it does not exist, and if it was to be created there is no room for it.
 */
export type EnsureAnswer = Attempt<CatalogSpace | null>;

/** Time limit for notifying a copy of a new space, ms; one that misses it learns of the space from the catalog. */
const foundDeadlineMs = 500;

export class Spaces {
  readonly #deps: SpacesDeps;
  readonly #queue = new RetryQueue();
  /** Spaces that the coordinator returned before this node's copy of the catalog had them. */
  readonly #fetched = new Map<SpaceId, CatalogSpace>();
  /** On the coordinator: spaces that are being created. */
  readonly #making = new Map<SpaceId, Promise<EnsureAnswer>>();

  constructor(deps: SpacesDeps) {
    this.#deps = deps;
  }

  /** The space as far as this node knows; null if it knows none. */
  find(id: SpaceId): CatalogSpace | null {
    return this.#deps.groups.catalog?.machine.space(id) ?? this.#fetched.get(id) ?? null;
  }

  /** The space, created if it is missing. */
  async ensure(id: SpaceId, deadline: Deadline): Promise<CatalogSpace> {
    const space = this.find(id) ?? (await this.#ask(id, true, deadline));
    if (space !== null) return space;
    throw new ApiError(
      'STATE_CONFLICT',
      `The space \`${id}\` was not created: a cluster can have at most ${spacesMax} spaces.`,
      {
        hint: 'Store these memories in an existing space, and use tags to tell them apart.',
        outcome: 'not_applied',
      },
    );
  }

  /** The space; throws a 404 if it does not exist. */
  async require(id: SpaceId, deadline: Deadline): Promise<CatalogSpace> {
    const space = this.find(id) ?? (await this.#ask(id, false, deadline));
    if (space !== null) return space;
    throw new ApiError(
      'RESOURCE_NOT_FOUND',
      `Unexpected space \`${id}\`, expected one that exists.`,
      {
        hint: 'A space is created by its first write, or by POST /api/v1/spaces.',
      },
    );
  }

  /** Asks the coordinator, which has the newest catalog. */
  async #ask(id: SpaceId, create: boolean, deadline: Deadline): Promise<CatalogSpace | null> {
    const { groups, changed } = this.#deps;
    const answer = await routeToPrimary<CatalogSpace | null>(
      {
        name: 'The coordinator',
        queue: this.#queue,
        candidates: () => groups.catalog?.status().copies.voters ?? [],
        holder: () => groups.catalog?.status().primary ?? null,
        ask: (node, deadlineMs) => this.#askNode(node, { id, create }, deadlineMs),
        writes: create,
      },
      deadline,
      changed,
    );
    if (answer !== null) this.#fetched.set(id, answer);
    return answer;
  }

  async #askNode(
    node: NodeId,
    question: { readonly id: SpaceId; readonly create: boolean },
    deadlineMs: number,
  ): Promise<EnsureAnswer> {
    const { peers } = this.#deps;
    if (node === peers.self) return await this.answer(question);
    try {
      // Peers run this program, so the reply is what `answer` below returns.
      return (await peers.ask(node, ensureSpacePath, question, deadlineMs)) as EnsureAnswer;
    } catch (thrown) {
      return toFailedAttempt(thrown);
    }
  }

  /** Handles the request as the coordinator. */
  async answer(question: {
    readonly id: SpaceId;
    readonly create: boolean;
  }): Promise<EnsureAnswer> {
    const { catalog } = this.#deps.groups;
    const status = catalog?.status();
    if (catalog === null || status?.role !== 'primary' || !status.settled) {
      return refuseAsCoordinator(status?.primary ?? null);
    }
    const known = catalog.machine.space(question.id);
    if (known !== null) return { kind: 'answered', answer: known };
    if (!question.create) return await this.#answerMissing(catalog, question.id);
    const isFull = catalog.machine.spaces().length + this.#making.size >= spacesMax;
    if (isFull && !this.#making.has(question.id)) return { kind: 'answered', answer: null };
    const making = this.#making.get(question.id) ?? this.#make(catalog, question.id);
    this.#making.set(question.id, making);
    return await making.finally(() => this.#making.delete(question.id));
  }

  /** Before a node reports that a space does not exist, it confirms that no other coordinator has created it. */
  async #answerMissing(catalog: CatalogHost, id: SpaceId): Promise<EnsureAnswer> {
    if (await catalog.confirm()) return { kind: 'answered', answer: catalog.machine.space(id) };
    return refuseAsCoordinator(catalog.primary);
  }

  async #make(catalog: CatalogHost, id: SpaceId): Promise<EnsureAnswer> {
    const { peers, clock } = this.#deps;
    const status = catalog.status();
    const members = peers.members().filter(({ id: node }) => canFound(status, node));
    const loads = newSpaceLoads(catalog.machine, members, this.#deps.copies);
    const copies = assignCopies(id, loads, this.#deps.copies);
    if (copies.length === 0) {
      return { kind: 'refused', reason: 'found too few nodes for its copies', primary: null };
    }
    const at = new Date(clock.wallMs()).toISOString();
    const command: CatalogCommand = { kind: 'create-space', space: id, copies, at };
    const proposed = await catalog.propose(entryTypes.catalogCommand, command);
    if (proposed.kind === 'unknown') return { kind: 'unknown', reason: steppedDown };
    if (proposed.kind === 'refused') {
      return {
        kind: 'refused',
        reason: describeRefusal(proposed.reason),
        primary: proposed.primary,
      };
    }
    const space = catalog.machine.space(id);
    if (space === null) throw new Error(`The space \`${id}\` is missing after it was created.`);
    await this.#notifyFounders(space);
    return { kind: 'answered', answer: space };
  }

  /** The preferred primary last: it starts PreVote at once, and the others should know the space by then. */
  async #notifyFounders({ id, copies }: CatalogSpace): Promise<void> {
    const [preferred, ...others] = copies.voters;
    await Promise.all(others.map((node) => this.#notify(node, id, copies)));
    if (preferred !== undefined) await this.#notify(preferred, id, copies);
  }

  async #notify(node: NodeId, group: SpaceId, copies: CatalogSpace['copies']): Promise<void> {
    const { peers, groups } = this.#deps;
    if (node === peers.self) groups.found(group, copies);
    else {
      await peers.ask(node, foundPath, { group, copies }, foundDeadlineMs).catch(() => undefined);
    }
  }
}
