// Command prefixes that change between the ordinary users and root of a lab in namespaces.

/** Option of nsenter for root's view of the files, in the sandbox and on a host; see protect.sh. */
export const protectedView = '--mount=/proc/1/fd/7';

/** Command prefix after which root cannot undo the mounts that protect the real host. */
export const withoutMounting = 'setpriv --bounding-set=-sys_admin';

/** Command prefix that leads from the namespaces of an ordinary user to those of root; see users.sh. */
export const becomeRoot = `nsenter --user=/proc/1/ns/user --preserve-credentials ${protectedView} ${withoutMounting}`;
