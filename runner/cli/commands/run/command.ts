// `runbook run …`: arguments and help.
import { type Command, InvalidArgumentError } from 'commander';
import { type Proof, proofs } from '../../../model/audit.ts';
import { parseWait } from '../../../page/parse/duration.ts';
import type { Io } from '../../../system/io.ts';
import { addReporting } from '../options/reporting.ts';
import {
  addConsent,
  addCourse,
  addPlace,
  addSelection,
  keepOption,
} from '../options/run-options.ts';
import { configOption, examples, type OnExit, pathsArgument } from '../options/shared.ts';
import type { RunCommandOptions } from './action.ts';

export function addRun(program: Command, io: Io, onExit: OnExit): void {
  const command = program
    .command('run')
    .description('check all runbooks, then run them')
    .argument(
      '[path...]',
      `${pathsArgument[1]}; without any, \`--alert\` finds its page, runs only the read-only steps, and prints the diagnosis as Markdown`,
    );
  addSelection(command)
    .option(
      '--changed <commit>',
      'run only the tests whose recorded run no longer holds; in a sample, the pages that have changed since this commit count as edited',
    )
    .option(
      '--sample <time>',
      'with `--changed`, run every failed test and edited page, and then for about this time the other tests that take the most steps and rows',
      readBudget,
    )
    .option(
      '--budget <time>',
      'with `--changed`, stop after about this time, such as `10m`: failed tests and edited pages come first, and tests that hold fill the rest',
      readBudget,
    );
  addCourse(addConsent(addPlace(command)))
    .option(
      '--read-only',
      "check the pages on a target, and change nothing: run only the read-only steps above each page's first change, and the Verification of an alert's page",
    )
    .option(
      '--scheduled',
      "tell the config's chat when a page breaks or recovers in a test or a check (default: in a scheduled job of GitHub, GitLab, Buildkite or Azure)",
    )
    .option(...keepOption)
    .option(
      '--prove <list>',
      'in scenarios, also prove: `undo` of each change, that a fix survives a `reboot`, that the page can start `again` after each change, that each step works in a new `zsh`',
      readProofs,
    )
    .option(
      '--reuse',
      'do not execute a run that has passed before, if nothing that it depends on has changed',
    )
    .option('--fresh', 'execute every run, even with `--reuse` or `reuse` in the config')
    .option(
      '--accept-ends',
      "let scenarios end worse than the config's `record` says, and write those ends into it",
    );
  addReporting(command)
    .option(...configOption)
    .addHelpText(
      'after',
      examples([
        ['runbook run content', 'every runbook under a folder'],
        ['runbook run content/replace-a-disk.md', 'one runbook'],
        ["runbook run 'content/**/disk-*.md'", 'a pattern, quoted'],
        ['runbook run content --tag disk --jobs 4', 'runbooks with a tag, four at a time'],
        ['runbook run content --jobs auto', 'all runbooks, as fast as this host can run them'],
        ['runbook run content --reuse', 'what has changed since it passed'],
        ['runbook run content --changed HEAD', 'what your uncommitted edits can break'],
        ['runbook run content --changed main --budget 10m', 'as much of that as fits, on a branch'],
        ['runbook run content/_scenarios/full-disk.md --seed 7', 'one scenario, on another system'],
        ['runbook run content --failed', 'what did not pass last time'],
        ['runbook run content --failed --keep', 'the same, and leave what fails up for a look'],
        ['runbook run disk.md --target staging', 'on a target from the config'],
        ['runbook run disk.md --target staging --rollback', 'undo it there'],
        ['runbook run content --target staging --read-only', 'check that the pages fit it'],
        ['runbook run --alert payload.json', 'diagnose an alert, and change nothing'],
        ['runbook run content --report report.json', 'text on the terminal, JSON in a file'],
        [
          'runbook run content --reporter junit:report.xml',
          'text on the terminal, a JUnit report for CI',
        ],
        ['runbook run content --reporter github', 'annotations in a GitHub Actions job'],
      ]),
    )
    .action(async (paths: string[], options: RunCommandOptions) => {
      if (paths.length === 0) {
        if (options.alert === undefined) command.error("error: missing required argument 'path'");
        const { diagnoseAlert } = await import('./diagnose-alert.ts');
        return onExit(await diagnoseAlert(options, io));
      }
      if (options.readOnly) {
        const { checkTarget } = await import('./check-target.ts');
        return onExit(await checkTarget(paths, options, io));
      }
      const { runCommand } = await import('./action.ts');
      onExit(await runCommand(paths, options, io));
    });
}

function readBudget(text: string): number {
  const ms = parseWait(text);
  if (ms !== undefined) return ms;
  throw new InvalidArgumentError('Expected a time such as `10m` or `1h30m`, at most `24h`.');
}

function readProofs(text: string, earlier: readonly Proof[] = []): readonly Proof[] {
  const given = new Set([...earlier, ...text.split(',')]);
  const known = proofs.filter((proof) => given.has(proof));
  if (known.length === given.size) return known;
  throw new InvalidArgumentError(`Expected some of ${proofs.join(',')}.`);
}
