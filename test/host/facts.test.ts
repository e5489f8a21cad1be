// Which files and sockets the shell functions take for the service's own, on a scratch folder.
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { recorderScript } from '../../host/shell/scripts.precomputed.ts';
import { needs } from '../support/needs.ts';

/** `put PATH LINE` writes a file. The lines of the output come without the scratch folder. */
async function runInFolder(script: string): Promise<readonly string[]> {
  const input = `${recorderScript}
STORE=$(mktemp -d) && cd "$STORE" || exit; trap 'rm -r "$STORE"' EXIT
UNIT=made-up CONFIG= DATA= IGNORE= shown=SubState=running
put() { mkdir -p "$(dirname "$1")"; printf '%b\\n' "$2" >"$1"; }
{\n${script}\n} 2>/dev/null | sed "s,$STORE/,,g"`;
  return (await execa('sh', { input })).stdout.split('\n').filter(Boolean);
}

const printSettings = `print_roles '' | sed -n "s/^config$tab//p"`;

describe("the service's own settings", needs('Linux', process.platform === 'linux'), () => {
  test('are all text files below a --config folder, but no copies, keys or binary files', async () => {
    const script = `for name in sites/default sites/a/b/shop.example.org web.conf web.conf.2024 sites/default~ cluster-secret; do put web/$name 'a 1'; done
put web/identity '-----BEGIN PRIVATE KEY-----'; put web/cache 'a\\0000b'
CONFIG=$STORE/web; ${printSettings}`;
    expect(await runInFolder(script)).toEqual([
      'web/sites/a/b/shop.example.org',
      'web/sites/default',
      'web/web.conf',
    ]);
  });

  test('include a deleted file to which the record gave no role', async () => {
    const script = `mkdir web; put records/1-start/facts "file\\t$STORE/web/default\\tf\\t644\\troot\\troot\\t1\\tsum\\t4"
CONFIG=$STORE/web; ${printSettings}`;
    expect(await runInFolder(script)).toEqual(['web/default']);
  });

  test('include what they include, and what the server writes into its data folder', async () => {
    const script = `put db/main.conf "include_dir = 'conf.d'\\n# include unused\\ndata_directory = '$STORE/data'"
put db/conf.d/a.conf "  include $STORE/sites/*;"; put sites/shop 'a 1'; put db/unused 'a 1'
put data/postgresql.auto.conf 'a = 1'; put data/state.json '{}'
CONFIG=$STORE/db/main.conf; ${printSettings}`;
    expect(await runInFolder(script)).toEqual([
      'data/postgresql.auto.conf',
      'db/conf.d/a.conf',
      'db/main.conf',
      'sites/shop',
    ]);
  });

  test('include what the command line names, also after the process has gone', async () => {
    const script = `put db.conf 'a = 1'; mkfifo started finish
sh -c 'echo >started; read -r _ <finish' sh -c "config_file=$STORE/db.conf" &
read -r _ <started; shown="MainPID=$!"; mkdir -p records/1-start; roles=$(print_roles ''); echo >finish
print_lines "$roles" | tee records/1-start/facts | grep ^config
shown=MainPID=0; ${printSettings}`;
    expect(await runInFolder(script)).toEqual(['config\tdb.conf', 'db.conf']);
  });

  test.each([
    ['nginx', '', ['etc/nginx']],
    ['nginx@blue', '', ['etc/nginx']],
    ['postgresql@15-main', '', ['etc/postgresql/15/main']],
    ['nginx', '$STORE/etc/nginx/nginx.conf', []],
    ['redis', '', []],
  ])('of the unit %s with --config %j are in %j', async (unit, config, folders) => {
    const script = `mkdir -p etc/nginx etc/postgresql/15/main etc/postgresql/15/other
UNIT=${unit} CONFIG=${config}; find_own_folder "$STORE/etc"`;
    expect(await runInFolder(script)).toEqual(folders);
  });
});

describe('the facts of a host', needs('Linux', process.platform === 'linux'), () => {
  test.each([
    ['/system.slice/web.service', 'port'],
    ['', 'listener'],
  ])("with the control group %j, a child's socket is a %s", async (group, kind) => {
    const script = `systemctl() { case $* in *ControlGroup*) echo '${group}' ;; *) echo 7 ;; esac; }
find() { print_lines 7 8; }
ss() { for pid in 8 88; do echo "tcp LISTEN 0 1 *:$pid *:* users:((\\"web\\",pid=$pid,fd=3))"; done; }
print_process | grep tcp`;
    expect((await runInFolder(script)).toSorted()).toEqual(
      [`${kind}\ttcp *:8 web`, 'listener\ttcp *:88 web'].toSorted(),
    );
  });

  test('keep the text of units, scripts and public *.conf that are named after secrets', async () => {
    const script = `add() { put "$1" "$3"; print_lines "config$tab$STORE/$1"; printf 'file\\t%s\\tf\\t%s\\troot\\troot\\t1\\tsum\\t4\\n' "$STORE/$1" "$2"; }
{ add secret-agent.conf 644 a; add systemd/token.service 644 a; add rotate-keys 755 '#!/bin/sh'
  add secret.conf 640 a; add api_keys.json 644 a; add token 755 a; } | print_texts | cut -f 2`;
    expect(await runInFolder(script)).toEqual([
      'secret-agent.conf',
      'systemd/token.service',
      'rotate-keys',
    ]);
  });
});
