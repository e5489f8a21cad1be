// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash
// Forms that go wrong in a reader's terminal, or that the runner cannot stop in time, and their harmless relatives.
import { describe, expect, test } from 'vitest';
import { allSteps } from '../../../../runner/model/outline.ts';
import { withRecognisedChanges } from '../../../../runner/page/check/changes/recognise.ts';
import { codesOf, pageOf, parsePage, rows } from './pages.ts';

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
  'check/doubtful-no': {
    reported: `
      if ! sudo test -f /data/PG_VERSION; then initdb; fi
      ssh db1 'sudo -u app grep -q a file' || wipe
      timeout 5 ssh db1 is-primary || promote
      if timeout 5 is-primary; then echo primary; else promote; fi`,
    accepted: `
      if sudo test -f stale; then wipe; fi
      sudo test -f stale || exit 1⏎wipe
      sudo migrate || roll-back
      timeout 5 migrate || { echo failed; exit 1; }
      timeout 5 ssh db1 test -e primary || promote
      timeout 5 pg_isready || restart
      HAS=$(sudo sh -c 'test -f a && echo yes || echo no') && if [ "$HAS" = no ]; then initdb; fi`,
  },
  'check/unstoppable-change': {
    reported: `
      { dump a; dump b; } | sudo tee /etc/app.conf
      (cat head; render) | crontab -
      for db in a b; do dump $db; done | gzip > all.gz
      both() { dump a; dump b; }; both | load
      one() { dump a; }; { cat head; one; } | load
      load <(dump a; dump b)
      { echo "$(cat key)"; render; } | load`,
    accepted: `
      (crontab -l | grep -v old; echo new) | crontab -
      { echo head; render; sed s/a/b/ tail; kubectl get cm; } | sudo tee /etc/app.conf
      { dump a && dump b; } | load
      { dump a || exit; dump b; } | load
      one() { dump a; echo end; }; one | load
      { stop; start; } 2>&1 | sudo tee -a /var/log/deploy.log
      { stop; start; } | sed 's/^/> /' | logger
      { stop; list; } | while read -r host; do start "$host"; done
      LIST=$(for db in a b; do size $db; done | paste -sd ,)
      diff <(dump a; dump b) old`,
  },
  'check/hidden-failure': {
    reported: `
      ssh db1 'set -e; backup && echo saved; wipe'
      ssh db1 bash -e <<'END'⏎backup && echo saved⏎wipe⏎END
      ssh db1 'set -e; install-key "$(cat key)"'
      ssh db1 'export KEY=$(cat key) && restart'`,
    accepted: `
      ssh db1 'set -e; backup; echo saved; wipe'
      ssh db1 'set -e; backup && wipe'
      ssh db1 'set -e; grep -q a file && echo found; wipe'
      ssh db1 'set -e; for try in 1 2; do connect && break; sleep 1; done'
      ssh db1 'set -e; KEY=$(cat key); install-key "$KEY"'
      ssh db1 "install-key $(cat key)"
      on() { ssh db1 "load $(cat)"; }; on < file
      ssh db1 'cp a "a.$(hostname).$(date +%s)"'`,
  },
  'check/printed-failure': {
    reported: `
      backup; rc=$?; echo "ended with $rc"; wipe
      backup | tee log; echo "rc=\${PIPESTATUS[0]}"; wipe
      backup | tee log⏎codes=("\${PIPESTATUS[@]}")⏎printf '%s' "\${codes[0]}"
      save() { backup; local rc=$?; echo $rc; }; save; wipe`,
    accepted: `
      backup; rc=$?; echo "ended with $rc"; [ $rc = 0 ] && wipe
      backup; rc=$?; clean; exit $rc
      backup; rc=$?; ((rc == 0)) && wipe
      backup; rc=$?; echo $rc > result
      backup | tee log; [ "\${PIPESTATUS[0]}" = 0 ] && wipe
      set +e; backup; rc=$?; echo $rc; set -e; wipe`,
  },
  'check/exhausted-loop': {
    reported: `
      for try in 1 2; do curl -fsS shop && break; sleep 1; done; wipe
      for try in 1 2; do connect && break; sleep 1; done && wipe
      for try in 1 2; do if ssh db1 true; then break; fi; done⏎wipe`,
    accepted: `
      for try in 1 2; do connect && break; done
      for try in 1 2; do connect && break; done; echo done
      for try in 1 2; do curl -fsS shop && break; done; curl -fsS shop && wipe
      for try in 1 2; do connect && break; [ $try = 2 ] && exit 1; done; wipe
      for host in a b; do is-primary $host && break; done; restart $host
      until connect; do sleep 1; done; wipe`,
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

test('an exit code is handled if a later step tests it', () => {
  const save = ['bash risk=mutating', 'backup; RC=$?; echo "$RC"; clean'];
  const page = pageOf([save, ['bash risk=read-only', 'test "$RC" = 0']]);
  expect(codesOf(page, /printed-failure/)).toEqual([]);
});

test.for([
  ['wipe "/srv/$DIR"; DIR=a', ['DIR']],
  ['ls | while read -r each; do DIR=$each; done; wipe "/srv/$DIR"', ['DIR']],
  ['DIR=a wipe "/srv/$DIR"', ['DIR']],
  ['ROOT=a DIR=$ROOT/b wipe', undefined],
  ['shopt -s lastpipe; ls | read -r DIR; wipe "/srv/$DIR"', undefined],
  ['clean() { wipe "/srv/$DIR"; }; DIR=a; clean', undefined],
] as const)('`%s` runs only if the shell has %j', ([code, names]) => {
  const [step] = allSteps(withRecognisedChanges(parsePage(pageOf([['bash risk=mutating', code]]))));
  expect(step?.outerNames).toEqual(names);
});
