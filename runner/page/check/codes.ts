// All lint diagnostics. A problem that only makes a page less useful is a warning: the page still runs, and `runbook
// check --strict` rejects it.
import type { DiagnosticKind } from '../../model/diagnostic.ts';
import { optionalCodes } from './optional-codes.ts';

export const checkCodes = {
  ...optionalCodes,
  'check/required-key': {
    severity: 'error',
    meaning:
      'A runbook lacks a key that `requiredKeys` in the config lists. This never stops a run.',
    fix: 'Add the key below `runbook:` in the front matter.',
  },
  'check/review-overdue': {
    severity: 'warning',
    meaning:
      'A runbook has not been reviewed within `reviewIntervalDays` of the config. This never stops a run.',
    fix: 'Read the page, correct what is out of date, and set `reviewed` below `runbook:` to that day.',
  },
  'check/missing-section': {
    severity: 'warning',
    meaning: 'A runbook does not have a section that the template requires.',
    fix: 'Add the section, or change `template` in the config.',
  },
  'check/section-order': {
    severity: 'warning',
    meaning: 'A section is not where readers of other runbooks would look for it.',
    fix: 'Move the section to its place in the template.',
  },
  'check/section-content': {
    severity: 'warning',
    meaning: 'A section does not have the table or the steps that the template requires.',
    fix: 'Add the table or the steps that readers expect there.',
  },
  'check/prompt': {
    severity: 'error',
    meaning: 'A command starts with a prompt, so it fails if a reader copies it.',
    fix: 'Remove the prompt, and show output in a `text expect` block below the command.',
  },
  'check/kubectl-usage': {
    severity: 'warning',
    meaning:
      'A call of kubectl has a command that kubectl lacks, or `exec` has nothing to execute.',
    fix: 'Correct the call. If the word is one of your plugins, ignore the finding with a comment.',
  },
  'check/shell-syntax': {
    severity: 'warning',
    isOverlooked: true,
    meaning:
      'The shell cannot parse a block, so a run fails when it gets there, perhaps after a change or in the middle of an undo.',
    fix: 'Correct the command. Replace text such as `<sha>` with the variable of a parameter.',
  },
  'check/fence-in-step': {
    severity: 'error',
    meaning:
      'A fence is among the commands of a step: the closing fence is not recognized, so the text below would run as commands.',
    fix: 'Give the closing fence the same indentation and length as the opening fence.',
  },
  'check/invisible-character': {
    severity: 'error',
    meaning:
      'A command contains an invisible character: a no-break space, or a blank after `\\` or after the end of a here-document. The shell does not do what the page shows.',
    fix: 'Remove the character. The message shows where it is.',
  },
  'check/misplaced-teardown': {
    severity: 'warning',
    isOverlooked: true,
    meaning:
      'Steps are below a heading such as *Clean up* or `### Teardown`, or a bold line that looks like one. They run like any other step, so they do not run after a failure.',
    fix: 'Put the steps in a separate section with the heading `## Teardown`.',
  },
  'check/needless-silence': {
    severity: 'warning',
    meaning:
      'A comment has no reason, so it silences nothing. Or it names a check that does not exist or finds nothing there.',
    fix: 'Write `<!-- runbook ignore check/NAME: the reason -->` directly above the block, or remove the comment.',
  },
  'check/no-step': {
    severity: 'error',
    meaning:
      'A runbook has no step that runs. Only a page with an `owner`, a `reviewed` or the tag `imported`, and without a fixture, needs none.',
    fix: 'Add a step. If the page only explains, give it an `owner`, or remove the `runbook:` key.',
  },
  'check/only-exit-code': {
    severity: 'warning',
    meaning: 'A read-only step has no expected output, so it proves little.',
    fix: 'Show the output in an `expect` block directly below the step.',
  },
  'check/unverified-change': {
    severity: 'error',
    meaning:
      'A step changes something, but no later step checks the result. In a live run, and on a page with the tag `imported`, this is only a warning.',
    fix: 'Below the step, add a read-only step with an `expect` block that shows the result. In a section Verification, a test write with such a block counts too.',
  },
  'check/only-in-rollback': {
    severity: 'warning',
    isOverlooked: true,
    meaning:
      'The only change of a page stands below *Rollback*. That section takes back the other steps, so a live run leaves it out, and so does a scenario.',
    fix: 'If the change is what the page is for, give its section another heading, such as `## Roll back the release`.',
  },
  'check/unclear-rollback': {
    severity: 'error',
    meaning:
      'A section with a change stands below another change, and its heading only resembles *Rollback*, as *Rolling back*, *Fallback* and a bold line do. Or a numbered *Rollback* stands between other steps. A run might take back what it has just done, or leave out a step.',
    fix: 'If the section takes the other steps back, call it `Rollback`, or begin its heading with `Rollback:`. If it should run in its turn, write `<!-- runbook ignore check/unclear-rollback: the reason -->` above the heading.',
  },
  'check/unseen-change': {
    severity: 'warning',
    meaning:
      'A step changes something, and the next step changes more before the result of the first is checked.',
    fix: 'Add an `expect` block to the first step, or put a read-only step between the two.',
  },
  'check/sleep': {
    severity: 'warning',
    meaning:
      'A step waits for a fixed time: too long on most days, too short on the day that matters.',
    fix: 'Remove the `sleep`, and add `within=30s` to the step that needs to wait: the runner repeats it until it passes. If something must stay true, use `stays=10s`.',
  },
  'check/unbounded-wait': {
    severity: 'warning',
    meaning: 'A command may wait forever.',
    fix: 'Set a time limit: `curl --max-time 5`, `kubectl wait --timeout 60s`, or `timeout 10s` before any other command. Instead of a loop, use the attribute `within`.',
  },
  'check/interactive': {
    severity: 'warning',
    meaning: 'A command needs input at a terminal, but a run provides none.',
    fix: 'Use a form of the command that needs no input. Declare parameters for values that the reader provides.',
  },
  'check/undetected-failure': {
    severity: 'warning',
    meaning:
      'Without `--fail`, `curl` exits with 0 even if the server returns an error, so the next command reads an error page as if it were the response.',
    fix: 'Write `curl -fsS --max-time 5`.',
  },
  'check/lost-failure': {
    severity: 'warning',
    meaning:
      '`|| break` ends a loop with exit code 0. Without a sample of the output, the step passes even if a command in it failed.',
    fix: 'Put the loop in parentheses and write `|| exit` instead: the step then ends with the exit code of the command that failed.',
  },
  'check/hidden-sql-error': {
    severity: 'error',
    meaning:
      '`psql` reads a script, or several `-c` options, without `ON_ERROR_STOP`. It would go on after an SQL error and exit with 0, so a check for "no rows" would pass.',
    fix: 'Write the statements as an `sql` step, or add `-v ON_ERROR_STOP=1`.',
  },
  'check/sql-value': {
    severity: 'error',
    meaning:
      'An SQL step names a parameter or a capture in a form that does not reach the server as a value.',
    fix: `Write \`:'NAME'\` for a value, and \`:"NAME"\` for the name of a table or a column, without other quotes around it.`,
  },
  'check/sql-session': {
    severity: 'error',
    meaning:
      'An SQL step leaves the session or the read-only transaction that the runner has begun for it, or keeps a failure from ending it.',
    fix: 'Remove the statement. For another server, write another step with `client=`.',
  },
  'check/sql-across-steps': {
    severity: 'error',
    meaning:
      'A transaction, a setting or a temporary table is meant to last beyond its SQL step. Each step has its own connection, so the next one would run without it.',
    fix: 'Put the statements that belong together into one step, or repeat the setting in each.',
  },
  'check/sql-unclosed': {
    severity: 'error',
    meaning: 'An SQL step ends inside a quote, a comment, an `\\if` or the data of `COPY`.',
    fix: 'Close it. The data of `COPY` ends with a line that has only `\\.`.',
  },
  'check/sql-partial-change': {
    severity: 'warning',
    meaning:
      'An SQL step has no transaction around it, because it has its own `BEGIN` or a statement that PostgreSQL refuses in one. An error would leave its other changes behind, and `SET LOCAL` has no effect.',
    fix: 'Split the step. If its statements may take effect one by one, add `transaction=none`.',
  },
  'check/sql-frozen-statistics': {
    severity: 'warning',
    meaning:
      'An SQL step reads `pg_stat_*` twice in one transaction. PostgreSQL keeps those figures until the transaction ends, so a counter would seem to stand still, and an ended session to go on.',
    fix: 'Call `pg_stat_clear_snapshot()` between the reads, or write a step for each.',
  },
  'check/unknown-client': {
    severity: 'error',
    meaning:
      'A step has a language or a `client=` for which the config names no command, or the client of an `sql` step is that of another database.',
    fix: 'Correct the name, or add it to `clients` in the config.',
  },
  'check/hidden-failure': {
    severity: 'error',
    meaning:
      'A second shell, as behind `ssh` or `sh -c`, runs several commands and reports only the last one. The step would pass although another has failed.',
    fix: 'Join the commands with `&&`, or begin them with `set -e`. Move a pipe out of the quotes, or use bash with `set -o pipefail`. `set -e` sees no failure before `&&` or in the `$(…)` of an argument, so give those commands a place of their own.',
  },
  'check/unchained-change': {
    severity: 'warning',
    meaning:
      'A change follows another command in its step without `&&`. The runner stops if that command fails, but the terminal of a reader goes on and makes the change.',
    fix: 'Join the commands with `&&`, or give each a step of its own.',
  },
  'check/unsaved-old-state': {
    severity: 'warning',
    meaning:
      'A change reads a value for its undo, and then goes on. The journal gets that value only when the step ends, so a timeout or a kill in between loses the old state.',
    fix: 'Read the value in a step of its own, above the change.',
  },
  'check/discarded-failure': {
    severity: 'warning',
    meaning:
      'A change depends on a command in `$(…)` or before a pipe, whose exit code the shell discards. The runner stops if that command fails, but the terminal of a reader goes on and makes the change, perhaps with an empty value.',
    fix: 'Assign the value first, as in `KEY=$(cat key) && install-key "$KEY"`. Do the same with a command before a pipe, or give the pipeline a step of its own.',
  },
  'check/unstoppable-change': {
    severity: 'error',
    meaning:
      'A command with `$(…)` stands before a pipe that leads to a change. All commands of a pipeline start at once, so nothing can stop the change if the substitution fails. Or several commands write into that pipe or into `<(…)`, and a later one may change something, so a failure would leave the change with a part of its input.',
    fix: 'Assign the value first, as in `KEY=$(cat key) && echo "$KEY" | sudo tee app.key`. Collect the output of several commands in a variable or a file first.',
  },
  'check/cut-off-change': {
    severity: 'error',
    meaning:
      'A change stands before a pipe whose reader ends early, such as `head` or `grep -q`. The closed pipe kills the change halfway, and the step would pass.',
    fix: 'Assign the output first, as in `OUTPUT=$(terraform apply) && head <<<"$OUTPUT"`, or use a reader that takes all of it, such as `tail`.',
  },
  'check/ambiguous-no': {
    severity: 'error',
    meaning:
      'A change runs if `kubectl exec` fails. It ends with 1 both for a no of its command and for an error of its own, such as an expired login.',
    fix: "Let the command print its answer, as in `STATE=$(kubectl exec db -- sh -c 'test -e lock && echo yes || echo no')`, and test that.",
  },
  'check/doubtful-no': {
    severity: 'warning',
    isOverlooked: true,
    meaning:
      'A change runs if a command behind `sudo` or `timeout` says no. It also runs if `sudo` asks for a password, or if the command is only slow.',
    fix: "Let the command print its answer, as in `STATE=$(sudo sh -c 'test -e lock && echo yes || echo no')`, and test that.",
  },
  'check/printed-failure': {
    severity: 'error',
    meaning:
      'A change saves `$?` or reads `$PIPESTATUS`, so the runner leaves the failure to the step. But the step only prints the code, and goes on.',
    fix: 'Leave the exit code to the runner, which shows it, or test it. Write `|| true` after a command that may fail.',
  },
  'check/exhausted-loop': {
    severity: 'warning',
    isOverlooked: true,
    meaning:
      'A loop tries a command several times, and a change follows it. If every attempt gets a no, the loop ends all the same, and the change runs.',
    fix: 'Wait in a step of its own with `within=`, or ask once more after the loop, as in `probe && change`.',
  },
  'check/emptied-file': {
    severity: 'warning',
    isOverlooked: true,
    meaning:
      '`tee` empties its file as soon as the pipeline starts. If the command before the pipe fails, the step stops, but the old content is gone.',
    fix: 'Assign the content first, as in `TEXT=$(render) && tee app.conf <<<"$TEXT"`, or write another file and move it into place.',
  },
  'check/consumed-list': {
    severity: 'warning',
    isOverlooked: true,
    meaning:
      '`ssh` inside `while read` takes the rest of the list as its own input. The loop ends after the first line, and the step passes.',
    fix: 'Write `ssh -n`.',
  },
  'check/hidden-redis-error': {
    severity: 'warning',
    isOverlooked: true,
    meaning:
      'Without `-e`, `redis-cli` exits with 0 even if the server answers with an error such as `NOAUTH`, so the step goes on.',
    fix: 'Write `redis-cli -e`, which Redis has had since 6.2.',
  },
  'check/history-expansion': {
    severity: 'warning',
    meaning:
      "In a reader's terminal, an `!` between double quotes stands for an earlier command. The shell refuses the line or changes it, although the test passes.",
    fix: 'Put the `!` between single quotes.',
  },
  'check/unreachable-command': {
    severity: 'error',
    meaning: 'A command stands after `exit` or `exec`, so the step passes without running it.',
    fix: 'Remove the `exit`, or the commands after it.',
  },
  'check/all-of-nothing': {
    severity: 'warning',
    meaning:
      'A step uses `jq` to check that a condition is true for all elements of a list. This is true for an empty list, so the step passes before the list has any elements.',
    fix: 'Check the length too: `length > 0 and all(.[]; …)`. Better still, print the elements and show them in the `expect` block, so that a failure shows which element is wrong.',
  },
  'check/unsafe-removal': {
    severity: 'warning',
    meaning: '`rm -r` uses a variable that may be empty or split into several names.',
    fix: 'Put the variable in quotes, and add `:?` after its name: `:?` stops the command if there is no value.',
  },
  'check/understated-risk': {
    severity: 'warning',
    meaning:
      'A command destroys something, but its step is not marked as destructive. Policies treat the step as destructive, and readers get no warning.',
    fix: 'Add `risk=destructive` to the step, or move the command to a separate step with `risk=destructive`.',
  },
  'check/read-only-destruction': {
    severity: 'error',
    meaning:
      'A step with `risk=read-only` has a command that is known to destroy something. An alert would run it without asking anybody.',
    fix: 'Write `risk=destructive`. If the command destroys nothing that matters, silence this check with the reason.',
  },
  'check/read-only-change': {
    severity: 'error',
    meaning:
      'A step with `risk=read-only` has a command that is known to change something. An alert would run it without asking anybody.',
    fix: 'Write `risk=mutating`, or `risk=destructive` if data is lost. If the command changes nothing that matters, silence this check with the reason.',
  },
  'check/unclassed-change': {
    severity: 'warning',
    meaning:
      'A command is known to change a system, but its step has no `risk`. Policies treat the step as a change, and readers get no warning.',
    fix: 'Add `risk=mutating` or `risk=destructive`. If the command changes nothing that matters, add `risk=read-only`.',
  },
  'check/unknown-risk': {
    severity: 'warning',
    meaning: 'A step has `risk=unknown`, which policies treat as destructive.',
    fix: 'Read the commands, and write `risk=read-only`, `risk=mutating` or `risk=destructive`.',
  },
  'check/unwritten-rollback': {
    severity: 'warning',
    meaning:
      'The `rollback` of a page is still the placeholder that `import` of release 0.4 has written.',
    fix: 'Say in one sentence how to undo the changes, or that there is nothing to undo.',
  },
  'check/repeated-change': {
    severity: 'warning',
    isOverlooked: true,
    meaning:
      'A command is known to change a system, and `within` or `stays` repeats its step, so the change may be made many times.',
    fix: 'Make the change in a step of its own, and wait in a read-only step below it. If the command changes nothing that matters, add `risk=read-only`.',
  },
  'check/second-shell': {
    severity: 'warning',
    meaning:
      'A parameter or a captured value that can be any text becomes part of a command line that another shell reads, as with `ssh`, `sh -c` or `eval`. That shell runs whatever follows a `;` in the value.',
    fix: 'Give the parameter a `pattern`, `choices` or a narrower type, or quote the value for the second shell with `printf %q`.',
  },
  'check/unguarded-destruction': {
    severity: 'warning',
    meaning:
      'No check above a destructive step confirms that this is the right place and the right moment.',
    fix: 'Above the step, add a read-only step with an `expect` block that fails on the wrong host or in the wrong state.',
  },
  'check/typed-secret': {
    severity: 'warning',
    meaning:
      'A command contains a password, a token or a private key, and many people read the page.',
    fix: 'Replace it with a parameter of the type `secret` or an environment variable, and change the secret, because readers of the page have seen it.',
  },
  'check/foreign-placeholder': {
    severity: 'warning',
    meaning:
      'A command contains text such as `<node-name>` for the reader to replace. The shell treats it as a file redirection, and a run has no value for it.',
    fix: 'Declare a parameter and use its variable: `"$NODE_NAME"`.',
  },
  'check/unknown-alert': {
    severity: 'error',
    meaning: 'A page names an alert that no rule file defines, so no alert leads to the page.',
    fix: 'Correct the name, or add the rule. The config lists the rule files under `alerts`.',
  },
  'check/alert-without-page': {
    severity: 'error',
    meaning: 'No page names an alert, and its link leads to none. This never stops a run.',
    fix: 'Write the page, or list the alert under `alerts.without` in the config. A comment above the link also accepts it: `# runbook ignore check/alert-without-page: the reason`.',
  },
  'check/alert-link': {
    severity: 'error',
    meaning:
      'The `runbook_url` of an alert is missing, leads somewhere other than its page, or has a dead anchor. This never stops a run.',
    fix: 'Use the address in the hint. If that is not where the page is published, correct `alerts.url` or `alerts.generator` in the config.',
  },
  'check/alert-query': {
    severity: 'warning',
    meaning:
      'A key in the query of a `runbook_url` fills no parameter, so the reader has to enter the value.',
    fix: 'Give a parameter of the page this `label`, or rename the key.',
  },
  'check/alert-without-labels': {
    severity: 'warning',
    meaning:
      'A page takes values from labels, but the `runbook_url` of its alert does not carry them.',
    fix: 'Add the query to the link. If your notifications add the labels, set `alerts.linksGetLabels`.',
  },
  'check/missing-title': {
    severity: 'error',
    meaning: 'A page has no title in its front matter, so Starlight cannot build the site.',
    fix: 'Add `title:` to its front matter.',
  },
  'check/alert-with-several-pages': {
    severity: 'error',
    meaning:
      'Several pages name the same alert, but its link can open only one. This never stops a run.',
    fix: 'Merge the pages, or name the alert under `alerts` in only one of them.',
  },
  'check/page-without-alert': {
    severity: 'warning',
    meaning: 'A page is named like an alert that no rule defines, and no rule links to it.',
    fix: 'If the alert was renamed or removed, do the same to the page. Otherwise add its rule file to `alerts.rules` in the config.',
  },
  'check/unreadable-rules': {
    severity: 'error',
    meaning:
      'The alerts of a rule file were not checked, because it is a template, is not valid YAML, or has another structure. This never stops a run.',
    fix: 'List the file that Prometheus gets under `alerts.rules`, such as the output of `helm template`.',
  },
  'check/unused-parameter': {
    severity: 'warning',
    meaning: 'A page declares a parameter that no step uses.',
    fix: 'Use its variable in a command, or remove the parameter.',
  },
  'check/fixture-setup': {
    severity: 'error',
    meaning: 'A fixture has no Setup step.',
    fix: 'Add a step to Setup that brings the target up.',
  },
  'check/fixture-section': {
    severity: 'error',
    meaning:
      'A step of a fixture is in a section that would never run it, or that is only for steps that read.',
    fix: 'Move the step into Setup or Teardown.',
  },
  'check/fixture-shell': {
    severity: 'error',
    meaning:
      '`shell` or `scenarioShell` of a fixture names a variable that Setup does not capture.',
    fix: 'Capture the variable in Setup with a placeholder such as `<CLUSTER_SHELL>`, or remove the key.',
  },
  'check/scenario-section': {
    severity: 'error',
    meaning:
      'A scenario does not judge its outcome, or a step stands in a section where it cannot do its job.',
    fix: 'Put the steps below `## Cause`, `## By hand`, `## Outcome` or `## Teardown`, and give the Outcome a step with an `expect` block.',
  },
  'check/usage': {
    severity: 'error',
    meaning:
      'A page calls one of your own programs with a command, an option or an argument that it does not have. `usage` in the config describes the programs. Only `check` reports this, so it never stops a run.',
    fix: 'Correct the call. If the program has changed, correct every page that `check` lists.',
  },
  'check/plain-command': {
    severity: 'warning',
    meaning:
      'A runbook has a command in a plain code block, or an `sql` block without any attribute. No test executes it, and *Next* on the site passes over it. Only `check` reports this, so it never stops a run.',
    fix: 'Make the block a `bash` step, or give an `sql` block its `risk=`. Put it in an aside if not every reader needs it. If it must not run, add `skip="the reason"`. If the block shows output or a file, ignore the finding with a comment.',
  },
  'check/come-back': {
    severity: 'warning',
    meaning:
      'A paragraph sends the reader to another page, and asks them to come back. A run does not follow that link, and *Next* on the other page does not lead back. Only `check` reports this, so it never stops a run.',
    fix: 'Put the link into a row of a decision. The linked page then runs, and the deciding step follows again.',
  },
  'check/unmatchable-row': {
    severity: 'error',
    meaning: 'A row of a decision can never match, because a row above it matches the same output.',
    fix: 'Move the more specific row up, or remove it.',
  },
  'check/dead-link': {
    severity: 'error',
    meaning:
      'A link leads to a page, a file or an anchor that the site does not have. This never stops a run. On a page with the tag `imported`, it is only a warning.',
    fix: 'Correct the link. If something other than a page creates the address, add it to `site.routes` in the config. Links with a base need `site.base`, and those to untranslated pages `site.locales`.',
  },
  'check/broken-image': {
    severity: 'error',
    meaning:
      'An image beside the page is missing, or Astro cannot read its size, so the site would not build. This never stops a run.',
    fix: 'Correct the address, or export the image again. Astro leaves a file in `public/` alone, so you can also move it there, and begin its address with `/`.',
  },
  'check/route-clash': {
    severity: 'error',
    meaning: 'A page has an address that the Starlight plugin needs. This never stops a run.',
    fix: 'Give the plugin another address with `site.move` in the config, or rename the page.',
  },
  'check/unpublished': {
    severity: 'error',
    meaning: 'The site cannot publish a runbook that the runner accepts. This never stops a run.',
    fix: 'Save it in `site.folder` as a `.md` file whose path has no leading underscore, and give it a `title`.',
  },
  'check/untested': {
    severity: 'warning',
    meaning:
      'A page may change something, and has neither a scenario nor a fixture, although pages around it have scenarios. Without a target, it does not run.',
    fix: 'Add a scenario or a fixture. Mark steps that change nothing with `risk=read-only`. If a test may change the host that runs it, add `local: true` below `runbook:` or to the config.',
  },
  'check/shared-section': {
    severity: 'error',
    meaning:
      'The copy of a shared section differs from its source, or cannot be made. If steps or tables differ, `run` and `mcp` refuse the page, and `guide` warns.',
    isOverlooked: true,
    fix: 'Make your change in the source, then run `runbook check --fix` to update every copy.',
  },
} as const satisfies Readonly<Record<string, DiagnosticKind>>;

export type CheckCode = keyof typeof checkCodes;
