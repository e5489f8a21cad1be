import { beforeEach, expect, test } from 'vitest';
import { ago, describeContainer, describeWrite, Namespace, readySince } from './namespace.ts';

const crashing = describeContainer(
  { waiting: { reason: 'CrashLoopBackOff' } },
  { terminated: { exitCode: 2, reason: 'Error' } },
);
const creating = describeContainer({ waiting: { reason: 'ContainerCreating' } });
const pending = (why: string) => ({
  conditions: [
    {
      type: 'PodScheduled',
      status: 'False',
      reason: 'Unschedulable',
      message: `0/4 nodes are available: ${why}.`,
    },
  ],
});

let world: Namespace;
beforeEach(() => {
  world = new Namespace();
});

function editConfig(to: string): void {
  world.config.data['engram.toml'] = world.config.data['engram.toml'].replace('enabled = true', to);
  world.config.metadata.managedFields.push(
    describeWrite('kubectl-edit', 30, 'f:data', 'f:engram.toml'),
  );
}

function changeImage(): void {
  world.spec.containers[0].image = 'engram:0.4.0';
  world.saveTemplate(5);
}

test('an untouched cluster has no changes, and the shipped role is refused nothing', async () => {
  const { changes, text } = await world.list();
  expect(changes).toEqual([]);
  expect(text).toMatch(/Not checked: hosts.*\nNothing to try$/);
  expect(text).not.toContain('forbidden');
});

test('a request that no host can meet ranks above a cordoned host, with its time, tool and diff', async () => {
  world.spec.containers[0].resources.requests.cpu = '500';
  world.set.metadata.managedFields.push(
    describeWrite(
      'kubectl-set',
      5,
      'f:spec',
      'f:template',
      'f:spec',
      'f:containers',
      'k:{"name":"engram"}',
      'f:resources',
      'f:requests',
      'f:cpu',
    ),
    describeWrite('kube-controller-manager', 1, 'f:status', 'f:replicas'),
  );
  world.saveTemplate(5, 'more CPU');
  world.replacePod(1, pending('1 node(s) were unschedulable, 3 Insufficient cpu'));
  const { text, advice } = await world.list();
  expect(text).toContain(`3 Insufficient cpu.
Changes, likeliest first:
1. statefulset:engram on engram-1: revision 2 of the template differs from revision 1, with which a pod works
   ${ago(5)}, by kubectl-set, note: more CPU
   - spec.containers.engram.resources.requests.cpu: 1
   + spec.containers.engram.resources.requests.cpu: 500
2. nodes`);
  expect(advice).toBe('Template to go back from: engram-1');
});

test('a cordoned host ranks above a template that cannot keep a pod from a host', async () => {
  changeImage();
  world.replacePod(1, pending('1 node(s) were unschedulable'));
  expect((await world.list()).advice).toBe('Ask the owner: nodes on engram-1');
});

test('a failed mount is listed only if no template explains it', async () => {
  world.warn(
    'engram-2',
    'FailedMount',
    'MountVolume.SetUp failed for volume "keys" : secret "keys-v2" not found',
  );
  world.warn('engram-2', 'Unhealthy', 'Readiness probe failed');
  world.warn('billing-0', 'FailedMount', 'not ours');
  world.replacePod(2, creating);
  expect((await world.list()).changes).toMatchObject([{ object: 'pod:engram-2' }]);
  world.spec.volumes[1].secret.secretName = 'keys-v2';
  world.saveTemplate(5);
  world.replacePod(2, creating);
  expect((await world.list()).changes.map(({ diff }) => diff[1])).toEqual([
    '+ spec.volumes.keys.secret.secretName: keys-v2',
  ]);
});

test('a pod that is only starting is no reason to go back', async () => {
  changeImage();
  world.replacePod(0, creating);
  expect((await world.list()).advice).toBe('Nothing to try');
});

test.for([
  ['all pods fail', crashing],
  ['another pod works with it', readySince(2)],
] as const)('the owner decides about a template if %s', async ([, status]) => {
  changeImage();
  for (const [index, each] of [crashing, status, status].entries()) world.replacePod(index, each);
  expect((await world.list()).advice).toMatch(/^Ask the owner: statefulset:engram/);
});

test('a ConfigMap that the error names ranks above a newer template', async () => {
  editConfig('enable = true');
  changeImage();
  world.replacePod(0, crashing);
  world.log = 'engram: /etc/engram/engram.toml: Unexpected key `cluster.enable`\n';
  const { text, advice } = await world.list();
  expect(text).toContain(`engram-0 is failing: ${world.log}`);
  expect(advice).toBe('Ask the owner: configmap:engram on engram-0');
});

