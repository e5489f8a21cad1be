import { expect, test } from 'vitest';
import { closedPorts } from '../../../ops/checks/pods/network-policy.ts';
import { networkPolicy } from '../../../ops/client/kubernetes/objects.ts';

const closed = (...specs: object[]) =>
  closedPorts(
    specs.map((spec) =>
      networkPolicy.parse({
        metadata: { name: 'own' },
        spec: { policyTypes: ['Ingress'], ...spec },
      }),
    ),
    { app: 'db' },
  ).map(({ direction, text }) =>
    text.replace(RegExp(`No (${direction}) .* allows (\\w+) .*`), '$1 $2'),
  );
const both = ['ingress TCP', 'ingress UDP'];
const where = (operator: string, ...values: string[]) => ({
  podSelector: { matchExpressions: [{ key: 'app', operator, values }] },
});

test.for<[string, object[], string[]]>([
  ['no policy closes nothing', [], []],
  ['a policy without rules closes everything', [{}], both],
  ['policies add up', [{}, { ingress: [{}] }], []],
  [
    'a port is TCP by default',
    [{ ingress: [{ ports: [{ port: 7000, endPort: 8000 }] }] }],
    ['ingress UDP'],
  ],
  [
    'a port may be named',
    [{ ingress: [{ ports: [{ port: 'swim', protocol: 'UDP' }] }] }],
    ['ingress TCP'],
  ],
  ['a rule for other pods opens nothing', [{ ingress: [{ from: [where('In', 'web')] }] }], both],
  ['a policy for other pods closes nothing', [where('NotIn', 'db'), where('DoesNotExist')], []],
  [
    'egress counts too',
    [{ ...where('Exists'), policyTypes: ['Egress'] }],
    ['egress TCP', 'egress UDP'],
  ],
])('%s', ([, specs, expected]) => {
  expect(closed(...specs)).toEqual(expected);
});
