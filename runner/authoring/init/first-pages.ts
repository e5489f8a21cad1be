// Content of the files that `runbook init` creates: an example runbook, its fixture and a config.
import { packageName } from '../../system/version.ts';

export interface FirstFile {
  /** Relative to the working directory; in `firstPages`, to the folder of the pages. */
  readonly path: string;
  readonly text: string;
}

const runbook = `---
title: Archive rotated logs
description: Moves the rotated logs of a service to an archive folder, and checks that the current log stays in place.
runbook:
  risk: low
  duration: 5m
  prerequisites:
    - Permission to write to the log folder
  rollback: Move the files from the folder \`archive\` back.
  fixture: log-folder
  tags: [disk]
  parameters:
    LOGS: { description: Folder with the logs of the service., example: /var/log/app }
---

## When to use

The log folder of a service contains too many rotated logs. You will move them into an archive folder, which takes a minute. The service keeps running, and nothing is deleted.

## Prerequisites

Run the commands as a user who may write to the log folder.

## Steps

### List the logs

\`\`\`bash name=list-logs risk=read-only
ls "$LOGS"
\`\`\`

\`\`\`text expect
app.log
app.log.1
app.log.2
\`\`\`

### Count the rotated logs

\`\`\`bash name=count-rotated risk=read-only
find "$LOGS" -name 'app.log.*' | wc -l | tr -d ' '
\`\`\`

\`\`\`text expect
<ROTATED integer at least 1>
\`\`\`

**Failure mode:** \`0\` means that no logs have been rotated. There is nothing to archive: find out what else fills the disk.

### Archive the rotated logs

\`\`\`bash name=archive risk=mutating
mkdir -p "$LOGS/archive" && mv "$LOGS"/app.log.* "$LOGS/archive/"
\`\`\`

\`\`\`text expect
\`\`\`

\`\`\`bash undo
mv -n "$LOGS"/archive/app.log.* "$LOGS/"
\`\`\`

### Check that nothing was lost

The archive contains as many logs as you counted, and the current log is still in its place.

\`\`\`bash name=verify risk=read-only
ls "$LOGS" && find "$LOGS/archive" -name 'app.log.*' | wc -l | tr -d ' '
\`\`\`

\`\`\`text expect
app.log
archive
<$ROTATED>
\`\`\`

## Rollback

Move the files from \`archive\` back.

## Troubleshooting

| Symptom | Cause | What to do |
| --- | --- | --- |
| \`Permission denied\` | The folder belongs to another user | Run the commands as the user of the service |

## Success metrics

The log folder contains only the current log and the archive.
`;

const fixture = `---
title: A log folder
description: A temporary folder with a current log and two rotated logs.
fixture: {}
---

## Setup

\`\`\`bash name=make-logs risk=mutating
logs=$(mktemp -d) && touch "$logs/app.log" "$logs/app.log.1" "$logs/app.log.2" && echo "$logs"
\`\`\`

\`\`\`text expect
<LOGS>
\`\`\`

## Teardown

\`\`\`bash name=remove-logs risk=destructive
rm -r "\${LOGS:?}"
\`\`\`
`;

/** Written and listed in this order. */
export const firstPages: readonly FirstFile[] = [
  { path: 'archive-rotated-logs.md', text: runbook },
  { path: '_fixtures/log-folder.md', text: fixture },
];

/** JavaScript, because every Node version loads it without warnings. Editors still check its type. */
export const firstConfig = (more: string): FirstFile => ({
  path: 'runbook.config.mjs',
  text: `// Settings for all runbooks of this repository. Every key is optional.

/** @type {import('${packageName}').RunbookConfig} */
export const config = {
${more}  // Each run starts in an empty folder, so that pages cannot affect each other or this repository.
  folder: 'new',
  // Other places where the pages can run: \`runbook run PAGE --target production --param LOGS=/var/log/app\`.
  targets: {
    // This host. To reach another one, add a command such as \`shell: 'ssh ops@bastion'\`.
    // This policy refuses destructive steps, and asks before all others that are not marked read-only.
    production: { policy: 'production' },
    // staging: { shell: 'ssh ops@staging' },
  },
};
`,
});
