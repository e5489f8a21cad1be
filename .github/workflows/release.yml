# Publishes both packages when a tag such as v0.4.0 is pushed. .github/RELEASING.md has the steps.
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
    container: { image: "node:26-bookworm", options: --privileged --init, volumes: [/tmp] }
    steps:
      - uses: actions/checkout@v7
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - name: Refuse a package.json that is not ready
        run: |
          version=$(node -p 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has the version $version. Correct one of them."
            exit 1
          fi
          case $(node -p 'new URL(require("./package.json").homepage).hostname') in *.example)
            echo "::error::The homepage in package.json is a placeholder, and alerts and hints link to it. Run: npm pkg set homepage=ADDRESS && npm run reference"
            exit 1
          esac
      # The set-up gets psql 14 and 18 from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
      - run: npm run check -- --strict
        timeout-minutes: 45
      # npm accepts a package from a workflow only if the package names that workflow's repository.
      - name: Name this repository in the packages
        run: npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: npm pack && npm run bundle && npm pack ./dist/runner
      - uses: actions/upload-artifact@v7
        with: { name: packages, path: "*.tgz", if-no-files-found: error }
  # Without `since`, every scenario runs.
  verify:
    uses: ./.github/workflows/verify.yml
  publish:
    needs: [test, verify]
    runs-on: ubuntu-latest
    # npm accepts the workflow's own identity, so the repository stores no token.
    permissions:
      contents: write
      id-token: write
    environment: release
    timeout-minutes: 10
    steps:
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - uses: actions/download-artifact@v8
        with: { name: packages }
      # A file that npm already has is skipped, so this job can be repeated.
      - name: Publish the packages
        run: |
          version=${GITHUB_REF_NAME#v}
          for file in *.tgz; do
            name=${file%-"$version".tgz}
            npm view "$name" name >/dev/null && continue
            echo "::error::Could not find $name on npm. A workflow cannot create a package, so follow 'The first release' in .github/RELEASING.md."
            exit 1
          done
          for file in *.tgz; do
            name=${file%-"$version".tgz}
            published=$(npm view "$name@$version" dist.shasum 2>/dev/null || true)
            if [ "$published  $file" = "$(sha1sum "$file")" ]; then
              echo "npm already has $file."
            else
              npm publish "./$file" --access public
            fi
          done
      - run: gh release create "$GITHUB_REF_NAME" ./*.tgz --repo "$GITHUB_REPOSITORY" --notes "See CHANGELOG.md."
        env:
          GH_TOKEN: ${{ github.token }}
