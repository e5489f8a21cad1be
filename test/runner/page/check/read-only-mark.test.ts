// What `check` refuses in a step with `risk=read-only`, which runs unattended.
import { expect, test } from 'vitest';
import { codesOf, pageOf, rows } from './pages.ts';

const refusal = /^check\/read-only-/;
const check = (language: string, code: string) =>
  codesOf(pageOf([[`${language} risk=read-only`, code]]), refusal);

test.for(
  rows(`
velero backup delete nightly
shopctl --region eu --force destroy cart
shopctl --output list purge cart
sudo ssh db1 'queuectl purge_queue orders'
kubectl exec db-0 -- dbctl terminate 17
bash tools/users.sh delete-user anna
vault namespace delete shop
az account management-group delete --name shop
az storage account delete --name shopdata --yes
az webapp config appsettings delete --name shop
az webapp config set --name shop
gcloud run services delete account --quiet
gcloud compute instances stop list
kubectl debug node/a --image busybox
oc debug node/a
kubectl -n shop cp app.conf web-0:/etc/app.conf
oc adm policy add-role-to-user admin anna
aws ec2 terminate-instances --instance-ids help
sgdisk -d 1 /dev/example
sgdisk -p -l table.bak /dev/example
parted -s /dev/example rm 1 print
xfs_repair -d /dev/example
terragrunt run --all destroy
terragrunt run --all -- apply -auto-approve
aws s3 --profile prod rm s3://example --recursive
aws s3 --profile prod cp a s3://example
aws ec2 --region eu-west-1 stop-instances --instance-ids i-1
pdsh -w web1,web2 -f 2 'systemctl stop db'
clush --fanout 2 -u 5 -w web1 'systemctl stop db'
psql -c 'SELECT "pg_terminate_backend"(1)'
`),
)('`%s` is refused once', (code) => {
  expect(check('bash', code)).toHaveLength(1);
});

test.for(
  rows(`
kubectl auth can-i delete pods
kubectl -n purge logs delete-old-carts
kubectl wait --for delete pod/a
terraform plan -destroy
kubectl cp web-0:/var/log/app.log app.log
oc adm policy who-can delete pods
aws ec2 terminate-instances help
gcloud help compute instances delete
pulumi destroy --preview-only
ausearch -k delete
stern purge
vault policy read delete
velero backup delete --help
velero backup delete -h
velero backup delete nightly --dry-run
auditctl2 --json list --verb delete
systemctl status purge-cache
sudo grep -c delete /var/log/audit.log
journalctl -u purge
command -v rm
apt-get -s remove jq
gcloud config set project shop
gcloud compute instances describe delete
gcloud deploy releases list
vault operator init -status
vault operator rekey -status
sgdisk -i 1 /dev/example
sgdisk --print /dev/example
parted -s /dev/example unit s print
xfs_repair -n /dev/example
snap refresh --list
terragrunt run --all plan
`),
)('`%s` is accepted', (code) => {
  expect(check('bash', code)).toEqual([]);
});

test('a comment with a reason accepts a subcommand', () => {
  const comment = '<!-- runbook ignore check/read-only-destruction: it only prints a plan -->';
  const page = pageOf([comment, ['bash risk=read-only', 'shopctl purge cart']]);
  expect(codesOf(page, /read-only-|silence/)).toEqual([]);
});

test('a comment without a reason silences nothing', () => {
  const comment = '<!-- runbook ignore check/read-only-destruction -->';
  const page = pageOf([comment, ['bash risk=read-only', 'kubectl delete pod a']]);
  expect(codesOf(page, /read-only-|silence/)).toEqual([
    'check/needless-silence',
    'check/read-only-destruction',
  ]);
});

test.for([
  'SELECT public.pg_stat_statements_reset();',
  "SELECT * FROM dblink('dbname=a', 'DELETE FROM t RETURNING id', true) AS gone (id int);",
  "SELECT * FROM ext.dblink('dbname=a', 'DEL' || 'ETE FROM t') AS gone (id int);",
  "COPY t TO '/srv/copy';",
  '\\echo `touch a`',
  'SELECT 1 \\g | cat',
  'LOCK TABLE t;',
])('the SQL %j is refused', (code) => {
  expect(check('sql', code)).toEqual(['check/read-only-change']);
});

test.for([
  "SELECT * FROM dblink('dbname=a', 'SELECT id FROM t') AS found (id int);",
  'COPY t TO STDOUT;',
  "\\echo 'a | b'",
  'LOCK TABLE t IN ACCESS SHARE MODE;',
])('the SQL %j is accepted', (code) => {
  expect(check('sql', code)).toEqual([]);
});
