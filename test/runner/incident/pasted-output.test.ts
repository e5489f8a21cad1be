import { expect, test } from 'vitest';
import { findMissingProgram, readPaste } from '../../../runner/incident/log/pasted-output.ts';

const command = 'ssh "$NODE" restart && echo restarted';

test.each([
  'denied',
  '\x1b[31mdenied\x1b[0m\r\n',
  `${command}\ndenied`,
  `ops@desk:~$ NODE=db-a\n${command}\ndenied\nops@desk:~$ `,
  `❯ NODE=db-a\n❯ ${command.replace('restart ', 'res\ntart ')}\ndenied\n❯ `,
  `~/work on main\n➜  ~ ${command}\ndenied`,
  'denied\n[root@desk ~]# ',
])('%j has the output `denied`', (pasted) => {
  expect(readPaste(pasted, ['NODE=db-a', command]).output).toBe('denied');
});

test.each(['  indented\n\n55%', 'restarted', ''])('the output %j stays whole', (pasted) => {
  expect(readPaste(pasted, [command]).output).toBe(pasted);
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
  expect(readPaste(`active\n${prompt} `, ['systemctl is-active db']).output).toBe('active'),
);

test.each(['97%', '/dev/sda 97 %', 'ops@desk uses 97%'])('%j is no prompt', (line) => {
  expect(readPaste(line, ['df']).output).toBe(line);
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
