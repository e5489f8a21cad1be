// Every command explains itself.
import type { Command } from 'commander';
import { expect, test } from 'vitest';
import { kindsOfFault } from '../../ops/commands/fault/kinds/all.ts';
import { createProgram } from '../../ops/commands/program.ts';

function* everyCommand(command: Command, path: string): Generator<[string, Command]> {
  yield [path, command];
  for (const child of command.commands) yield* everyCommand(child, `${path} ${child.name()}`);
}

const commands = [
  ...everyCommand(
    createProgram(() => {}),
    'engram-ops',
  ),
];

function helpOf(command: Command): string {
  let text = '';
  command.configureOutput({ writeOut: (part) => (text += part) });
  command.outputHelp();
  return text;
}

test('the documented commands exist', () => {
  expect(
    commands
      .filter(([, { commands }]) => commands.length === 0)
      .map(([path]) => path)
      .toSorted(),
  ).toEqual(
    [
      'engram-ops cluster up',
      'engram-ops cluster down',
      'engram-ops cluster status',
      'engram-ops cluster list',
      'engram-ops cluster exec',
      'engram-ops cluster prepare',
      'engram-ops deploy',
      'engram-ops node start',
      'engram-ops node stop',
      'engram-ops node kill',
      'engram-ops node pause',
      'engram-ops node resume',
      'engram-ops node boot',
      'engram-ops node list',
      'engram-ops node address',
      'engram-ops node add',
      'engram-ops node show',
      'engram-ops node drain',
      'engram-ops node undrain',
      'engram-ops node decommission',
      'engram-ops node shutdown',
      'engram-ops node forget',
      'engram-ops node remove',
      'engram-ops node replace',
      'engram-ops node rebuild',
      'engram-ops node repair-permissions',
      'engram-ops node restart-all',
      'engram-ops node restart',
      'engram-ops node reload',
      'engram-ops node config get',
      'engram-ops node config set',
      'engram-ops node config unset',
      'engram-ops node config revert',
      'engram-ops node edit',
      'engram-ops node allow-peers',
      'engram-ops node disk',
      'engram-ops maintenance begin',
      'engram-ops maintenance end',
      'engram-ops maintenance list',
      'engram-ops maintenance check',
      'engram-ops changes list',
      'engram-ops changes revert',
      'engram-ops changes undo',
      'engram-ops changes record',
      'engram-ops changes install',
      'engram-ops changes uninstall',
      'engram-ops ssh',
      ...kindsOfFault.map(({ kind }) => `engram-ops fault inject ${kind}`),
      'engram-ops fault clear',
      'engram-ops fault list',
      'engram-ops spaces create',
      'engram-ops spaces check-promotion',
      'engram-ops spaces promote',
      'engram-ops rebalance start',
      'engram-ops rebalance status',
      'engram-ops rebalance wait',
      'engram-ops rebalance retry',
      'engram-ops balance check',
      'engram-ops capacity plan',
      'engram-ops replication status',
      'engram-ops replication lag',
      'engram-ops replication repair',
      'engram-ops replication set-ack',
      'engram-ops replication set-batch',
      'engram-ops backup snapshot',
      'engram-ops backup status',
      'engram-ops backup wait',
      'engram-ops backup list',
      'engram-ops backup verify',
      'engram-ops backup check-restore',
      'engram-ops backup run',
      'engram-ops backup prune',
      'engram-ops backup check',
      'engram-ops backup archive',
      'engram-ops backup choose',
      'engram-ops backup restore',
      'engram-ops key list',
      'engram-ops key create',
      'engram-ops key replace',
      'engram-ops key revoke',
      'engram-ops key limit',
      'engram-ops key sync',
      'engram-ops certificate renew',
      'engram-ops certificate revert',
      'engram-ops secret rotate',
      'engram-ops secret status',
      'engram-ops secret copy',
      'engram-ops preflight',
      'engram-ops health',
      'engram-ops doctor',
      'engram-ops alert list',
      'engram-ops alert wait',
      'engram-ops alert check',
      'engram-ops api',
      'engram-ops config show',
      'engram-ops config set',
      'engram-ops config unset',
      'engram-ops config pin',
      'engram-ops partition status',
      'engram-ops partition freeze',
      'engram-ops partition unfreeze',
      'engram-ops partition check-recovery',
      'engram-ops diagnostics',
      'engram-ops traffic',
      'engram-ops consistency check',
      'engram-ops swim ping',
      'engram-ops convergence status',
      'engram-ops convergence wait',
      'engram-ops divergence list',
      'engram-ops conflict list',
      'engram-ops conflict resolve',
      'engram-ops gossip sync',
      'engram-ops gossip health',
      'engram-ops load write',
      'engram-ops load fill',
      'engram-ops load run',
      'engram-ops load ramp',
      'engram-ops load merge',
      'engram-ops load agent',
      'engram-ops history verify',
      'engram-ops upgrade run',
      'engram-ops upgrade rollback',
      'engram-ops upgrade status',
      'engram-ops upgrade wait',
      'engram-ops upgrade finalize',
      'engram-ops validate run',
      'engram-ops validate status',
      'engram-ops validate answer',
      'engram-ops validate sign',
      'engram-ops validate verify',
      'engram-ops version check',
      'engram-ops conformance',
    ].toSorted(),
  );
});

test('the help lists each command below the task that it serves', () => {
  const [[, program]] = commands;
  const sections = helpOf(program).split('\n\n');
  const findHeading = (name) =>
    sections.find((text) => text.includes(`\n  ${name} `))?.split('\n')[0];
  expect(findHeading('doctor')).toBe('Find out what is wrong:');
  expect(findHeading('fault')).toBe('Use a test cluster:');
  for (const command of program.commands)
    expect(findHeading(command.name()), command.name()).toMatch(/^\w+ .+:$/);
});

test.each(commands)('%s says what it does and shows examples', (path, command) => {
  expect(command.description()).not.toBe('');
  const examples = helpOf(command).split('\nExamples:\n')[1]?.trim().split('\n') ?? [];
  expect(examples.length).toBeGreaterThan(0);
  for (const example of examples) expect(example.trim()).toMatch(/^\$ engram-ops /);
  if (command.commands.length === 0) {
    const own = `$ ${path}`;
    for (const example of examples) expect(example.trim().startsWith(own), example).toBe(true);
  }
});

test.each(commands)('%s describes each of its options', (_path, command) => {
  for (const option of command.options) expect(option.description, option.flags).not.toBe('');
});
