#!/usr/bin/env bash
# Measures how time and memory grow when one Terraform module gets ten times as large.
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

# measure INPUT COUNT ARGUMENT...: prints the seconds of the fastest run and the kilobytes of another.
measure() {
  rm -rf input && mkdir input && (cd input && "$1" "$2")
  local prepare='cp -R input/. module'
  rm -rf module && $prepare
  /usr/bin/time --quiet --format %M --output memory "$rf" lint "${@:3}" module &> /dev/null || true
  hyperfine -N --runs 3 --ignore-failure --prepare "$prepare" --export-csv time "$rf lint ${*:3} module" &> /dev/null
  echo "$(tail -1 time | cut -d, -f7) $(cat memory)"
}

echo "| input | $size | $((size * 10)) | time | memory |"
echo '| --- | ---: | ---: | ---: | ---: |'
for run in copied-file misspelled-references 'fixes --fix' 'fixes --diff' 'fixes-in-one-value --fix'; do
  read -r input arguments <<< "$run"
  echo "$(measure "$input" "$size" $arguments) $(measure "$input" $((size * 10)) $arguments)" | awk -v run="$run" '{
    printf "| `%s` | %d ms, %d MB | %d ms, %d MB | %.1f | %.1f |\n", run, $1 * 1e3, $2 / 1e3, $3 * 1e3, $4 / 1e3, $3 / $1, $4 / $2
  }'
done
