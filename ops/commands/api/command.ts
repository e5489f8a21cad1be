// `api`: one request to the HTTP API, with address, key and certificate filled in.
import { Argument } from 'commander';
import { cluster, nodes, OpsCommand, type SetExitCode } from '../../cli/options.ts';

export function apiCommand(exit: SetExitCode): OpsCommand {
  return new OpsCommand('api')
    .description(
      'Send a request to the HTTP API and print the response. The request goes to the first node that answers, with the key and certificates from ENGRAM_API_KEY and ENGRAM_CA_FILE. Exit code 1 if the response is an error, 3 if there is no response.',
    )
    .addArgument(new Argument('<method>').choices(['GET', 'POST', 'DELETE']))
    .argument('<path>', 'path below /api/v1, unless it starts with /api, /health or /metrics')
    .option(
      '--node <node>',
      'id of the only node that may get the request; several, separated by commas, get it in turn until one fails',
    )
    .option('--body <json>', 'request body; @FILE reads it from a file, - from standard input')
    .option('--space <space>', 'the space of the request')
    .option(
      '--retry',
      'retry for up to a minute while the cluster answers 503, 408, or 409 with Retry-After; for requests that are safe to repeat',
    )
    .option(
      '--status',
      'print only the status code, or `none` if there is no response; exit code 0',
    )
    .addOption(nodes())
    .addOption(cluster())
    .examples(
      'api GET /cluster/members',
      `api GET /health --node node-2`,
      'api GET /health --node node-1,node-2,node-3',
      `api POST /spaces --body '{"id": "notes"}'`,
      'api GET /memories --space notes | jq .memories',
    )
    .action(async (method, path, options) =>
      exit(await (await import('./action.ts')).callApi(method, path, options)),
    );
}
