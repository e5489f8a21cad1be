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
  readme:
    runs-on: ubuntu-latest
    # A plain container: both commands must work without privileges.
    container: { image: "node:26-trixie" }
    steps:
      - uses: actions/checkout@v7
      # The workspace belongs to another user than the container's: https://github.com/actions/runner/issues/2033
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      # First, because it must work without what the tests install.
      - run: npm start -- --all
        timeout-minutes: 15
      # The set-up gets psql 14 and 18 from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
      - run: sh scripts/set-up.sh test && npm test -- --strict
        timeout-minutes: 20
  test-full:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        # On two cores, the scenarios take 200 minutes without their proofs, the controls 140, and the mutants 110.
        # No job should need more than two thirds of its 90.
        choice:
          - --part checks --part unit --part coverage
          - --part scenarios --shard 1/8
          - --part scenarios --shard 2/8
          - --part scenarios --shard 3/8
          - --part scenarios --shard 4/8
          - --part scenarios --shard 5/8
          - --part scenarios --shard 6/8
          - --part scenarios --shard 7/8
          - --part scenarios --shard 8/8
          - --part interruptions
          - --part controls --shard 1/4
          - --part controls --shard 2/4
          - --part controls --shard 3/4
          - --part controls --shard 4/4
          - --part namespaces --part loopback
          - --part process
          - --part machines
          - --part proof
          - --part kubernetes
          - --part kubernetes-controls
          - --part browser
          - --part mutants walk
          - --part mutants masking
          - --part mutants judging
          - --part mutants policy reuse reverts
    # Test clusters need Debian, privileges, and a volume: a machine's disk cannot be on the container's overlay.
    # GitHub mounts the home, which has the image, by itself.
    container: { image: "node:26-bookworm", options: --privileged --init, volumes: [/tmp] }
    steps:
      # The site reads renamed pages from the history.
      - uses: actions/checkout@v7
        with: { fetch-depth: 0 }
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      # For the programs of Kubernetes and Compose.
      - uses: mamba-org/setup-micromamba@v3
        if: contains(matrix.choice, 'kubernetes') || contains(matrix.choice, 'proof')
      - uses: mamba-org/setup-micromamba@v3
        if: contains(matrix.choice, 'process')
        with: { environment-name: logcli, create-args: -c conda-forge loki-logcli=3.5.8 }
      - run: ln -s "$MAMBA_ROOT_PREFIX/envs/logcli/bin/logcli" /usr/local/bin/
        if: contains(matrix.choice, 'process')
      # On the step, because a job that reaches its limit counts as cancelled, not as failed.
      - run: npm run test:full -- --strict --seed new ${{ matrix.choice }}
        timeout-minutes: 90
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          { name: "logs-${{ strategy.job-index }}", path: .cache/test, include-hidden-files: true }
  audit:
    runs-on: ubuntu-latest
    container: { image: "node:26-bookworm" }
    steps:
      - uses: actions/checkout@v7
      - run: sh scripts/set-up.sh start && npm pack
      - name: Fail on an advisory for a package inside the bundles
        run: >
          npm audit --json | jq --exit-status --slurpfile bom build/sbom.cdx.json
          '[.vulnerabilities[] | select(.name | IN($bom[0].components[].name))] | ., length == 0'
  report:
    needs: [readme, test-full, audit]
    if: failure()
    runs-on: ubuntu-latest
    permissions:
      issues: write
    steps:
      - env: { GH_TOKEN: "${{ github.token }}" }
        run: >
          gh issue create --repo "$GITHUB_REPOSITORY" --title "The nightly run fails on $(date --iso-8601)"
          --body "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/actions/runs/$GITHUB_RUN_ID names each failure, with the command and seed that repeat it."
