// `runbook receive …`: arguments and help.
import { type Command, Option } from 'commander';
import { formats } from '../../../system/chat/chats.ts';
import type { Io } from '../../../system/io.ts';
import { configOption, examples, type OnExit } from '../options/shared.ts';
import { assignment } from '../options/values.ts';
import type { ReceiveOptions } from './action.ts';

export function addReceive(program: Command, io: Io, onExit: OnExit): void {
  program
    .command('receive')
    .description(
      "receive Alertmanager's webhook, run the read-only steps of each alert's page, and post the diagnosis",
    )
    .requiredOption(
      '--post-to <url>',
      'the webhook that gets the messages, or a file that contains its URL; `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY` apply',
    )
    .addOption(
      new Option(
        '--format <format>',
        'what that webhook expects; `markdown` is for Mattermost (default: by its address, or else `slack`)',
      ).choices(formats),
    )
    .option(
      '--listen <address>',
      'where to serve `POST /alerts` (up to 4 MiB), `/healthz` and `/metrics`',
      '127.0.0.1:9097',
    )
    .option(
      '--token-file <file>',
      'the bearer token that Alertmanager must send (default: one that is created in `secrets/token` below `--state`)',
    )
    .option(
      '--state <folder>',
      'where accepted alerts and undelivered messages are kept (default: `.runbook/receiver`)',
    )
    .option('--target <name>', 'where the steps run (default: `defaultTarget`, or the local shell)')
    .option(
      '--param <name=value>',
      'set a parameter of the pages; with only a name, take the value from the environment; may be repeated',
      assignment,
    )
    .option('--json', 'log one JSON object on each line')
    .option(...configOption)
    .addHelpText(
      'after',
      examples([
        ['runbook receive --post-to slack-url.txt --target production', 'beside Alertmanager'],
        ['runbook receive --post-to http://localhost:8080/ --format json', 'for your own program'],
        [
          'runbook receive --post-to url.txt --listen 10.0.0.5:9097 --token-file token',
          'on another host',
        ],
      ]),
    )
    .action(async (options: ReceiveOptions) => {
      const { receiveCommand } = await import('./action.ts');
      onExit(await receiveCommand(options, io));
    });
}
