# Publishes the workbook as a site on GitHub Pages. Copy this file to .github/workflows/ in a repository that contains
# the workbook. Then choose "GitHub Actions" as the source under Settings, Pages. See grader/docs/SITE.md.
#
# A public repository shows its solutions and tests to everyone, whatever the site withholds. For a course, keep the
# repository private, or publish only the built folder from a second repository.
name: Publish the site
on:
  push:
    branches: [main]
  workflow_dispatch:
permissions:
  contents: read
# A deployment that has started is never cancelled.
concurrency:
  group: pages
  cancel-in-progress: false
jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci
      # A private repository publishes only the public tests, and no readable solutions. Change the first line to
      # publish more. A public repository publishes everything, and --public-source fails any build that withholds.
      - run: |
          options=(--public-only)
          if [ "$IS_PUBLIC" = true ]; then options=(--public-source); fi
          node grader/bin/grade.js site _site "${options[@]}"
        env:
          IS_PUBLIC: ${{ !github.event.repository.private }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: _site
  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
