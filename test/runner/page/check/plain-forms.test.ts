// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash
// Forms that go wrong in a reader's terminal, or that the runner cannot stop in time, and their harmless relatives.
import { describe, expect, test } from 'vitest';
import { codesOf, pageOf, rows } from './pages.ts';

const forms = {
  'check/cut-off-change': {
    reported: `
      terraform apply -auto-approve | head -n 2
      ssh db1 sudo apt-get install -y nginx | tee log | grep -qw installed
      kubectl delete pods --all | sed 3q
      FIRST=$(helm upgrade shop ./chart | awk '{ print; exit }')`,
    accepted: `
      terraform apply -auto-approve | tail -n 2
      terraform apply -auto-approve | head -n -1
      terraform apply -auto-approve | grep -w complete
      echo "$(terraform apply -auto-approve)" | head -n 2
      curl -fsS -X POST http://shop/flush | grep -q ok
      kubectl get pods -o name | head -n 1 | xargs kubectl delete`,
  },
  'check/ambiguous-no': {
    reported: `
      if kubectl exec db -- test -e primary; then echo primary; else wipe; fi
      if ! kubectl -n shop exec db -- is-primary; then wipe; fi
      kubectl exec db -- test -e primary || wipe
      kubectl exec db -- grep -q a file && echo found || wipe
      ! kubectl exec db -- test -e primary && wipe
      kubectl exec db -- test -e primary && exit 0⏎wipe
      while kubectl exec db -- pgrep backup; do sleep 1; done && wipe`,
    accepted: `
      if kubectl exec db -- test -e stale; then wipe; fi
      kubectl exec db -- test -e stale && wipe
      kubectl exec db -- test -e stale || exit 1⏎wipe
      kubectl exec db -- migrate || roll-back
      if ! kubectl exec db -- migrate; then kubectl logs db; exit 1; fi
      until kubectl exec db -- pg_isready; do sleep 1; done && migrate
      kubectl exec db -- cat role | grep -q primary || wipe`,
  },
  'check/emptied-file': {
    reported: `
      sed s/a/b/ template | tee app.conf
      render | sudo tee /etc/pgbouncer/userlist.txt
      render | ssh db1 sudo tee /etc/app.conf`,
    accepted: `
      echo 8 | sudo tee /etc/workers
      cat <<END | sudo tee /etc/app.conf⏎workers 8⏎END
      render | sudo tee -a /etc/app.conf
      deploy | tee deploy.log
      render | tee /tmp/app.conf /dev/stderr
      ls; tee app.conf <<<"$TEXT"`,
  },
  'check/consumed-list': {
    reported: `
      while read -r host; do ssh "$host" reboot; done < hosts
      while read -r TARGET; do ssh $TARGET reboot; done < hosts
      while read -r host; do ssh $SSH_OPTS "$host" reboot; done < hosts
      list | while IFS=, read -r host _; do for unit in a b; do timeout 9 ssh $host start $unit; done; done`,
    accepted: `
      while read -r host; do ssh -n "$host" reboot; done < hosts
      while read -r host; do ssh "$host" reboot < /dev/null; done < hosts
      while read -r -u 3 host; do ssh "$host" reboot; done 3< hosts
      while read -r host; do echo a | ssh "$host" load; done < hosts
      for host in a b; do ssh "$host" reboot; done`,
  },
  'check/hidden-redis-error': {
    reported: `
      redis-cli SAVE && restart
      ssh cache redis-cli -n 2 FLUSHDB`,
    accepted: `
      redis-cli -e SAVE && restart
      redis-cli --cluster fix cache:6379`,
  },
  'check/history-expansion': {
    reported: `
      echo "ready!now"
      sed "/a/!d" file
      echo "stop!$NAME"`,
    accepted: `
      echo 'ready!now' "Done!" "a ! b" "a != b" "a\\!b"
      echo "$!" "\${!name}" "[!0-9]"
      cat <<END⏎"ready!now"⏎END`,
  },
};

describe.each(Object.entries(forms))('%s', (code, { reported, accepted }) => {
  const isReported = (command: string) =>
    codesOf(pageOf([['bash risk=mutating', command.trim()]]), /^check/).includes(code);

  test('names each form', () => {
    expect(rows(reported).filter((command) => !isReported(command))).toEqual([]);
  });

  test('leaves the plain forms alone', () => {
    expect(rows(accepted).filter(isReported)).toEqual([]);
  });
});
