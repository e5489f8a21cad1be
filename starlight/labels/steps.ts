// Labels that the build puts around steps and parameters.
import { type Translate, useLabels } from './translate.ts';

export const stepLabels = {
  'step.name_one': 'Step {{ids}}',
  'step.name_other': 'Steps {{ids}}',
  'step.keep_one': 'Set {{names}} from this output. Later commands need it.',
  'step.keep_other': 'Set {{names}} from this output. Later commands need them.',
  'step.keepRow_one': 'If your row in the table names {{names}}, set it from this output.',
  'step.keepRow_other':
    'Set those of {{names}} that your row in the table names, from this output.',
  'step.undo': 'Undo this change',
  'step.byHand': 'by hand',
  'step.mutating': 'makes a change',
  'step.destructive': 'destructive',
  'step.unknown': 'may make a change',
  'step.unneeded': 'It needs no undo: {{reason}}.',
  'step.impossible': 'cannot be undone: {{reason}}',
  'step.background': 'runs in the background, ready within {{time}}',
  'step.repeat': 'repeat for up to {{time}}',
  'step.stays': 'must stay true for {{time}}',
  'step.takes': 'takes {{time}}',
  'step.fails': 'is meant to fail',
  'step.exits': 'is meant to exit with {{code}}',
  'step.skipped': 'not run by the runner: {{reason}}',
  'step.details': 'Details',
  'step.id': 'Step',
  'expected.stdout.none': 'No output',
  'expected.stdout.text': 'Expected output',
  'expected.stdout.unordered': 'Expected output (rows in any order)',
  'expected.stdout.absent': 'Must not appear',
  'expected.stdout.json': 'Expected output (JSON; objects may contain more)',
  'expected.stdout.jq': 'jq: each must be true',
  'expected.stdout.regex': 'Regular expression that the output matches',
  'expected.stderr.none': 'Nothing on standard error',
  'expected.stderr.text': 'Standard error',
  'expected.stderr.unordered': 'Standard error (rows in any order)',
  'expected.stderr.absent': 'Must not appear on standard error',
  'expected.stderr.json': 'Standard error (JSON; objects may contain more)',
  'expected.stderr.jq': 'jq: each must be true on standard error',
  'expected.stderr.regex': 'Regular expression that the standard error matches',
  'row.return': 'Go back and check again',
  'remedy.back': 'Then go back to {{step}}, and run its command again.',
  'remedy.stop': 'Stop here, and hand over.',
  'loop.head': 'Repeat these steps for each {{element}} of {{list}}, one at a time.',
  'loop.foot': 'End of the block. {{link}} for the next {{element}}, if there is one.',
  'loop.again': 'Start it again',
  'fold.when': 'If it reports {{condition}}',
  'fold.show': 'Show',
} as const;

export type StepText = Translate<typeof stepLabels>;

export const inEnglish: StepText = useLabels(stepLabels);
