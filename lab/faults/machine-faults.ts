// Carries out faults on the machines of a lab file, and checks that each one acts.
import { type Host, unitOf } from '../file/host.ts';
import { labProgram } from '../location.ts';
import { LabError } from '../system/error.ts';
import { type Fault, hostsOf, linkEffects } from './fault.ts';
import { NetworkFaults } from './network.ts';
import { actsOnLink, probePort } from './probe-link.ts';
import { FaultRegistry, type Injector } from './registry.ts';
import { findService, injectOnHost, nameService, type Undo } from './unit-faults.ts';

const listPorts = ({ services }: Host): readonly number[] => services.flatMap(({ ports }) => ports);

/** The others live in the processes or the network stack of a machine. */
const outlastingBoot: readonly Fault['kind'][] = ['partition', 'drop', 'full-disk'];

export class MachineFaults implements Injector<Fault> {
  readonly registry = new FaultRegistry<Fault>(this);
  readonly #hosts: readonly Host[];
  readonly #network: NetworkFaults;
  readonly #undos = new Map<string, Undo>();

  constructor(hosts: readonly Host[]) {
    this.#hosts = hosts;
    this.#network = new NetworkFaults({
      hosts: hosts.map(({ name }) => name),
      addressOf: (name) => this.#host(name).address,
      pidOn: (name) => {
        const { machine } = this.#host(name);
        return machine.isUp ? machine.leader : undefined;
      },
      ports: { tcp: [...new Set([probePort, ...hosts.flatMap(listPorts)])], udp: probePort },
      command: [...labProgram, 'relay'],
    });
    for (const { name, machine } of hosts)
      machine.listen({ onOff: () => this.#clearLost(name), onUp: () => {} });
  }

  /** Throws if the fault's hosts cannot have it now. Returns it with the usual spelling of its service. */
  check(asked: Fault): Fault {
    const fault = 'host' in asked ? nameService(asked, this.#host(asked.host)) : asked;
    const hosts = hostsOf(fault).map((name) => this.#host(name));
    if (new Set(hosts).size < hosts.length) throw new LabError('usage', 'Name each host only once');
    const off = hosts.find(({ machine }) => !machine.isUp);
    if (off) throw new LabError('fault-failed', `\`${off.name}\` is off`);
    if (fault.kind === 'delay' && hosts.flatMap(listPorts).length === 0)
      throw new LabError('fault-failed', 'Neither host has `service.ports` in the lab file');
    return fault;
  }

  actsOn(fault: Fault, unit: string): boolean {
    return (
      'host' in fault && unitOf(findService(fault, this.#host(fault.host))) === unitOf({ unit })
    );
  }

  idOf(fault: Fault): string {
    if ('service' in fault) return `${fault.kind} ${fault.host} ${fault.service}`;
    return `${fault.kind} ${'sides' in fault ? fault.sides.join('/') : hostsOf(fault).join(' → ')}`;
  }

  async begin(fault: Fault): Promise<undefined> {
    if ('host' in fault)
      this.#undos.set(this.idOf(fault), await injectOnHost(fault, this.#host(fault.host)));
  }

  apply(faults: readonly Fault[]): Promise<void> {
    return this.#network.set(faults);
  }

  async confirm(fault: Fault): Promise<void> {
    for (const link of linkEffects(fault))
      if (!(await actsOnLink(link, this.#host(link.from), this.#host(link.to))))
        throw new LabError(
          'fault-failed',
          `A probe from \`${link.from}\` to \`${link.to}\` did not show the ${fault.kind}`,
        );
  }

  async end(fault: Fault): Promise<undefined> {
    await this.#undos.get(this.idOf(fault))?.();
    this.#undos.delete(this.idOf(fault));
  }

  /** Clears the faults that a machine has lost by going off. */
  #clearLost(name: string): void {
    this.registry
      .clear((fault) => hostsOf(fault).includes(name) && !outlastingBoot.includes(fault.kind))
      .catch((error) => process.stderr.write(`${error}\n`));
  }

  #host(name: string): Host {
    const found = this.#hosts.find((host) => host.name === name);
    if (found) return found;
    const known = this.#hosts.map((host) => host.name).join(', ');
    throw new LabError('usage', `Unexpected host \`${name}\`, expected one of ${known}`);
  }
}
