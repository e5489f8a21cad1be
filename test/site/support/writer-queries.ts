// Questions of somebody who writes a page, each with the guides that answer it. A language model wrote them.
export const writerQueries: readonly (readonly [string, ...string[]])[] = [
  ['how do I write a runbook', 'write-a-runbook'],
  ['how to expect a number in the output', 'expectations'],
  ['how do I add a warning above a command', 'runbook-format', 'write-a-runbook'],
  ['how do I make a step retry', 'waiting-and-background'],
  ['how to test a page against a cause', 'scenarios'],
  ['how do I link an alert to my page', 'write-a-runbook', 'runbook-format', 'parameters'],
  ['give a parameter a default', 'parameters'],
  ['how do I write a decision table', 'decisions'],
  ['how to write an undo for a command', 'undo'],
  ['share a section between pages', 'tabs-and-shared-sections'],
  ['add a tab for Kubernetes to my page', 'tabs-and-shared-sections'],
  ['import our existing runbooks', 'existing-runbooks'],
  ['run the pages in CI', 'set-up-ci'],
  ['update the expected output', 'updating-samples'],
  ['mark a step as done by hand', 'decisions'],
  ['how do I publish the site', 'publish-the-site', 'starlight-plugin'],
];
