#!/usr/bin/env bash
# Measures how time and memory grow when an input gets ten times as large: a plain Terraform module,
# and inputs whose values cost much more than their size.
#
# usage: scaling.sh [SIZE]
# Needs hyperfine and GNU time. Set RF to measure another build.
set -euo pipefail
cd "$(dirname "$0")/.."
[ -n "${RF:-}" ] || cargo build --quiet --profile dist --locked
rf=${RF:-$PWD/target/dist/rf}
size=${1:-1000}
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
cd "$tree"

# repeat COUNT TEXT: prints the text COUNT times, with a number for each `&`.
repeat() { seq "$1" | sed "s/.*/$2/"; }
variables() { repeat "$1" 'variable "setting_&" {\n  type = map(any)\n}' > variables.tf; }
outputs() { variables "$1" && repeat "$1" "output \"o&\" {\n  value = $2\n}" > outputs.tf; }
copied-file() { variables "$1" && cp variables.tf copy.tf; }
misspelled-references() { outputs "$1" 'var.seting_&'; }
fixes() { outputs "$1" '["${lookup(var.setting_&, "a")}", var.setting_&.b.0, true ? 1 : 2]'; }
fixes-in-one-value() {
  variables "$1"
  { printf 'output "o" {\n  value = [\n'
    repeat "$1" '    "${lookup(var.setting_&, "a")}", var.setting_&.b.0, true ? 1 : 2,'
    printf '  ]\n}\n'; } > outputs.tf
}

# These multiply a size with a count. They are measured with the counts 30 and 300.
locals() { echo 'locals {' && cat && echo '}'; }
copies() {
  { echo "all = { $(repeat 2000 'key_& = &,' | tr -d '\n') }"
    repeat $(($1 * 100)) 'c& = merge(local.all, { z = & })'; } | locals > main.tf
}
validations() {
  local condition='"${i}${j}${k}" != var.name' name
  for name in i j k; do condition="alltrue([for $name in range(60) : $condition])"; done
  mkdir called
  printf 'variable "name" {\nvalidation {\ncondition = %s\nerror_message = "No."\n}\n}\n' "$condition" > called/main.tf
  repeat "$1" 'module "m&" {\nsource = ".\/called"\nname = "n&"\n}' > main.tf
}
templates() {
  repeat 5000 'line ${port} ${lower("A")}' > page.tftpl
  repeat "$1" 't& = templatefile("${path.module}\/page.tftpl", { port = & })' | locals > main.tf
}
patterns() { repeat $(($1 * 5)) 'r& = regex("^[\\\\p{L}\\\\p{N}_]{1,255}$|n&", "a")' | locals > main.tf; }
dependencies() {
  local unit units=$(($1 * 10))
  for ((unit = 0; unit < units; unit++)); do
    mkdir "u$unit"
    printf 'dependency "next" {\nconfig_path = "../u%d"\n}\n' $(((unit + 1) % units)) > "u$unit/terragrunt.hcl"
  done
}

# measure INPUT COUNT ARGUMENT...: prints the seconds of the fastest run and the kilobytes of another.
measure() {
  rm -rf input && mkdir input && (cd input && "$1" "$2")
  # Only fixes change the files.
  local prepare='cp -R input/. module'
  rm -rf module && $prepare
  [[ $* == *--fix* ]] || prepare=true
  /usr/bin/time --quiet --format %M --output memory "$rf" lint "${@:3}" module &> /dev/null || true
  hyperfine -N --runs 3 --ignore-failure --prepare "$prepare" --export-csv time "$rf lint ${*:3} module" &> /dev/null
  echo "$(tail -1 time | cut -d, -f7) $(cat memory)"
}

# table COUNT RUN...: prints a row for each input, which can be followed by arguments of `rf lint`.
table() {
  echo "| input | $1 | $(($1 * 10)) | time | memory |"
  echo '| --- | ---: | ---: | ---: | ---: |'
  for run in "${@:2}"; do
    read -r input arguments <<< "$run"
    echo "$(measure "$input" "$1" $arguments) $(measure "$input" $(($1 * 10)) $arguments)" | awk -v run="$run" '{
      printf "| `%s` | %d ms, %d MB | %d ms, %d MB | %.1f | %.1f |\n", run, $1 * 1e3, $2 / 1e3, $3 * 1e3, $4 / 1e3, $3 / $1, $4 / $2
    }'
  done
}

table "$size" copied-file misspelled-references 'fixes --fix' 'fixes --diff' 'fixes-in-one-value --fix'
echo
table 30 copies validations templates patterns dependencies
