// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// The functions of the page's shell that let the writer of a pipe go on after a stop, as long as it changes nothing. Its
// reader has already started, and would otherwise get a part of an input that bash never cuts there.
//
// `__rb_members` has, for each depth of functions, the word of `writeMembers` for the pipeline that has begun there.
import type { CommandNode } from 'unbash';
import { isHarmless, writesFile } from '../../page/bash/harmless.ts';
import { nameCommand } from '../../page/bash/tree.ts';

/** Stands for a command that may change something, and is no function with checks. */
export const unknownMember = '_';

/** Returns a word such as `render,+sort`, which names the commands of a pipeline. `+` marks one that changes nothing. */
export function writeMembers(members: readonly CommandNode[]): string {
  const describe = (member: CommandNode): string => {
    const name = /^\w[\w.:-]*$/.test(nameCommand(member)) ? nameCommand(member) : unknownMember;
    if (isHarmless(member)) return `+${name}`;
    return writesFile(member) ? unknownMember : name;
  };
  return members.map(describe).join();
}

export const writerChecks = `
__rb_become_writer() { __rb_step_is[writer]=1; }

# The substitution of a change must end at a stop, because only its exit code keeps the change from running.
__rb_become_argument() { __rb_step_is[writer]= __rb_members=(); }

# A function before a pipe has no check of its own that could say so, but its name is among the callers.
__rb_is_writing() {
  local __rb_at
  [[ $BASHPID != "$$" ]] || return 1
  [[ -z \${__rb_step_is[writer]} ]] || return 0
  for __rb_at in "\${!__rb_members[@]}"; do
    [[ ,\${__rb_members[__rb_at]} != *[,+]"\${FUNCNAME[\${#FUNCNAME[@]} + 1 - __rb_at]-}",* ]] || return 0
  done
  return 1
}

# Usage: __rb_may_change MEMBERS. A function with checks stops by itself, and any other may do anything.
__rb_may_change() {
  local __rb_rest=$1, __rb_name
  while [[ $__rb_rest ]]; do
    __rb_name=\${__rb_rest%%,*} __rb_rest=\${__rb_rest#*,}
    if builtin declare -F "\${__rb_name#+}" >/dev/null
    then [[ $(builtin declare -f "\${__rb_name#+}") == *__rb_check* ]] || return 0
    else [[ $__rb_name == +* ]] || return 0; fi
  done
  return 1
}`;
