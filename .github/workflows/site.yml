# Publishes the documentation site with the playground on GitHub Pages. See docs/dev/releasing.md.
name: Site

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# An older commit must not replace the site of a newer commit.
concurrency:
  group: site
  cancel-in-progress: true

jobs:
  # This job installs packages, so it has no permission to publish.
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          environment-name: site
          create-args: mdbook=0.5
      - run: rustup target add wasm32-unknown-unknown
      - run: npm ci --no-audit --no-fund
        working-directory: docs/site
      - run: micromamba run --name site docs/site/build
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/site

  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      id-token: write
      pages: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
