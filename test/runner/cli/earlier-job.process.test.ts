import { resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';

const program = resolve(import.meta.dirname, '../../../runner/bin/runbook');
const step = (code: string) =>
  `\`\`\`bash\n${code}\necho ok\n\`\`\`\n\n\`\`\`text expect\nok\n\`\`\`\n\n`;

test.for(['', "shell: 'env'"])(
  'a step is not blamed for a job of an earlier one (%s)',
  async (shell) => {
    const cwd = await scratchFolder({
      'runbook.config.mjs': `export const config = { targets: { here: { policy: 'open', ${shell} } } }`,
      'page.md': `---\ntitle: Job\nrunbook: { risk: low, duration: 1m, prerequisites: [], rollback: None. }\n---\n${step('mkfifo go; (cat go; absent-program; false; true) &> /dev/null &')}${step('echo > go; wait')}`,
    });
    const { exitCode, all } = await execa(program, ['run', 'page.md', '--target', 'here'], {
      cwd,
      all: true,
      reject: false,
    });
    expect(exitCode, all).toBe(0);
    expect(all).not.toContain('step continued');
  },
);
