import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { certainlyOnlyReads } from '../../../../runner/page/check/changes/certain-reads.ts';
import { cloudTools } from '../../../../runner/page/check/changes/cloud-reads.ts';

test.each([
  'kubectl events --for "pod/$POD" --types Warning | tail -n 8',
  'kubectl -n "$NAMESPACE" describe pod "$POD"',
  'kubectl get pods -o wide | grep cart | head -n 5',
  'oc logs -l app=cart --previous --tail=50',
  'sudo journalctl -u db -n 50 --no-pager',
  'systemctl status db',
  'cat /proc/sys/fs/file-nr /proc/1/limits /sys/block/sda/stat',
  'kubectl get node db-1 -o yaml',
  "kubectl get pods -o jsonpath='{.items[0].metadata.name}'",
  'df -h /var && cat /proc/meminfo',
  'aws --region eu-west-1 rds describe-db-instances --db-instance-identifier "$DB" | jq .',
  'gcloud --project=shop compute instances list --filter status=RUNNING',
  'az aks show -g shop -n main -o table',
  'helm -n shop history cart',
])('`%s` may run unattended', (code) => {
  expect(certainlyOnlyReads(code)).toBe(true);
});

test.each([
  'aws ecr get-login-password',
  'aws ec2 describe-vpn-connections',
  'aws lambda list-functions',
  'aws rds "$VERB" --region eu-west-1',
  'aws --profile s3 ls',
  'aws s3 ls --debug',
  'aws s3 ls --endpoint-url https://other.example',
  'aws ec2 describe-instances --filters file://filters.json',
  'gcloud compute instances list --format json',
  'az aks show --name @name.txt',
  'helm get values cart',
  'helm status cart',
  'kubectl get secret db -o yaml',
  'kubectl get pods,Secrets',
  'kubectl get "$KIND" db -o yaml',
  'kubectl get --raw /api/v1/namespaces',
  'kubectl get pod -o go-template-file=/etc/app.conf',
  'kubectl get pods --watch',
  'kubectl logs -f cart-0',
  'kubectl -n get delete pod cart-0',
  'kubectl get pod "$(kubectl delete pod cart-0)"',
  'kubectl get pods > pods.txt',
  'kubectl get pods | xargs kubectl delete',
  'kubectl get pods | sort -o pods.txt',
  'kubectl get pods | grep -r x',
  'kubectl get pods -o json | jq env',
  'cat /etc/app.conf',
  'cat /var/log/../../etc/app.conf',
  'cat /proc/1/environ',
  'cat /proc/1/env*',
  'cat /proc/1/cmdline',
  'cat /proc/1/root/etc/app.conf',
  'sudo head /proc/self/cwd/app.conf',
  'cat /proc/kmsg',
  'grep x /proc/kcore',
  'cat /sys/kernel/tracing/trace_pipe',
  'cat /var/log/.*/.*/etc/app.conf',
  'oc get oauthclients',
  'oc get route shop -o yaml',
  'kubectl get ConfigMap app -ojson',
  'kubectl get nodes,cm --output=yaml',
  'kubectl get node/a pod/b -o yaml',
  'kubectl get pod a -o "$FORMAT"',
  "kubectl get cm app -o jsonpath='{.data}'",
  'kubectl describe configmap app',
  'grep x "$FILE"',
  'tail -f /var/log/syslog',
  'journalctl --vacuum-time=1s',
  'systemctl status db; systemctl restart db',
  'ip route flush all',
  'PATH=/tmp ls',
  'while ls; do ls; done',
  'ssh db-1 ls',
])('`%s` is in doubt', (code) => {
  expect(certainlyOnlyReads(code)).toBe(false);
});

test('the reference lists exactly the subcommands of cloud tools that count as reads', () => {
  const path = join(import.meta.dirname, '../../../../content/reference/import-rules.md');
  for (const [name, { subcommands }] of cloudTools) {
    const list = subcommands.map((each) => `\`${each}\``).join(', ');
    expect(readFileSync(path, 'utf8')).toContain(`| \`${name}\` | ${list} |`);
  }
});
