# Opens a pull request that updates the built-in schemas to the newest releases of the providers.
name: Providers

on:
  schedule:
    - cron: "23 4 1 * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # This job runs the providers, so it has no permission to write.
  generate:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/providers --update
      - uses: actions/upload-artifact@v7
        with:
          name: providers
          path: |
            src/providers/builtin.bin
            src/providers/releases.txt
            docs/providers.md

  propose:
    needs: generate
    runs-on: ubuntu-24.04
    permissions:
      actions: write
      contents: write
      pull-requests: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          name: providers
      - env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if git diff --quiet; then exit; fi
          branch=providers-$GITHUB_RUN_ID
          git switch --create "$branch"
          git -c user.name='github-actions[bot]' -c user.email='github-actions[bot]@users.noreply.github.com' \
            commit --all --message 'providers: update the built-in schemas'
          git push --set-upstream origin "$branch"
          gh pr create --fill --body 'Before merging, update the versions in the tests.'
          # A pull request that a workflow opens does not start the tests.
          gh workflow run test.yml --ref "$branch"
