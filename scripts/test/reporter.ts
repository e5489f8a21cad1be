// A vitest reporter that sends each result to `suites.ts` as soon as it is known.
import { sendMessage } from 'execa';
import type { Reporter, TestCase, TestModule } from 'vitest/node';
import type { VitestMessage, VitestTest } from './vitest.ts';

type TestError = { readonly message: string; readonly stack?: string; readonly diff?: string };

const send = (message: VitestMessage): Promise<void> => sendMessage(message);

function describeError({ message, stack = message, diff }: TestError): string {
  const own = stack
    .split('\n')
    .filter((line) => !/^ +at .*(?:node_modules|node:|<anonymous>\)$)/.test(line));
  return [...(stack.includes(message) ? [] : [message]), ...own, ...(diff ? [diff] : [])].join(
    '\n',
  );
}

declare module 'vitest' {
  interface TaskMeta {
    lacks?: string;
    /** The file of a scenario whose result is reported apart from that of the test file. */
    scenario?: string;
  }
}

function describeTest(test: TestCase): VitestTest {
  const { state, errors = [] } = test.result();
  const { fullName, tags } = test;
  const failureMessages = errors.map(describeError);
  return { fullName, tags, meta: test.meta(), status: state, failureMessages };
}

// biome-ignore lint/style/noDefaultExport: vitest loads a reporter by its default export
export default class implements Reporter {
  async onTestCaseResult(test: TestCase): Promise<void> {
    const { scenario } = describeTest(test).meta ?? {};
    if (scenario === undefined) return;
    await send({ name: scenario, message: '', assertionResults: [describeTest(test)] });
  }

  async onTestModuleEnd(file: TestModule): Promise<void> {
    const errors = [file, ...file.children.allSuites()].flatMap((suite) => suite.errors());
    const tests = [...file.children.allTests()].map(describeTest);
    const { collectDuration, duration } = file.diagnostic();
    await send({
      name: file.moduleId,
      durationMs: collectDuration + duration,
      message: errors.map(describeError).join('\n'),
      assertionResults: tests.filter(({ meta }) => meta?.scenario === undefined),
    });
  }

  async onTestRunEnd(_: unknown, unhandled: readonly TestError[]): Promise<void> {
    for (const error of unhandled) await send(describeError(error));
  }
}
