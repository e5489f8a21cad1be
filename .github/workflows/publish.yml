# Publishes the site on GitHub Pages. A page that fails is published as failed, and this workflow is red: operators
# need the other pages all the same. Pull requests reuse its record.
name: publish
on:
  push:
    branches: [main]
  # A push runs only a sample for changed programs, so the site gets the results of every scenario at night.
  schedule:
    - cron: "47 0 * * *"
  workflow_dispatch:
permissions:
  contents: read
concurrency: publish
jobs:
  # Changes count from the last commit that has passed, because the push before this one may have failed, or never run.
  base:
    runs-on: ubuntu-latest
    permissions:
      actions: read
      contents: read
    outputs:
      commit: ${{ steps.find.outputs.commit }}
    steps:
      - uses: actions/checkout@v7
        with: { fetch-depth: 0 }
      - id: find
        name: Find the last commit that has passed
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          passed=$(gh run list --repo "$GITHUB_REPOSITORY" --workflow publish.yml --branch "$GITHUB_REF_NAME" \
            --status success --limit 1 --json headSha --jq '.[].headSha')
          # After a force push, that commit is no longer in the history.
          if [ -n "$passed" ] && git merge-base --is-ancestor "$passed" HEAD; then
            echo "commit=$passed" >>"$GITHUB_OUTPUT"
          else
            echo "No commit in this history has passed, so every scenario runs."
          fi
  verify:
    needs: base
    uses: ./.github/workflows/verify.yml
    with:
      since: ${{ github.event_name != 'schedule' && needs.base.outputs.commit || '' }}
  publish:
    needs: verify
    # GitHub Pages is public even if the repository is not. Such a repository is only published once its variable
    # ALLOW_PUBLIC_RUNBOOKS is true.
    if: >-
      !cancelled() && needs.verify.outputs.built == 'true' &&
      (github.event.repository.visibility == 'public' || vars.ALLOW_PUBLIC_RUNBOOKS == 'true')
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/configure-pages@v6
      - uses: actions/download-artifact@v8
        with: { name: site, path: dist }
      - name: Refuse a site that was built for another path
        env:
          BASE_PATH: ${{ steps.pages.outputs.base_path }}
          BASE_URL: ${{ steps.pages.outputs.base_url }}
        run: |
          grep -qF "href=\"$BASE_PATH/alerts/\"" dist/index.html && exit
          echo "::error::Run: npm pkg set homepage=$BASE_URL && npm run reference"
          exit 1
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
          # A repeated job uploads the site again, and Pages refuses two artifacts of one name.
          name: pages-${{ github.run_attempt }}
      - id: deploy
        uses: actions/deploy-pages@v5
        with:
          artifact_name: pages-${{ github.run_attempt }}
