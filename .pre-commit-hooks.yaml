# Hooks for https://pre-commit.com. They accept any number of files, and process them in one run. Files
# that `exclude` in rf-lint.toml names are skipped.

# These install the wheel that pyproject.toml requires.
- id: rf-fmt-wheel
  name: rf fmt
  description: Format HCL files
  entry: rf fmt --force-exclude
  language: python
  files: \.(hcl|tf|tfvars|tofu|nomad|job|rf)$|\.rf\.json$
  types: [text]
  require_serial: true
- id: rf-lint-wheel
  name: rf lint
  description: Check HCL files
  entry: rf lint --affected --force-exclude
  language: python
  files: \.(hcl|tf|tfvars|tofu|nomad|job|rf)$|\.(hcl|rf|pkr|pkrvars|tf|tofu|tfvars|tftest|tofutest|tfmock|tfquery|tfcomponent|tfdeploy|tfstack)\.json$|(^|/)docker-bake(\.override)?\.json$
  types: [text]
  require_serial: true

# These compile the program.
- id: rf-fmt
  name: rf fmt
  description: Format HCL files
  entry: rf fmt --force-exclude
  language: rust
  files: \.(hcl|tf|tfvars|tofu|nomad|job|rf)$|\.rf\.json$
  types: [text]
  require_serial: true
- id: rf-lint
  name: rf lint
  description: Check HCL files
  entry: rf lint --affected --force-exclude
  language: rust
  files: \.(hcl|tf|tfvars|tofu|nomad|job|rf)$|\.(hcl|rf|pkr|pkrvars|tf|tofu|tfvars|tftest|tofutest|tfmock|tfquery|tfcomponent|tfdeploy|tfstack)\.json$|(^|/)docker-bake(\.override)?\.json$
  types: [text]
  require_serial: true
