// @module-tag full
// The pages that `init` writes for the standard alerts pass as they are written, from the packed file.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { guideSteps } from '../repo/guide-steps.ts';
import { root, teamFolder } from './team-folder.ts';

const options = { ...needsMachines, timeout: 1_800_000 };

/** Returns what the commands of the guide have printed. */
async function followGuide(name: string, run: (commands: string) => Promise<string>) {
  await run('npm init --yes; npm install ./*.tgz');
  const guide = readFileSync(join(root, 'content/guides', `${name}.md`), 'utf8');
  let printed = '';
  for (const step of guideSteps(guide))
    if (step.kind === 'commands') printed += await run(step.code);
  return printed;
}

test(
  'the pages for hosts pass, and their scenarios reach every step and row',
  options,
  async () => {
    const { run } = await teamFolder();
    await run(`mkdir rules; cp '${root}/test/examples/node-rules.yml' rules/`);
    const printed = await followGuide('standard-alerts', run);
    expect(printed).toContain('20 of 20 passed');
    expect(printed).not.toMatch(/unproved.*(?:unit-fails|file-system|busy|memory)/);
  },
);

test('the pages for Kubernetes pass, and the receiver can only read', options, async () => {
  const { run } = await teamFolder();
  const printed = await followGuide('kubernetes', run);
  expect(printed).toContain('12 of 12 passed');
  expect(printed).not.toContain('unproved');

  const answers = await run(`npx --no runbook-lab kubernetes -- bash -ec '
    kubectl create namespace monitoring >&2; kubectl apply --filename receiver/receiver.yaml >&2
    for request in "get pods/log" "list events" "get secrets" "delete pods" "patch deployments"; do
      echo "$request: $(kubectl auth can-i $request --all-namespaces --as system:serviceaccount:monitoring:runbook-receiver)"
    done'`);
  expect(answers).toContain(
    'get pods/log: yes\nlist events: yes\nget secrets: no\ndelete pods: no\npatch deployments: no',
  );
});
