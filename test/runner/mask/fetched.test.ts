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
  'vault kv get -field=conn secret/db',
  'terraform output -raw db_password',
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
  'terraform output -raw cluster_name',
  'login --password "$(vault kv get -field=password secret/db)"',
  'echo "next: jq -r .password settings.json"; hostname',
  '{\njq -r .password settings.json\n} > saved\nhostname',
  "ssh db-a 'jq -r .password settings.json > saved; hostname'",
])('the output of %j stays', (code) => {
  expect(maskOutput(code, 'db-17a4c\n')).toBe('db-17a4c\n');
});

const fetch = "kubectl get secret db -o jsonpath='{.data.conn}' | base64 -d";

test.for([
  [`echo "login with admin / $(${fetch})"; hostname`, 'login with admin / §\ndb-17a4c'],
  [`for db in a b; do V=$(${fetch}); echo "$db has $V (new)"; done`, 'a has § (new)'],
  [`printf 'on %s: <%s>\\n' "$HOST" "$(${fetch})"`, 'on db-17a4c: <§>'],
  [`f() { local v; v=$(${fetch}); w="at $v"; echo using "$w"; }; f`, 'using at §'],
  ["kubectl get secret db -o json | jq '.data | map_values(@base64d)'", '{\n  "conn": "§"\n}'],
  ["kubectl get secret db -o jsonpath='{.data}'", '{"conn":"§","host":"db-17a4c"}'],
  ["kubectl get secret db -o go-template='{{range $k,$v := .data}}…{{end}}'", 'conn: §'],
  [
    'vault kv get kv/db',
    'created_time    2027-01-08T10:00:00Z\n\nKey    Value\n---    -----\nconn   §',
  ],
  ['cat applied', '{"kind":"Secret","metadata":{"name":"db"},"stringData":{"conn":"§"}}'],
  ['cat news', 'The password for user admin is §'],
  ['kubectl describe secret db', 'password:  16 bytes\nSecret: rook-ceph-mon'],
] as const)('of what %j prints, only the secret is masked', ([code, output]) => {
  const masked = maskOutput(code, output.replaceAll('§', 'Vq81xkkT0p'));
  expect(masked.replaceAll(/\[(?:masked|secret)\]/g, '§')).toBe(output);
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
