// Options of the programs that lint rules check. Which of them take a value determines what is an operand.
import { type Options, type Program, readOptions } from './program.ts';

interface Grammar {
  readonly letters: string;
  readonly long?: readonly string[];
  readonly stop?: boolean;
}

/** The global options of `aws` that take a value. They may stand anywhere, also between the service and its verb. */
export const awsOptions = [
  '--ca-bundle',
  '--cli-binary-format',
  '--cli-connect-timeout',
  '--cli-read-timeout',
  '--color',
  '--endpoint-url',
  '--output',
  '--profile',
  '--query',
  '--region',
];

const grammars: Readonly<Record<string, Grammar>> = {
  aws: { letters: '', long: awsOptions },
  curl: {
    letters: 'AbcCdDeEFhHKmoPQrtTuUwxXyYz',
    long: [
      '--config',
      '--connect-timeout',
      '--data',
      '--data-binary',
      '--data-raw',
      '--header',
      '--max-time',
      '--output',
      '--request',
      '--retry',
      '--url',
      '--user',
      '--write-out',
    ],
  },
  docker: { letters: 'eHlpuvw', long: ['--env', '--name', '--user', '--workdir'] },
  git: { letters: 'Cc' },
  helm: { letters: 'n', long: ['--kube-context', '--namespace'] },
  kubectl: {
    letters: 'cklnosp',
    long: [
      '--cluster',
      '--container',
      '--for',
      '--types',
      '--context',
      '--kubeconfig',
      '--namespace',
      '--server',
      '--user',
    ],
  },
  // Everything after the host is the remote command.
  ssh: { letters: 'BbcDEeFIiJLlmOopPQRSWw', stop: true },
  terraform: { letters: '' },
};

/** For unknown programs, no option is assumed to take a value. */
export function optionsOf({ name, args }: Pick<Program, 'name' | 'args'>): Options {
  const { letters, ...rest } = grammars[name] ?? { letters: '' };
  return readOptions(args, letters, rest);
}
