import { expect, test } from 'vitest';
import { composeCommand } from '../../../runner/incident/log/command.ts';
import { findMissingProgram, readPaste } from '../../../runner/incident/log/pasted-output.ts';

const command = 'ssh "$NODE" restart && echo restarted';

function read(pasted: string, code: string) {
  const values = { NODE: 'db-a' };
  const offer = { values, needs: [], command: composeCommand(code, [{ name: 'NODE' }], values) };
  return readPaste(pasted, [{ code, language: 'shell' }], offer);
}

test.each([
  'denied',
  '\x1b[31mdenied\x1b[0m\r\n',
  `${command}\ndenied`,
  `ops@desk:~$ NODE=db-a\n${command}\ndenied\nops@desk:~$ `,
  `❯ NODE=db-a\n❯ ${command.replace('restart ', 'res\ntart ')}\ndenied\n❯ `,
  `~/work on main\n➜  ~ ${command}\ndenied`,
  `~/work on main\n❯ ${command}\ndenied\n~/work on main\n❯ `,
  'ops@desk:~$ ssh db-a restart && echo restarted\ndenied\nops@desk:~$ ',
  `[09:59:58] desk $ ${command}\ndenied\n[10:00:03] desk $ `,
  'denied\n[root@desk ~]# ',
])('%j has the output `denied`', (pasted) => {
  expect(read(pasted, command).output).toBe('denied');
});

test.each([
  ['~ on main\n❯ ', '\n~ on main took 2s\n❯ '],
  ['earlier\n\nwork 09:59\n❯ ', '\nwork 10:00 took 2s\n❯ '],
  ['❯ ', '\n~ on main took 2s\n❯ '],
  ['┌──(ops㉿op)-[~]\n└─$ ', '\n┌──(ops㉿op)-[~]\n└─$ '],
  ['ops@desk MINGW64 ~\n$ ', '\nops@desk MINGW64 ~\n$ '],
  ['~ on main\n❯ export NODE=db-a\n\n~ on main\n❯ ', '\n~ on main took 2s\n❯ '],
])('no line of the prompts %j and %j is output', (above, below) => {
  for (const output of ['', 'denied\n'])
    expect(read(`${above}${command}\n${output}${below}`, command)).toMatchObject({
      output: output.trim(),
      otherCommand: undefined,
      runs: 1,
    });
});

test.each(['ok all', 'ok  nodes\nok all', '~/data'])(
  'earlier output above a prompt of one line does not shorten %j',
  (output) => expect(read(`ok all\n❯ ${command}\n${output}\n❯ `, command).output).toBe(output),
);

test.each(['  indented\n\n55%', 'restarted', ''])('the output %j stays whole', (pasted) => {
  expect(read(pasted, command).output).toBe(pasted);
});

test.each([
  'ops@desk ~ %',
  'desk%',
  '❯',
  '~/work ❯',
  '➜  work git:(main)',
  'bash-5.2$',
  '(venv) ops@desk:~$',
])('the prompt %j after the output is left out', (prompt) =>
  expect(read(`active\n${prompt} `, 'systemctl is-active db').output).toBe('active'),
);

test.each(['97%', '/dev/sda 97 %', 'ops@desk uses 97%'])('%j is no prompt', (line) => {
  expect(read(line, 'df').output).toBe(line);
});

test.each([
  ['bash: ssh: command not found', 'ssh'],
  ['-bash: ssh: command not found', 'ssh'],
  ['ssh: command not found', 'ssh'],
  ['zsh: command not found: ssh', 'ssh'],
  ['sh: 1: ssh: not found', 'ssh'],
  // The other host lacks this one.
  ['bash: restart: command not found', undefined],
  ['restarted', undefined],
])('in `%s`, the missing program is %s', (output, program) => {
  expect(findMissingProgram(output, command)).toBe(program);
});

test.each([
  ['for n in a b; do\n  check "$n"\ndone', 'done'],
  ['for n in a b; do\n  check "$n"\ndone', '50% done\n100% done'],
  ['tee app.conf <<END\nlisten_address = 0.0.0.0\nEND', 'listen_address = 0.0.0.0'],
  ['cat app.conf', '# The port\n> quoted\n$ 5\nkey=> value\nport = 5'],
  ['ssh db-a true', 'ops@db-a: Permission denied # of tries: 3'],
])('of %j, the output %j is not taken for a prompt or a command', (code, output) => {
  expect(read(output, code)).toMatchObject({ output, otherCommand: undefined });
  const whole = `# ${code.replaceAll('\n', '\n> ')}\n${output}\n# `;
  expect(read(whole, code)).toMatchObject({ output, otherCommand: undefined, runs: 1 });
});
