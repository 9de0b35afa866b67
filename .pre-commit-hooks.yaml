# Hooks for https://pre-commit.com. Files that `exclude` in rf-lint.toml names are skipped.
#
# `rf-check-all` checks the whole repository. The other hooks get the staged files, and process them in one
# run. `rf-check` and `rf-lint` also get templates, data files and settings, and check the files that depend
# on them. They do not get all files, since `rf` takes a file such as `app.conf` for HCL if it is named.

# These need the path of a wheel in `additional_dependencies`.
- id: rf-check-all-wheel
  name: rf check
  description: Check the format and the code of the whole repository
  entry: rf check
  language: python
  pass_filenames: false
  always_run: true
  stages: [pre-commit, pre-merge-commit, pre-push, manual]
  minimum_pre_commit_version: 3.2.0
- id: rf-check-wheel
  name: rf check
  description: Check the format and the code of HCL files
  entry: rf check --affected --force-exclude
  language: python
  files: \.(hcl|tf|tfvars|tfbackend|tofu|nomad|job|rf|md|markdown|jsonl?|toml|ya?ml|[ct]sv|xml|ini|env|txt|tftpl|tpl|tmpl|template|j2|jinja|erb|sh|bash|ps1|py|js|sql|html|(terraform|opentofu|terragrunt)-version|tool-versions|(git)?ignore|gitmodules)$|(^|/)rootform\.lock$
  types: [text]
  require_serial: true
- id: rf-fmt-wheel
  name: rf fmt
  description: Format HCL files
  entry: rf fmt --force-exclude
  language: python
  files: \.(hcl|tf|tfvars|tofu|nomad|job|rf|md|markdown)$|\.(hcl|rf)\.json$
  types: [text]
  require_serial: true
- id: rf-lint-wheel
  name: rf lint
  description: Check HCL files
  entry: rf lint --affected --force-exclude
  language: python
  files: \.(hcl|tf|tfvars|tfbackend|tofu|nomad|job|rf|md|markdown|jsonl?|toml|ya?ml|[ct]sv|xml|ini|env|txt|tftpl|tpl|tmpl|template|j2|jinja|erb|sh|bash|ps1|py|js|sql|html|(terraform|opentofu|terragrunt)-version|tool-versions|(git)?ignore|gitmodules)$|(^|/)rootform\.lock$
  types: [text]
  require_serial: true

# These compile the program.
- id: rf-check-all
  name: rf check
  description: Check the format and the code of the whole repository
  entry: rf check
  language: rust
  pass_filenames: false
  always_run: true
  stages: [pre-commit, pre-merge-commit, pre-push, manual]
  minimum_pre_commit_version: 3.2.0
- id: rf-check
  name: rf check
  description: Check the format and the code of HCL files
  entry: rf check --affected --force-exclude
  language: rust
  files: \.(hcl|tf|tfvars|tfbackend|tofu|nomad|job|rf|md|markdown|jsonl?|toml|ya?ml|[ct]sv|xml|ini|env|txt|tftpl|tpl|tmpl|template|j2|jinja|erb|sh|bash|ps1|py|js|sql|html|(terraform|opentofu|terragrunt)-version|tool-versions|(git)?ignore|gitmodules)$|(^|/)rootform\.lock$
  types: [text]
  require_serial: true
- id: rf-fmt
  name: rf fmt
  description: Format HCL files
  entry: rf fmt --force-exclude
  language: rust
  files: \.(hcl|tf|tfvars|tofu|nomad|job|rf|md|markdown)$|\.(hcl|rf)\.json$
  types: [text]
  require_serial: true
- id: rf-lint
  name: rf lint
  description: Check HCL files
  entry: rf lint --affected --force-exclude
  language: rust
  files: \.(hcl|tf|tfvars|tfbackend|tofu|nomad|job|rf|md|markdown|jsonl?|toml|ya?ml|[ct]sv|xml|ini|env|txt|tftpl|tpl|tmpl|template|j2|jinja|erb|sh|bash|ps1|py|js|sql|html|(terraform|opentofu|terragrunt)-version|tool-versions|(git)?ignore|gitmodules)$|(^|/)rootform\.lock$
  types: [text]
  require_serial: true
