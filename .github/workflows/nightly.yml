# Everything that is too long for each change, and every page without reuse. A failure opens an issue, because nobody
# looks at a nightly job.
name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test-full:
    runs-on: ubuntu-latest
    # Test clusters need Debian, and the privileges to make machines.
    container: { image: "node:24-bookworm", options: --privileged --init }
    steps:
      - uses: actions/checkout@v6
      # The workspace belongs to another user than the container's: https://github.com/actions/runner/issues/2033
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      # First, because it must work without what the tests install.
      - run: npm start
        timeout-minutes: 15
      # On the step, because a job that reaches its limit counts as cancelled, not as failed.
      - run: npm run test:full
        timeout-minutes: 300
  report:
    needs: test-full
    if: failure()
    runs-on: ubuntu-latest
    permissions:
      issues: write
    steps:
      - env: { GH_TOKEN: "${{ github.token }}" }
        run: >
          gh issue create --repo "$GITHUB_REPOSITORY" --title "npm run test:full fails on $(date --iso-8601)"
          --body "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID ends with the names of the failed tests."
