# A tag publishes the packages. A manual run only builds and tests them. See docs/releasing.md.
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

  build:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - name: Compare the tag with the version
        if: github.event_name == 'push'
        run: grep -xF "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - uses: actions/setup-python@v6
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
      - uses: actions/upload-artifact@v4
        with:
          name: platform-${{ matrix.runner }}
          path: |
            target/packages/*.whl
            target/packages/*.tar.gz
            target/packages/rf-hcl-*-*-*.tgz

  # One job per registry, so that one that has failed can run again alone.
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
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v5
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
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file target/notes.md target/packages/*

      - if: matrix.to == 'pypi'
        run: mkdir dist && cp target/packages/*.whl dist
      - if: matrix.to == 'pypi'
        uses: pypa/gh-action-pypi-publish@release/v1
        with:
          skip-existing: true

      - if: matrix.to == 'npm'
        working-directory: target/packages
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          registry=$(npm config get registry)
          npm config set "${registry#https:}:_authToken" "$NPM_TOKEN"
          version=${GITHUB_REF_NAME#v}
          # The launcher is last, since it depends on the others.
          for file in rf-hcl-*-"$version".tgz "rf-hcl-$version.tgz"; do
            [ -n "$(npm view --silent "${file%-*}@$version" version)" ] || npm publish "./$file"
          done

      - if: matrix.to == 'crates'
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
        run: cargo publish --locked
