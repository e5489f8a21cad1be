// Recognises commands that change nothing, but may print a credential or wait for ever.
import type { ShellCommand } from '../shell/commands.ts';
import { optionsOf } from '../shell/known-options.ts';
import { programOf } from '../shell/program.ts';
import type { ShellWord } from '../shell/word.ts';

/** The rest of `/proc` and `/sys` has streams without an end, memory, command lines, and links to any other file. */
const describingFiles = [
  /^\/proc\/(?:buddyinfo|cpuinfo|diskstats|filesystems|interrupts|loadavg|mdstat|meminfo|modules|mounts)$/,
  /^\/proc\/(?:partitions|slabinfo|softirqs|stat|swaps|uptime|version|vmstat|zoneinfo|pressure\/[\w*]+)$/,
  /^\/proc\/(?:\d+|self|\*)\/(?:cgroup|comm|io|limits|oom_score|oom_score_adj|sched|smaps_rollup|stat|statm|status)$/,
  /^\/proc\/net\/(?:arp|bonding\/[\w*]+|dev|netstat|route|snmp6?|sockstat6?|softnet_stat|tcp6?|udp6?)$/,
  /^\/proc\/sys\/(?:fs|kernel|net|vm)\/(?!.*key)[\w./-]+$/,
  /^\/sys\/(?:block|class\/(?:block|hwmon|net|thermal)|devices\/system|fs\/cgroup|kernel\/mm)\/[\w./*-]+$/,
  /^\/var\/log\//,
];
const fileReaders = ['cat', 'cut', 'grep', 'head', 'sort', 'tail', 'wc'];

/** The kinds of Kubernetes whose whole objects have no place for a credential. */
const plainKinds =
  /^(?:no|node|ns|namespace|ev|event|svc|service|ep|endpoint|endpointslice|pvc|persistentvolumeclaim|hpa|horizontalpodautoscaler|pdb|poddisruptionbudget|quota|resourcequota|limitrange|lease|netpol|networkpolicy|networkpolicies|apiservice)s?$/;
/** No diagnosis can do without the description of these, although it shows the variables of their containers. */
const describedKinds =
  /^(?:po|pod|deploy|deployment|rs|replicaset|sts|statefulset|ds|daemonset|job|cj|cronjob|pv|persistentvolume|ing|ingress|ingresse)s?$/;
/** Matches a field such as `.items[0].metadata.name` or `.status.phase`. */
const plainField =
  /^(?:\.items(?:\[[\d*]*\])?)?(?:\.metadata\.(?:name|namespace|creationTimestamp)|\.spec\.(?:nodeName|replicas)|\.status(?:\.\w+|\[[\d*]*\])*)$/;

export function mayExposeOrBlock(command: ShellCommand): boolean {
  const { name = '', args = [] } = programOf(command) ?? {};
  if (name === 'kubectl' || name === 'oc') return mayShowCredential(args);
  return fileReaders.includes(name) && args.some(({ text }) => isDoubtfulFile(text));
}

function isDoubtfulFile(word: string): boolean {
  if (!/^\/(?:proc|sys|var\/log)\//.test(word)) return false;
  // The pattern `.*` can match the folder above.
  return word.includes('/.') || !describingFiles.some((form) => form.test(word));
}

function mayShowCredential(args: readonly ShellWord[]): boolean {
  const [verb = '', ...subjects] = optionsOf({ name: 'kubectl', args }).operands.map(
    ({ text }) => text,
  );
  if (!['get', 'describe', 'rollout'].includes(verb)) return false;
  const kinds = listKinds(verb === 'rollout' ? subjects.slice(1) : subjects);
  // Even the table of OpenShift's OAuth clients has their secrets.
  if (kinds.some((kind) => kind.startsWith('oauth'))) return true;
  const others = kinds.filter((kind) => !plainKinds.test(kind));
  if (verb === 'describe') return !others.every((kind) => describedKinds.test(kind));
  return others.length > 0 && !listFormats(args).every(isPlainFormat);
}

/** Reads both `pods,nodes NAME` and `pod/NAME node/NAME`. */
function listKinds([first = '', ...rest]: readonly string[]): readonly string[] {
  return [first, ...rest.filter((word) => word.includes('/'))].flatMap((word) =>
    word
      .toLowerCase()
      .replace(/\/.*/s, '')
      .split(',')
      .map((kind) => kind.replace(/\.(?:apps|batch)$/, '')),
  );
}

function listFormats(args: readonly ShellWord[]): readonly string[] {
  return args.flatMap(({ text }, index) => {
    const attached = /^(?:-o|--output)=?(.*)$/s.exec(text)?.[1];
    if (attached === undefined) return [];
    return attached === '' ? (args[index + 1]?.text ?? '') : attached;
  });
}

function isPlainFormat(format: string): boolean {
  if (format === 'wide' || format === 'name') return true;
  const path = /^jsonpath=\{(.*)\}$/.exec(format)?.[1];
  if (path !== undefined) return plainField.test(path);
  const columns = /^custom-columns=(.*)$/.exec(format)?.[1]?.split(',');
  return columns?.every((column) => plainField.test(column.replace(/^[^:]*:/, ''))) === true;
}
