// Records one machine from outside: files, units and their settings, mounts, network settings, and whom it refuses.
import { readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { scriptPath } from '../location.ts';
import type { Machine } from '../machines/machine.ts';
import { attempt, run } from '../system/run.ts';
import { FileRecorder, type Objects, unlessGone } from './files.ts';
import { parseLoadedSettings } from './loaded-settings.ts';
import { listListeners, parseNetwork } from './network.ts';
import { acceptsOutsider } from './outsider.ts';

export type HostRecord = {
  readonly objects: Objects;
  /** What objects were before they first appeared in a record. */
  readonly base: Objects;
  /** The machine is off or shutting down, and `objects` are those of its last record. */
  readonly isOff?: true;
  /** How often a record has found it in a new boot. */
  readonly reboots?: number;
};

const kernelMounts = /^\/(?:proc|sys|dev|run|tmp)(?:\/|$)/;
/** Units that systemd and logins start on demand. */
const onDemand = /^(?:systemd-|dbus|user@|user-|run-|fstrim|logrotate)/;
const runtimeUnits = ['/run/systemd/system', '/run/systemd/system.control'];

export class MachineRecorder {
  readonly #machine: Machine;
  readonly #shared: string;
  readonly #files: FileRecorder;
  readonly #ports: Objects = {};
  readonly #firstPorts: Objects = {};
  readonly #loaded: Objects = {};
  readonly #firstLoaded: Objects = {};
  #loadedVersion = '';
  #units = new Map<string, { readonly run: string; readonly restarts: number }>();
  #leader: number | undefined;
  #last: HostRecord = { objects: {}, base: {} };

  /** `shared`: a mount that is recorded once for all machines. */
  constructor(machine: Machine, shared: string) {
    this.#machine = machine;
    this.#shared = shared;
    this.#files = new FileRecorder(machine.layers);
  }

  async record(): Promise<HostRecord> {
    const off = { ...this.#last, isOff: true } as const;
    if (!this.#machine.isUp) return off;
    const { leader } = this.#machine;
    const isNewBoot = leader !== this.#leader;
    if (isNewBoot && !(await this.#isRunning(leader, ['--wait']))) return off;
    const units = Object.keys(this.#last.objects).filter((name) => name.startsWith('unit:'));
    const [read] = await Promise.allSettled([this.#read(leader, isNewBoot)]);
    // A shutdown begins by stopping services.
    const hasAll = read.status === 'fulfilled' && units.every((name) => name in read.value);
    if (!hasAll && !(await this.#isRunning(leader, []))) return off;
    if (read.status === 'rejected') throw read.reason;
    const reboots = (this.#last.reboots ?? 0) + Number(isNewBoot && this.#leader !== undefined);
    this.#leader = leader;
    const base = { ...this.#files.base, ...this.#firstPorts, ...this.#firstLoaded };
    this.#last = { objects: read.value, base, reboots };
    return this.#last;
  }

  async #isRunning(leader: number, options: readonly string[]): Promise<boolean> {
    const machine = this.#machine;
    if (!machine.isUp || machine.leader !== leader) return false;
    const { stdout, timedOut } = await attempt(
      machine.enterForLogin(['/bin/systemctl', 'is-system-running', ...options]),
    );
    // A boot that hangs is recorded as it is.
    return timedOut || /^(?:running|degraded|starting|maintenance)/.test(stdout);
  }

  async #read(leader: number, isNewBoot: boolean): Promise<Objects> {
    const view = `/proc/${leader}/root`;
    const [network] = await Promise.all([
      run(['nsenter', '--target', `${leader}`, '--net', 'sh', scriptPath('network.sh', 'audit')]),
      this.#probePorts(leader),
    ]);
    const mounts = readFileSync(`/proc/${leader}/mounts`, 'utf8')
      .trim()
      .split('\n')
      .map((line) => line.split(' '))
      .map(([, path = '', type = '', options = '']) => ({
        path: path.replaceAll('\\040', ' '),
        type,
        options,
      }))
      .filter(({ path }) => !kernelMounts.test(path));
    const volumes = mounts.filter(({ type }) => type !== 'overlay').map(({ path }) => path);
    const whole = [...volumes, ...runtimeUnits];
    const files = this.#files.record(view, this.#machine.upper, whole, [this.#shared]);
    const units = this.#readUnits(`${view}/run/systemd/units`, isNewBoot);
    await this.#readLoadedSettings(view, files);
    return {
      ...files,
      ...Object.fromEntries(
        mounts.map(({ path, type, options }) => [
          `mount:${path}`,
          [
            type,
            ...options
              .split(',')
              .filter((option) => /^(?:ro$|no(?:exec|suid|dev)|size=|nr_inodes=)/.test(option)),
          ],
        ]),
      ),
      ...units,
      ...this.#loaded,
      ...parseNetwork(network),
      ...this.#ports,
    };
  }

  /** systemd keeps a link for each service that is active, with an id for this start of it. */
  #readUnits(folder: string, isNewBoot: boolean): Objects {
    const before = this.#units;
    this.#units = new Map();
    for (const link of readdirSync(folder)) {
      const name = /^invocation:(.+\.service)$/.exec(link)?.[1];
      const id =
        name && !onDemand.test(name) && unlessGone(() => readlinkSync(`${folder}/${link}`));
      if (!id) continue;
      const { run: last = id, restarts = 0 } = before.get(name) ?? {};
      this.#units.set(name, { run: id, restarts: isNewBoot ? 0 : restarts + Number(last !== id) });
    }
    return Object.fromEntries(
      [...this.#units].map(([name, { restarts }]) => [
        `unit:${name}`,
        ['running', ...Array.from({ length: restarts }, () => 'restarted')],
      ]),
    );
  }

  /** Asks systemd about its slices and running services. A unit keeps its last settings while it does not run. */
  async #readLoadedSettings(view: string, files: Objects): Promise<void> {
    const services = [...this.#units.keys()];
    // Asking is slow, and is needed only after a reload, which rewrites this folder, or after `systemctl set-property`.
    const properties = Object.entries(files).filter(([path]) => path.includes('/system.control/'));
    const version = JSON.stringify([statSync(`${view}/run/systemd`).mtimeMs, properties, services]);
    if (version === this.#loadedVersion) return;
    const show = ['/bin/systemctl', 'show', '--', '*.slice', ...services];
    const loaded = parseLoadedSettings(await run(this.#machine.enterForLogin(show)));
    for (const [name, lines] of Object.entries(loaded)) {
      this.#loaded[name] = lines;
      this.#firstLoaded[name] ??= lines;
    }
    this.#loadedVersion = version;
  }

  /** A port keeps its last result while nothing listens on it. */
  async #probePorts(leader: number): Promise<void> {
    const readTable = (name: string) =>
      unlessGone(() => readFileSync(`/proc/${leader}/net/${name}`, 'utf8'));
    const readListeners = () => listListeners(['tcp', 'tcp6'].map(readTable).join(''));
    const probe = async (port: number): Promise<void> => {
      const name = `port:${port}`;
      const attempts = this.#ports[name]?.[0] === 'accepts outsiders' ? 5 : 1;
      const isOpen = await acceptsOutsider(this.#machine.address, port, attempts);
      if (attempts > 1 && !isOpen && !readListeners().includes(port)) return;
      this.#ports[name] = [`${isOpen ? 'accepts' : 'refuses'} outsiders`];
      this.#firstPorts[name] ??= this.#ports[name];
    };
    // Every login proves port 22, and a probe would start an sshd.
    await Promise.all(
      readListeners()
        .filter((port) => port !== 22)
        .map(probe),
    );
  }
}
