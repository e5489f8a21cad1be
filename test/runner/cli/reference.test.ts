import { Command } from 'commander';
import { expect, test } from 'vitest';
import { formatReference } from '../../../runner/cli/commands/options/format-reference.ts';

test('the reference keeps a note below the examples whole', () => {
  const program = new Command('runbook');
  program.command('watch').addHelpText('after', '\nExamples:\n  runbook watch\n\nCtrl-C ends it.');
  expect(formatReference(program)).toContain('\nrunbook watch\n\nCtrl-C ends it.\n');
});
