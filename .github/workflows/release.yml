# A tag publishes the packages. A manual run only builds and tests them. See docs/dev/releasing.md.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]
  workflow_dispatch:

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      all: true

  build:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - name: Compare the tag with the version
        if: github.event_name == 'push'
        run: grep -xF "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - name: Check the repository in the packages, which npm compares with this one
        run: grep -xF "repository = \"$GITHUB_SERVER_URL/$GITHUB_REPOSITORY\"" Cargo.toml
      - uses: actions/setup-python@v7
        with:
          python-version: "3.13"
      - run: pip install -r packaging/requirements.txt
      - run: python packaging/build.py wheel binary common
      - run: pytest packaging
      - name: Build and run the image
        if: runner.os == 'Linux'
        run: |
          mkdir target/image
          tar -xzf target/packages/rf-linux-*.tar.gz -C target/image
          docker build --tag rf --file packaging/Dockerfile target/image
          docker run --rm --volume "$PWD:/src" rf lint samples/rootform
      - uses: actions/upload-artifact@v7
        with:
          name: platform-${{ matrix.runner }}
          path: |
            target/packages/*.whl
            target/packages/*.tar.gz
            target/packages/rf-hcl-*-*-*.tgz

  # One job per registry, so that one that has failed can run again alone. The registries trust this
  # workflow, so there are no stored tokens.
  publish:
    if: github.event_name == 'push'
    needs: [test, build]
    strategy:
      fail-fast: false
      matrix:
        to: [github, pypi, npm, crates]
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      contents: write
      id-token: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          pattern: platform-*
          merge-multiple: true
          path: target/packages
      - run: packaging/build.py common

      - if: matrix.to == 'github'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          awk '/^## / { sections++; next } sections == 1' CHANGELOG.md > target/notes.md
          # `gh` uploads to a draft, and only publishes that at the end. So a draft is left from a failed run.
          is_draft=$(gh release view "$GITHUB_REF_NAME" --json isDraft --jq .isDraft) || is_draft=
          if [ "$is_draft" = false ]; then exit 0; fi
          if [ "$is_draft" = true ]; then gh release delete "$GITHUB_REF_NAME" --yes; fi
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file target/notes.md target/packages/*

      - if: matrix.to == 'pypi'
        run: mkdir dist && cp target/packages/*.whl dist
      - if: matrix.to == 'pypi'
        uses: pypa/gh-action-pypi-publish@release/v1
        with:
          skip-existing: true

      # Trusted publishing needs npm 11.5.1 or later, which comes with Node.js 26.
      - if: matrix.to == 'npm'
        uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - if: matrix.to == 'npm'
        working-directory: target/packages
        run: |
          version=${GITHUB_REF_NAME#v}
          # The launcher is last, since it depends on the others.
          for file in rf-hcl-*-"$version".tgz "rf-hcl-$version.tgz"; do
            [ -n "$(npm view --silent "${file%-*}@$version" version)" ] || npm publish "./$file"
          done

      # The first version of the crate is published by hand.
      - if: matrix.to == 'crates'
        id: crate
        working-directory: ${{ runner.temp }}
        run: cargo info "rf-lint@${GITHUB_REF_NAME#v}" || echo 'is-new=true' >> "$GITHUB_OUTPUT"
      - if: steps.crate.outputs.is-new
        id: crates-io
        uses: rust-lang/crates-io-auth-action@v1
      - if: steps.crate.outputs.is-new
        env:
          CARGO_REGISTRY_TOKEN: ${{ steps.crates-io.outputs.token }}
        run: cargo publish --locked
