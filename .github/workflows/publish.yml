# Publishes the site on GitHub Pages. A page that fails is published as failed, and this workflow is red: operators
# need the other pages all the same. Its verdicts are the ones that pull requests reuse.
name: publish
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
concurrency: publish
jobs:
  verify:
    uses: ./.github/workflows/verify.yml
    with:
      since: ${{ github.event.before || 'HEAD' }}
  publish:
    needs: verify
    if: ${{ !cancelled() && needs.verify.outputs.built == 'true' }}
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
      - uses: actions/download-artifact@v7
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
        with: { path: dist }
      - id: deploy
        uses: actions/deploy-pages@v5
