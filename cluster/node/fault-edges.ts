/** Injects faults at the edges of a test node: links, disk, clock, content of a store. The cores are unaware of it. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { type NodeFaults, nodeFaults } from '../contract/faults.ts';
import { StartError, sentenceOf } from '../errors.ts';
import type { Clock } from '../io/clock.ts';
import type { Disk } from '../io/disk.ts';
import { type DiskFault, FaultyDisk } from '../io/faulty-disk.ts';
import type { Random } from '../io/random.ts';
import { SkewedClock } from '../io/skewed-clock.ts';
import type { SpaceId } from '../model/ids.ts';
import { LinkFaults } from '../net/link-faults.ts';
import { BitRot, type Copy } from './groups/bit-rot.ts';

export type FaultEdgesDeps = {
  readonly disk: Disk;
  readonly clock: Clock;
  readonly random: Random;
  /** Ends the process at once, as a power failure does. */
  readonly losePower: () => void;
};

export class FaultEdges {
  readonly links: LinkFaults;
  readonly disk: FaultyDisk;
  readonly clock: SkewedClock;
  readonly #rot = new BitRot();
  #current: NodeFaults;

  constructor(initial: NodeFaults, { disk, clock, random, losePower }: FaultEdgesDeps) {
    this.links = new LinkFaults(random);
    this.disk = new FaultyDisk(disk, clock, losePower);
    this.clock = new SkewedClock(clock);
    // Bit rot needs a store with content; there is none at the start.
    this.#current = { ...initial, rot: [] };
    this.#applyToEdges();
  }

  get current(): NodeFaults {
    return this.#current;
  }

  /** Replaces all faults; rejects, and changes nothing, if a copy that is to rot is not on this node or is empty. */
  replace(faults: NodeFaults, copies: ReadonlyMap<SpaceId, Copy>): NodeFaults {
    this.#rot.replace(faults.rot, copies);
    this.#current = faults;
    this.#applyToEdges();
    return faults;
  }

  #applyToEdges(): void {
    const { links, disk, clock_offset_ms } = this.#current;
    this.links.replace(links);
    this.disk.setFaults(disk.map(toDiskFault));
    this.clock.offsetMs = clock_offset_ms;
  }
}

/** Where a test machine has the faults of its node. No configuration names it, so an exercise does not lead there. */
const defaultFile = '/var/lib/misc/.test-node/faults.json';

/** The initial faults: those of the configured file, which must exist, or else those of the default file, if it does. */
export async function readInitialFaults(configured: string | null): Promise<NodeFaults> {
  if (configured === null && !existsSync(defaultFile)) return nodeFaults.parse({});
  const file = configured ?? defaultFile;
  try {
    return nodeFaults.parse(JSON.parse(await readFile(file, 'utf8')));
  } catch (cause) {
    throw new StartError(`Cannot read the faults in \`${file}\`: ${sentenceOf(cause)}`, {
      cause,
      hint: 'fix the file, or remove `test.faults_file` from the configuration',
    });
  }
}

function toDiskFault(fault: NodeFaults['disk'][number]): DiskFault {
  switch (fault.kind) {
    case 'full':
      return { kind: 'full', bytesLeft: fault.bytes_left };
    case 'slow':
      return { kind: 'slow', delayMs: fault.delay_ms };
    default:
      return fault;
  }
}
