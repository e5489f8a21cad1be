// A value without a name or a form is masked for the command that has fetched it, or for the object that it is in.

import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { Masker } from '../../../runner/mask/masker.ts';
import { listPrintedPipelines } from '../../../runner/page/bash/printed.ts';

function maskOutput(code: string, output: string): string {
  const masker = new Masker();
  masker.learnForms(output, code, () => listPrintedPipelines(code));
  return masker.mask(output);
}

test.for([
  "kubectl get secret db -o jsonpath='{.data.password}' | base64 -d; echo",
  "kubectl -n shop get secret/db \\\n  -o go-template='{{.data.url | base64decode}}'",
  'echo "$(kubectl get secret db -o json | jq -r .data.login | base64 -d)"',
  'vault kv get -field=password secret/db',
  'aws secretsmanager get-secret-value --secret-id db --query SecretString --output text',
  'gcloud secrets versions access latest --secret db',
  'kubectl exec db-0 -- printenv DB_PASSWORD',
  'jq -r .db.password settings.json',
  'for db in a b; do vault kv get -field=password "secret/$db"; done',
  'if true; then VAULT_ADDR=$URL timeout 5 vault kv get -field=password secret/db; fi',
  "ssh db-a 'cd /etc && jq -r .password settings.json'",
  'vault kv get -field=password secret/db # not > a file',
])('the output of %j is masked', (code) => {
  expect(maskOutput(code, 'Vq81xkkT0p\n')).toBe('[masked]\n');
});

test.for([
  'kubectl get secret db -o name',
  "kubectl get secret db -o jsonpath='{.data.password}' | sha256sum",
  "kubectl get secret db -o jsonpath='{.data.password}' > saved\nhostname",
  'KEY=$(vault kv get -field=password secret/db)\nhostname',
  'KEY=$(jq -r .password settings.json)\nhostname',
  '# jq -r .password settings.json\nhostname',
  'vault kv get -field=host secret/db',
  'login --password "$(vault kv get -field=password secret/db)"',
  'echo "next: jq -r .password settings.json"; hostname',
  '{\njq -r .password settings.json\n} > saved\nhostname',
  "ssh db-a 'jq -r .password settings.json > saved; hostname'",
])('the output of %j stays', (code) => {
  expect(maskOutput(code, 'db-17a4c\n')).toBe('db-17a4c\n');
});

const createObject = (kind: string, value: string) => ({
  apiVersion: 'v1',
  data: { 'db.url': value },
  kind,
  metadata: { name: 'shop' },
});

test.for([
  ['YAML', (list: object) => stringify(list, { indentSeq: false }).replaceAll('"', '')],
  ['JSON', (list: object) => JSON.stringify(list, null, 4)],
  ['compact JSON', (list: object) => JSON.stringify(list)],
  ['JSON in a string', (list: object) => JSON.stringify({ applied: JSON.stringify(list) })],
] as const)('in %s, the data of a Secret is masked, and that of a ConfigMap stays', ([, print]) => {
  const printList = (value: string) =>
    print({ items: [createObject('ConfigMap', 'db-a'), createObject('Secret', value)] });
  expect(new Masker().mask(printList('c2hvcA=='))).toBe(printList('[masked]'));
});
