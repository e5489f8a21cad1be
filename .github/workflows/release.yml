# Publishes the package when a tag such as v0.2.0 is pushed. CONTRIBUTING.md has the steps.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    # The same container as for a pull request, because test clusters need Debian and privileges.
    container: { image: "node:24-bookworm", options: --privileged --init, volumes: [/tmp] }
    steps:
      - uses: actions/checkout@v6
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - name: Refuse a tag that is not the version of the package
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm run check -- --strict
        timeout-minutes: 45
      - run: npm pack
      - uses: actions/upload-artifact@v6
        with: { name: package, path: "*.tgz", if-no-files-found: error }
  publish:
    needs: test
    runs-on: ubuntu-latest
    # npm accepts the workflow's own identity, so the repository stores no token.
    permissions:
      contents: write
      id-token: write
    environment: release
    timeout-minutes: 10
    steps:
      - uses: actions/setup-node@v6
        with: { node-version: 24 }
      - uses: actions/download-artifact@v7
        with: { name: package }
      - run: npm publish ./*.tgz --access public
      - run: gh release create "$GITHUB_REF_NAME" ./*.tgz --repo "$GITHUB_REPOSITORY" --notes "See CHANGELOG.md."
        env:
          GH_TOKEN: ${{ github.token }}
