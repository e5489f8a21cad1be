# What a change must pass: checks and tests, the pages that it edits, and a sample of the other scenarios.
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
    # Test clusters need Debian, privileges, and a volume: a machine's disk cannot be on the container's overlay.
    # GitHub mounts the home, which has the image, by itself.
    container: { image: "node:26-bookworm", options: --privileged --init, volumes: [/tmp] }
    steps:
      - uses: actions/checkout@v7
      # The workspace belongs to another user than the container's: https://github.com/actions/runner/issues/2033
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      # The set-up gets psql 14 and 18 from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
      # It includes the tests of `npm test`.
      - run: npm run check -- --strict
        timeout-minutes: 45
  verify:
    uses: ./.github/workflows/verify.yml
    with:
      since: ${{ github.event.pull_request.base.sha }}
