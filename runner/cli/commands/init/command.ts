// `runbook init …`: arguments and help.
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { Io } from '../../../system/io.ts';
import { examples, type OnExit } from '../options/shared.ts';
import { collect } from '../options/values.ts';
import type { InitCommandOptions } from './action.ts';

export function addInit(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('init')
    .description('create a first runbook, its fixture and a config, without overwriting any files')
    .argument('[folder]', 'folder for the pages', 'docs')
    .option(
      '--lab',
      'test on Debian machines: write a lab file, and an alert with its page and scenario',
    )
    .option(
      '--alerts <pattern>',
      'write a tested page for each standard alert in these rule files, and a draft for any other that links to no page; may be repeated',
      collect,
    )
    .option(
      '--kubernetes',
      'test on Kubernetes: write a fixture, pages for its standard alerts, and a manifest for `receive`',
    )
    .option('--site', 'write a Starlight site, with the pages in `src/content/docs`')
    .option(
      '--url <url>',
      'address at which the pages will be published',
      address,
      'https://runbooks.example/',
    )
    .addOption(
      new Option(
        '--ci <service>',
        'write a workflow that checks, runs and publishes the pages',
      ).choices(['github']),
    )
    .addOption(
      new Option(
        '--nightly <target>',
        'write only a GitHub workflow that checks the pages on this target every night, and changes nothing there',
      ).conflicts(['lab', 'alerts', 'kubernetes', 'site', 'url', 'ci']),
    )
    .option('--json', 'print the result as JSON', false)
    .addHelpText(
      'after',
      examples([
        ['runbook init', 'pages in `docs`, the config in the working directory'],
        ['runbook init ops/runbooks', 'pages in another folder'],
        ['runbook init && runbook run docs', 'create the runbook and run it'],
        ['runbook init --lab --site --ci github', 'machines, a site and a workflow'],
        ["runbook init --alerts 'rules/*.yml'", 'a page for each of your alerts'],
        ['runbook init --kubernetes', 'pages for pods, rollouts and Jobs'],
        ['runbook init --nightly staging', 'later: a job that checks the pages on a target'],
      ]),
    )
    .action(async (folder: string, options: InitCommandOptions) => {
      const { initCommand } = await import('./action.ts');
      onExit(await initCommand(folder, options, io));
    });
}

function address(text: string): string {
  if (/^https?:\/\/[^?#{]+$/.test(text) && URL.canParse(text))
    return new URL(text).href.replace(/\/?$/, '/');
  throw new InvalidArgumentError('Expected an address such as `https://sre.example/runbooks/`.');
}
