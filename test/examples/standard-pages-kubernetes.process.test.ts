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
