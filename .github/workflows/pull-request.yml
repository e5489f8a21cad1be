# What a change must pass: checks and tests, and every page that it can have broken.
name: pull request
on: pull_request
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-latest
    # Test clusters need Debian, and the privileges to make machines.
    container: { image: "node:24-bookworm", options: --privileged --init }
    steps:
      - uses: actions/checkout@v6
      # The workspace belongs to another user than the container's: https://github.com/actions/runner/issues/2033
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: npm run check -- --no-tests
        timeout-minutes: 15
      - run: npm test
        timeout-minutes: 30
  verify:
    uses: ./.github/workflows/verify.yml