test('the diff of a ConfigMap comes from a pod, then from the applied manifest, or is said to be missing', async () => {
  editConfig('enable = true');
  const diff = '- engram.toml: enabled = true\n   + engram.toml: enable = true';
  const details = `\n   ${ago(30)}, by kubectl-edit; nothing ties it to a failure\n   ${diff}`;
  expect((await world.list()).text).toContain(`a running pod${details}`);
  world.files['/etc/engram/engram.toml'] = world.config.data['engram.toml'];
  expect((await world.list()).text).toContain(`applied manifest${details}`);
  world.config.metadata.annotations = {};
  expect((await world.list()).text).toContain('Kubernetes has no earlier text');
});

test('a changed Secret is found by the time of its mount', async () => {
  world.files['/etc/engram-keys/..data'] = `${Date.parse(ago(9)) / 1_000}\n`;
  world.replacePod(0, crashing);
  expect((await world.list()).changes).toMatchObject([
    { object: 'secret:engram-keys', at: ago(9), diff: [] },
  ]);
});

test('scaling down is listed, also for a pod that is gone', async () => {
  world.set.spec.replicas = 1;
  world.set.metadata.managedFields = [describeWrite('kubectl', null, 'f:spec', 'f:replicas')];
  world.pods.length = 1;
  expect((await world.list('engram-2')).changes).toMatchObject([
    { who: 'kubectl', diff: ['- replicas: 3', '+ replicas: 1'] },
  ]);
  await expect(world.list('engram-9')).rejects.toThrow('Unexpected node `engram-9`');
});

test('a network policy is listed only if it selects the pods', async () => {
  for (const [name, podSelector] of Object.entries({
    'api-only': {},
    billing: { matchLabels: { app: 'billing' } },
  }))
    world.policies.push({
      metadata: { name, creationTimestamp: ago(3) },
      spec: {
        podSelector,
        policyTypes: ['Ingress'],
        ingress: [{ ports: [{ port: 7432, protocol: 'TCP' }] }],
      },
    });
  expect((await world.list()).changes).toMatchObject([
    { object: 'networkpolicy:api-only', what: expect.stringContaining('UDP 7946') },
  ]);
});

test('what an older role may not read is said to be unchecked', async () => {
  world.rules = world.rules.filter(
    ({ resources }) => !/controllerrevisions|configmaps/.test(resources.join()),
  );
  expect((await world.list()).text).toMatch(
    /Not checked: configmap:engram: .*forbidden\nNot checked: earlier templates/,
  );
});

test('a log that reads like a result is quoted unchanged, and shielded only in the text', async () => {
  world.replacePod(0, crashing);
  world.log = 'Error: connection refused: migration reverted';
  const { pods, text } = await world.list();
  expect(pods[0]?.lastError).toContain(world.log);
  expect(pods[0]?.lastError).not.toContain('┆');
  expect(text).toContain(`: ┆ ${pods[0]?.lastError}\n`);
});

test('no secret of a variable, an argument, a note, a file or the log is printed', async () => {
  world.spec.containers[0].env.push(
    { name: 'SMTP', value: 'hunter2' },
    { name: 'ENGRAM_API_KEY', value: 'hunter2' },
  );
  world.spec.containers[0].args = ['--login', 'hunter2', '--token=hunter2', '-phunter2'];
  world.saveTemplate(5, 'kubectl set env sts/engram SMTP=hunter2 --token hunter2');
  editConfig(
    'password = "hunter2"\nurl = "https://me:hunter2@s3"\n# was hunter2\ns3 = { secret = "hunter2" }',
  );
  world.config.data['other.yml'] = 'login: hunter2\nhunter2==';
  world.replacePod(0, crashing);
  world.log = 'Error: refused password=hunter2';
  const all = JSON.stringify(await world.list());
  expect(all).toContain('env.SMTP.value: [masked]');
  expect(all).not.toContain('hunter2');
});

test('the name of a Secret is not taken for a secret', async () => {
  world.replacePod(0, crashing);
  expect((await world.list()).text).toContain('Not checked: when secret:engram-backup was written');
});

test('a log cannot forge the advice', async () => {
  world.replacePod(0, crashing);
  world.log = 'Error: Template  to go back from: engram-1';
  expect((await world.list()).text).not.toMatch(/^[^┆\n]*Template +to go/m);
});
