// All diagnostics of the parser. The types ensure that it uses no others.
import type { DiagnosticKind } from '../../model/diagnostic.ts';

const error = (meaning: string, fix: string): DiagnosticKind => ({
  severity: 'error',
  meaning,
  fix,
});

/** The page runs. Something on it looks as if it counted, and `run` says that it does not. */
const overlooked = (meaning: string, fix: string): DiagnosticKind => ({
  severity: 'warning',
  isOverlooked: true,
  meaning,
  fix,
});

export const parseCodes = {
  'parse/not-utf-8': error(
    'The file contains bytes that are not UTF-8, so commands could be garbled.',
    'Save the file as UTF-8. To convert a file from an old editor, use `iconv -f latin1 -t utf-8`.',
  ),
  'parse/empty-file': error(
    'The file is empty, as after a save that failed. A runbook or a scenario may be missing from the run.',
    'Restore the file, or delete it.',
  ),
  'parse/too-large': error(
    'The file is too large or too deeply nested to be a readable page.',
    'Split the page into several pages, and remove data from it.',
  ),
  'parse/front-matter-place': error(
    'Front matter must be between two `---` lines at the very top of the file.',
    'Put `---` on the first line of the file, with nothing above it.',
  ),
  'parse/front-matter-syntax': error(
    'The front matter is not valid YAML.',
    'Correct the YAML as described in the message. Values that contain `: ` or `#` need quotes.',
  ),
  'parse/misspelt-key': error(
    'A top-level key looks like a misspelled `runbook` or `fixture`, so the page would be skipped silently.',
    'Write `runbook` or `fixture`. A page that only explains something needs neither.',
  ),
  'parse/runbook-and-fixture': error(
    'A page is both a runbook and a fixture, but it can be only one of them.',
    'Keep one of the two, and move the other to a separate file.',
  ),
  'parse/unknown-key': error(
    'A key inside `runbook:` or `fixture:` does not exist.',
    'Use the key that the message suggests, or remove the key.',
  ),
  'parse/missing-key': error(
    'A required key inside `runbook:` is missing.',
    'Add the key; a list may be empty (`[]`).',
  ),
  'parse/invalid-value': error(
    'A front matter value has the wrong type or form.',
    'Write the value in the form that the message describes.',
  ),
  'parse/section-name': error(
    'A heading resembles `Setup` or `Teardown` but is spelled differently, so its steps would run at the wrong time.',
    'Name the section exactly `Setup` or `Teardown`, or choose a name that cannot be confused with them.',
  ),
  'parse/removed-form': error(
    'The page has a Drill section, drill-only text, a branch or a `replaces steps` comment. Nothing of the page runs, and the site does not publish it.',
    'Delete a `replaces steps` comment. Move the steps that cause a failure to the Cause of a [scenario](/guides/scenarios/), and those that clean up to its Teardown. Put a way out of a failure in a section that a [decision](/guides/decisions/) leads to.',
  ),
  'parse/unclosed-fence': error(
    'A code block has no closing fence, so it includes the rest of the page.',
    'Close the block with a fence of the same character, at least as long as the opening fence.',
  ),
  'parse/shell-language': error(
    'A code block looks like a shell block, but would be skipped silently.',
    'Write `bash`, `sh` or `shell` if the block should run, or `text` if it is only for reading.',
  ),
  'parse/hidden-block': error(
    'A code block looks like a step or an expectation, but Markdown does not recognize it: it is inside HTML, indented too far, or written in the syntax of a site generator.',
    'Write it as a fenced block with an empty line above it, indented as far as the text around it. If it must not run, add `skip="the reason"`.',
  ),
  'parse/unmarked-step': {
    severity: 'warning',
    isOverlooked: true,
    meaning:
      'On a page with `run: marked`, a block without the word `run` has attributes of a step, or is in Setup or Teardown. It does not run.',
    fix: 'Add `run`. If the block must not run, give the reason with `skip="…"`.',
  },
  'parse/swallowed-block': error(
    'A fence is inside another block whose closing fence is missing, too short or indented too far, so that block would include the blocks and the text below.',
    'Close the block above. To show a fence inside a block, use a longer fence for the outer block, such as four backticks.',
  ),
  'parse/uncompared-sample': overlooked(
    'A block with output follows a step but does not have the word `expect`, so the output of the step is not compared with it.',
    'Write `text expect`. If the block is only an illustration, put a sentence between the step and the block.',
  ),
  'parse/empty-step': error('A step has no command.', 'Write a command, or remove the block.'),
  'parse/attribute-syntax': error(
    'Words after the language are not `key=value`.',
    'Write `key=value`, or `key="a value"` if the value contains spaces.',
  ),
  'parse/unknown-attribute': error(
    'An attribute does not exist.',
    'Use the attribute that the message suggests. The format page lists all attributes.',
  ),
  'parse/duplicate-attribute': error(
    'A block has the same attribute twice.',
    'Keep one of the two.',
  ),
  'parse/attribute-value': error(
    'The value of an attribute has the wrong form.',
    'Write the value in the form that the message describes.',
  ),
  'parse/duplicate-step': error(
    'Two steps of a page have the same name.',
    'Change the `name` of one of the steps.',
  ),
  'parse/within-on-change': error(
    'A step that changes something would be repeated.',
    'Remove the attribute, and wait for the result of the change in a separate read-only step below.',
  ),
  'parse/every-without-within': error(
    '`every` has no effect without `within` or `stays`.',
    'Add `within` or `stays`, or remove `every`.',
  ),
  'parse/attribute-conflict': error(
    'Two attributes contradict each other, or an attribute has no effect on this kind of block.',
    'Remove the attribute that the message names.',
  ),
  'parse/background-without-expectation': error(
    'A background step has no expectation that shows when it is ready.',
    'Add an `expect` block below the step, with a line that the step prints when it is ready.',
  ),
  'parse/transcript': error(
    'A `console` block does not start with a command.',
    'Start the block with a command after `$ `, and put output below its command.',
  ),
  'parse/expectation-without-step': error(
    'An `expect` block is not below a step, so nothing would be compared with it.',
    'Put the block below its step, with nothing but paragraphs and other `expect` blocks between them.',
  ),
  'parse/expectation-does-not-run': error(
    'An `expect` block is on a page that is neither a runbook nor a fixture.',
    'Add a `runbook:` key to the front matter, or remove the word `expect`.',
  ),
  'parse/expectation-language': error(
    'An `expect` block is in a language without a matcher.',
    'Use a language that has a matcher: `text`, `json`, `regex` or `jq`.',
  ),
  'parse/duplicate-expectation': error(
    'A step has two expectations of the same kind for the same stream.',
    'Combine them in one block.',
  ),
  'parse/empty-expectation': error(
    'An `absent`, `regex` or `jq` block is empty, so it would check nothing.',
    'Write what you expect, or remove the block.',
  ),
  'parse/regex-syntax': error(
    'The regular expression of an expectation is not valid.',
    'Correct the expression as described in the message. The syntax is that of ECMAScript, with the flags `msu`.',
  ),
  'parse/jq-syntax': error(
    'A jq filter of an expectation is not valid.',
    'Correct the filter; `jq -n FILTER` on a command line reports the same error.',
  ),
  'parse/json-syntax': error(
    'The sample of a JSON expectation is not valid JSON.',
    'Correct the JSON as described in the message. Placeholders must be in quotes.',
  ),
  'parse/json-duplicate-key': error(
    'A JSON sample has the same member twice.',
    'Keep one of the two members.',
  ),
  'parse/unknown-placeholder': error(
    'Text in angle brackets looks like a placeholder but is not one.',
    'Use a placeholder from the format page, or write `\\<` if the output contains a literal bracket.',
  ),
  'parse/placeholder-condition': error(
    'The condition in a placeholder is incomplete or does not fit its type.',
    'Complete the condition, such as `<integer at least 3>`, and use it with a type that can be compared.',
  ),
  'parse/placeholder-place': error(
    'A placeholder or `...` is in a place where it has no meaning.',
    'Move it to a place where it can match: in JSON, a placeholder must be a whole string, and `...` must be a whole line or item.',
  ),
  'parse/duplicate-capture': error(
    'Two placeholders of a run capture the same variable, or a placeholder captures a parameter.',
    'Choose another name for one of them. To compare with a value that was captured before, write `<$NAME>`.',
  ),
  'parse/reserved-variable': error(
    'A capture would overwrite a variable that the shell needs.',
    'Choose another name.',
  ),
  'parse/decision-row': error(
    'A row of a decision has a condition or an action that a run cannot follow.',
    'In the first column, write output in backticks, `nothing`, `no answer`, `still the same` or `anything else`. In the last, write one link, `Continue`, `Return`, `Undo`, `Stop`, or whom to ask.',
  ),
  'parse/decision-place': error(
    'A decision is below a step that cannot have one.',
    'Put it below a read-only step of a runbook, outside Setup and Teardown.',
  ),
  'parse/not-a-decision': error(
    'A table looks like a decision, but no run would follow it.',
    'Put it below a step, without an empty line between its rows, and call its first column `If it reports` and its last one `Then`.',
  ),
  'parse/near-miss': error(
    'Something looks like a tab, a loop, an undo or a step by hand, but a run would not read it as one.',
    'Write `<!-- tab: NAME=choice -->` or `<!-- each=NAME -->` below a heading, and `bash undo` or `text by=hand` in a fence.',
  ),
  'parse/undo': error(
    'An undo belongs to no change, or contradicts it.',
    'Put one block `bash undo` below a step with `risk=mutating` or `risk=destructive`.',
  ),
  'parse/loop': error(
    'An `each` is misspelled, or in a place where nothing is repeated.',
    'Write `each=NODE` in the fence of a step, or `<!-- each=NODE -->` directly below a heading.',
  ),
  'parse/tab': error(
    'Tabs do not match the choices of their parameter, or are in a place that cannot have any.',
    'Give the parameter `choices`, and write one section for each, with `<!-- tab: NAME=choice -->` directly below its heading.',
  ),
} as const satisfies Readonly<Record<string, DiagnosticKind>>;

export type ParseCode = keyof typeof parseCodes;
