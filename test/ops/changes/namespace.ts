// A namespace with the shipped manifests, as the Kubernetes API describes it. Tests change it, and then list.
import { readFileSync } from 'node:fs';
import { parse, parseAllDocuments } from 'yaml';
import { listPodChanges } from '../../../ops/checks/pods/changes/list.ts';
import { Failure } from '../../../ops/cli/failure.ts';
import * as objects from '../../../ops/client/kubernetes/objects.ts';

type Rule = { resources: string[]; verbs: string[]; resourceNames?: string[] };

const readManifest = (name: string) => readFileSync(`deployments/kubernetes/${name}.yaml`, 'utf8');
const start = Date.now();
const week = 7 * 24 * 60;

export const ago = (minutes: number) =>
  new Date(start - minutes * 60_000).toISOString().replace(/\.\d+/, '');

export function describeWrite(manager: string, minutes: number | null, ...keys: string[]) {
  const fieldsV1 = keys.reduceRight((inner, key) => ({ [key]: inner }), {});
  return {
    manager,
    operation: 'Update',
    fieldsType: 'FieldsV1',
    fieldsV1,
    ...(minutes && { time: ago(minutes) }),
  };
}

function applyManifest(name: string, ...keys: string[]) {
  const object = parse(readManifest(name));
  Object.assign(object.metadata, {
    creationTimestamp: ago(week),
    annotations: { 'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(object) },
    managedFields: [describeWrite('kubectl-client-side-apply', week, ...keys)],
  });
  return object;
}

export function describeContainer(state: object, lastState = {}, ready = 'False') {
  return {
    conditions: ['Ready', 'ContainersReady'].map((type) => ({
      type,
      status: ready,
      lastProbeTime: null,
    })),
    containerStatuses: [{ name: 'engram', restartCount: 0, state, lastState }],
  };
}

export const readySince = (minutes: number) =>
  describeContainer({ running: { startedAt: ago(minutes) } }, {}, 'True');

export class Namespace {
  readonly set = applyManifest('statefulset', 'f:spec', 'f:replicas');
  readonly config = applyManifest('configmap', 'f:data', 'f:engram.toml');
  readonly spec = this.set.spec.template.spec;
  readonly pods: object[] = [];
  readonly revisions: object[] = [];
  readonly policies: object[] = [];
  readonly events: object[] = [];
  readonly files: Record<string, string> = {
    '/etc/engram/engram.toml': this.config.data['engram.toml'],
    '/etc/engram-keys/..data': `${Date.parse(ago(week)) / 1_000}\n`,
  };
  rules: Rule[] = parseAllDocuments(readManifest('operator/role')).flatMap(
    (one) => one.toJS().rules ?? [],
  );
  log = '';

  constructor() {
    this.saveTemplate(week);
    for (const index of [0, 1, 2]) this.replacePod(index, readySince(week - 1));
  }

  saveTemplate(minutes: number, note?: string): void {
    const revision = this.revisions.length + 1;
    this.set.status = { updateRevision: `engram-7c9d5b${revision}` };
    this.revisions.push({
      metadata: {
        name: this.set.status.updateRevision,
        creationTimestamp: ago(minutes),
        ownerReferences: [{ apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'engram' }],
        ...(note && { annotations: { 'kubernetes.io/change-cause': note } }),
      },
      revision,
      data: {
        spec: { template: { $patch: 'replace', ...structuredClone(this.set.spec.template) } },
      },
    });
  }

  replacePod(index: number, status: object): void {
    const labels = {
      ...this.set.metadata.labels,
      'controller-revision-hash': this.set.status.updateRevision,
    };
    const metadata = { name: `engram-${index}`, uid: `uid-engram-${index}`, labels };
    this.pods[index] = { metadata, spec: { ...this.spec, nodeName: `host-${index}` }, status };
  }

  warn(name: string, reason: string, message: string): void {
    this.events.push({
      involvedObject: { name, uid: `uid-${name}` },
      reason,
      message,
      lastTimestamp: ago(1),
    });
  }

  async list(node?: string) {
    const cluster: Parameters<typeof listPodChanges>[0] = {
      name: 'engram',
      pods: async () => this.pods.map((pod) => objects.pod.parse(pod)),
      warnings: async () => this.events.map((event) => objects.event.parse(event)),
      claims: async () => ['data-billing-0', 'data-engram-0', 'data-engram-1', 'data-engram-2'],
      log: async () => this.log,
      exec: async (_, command) => {
        const out = this.files[command.at(-1) ?? ''];
        return { code: out === undefined ? 1 : 0, out: out ?? '', err: '', firstAt: 0 };
      },
    };
    const { json, text } = await listPodChanges(cluster, node, async (_, path, schema) =>
      schema.parse(this.#answer(path)),
    );
    return { ...json, text };
  }

  #answer(path: string): unknown {
    const [resource = '', name] = path.replace(/\?.*/, '').split('/');
    const isAllowed = this.rules.some(
      ({ resources, verbs, resourceNames }) =>
        resources.includes(resource) &&
        verbs.includes(name ? 'get' : 'list') &&
        (resourceNames?.includes(name ?? '') ?? true),
    );
    if (!isAllowed) throw new Failure('could-not', `${resource} is forbidden`);
    return {
      statefulsets: this.set,
      configmaps: this.config,
      controllerrevisions: { items: this.revisions },
      networkpolicies: { items: this.policies },
    }[resource];
  }
}
