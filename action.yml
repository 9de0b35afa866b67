name: rf
description: Check the format of HCL files, lint them, and annotate the changes
branding:
  icon: check-circle
  color: blue

inputs:
  paths:
    description: Files and directories to check, separated by spaces or line breaks
    default: .
  fmt:
    description: Whether to check the format too, "true" or "false"
    default: "true"
  args:
    description: Additional arguments of `rf check`, such as `-D mistakes --var 'name=two words'`
    default: ""
  check:
    description: Whether to run `rf`, "true" or "false". Later steps find it on the path in both cases
    default: "true"
  working-directory:
    description: The directory to run in
    default: .
  releases-url:
    description: A mirror of the releases, with one directory per tag
    default: ""

runs:
  using: composite
  steps:
    - id: download
      shell: bash
      env:
        RF_RELEASES: ${{ inputs.releases-url || format('{0}/{1}/releases/download', github.server_url, github.action_repository || github.repository) }}
      run: bash "$GITHUB_ACTION_PATH/.ci/action-download"

    - id: cache
      if: steps.download.outputs.compile == 'true'
      uses: actions/cache/restore@v6
      with:
        path: ${{ runner.temp }}/rf
        key: rf-${{ runner.os }}-${{ runner.arch }}-${{ steps.download.outputs.hash }}

    - if: steps.download.outputs.compile == 'true' && steps.cache.outputs.cache-hit != 'true'
      shell: bash
      run: cargo install --locked --force --path "$GITHUB_ACTION_PATH" --root "$RUNNER_TEMP/rf"

    # Saved before the check, since `actions/cache` would only save it if the job passes.
    - if: steps.download.outputs.compile == 'true' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v6
      with:
        path: ${{ runner.temp }}/rf
        key: ${{ steps.cache.outputs.cache-primary-key }}

    - shell: bash
      working-directory: ${{ inputs.working-directory }}
      env:
        RF_PATHS: ${{ inputs.paths }}
        RF_FMT: ${{ inputs.fmt }}
        RF_ARGS: ${{ inputs.args }}
        RF_CHECK: ${{ inputs.check }}
      run: bash "$GITHUB_ACTION_PATH/.ci/action"
