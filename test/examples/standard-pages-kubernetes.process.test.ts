// @module-tag full
// The pages that `init --kubernetes` writes pass as they are written, from the packed file.
import { expect, test } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { followGuide } from './follow-guide.ts';
import { teamFolder } from './team-folder.ts';

const options = { ...needsMachines, timeout: 2_700_000 };

test('the pages for Kubernetes pass, and the receiver can only read', options, async () => {
  const { run } = await teamFolder();
  const printed = await followGuide('kubernetes', run);
  expect(printed).toContain('58 of 58 passed');
  expect(printed).not.toMatch(/\d missed/);
  expect(printed).not.toContain('unproved');

  await run('npx --no runbook check --strict docs');

  const answers = await run(`npx --no runbook-lab kubernetes -- bash -ec '
    kubectl create namespace monitoring >&2; kubectl apply --filename receiver/receiver.yaml --filename receiver/kube-prometheus.yaml >&2
    for request in "get pods --subresource log" "list events" "get resourcequotas" "get secrets" "create pods --subresource exec" "delete pods" "patch deployments"; do
      echo "$request: $(kubectl auth can-i $request --all-namespaces --as system:serviceaccount:monitoring:runbook-receiver)"
    done'`);
  expect(answers).toContain(
    [
      'get pods --subresource log: yes',
      'list events: yes',
      'get resourcequotas: yes',
      'get secrets: no',
      'create pods --subresource exec: no',
      'delete pods: no',
      'patch deployments: no',
    ].join('\n'),
  );
});

// The sandbox lacks the receiver's image, so the job's script runs beside the cluster, with the job's own account.
test('the manifest makes one token, and cannot read it', options, async () => {
  const { run } = await teamFolder();
  await run('npm init --yes; npm install ./*.tgz; npx --no runbook init --kubernetes');
  const printed = await run(`npx --no runbook-lab kubernetes -- bash -ec '
    kubectl create namespace monitoring >&2; kubectl apply --filename receiver/receiver.yaml >&2
    script=$(kubectl get job runbook-receiver-token -n monitoring -o jsonpath="{.spec.template.spec.containers[0].command[2]}")
    account=system:serviceaccount:monitoring:runbook-receiver-token
    for try in 1 2; do
      bash -euc "kubectl() { command kubectl --as $account \\"\\$@\\"; }; $script" >&2
      echo "token $(kubectl get secret runbook-receiver-token -n monitoring -o jsonpath="{.data.token}" | base64 -d)"
    done
    echo "reads: $(kubectl auth can-i get secrets -n monitoring --as $account)"'`);
  expect(printed).toMatch(/token ([0-9a-f]{48})\n.*already exists\ntoken \1\nreads: no/);
});
