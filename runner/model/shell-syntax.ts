// What both the checks and the executor need to know about the syntax of a step.
import type { CommandNode, Statement } from 'unbash';

/** Matches a command that looks at the exit code of the one before it, such as `code=$?` or `if [ $? = 1 ]`. */
export const readsStatus = /^[^;&|\n]*(?:\$\{?\?|PIPESTATUS)/;

/** Returns the lists of commands in a compound command, without its conditions. */
export function listBodies(node: CommandNode): readonly (readonly Statement[])[] {
  switch (node.type) {
    case 'If':
      return [node.then, ...node.elif.map(({ then }) => then), node.else].flatMap((body) =>
        body === undefined ? [] : [body.commands],
      );
    case 'Case':
      return node.items.map(({ body }) => body.commands);
    case 'BraceGroup':
    case 'For':
    case 'ArithmeticFor':
    case 'Select':
    case 'While':
      return [node.body.commands];
    default:
      return [];
  }
}
