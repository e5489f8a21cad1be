// Tells the test command when a file of browser tests has ended, because Playwright writes its report only after the last.
import { relative } from 'node:path';
import type { FullConfig, Reporter, Suite, TestCase } from '@playwright/test/reporter';

export interface BrowserMessage {
  readonly file: string;
  readonly passed: number;
  readonly failed: number;
}

// biome-ignore lint/style/noDefaultExport: Playwright loads a reporter by its default export.
export default class implements Reporter {
  #tests: readonly TestCase[] = [];
  readonly #ended = new Set<TestCase>();

  printsToStdio(): boolean {
    return false;
  }

  onBegin(_: FullConfig, suite: Suite): void {
    this.#tests = suite.allTests();
  }

  onTestEnd(test: TestCase): void {
    this.#ended.add(test);
    const own = this.#tests.filter(({ location }) => location.file === test.location.file);
    if (!own.every((each) => this.#ended.has(each))) return;
    process.send?.({
      file: relative('.', test.location.file),
      passed: own.filter((each) => each.outcome() === 'expected').length,
      failed: own.filter((each) => !each.ok()).length,
    } satisfies BrowserMessage);
  }
}
