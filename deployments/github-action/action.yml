name: Run runbooks
description: Runs the runbooks of a repository, and annotates the lines that are no longer true.
inputs:
  arguments:
    description: Arguments of `runbook run`, such as `docs --shard 1/2`. Quotes keep words together.
    default: docs
outputs:
  report:
    description: Path of the JSON report, for `runbook merge` and as an artifact.
    value: ${{ steps.run.outputs.report }}
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with: { node-version: 26, package-manager-cache: false }
    - name: Install the runner
      shell: bash
      run: sh "$GITHUB_ACTION_PATH/../../scripts/setup/install-packages.sh"
    - name: Run the pages
      id: run
      shell: bash
      env:
        ARGUMENTS: ${{ inputs.arguments }}
      run: bash "$GITHUB_ACTION_PATH/run.sh"
