// Options of `runbook run` that select the runbooks, the target and the mode.
import { type Command, Option } from 'commander';
import { allowedClasses } from '../../../model/policy.ts';
import { assignment, collect, jobs, riskClass, shard, wholeNumber } from './values.ts';

export const tagOption = [
  '--tag <tag>',
  'select pages with this tag in their front matter; may be repeated to select pages with any of the tags',
  collect,
] as const;

export const skipTagOption = [
  '--skip-tag <tag>',
  'exclude pages with this tag; may be repeated',
  collect,
] as const;

export const stepOption = [
  '--step <name>',
  'limit a single page to this step and everything above it',
] as const;

export const jobsOption = [
  '--jobs <n>',
  'number of runbooks to run in parallel (default: 1)',
  wholeNumber(1),
] as const;

export const seedOption = [
  '--seed <n>',
  'seed for the random test systems of fixtures and scenarios (default: 1)',
  wholeNumber(0),
] as const;

export const keepOption = [
  '--keep',
  'leave the fixtures of the first three failed runs up, and print how to log in and how to end them',
] as const;

export function allowOption(): Option {
  return new Option(
    '--allow <class>',
    'run steps of this class even if the target’s policy refuses them; may be repeated',
  )
    .choices(allowedClasses)
    .argParser(riskClass);
}

/** Options that select pages and runs. */
export function addSelection(command: Command): Command {
  return command
    .option(...tagOption)
    .option(...skipTagOption)
    .option(...stepOption)
    .option('--failed', 'run only what did not pass in the last run')
    .option(
      '--shard <i/n>',
      'run only part i of n, to divide a run among n machines; see `merge`',
      shard,
    );
}

/** Options for the values of parameters. */
export function addValues(command: Command): Command {
  return command
    .option(
      '--param <name=value>',
      'set a parameter of the pages; with only a name, take the value from the environment; may be repeated',
      assignment,
    )
    .option(
      '--alert <file>',
      'read parameters from an alert: an Alertmanager webhook payload, or labels as JSON; `-` is standard input',
    );
}

/** Options for parameters and target. */
export function addPlace(command: Command): Command {
  return addValues(command)
    .option(
      '--target <name>',
      'use this target from the config instead of the fixtures (default: `defaultTarget`, or local)',
    )
    .option('--rollback', 'on a target, run the Rollback section instead of the other steps')
    .option(...seedOption);
}

export function addConsent(command: Command): Command {
  return command
    .addOption(allowOption())
    .option('--confirm <target>', 'name of the target, to confirm the run without a prompt');
}

/** Options for parallel runs, retries and early exit. */
export function addCourse(command: Command): Command {
  return command
    .option(
      '--jobs <n>',
      'number of runbooks to run in parallel, or `auto` for as many as this host can handle, longest first (default: 1)',
      jobs,
    )
    .option(
      '--retry <n>',
      'retry runbooks that did not pass, up to n times; outside a fixture, only before their first change',
      wholeNumber(0),
    )
    .option('--fail-on-flaky', 'exit with 1 if a runbook passed only after a retry')
    .option('--bail', 'start no more runbooks after the first that does not pass')
    .option(
      '--keep-going',
      'after a step that did not pass, run the steps of its page that do not depend on it',
    );
}
