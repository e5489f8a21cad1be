// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash
import { describe, expect, test } from 'vitest';
import { classOf } from '../../../../runner/model/step-class.ts';
import { withRecognisedChanges } from '../../../../runner/page/check/changes/recognise.ts';
import { codesOf, pageOf, parsePage, rows } from './pages.ts';

/** The class of the last of these steps. */
function classOfLast(codes: readonly string[], info = 'bash'): string {
  const { sections } = withRecognisedChanges(parsePage(pageOf(codes.map((code) => [info, code]))));
  const last = sections.flatMap(({ steps }) => steps).at(-1);
  return last === undefined ? 'no step' : classOf(last);
}

const changes = rows(String.raw`
rm -rf spool
mv a b
cp a /etc/a
chmod -x /usr/bin/a
sed -i.bak s/a/b/ a.conf
echo a | sudo tee -a /etc/hosts
echo a >> /etc/hosts
{ echo a; } > "$CONFIG"
cd /etc && echo a > hosts
truncate -s 0 /var/log/a
dd if=/dev/zero of=/swap
find /var/log -mtime +7 -delete
rsync -a --delete a/ db1:b/
tar xzf a.tgz -C /opt
sudo systemctl --no-block restart nginx
service nginx reload
kill -HUP "$PID"
pkill nginx
reboot
mount -o remount,rw /
DEBIAN_FRONTEND=noninteractive apt-get -y install jq
usermod -aG a b
iptables -A INPUT -j DROP
ip -4 route add default via 192.0.2.1
sysctl -w vm.swappiness=1
kubectl -n shop scale deploy/a --replicas 0
kubectl --request-timeout 5s drain a
oc rollout restart deploy/a
helm upgrade a b
docker rm -f a
docker compose -f a.yml down
terraform -chdir=a apply -auto-approve
ansible-playbook site.yml
ansible all -m shell -a 'rm /a'
git -C a push
aws --region a ec2 stop-instances
aws s3 cp a s3://b/
gcloud compute instances stop a
az vm restart -n a
psql -c 'DELETE FROM a'
psql -Atc "select 1; update a set b = 1"
psql -c 'select pg_terminate_backend(1)'
mysql <<SQL⏎-- why⏎INSERT INTO a VALUES (1);⏎SQL
echo 'ALTER TABLE a ADD b int' | sudo -u postgres psql
redis-cli -h a DEL b
etcdctl --endpoints a member remove 1
consul kv put a b
vault kv put a b=c
nodetool -h a drain
kafka-configs.sh --alter
curl -fsSXPOST http://a/
curl --request DELETE http://a/
curl --json '{}' http://a/
wget --post-data a http://a/
any-tool api PUT /v1/a
ssh -p 22 db1 sudo systemctl stop a
ssh db1 'echo a > b'
ssh db1 <<'END'⏎rm a⏎END
ssh db1 bash -s <<END⏎rm a⏎END
ssh a "ssh b 'sudo sh -c \"rm /c\"'"
su - postgres -c 'pg_ctl promote'
env A=b timeout 5 nohup rm a
ls | xargs -n 1 rm
ls | xargs -I {} sh -c 'mv {} old'
bash -euo pipefail -c 'rm a'
eval "rm a"
find /a -exec chmod 600 {} +
kubectl exec -n a b -c c -- rm /d
docker exec -u root a sh -c 'rm /b'
docker compose exec -T db psql -c 'delete from a'
echo 'rm a' | sh
cat <<END | sudo bash⏎rm a⏎END
echo "$(rm -v a)"
[[ -n $(rm -v a) ]]
cat <<END⏎$(rm -v a)⏎END
trap 'rm /a' EXIT
$SUDO rm a
/etc/init.d/nginx restart
find . -name a | xargs sudo gzip
echo a | sudo tee b
env -S 'rm a'
retry 3 kubectl apply -f a
A=($(rm -v b))
curl -fsS http://a/ | sudo bash
sh -c "$(cat <<END⏎rm a⏎END⏎)"
mysql shop < dump.sql
psql -f migrate.sql
git branch -D a
"$KUBECTL" apply -f a
python3 -c 'import os; os.remove("a")'
D=$(mktemp -d); rm -r "$D/../a"
D=$(mktemp -d); D=/srv; rm -r "$D"
D=$(mktemp -d); mv /etc/a "$D"
`);

const destructions = rows(`
kubectl delete namespace shop
ssh a kubectl delete pod b
helm uninstall a
tofu destroy
terraform apply -destroy
kill -s KILL 1
sudo mkfs.ext4 /dev/sdb
dd if=a of=/dev/sdb
psql <<< 'drop table a'
mysql -e'TRUNCATE a'
redis-cli flushall
docker volume rm a
aws ec2 terminate-instances
kafka-topics.sh --delete --topic a
rm a; kubectl delete pod b
`);

