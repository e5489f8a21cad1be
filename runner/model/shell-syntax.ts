// What both the checks and the executor need to know about the syntax of a step.

/** Matches a command that looks at the exit code of the one before it, such as `code=$?` or `if [ $? = 1 ]`. */
export const readsStatus = /^[^;&|\n]*(?:\$\{?\?|PIPESTATUS)/;

interface Body<Statement> {
  readonly commands: readonly Statement[];
}

/** The part of the parser's tree that says which commands contain others. */
type ShellNode<Statement> =
  | {
      readonly type: 'If';
      readonly then: Body<Statement>;
      readonly elif: readonly { readonly then: Body<Statement> }[];
      readonly else: Body<Statement> | undefined;
    }
  | { readonly type: 'Case'; readonly items: readonly { readonly body: Body<Statement> }[] }
  | {
      readonly type: 'BraceGroup' | 'For' | 'ArithmeticFor' | 'Select' | 'While';
      readonly body: Body<Statement>;
    }
  | { readonly type: 'Command' | 'TestCommand' | 'ArithmeticCommand' }
  | { readonly type: 'Function' | 'Coproc' | 'Subshell' | 'Redirected' };

/** Returns the lists of commands in a compound command, without its conditions. */
export function listBodies<Statement>(
  node: ShellNode<Statement>,
): readonly (readonly Statement[])[] {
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
