// Follows standard error through a command's redirections. It is pure.
import type { Redirect, Redirection } from 'unbash';

const streams = new Map([
  ['/dev/stdout', '1'],
  ['/dev/stderr', '2'],
]);

/**
 * Returns whether the command's messages go where the checks cannot see them. Those that go to `/dev/null` are not
 * hidden, because the writer has said that they mean nothing.
 */
export function hideMessages(redirections: readonly Redirection[], areHidden: boolean): boolean {
  const isHiddenAt = new Map([['2', areHidden]]);
  for (const redirection of redirections) {
    if (redirection.type !== 'Redirect' || redirection.operator.startsWith('<')) continue;
    const copied = findCopiedDescriptor(redirection);
    const isDiscarded = ['/dev/null', '-'].includes(redirection.target?.value ?? '');
    const isHidden = copied === undefined ? !isDiscarded : (isHiddenAt.get(copied) ?? true);
    for (const descriptor of listDescriptors(redirection)) isHiddenAt.set(descriptor, isHidden);
  }
  return isHiddenAt.get('2') ?? areHidden;
}

/** Returns the `1` of `2>&1`. */
function findCopiedDescriptor({ operator, target }: Redirect): string | undefined {
  const name = target?.value ?? '';
  return operator === '>&' && /^\d+$/.test(name) ? name : streams.get(name);
}

/** Returns the descriptors that the redirection sets. `&> file` and `>& file` set two. */
function listDescriptors(redirection: Redirect): readonly string[] {
  const { operator, descriptor } = redirection;
  if (descriptor !== undefined)
    return descriptor.type === 'FileDescriptor' ? [`${descriptor.value}`] : [];
  const isFile = findCopiedDescriptor(redirection) === undefined;
  return operator.startsWith('&') || (operator === '>&' && isFile) ? ['1', '2'] : ['1'];
}