const harmless = rows(`
ls -l /etc 2>/dev/null >&2
echo 'rm -rf /' > notes
echo a > /tmp/a
grep -r 'kubectl delete' .
sed -n s/i/b/p /etc/a
find /var -name a -exec ls {} +
rsync -avn a/ b:c/
tar tzf a.tgz
command -v rm
echo kubectl delete pod a
psql -f report.sql
cat a | gzip | wc -c
mount
kill -0 "$PID"
server & PID=$!; kill -9 "$PID"
systemctl status restart
apt-get -s upgrade
iptables -L -n
ip route show
kubectl delete pod a --dry-run=server
kubectl auth can-i delete pods
kubectl -n delete get pods
kubectl rollout status deploy/a
kubectl exec a -- ls --delete
docker ps -a
docker compose logs run
terraform plan -destroy
ansible-playbook --check site.yml
git log
aws s3 cp s3://a/b -
gcloud compute instances list
psql -c "select 'drop table a', truncate(1.5) from updates"
psql -c 'explain delete from a'
redis-cli -h a get set
curl -G -d a=b http://a/
curl -o /dev/null http://a/
any-tool api GET /v1/a
ssh db1 df -h
clean() { rm -r /a; }
D=$(mktemp -d); cp /etc/a "$D/a"; sed -i s/a/b/ "$D/a"; echo a > "$D/b"; rm -rf "$D"
cd "$(mktemp -d)" && touch a && rm a
`);

describe('a step without `risk`', () => {
  test.each(changes)('is mutating with: %s', (code) => {
    expect(classOfLast([code])).toBe('mutating');
  });

  test.each(destructions)('is destructive with: %s', (code) => {
    expect(classOfLast([code])).toBe('destructive');
  });

  test.each(harmless)('stays unclassed with: %s', (code) => {
    expect(classOfLast([code])).toBe('unclassed');
  });

  test.each([
    ['clean() { rm -r /a; }', 'clean', 'mutating'],
    ['k() { kubectl -n a "$@"; }', 'k delete pod b', 'destructive'],
    ['k() { kubectl -n a "$@"; }', 'k get pod b', 'unclassed'],
    ['on() { host=$1; shift; ssh "$host" "$@"; }', 'on a reboot', 'mutating'],
    ["alias k='kubectl -n a'", 'k drain b', 'mutating'],
    ['K="kubectl -n a"', '$K drain b', 'mutating'],
    ['K=(kubectl -n a)', '"${K[@]}" drain b', 'mutating'],
    ["SQL='drop table a'", 'psql -c "$SQL"', 'destructive'],
    ['export D=$(mktemp -d)', 'rm -r "${D:?}"', 'unclassed'],
    ['a() { a; a; b; }; b() { a; b; }', 'a', 'unclassed'],
  ])('below `%s`, `%s` is %s', (above, code, expected) => {
    expect(classOfLast([above, code])).toBe(expected);
  });

  test.each([
    ['python run', 'import shutil\nshutil.rmtree("/a")', 'mutating'],
    ['python run', 'subprocess.run(["kubectl", "delete", "pod", "a"])', 'destructive'],
    ['python run', 'cursor.execute("DELETE FROM a")', 'mutating'],
    ['python run', '# os.remove("a")\nprint(open("/etc/a").read())', 'unclassed'],
    ['js run', 'await fetch(url, { method: "POST" })', 'mutating'],
    ['js run', 'execSync("systemctl restart a")', 'mutating'],
    ['js run', 'console.log(await fetch(url))', 'unclassed'],
  ])('in `%s`, %j is %s', (info, code, expected) => {
    expect(classOfLast([code], info)).toBe(expected);
  });
});

test('a change behind a wrapper is named by its own program', () => {
  const page = parsePage(pageOf([['bash', 'sudo kubectl delete pod a']]));
  expect(withRecognisedChanges(page).sections[0]?.steps[0]?.recognised).toEqual({
    risk: 'destructive',
    command: 'kubectl delete',
  });
});

describe('check', () => {
  const about = /risk|unclassed|repeated|read-only/;

  test.each([
    ['bash', 'rm a', ['check/unclassed-change']],
    ['bash', 'kubectl delete pod a', ['check/understated-risk']],
    ['bash risk=mutating', 'rm -rf a', []],
    ['bash risk=mutating', 'ssh a wipefs -a /dev/b', ['check/understated-risk']],
    ['bash risk=read-only', 'rm -rf /srv', ['check/read-only-change']],
    ['bash risk=read-only', 'ssh a sudo truncate -s 0 /var/log/a', ['check/read-only-change']],
    ['bash risk=read-only', 'find /srv -mtime +1 -delete', ['check/read-only-change']],
    ['bash risk=read-only', ': > /etc/hosts', ['check/read-only-change']],
    ['bash risk=read-only', 'systemctl stop db', ['check/read-only-change']],
    ['bash risk=read-only', 'curl -X DELETE http://a/b', ['check/read-only-change']],
    ['python run risk=read-only', 'shutil.rmtree("/srv")', ['check/read-only-change']],
    ['bash risk=read-only', 'curl -d "{}" http://a/graphql', []],
    ['bash risk=read-only', 'df > "$REPORT"', []],
    ['bash risk=read-only', 'cd "$NOTES" && df | tee disks > all', []],
    ['bash risk=read-only', 'echo a | ssh b sudo tee /etc/hosts', ['check/read-only-change']],
    ['bash risk=read-only', 'T=$(mktemp) && rm "$T"', []],
    ['bash within=5s', 'rm a', ['check/repeated-change', 'check/unclassed-change']],
    ['bash stays=5s', 'rm a', ['check/repeated-change', 'check/unclassed-change']],
    ['bash risk=unknown', 'ls', ['check/unknown-risk']],
  ])('on `%s` with `%s` says %j', (info, code, expected) => {
    expect(codesOf(pageOf([[info, code]]), about)).toEqual(expected);
  });
});
