// `node add`: makes a host a member, moves its share of the data to it, and adds it to the seed lists.
import { Failure } from '../../../cli/failure.ts';
import { connect } from '../../../connect/connect.ts';
import { parseWithin, readCluster } from '../../../procedures/cluster-state.ts';
import { runProcedure } from '../../../procedures/frame.ts';
import { additionRules } from '../../../procedures/nodes/addition.ts';
import { openTerminal, type WorkOptions } from '../../../procedures/terminal.ts';
import { actOnNewcomer, measureAddition, observeAddition } from './access.ts';

type Options = WorkOptions & { readonly within: string; readonly replaces?: string };

export async function nodeAdd(node: string, options: Options): Promise<void> {
  requireNodeName(node);
  const within = parseWithin(options.within);
  const connection = await connect(options);
  const addition = { connection, within, node, replaces: options.replaces };
  await runProcedure(
    {
      rules: additionRules(addition),
      access: {
        observe: async () => observeAddition(addition, await readCluster(connection, node)),
        act: (task, run) => actOnNewcomer(addition, task, run),
        measure: () => measureAddition(addition),
      },
    },
    openTerminal(connection),
    options,
  );
}

/** The name is used as a word in remote shell commands and as a node id. */
export function requireNodeName(node: string): void {
  if (!/^[A-Za-z0-9][\w.-]*$/.test(node))
    throw new Failure('usage', `Unexpected node \`${node}\`, expected the name of a host`);
}
