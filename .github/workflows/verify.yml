# Executes the edited pages and a sample of the other scenarios that no longer hold, or all of them, in shards. Then it
# builds the site as the artifact `site`.
name: verify
on:
  workflow_call:
    inputs:
      since:
        description: The commit from which changes count. Without one, every scenario runs.
        type: string
        default: ""
    outputs:
      built:
        description: "`true` if the site was built. That includes sites that show a page as failed."
        value: ${{ jobs.site.outputs.built }}
permissions:
  contents: read
jobs:
  shard:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      # All scenarios take 200 minutes on two cores, or 25 for each shard after its setup.
      matrix: { shard: [1, 2, 3, 4, 5, 6, 7, 8] }
    # Test clusters need Debian, privileges, and a volume: a machine's disk cannot be on the container's overlay.
    # GitHub mounts the home, which has the image, by itself.
    container: { image: "node:26-bookworm", options: --privileged --init, volumes: [/tmp] }
    env:
      SINCE: ${{ inputs.since }}
      SHARD: ${{ matrix.shard }}
      SHARDS: ${{ strategy.job-total }}
    steps:
      - uses: actions/checkout@v7
        with: { fetch-depth: 0 }
      # The workspace belongs to another user than the container's: https://github.com/actions/runner/issues/2033
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/cache/restore@v6
        with:
          path: .runbook/record
          key: record-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: record-
      - name: Run the scenarios
        run: |
          if [ -n "$SINCE" ]; then set -- --changed "$SINCE" --sample 8m; else set -- --fresh; fi
          npm run verify -- --strict "$@" --shard "$SHARD/$SHARDS" --retry 1 --reporter github --report "parts/part-$SHARD.json"
        timeout-minutes: 45
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() }}
        with:
          name: part-${{ matrix.shard }}
          path: parts
          overwrite: true
  site:
    needs: shard
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    # The same image as the shards: a cache is only found where the same program for compression is installed.
    container: { image: "node:26-bookworm" }
    outputs:
      built: ${{ steps.build.outcome == 'success' }}
    steps:
      # Pages show the date of their last commit.
      - uses: actions/checkout@v7
        with: { fetch-depth: 0 }
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/download-artifact@v8
        with: { pattern: part-*, path: .runbook, merge-multiple: true }
      - uses: actions/cache/restore@v6
        with:
          path: .runbook/record
          key: record-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: record-
      # It also adds the runs to the record, which the site shows.
      - run: npm run -s runbook -- merge .runbook/part-*.json --report .runbook/report.json --reporter brief --reporter markdown:.runbook/summary.md
      # Also after a failure, or the next run would take an older pass for the latest result.
      - uses: actions/cache/save@v6
        if: ${{ !cancelled() && hashFiles('.runbook/report.json') != '' }}
        with:
          path: .runbook/record
          key: record-${{ github.run_id }}-${{ github.run_attempt }}
      - name: Summarize
        if: ${{ !cancelled() && hashFiles('.runbook/report.json') != '' }}
        run: cat .runbook/summary.md >>"$GITHUB_STEP_SUMMARY"
      - id: build
        if: ${{ !cancelled() && hashFiles('.runbook/report.json') != '' }}
        run: npm run build
      - uses: actions/upload-artifact@v7
        if: ${{ !cancelled() && steps.build.outcome == 'success' }}
        with: { name: site, path: dist, overwrite: true }
