#!/usr/bin/env bash
# Compares `rf` with other programs that read the same generated trees, in one run, and prints the
# tables of the README: one for plain HCL, one for Rootform sources, one for starting up.
#
# usage: compare.sh [FILES | DIRECTORY]
# With a directory, its files are measured instead. Set RF to measure another build.
# Needs python3, hyperfine and rg, which does nothing but read and search the same files.
# Of terraform, tofu, tflint and hclfmt, those that are not installed are left out.
set -euo pipefail
directory=$([ ! -d "${1:-}" ] || realpath "$1")
cd "$(dirname "$0")/.."
files=${1:-8000}
[ -n "${RF:-}" ] || cargo build --quiet --profile dist --locked
rf=${RF:-$PWD/target/dist/rf}
table=$PWD/benches/table.py
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT

# measure NAME RUNS COMMAND...: the times of the commands go to NAME.json. Some of them find what
# they look for and end with another status than 0; the output of all is thrown away.
measure() {
  local name=$1 runs=$2
  shift 2
  hyperfine -N --warmup 2 --runs "$runs" --ignore-failure --export-json "$tree/$name.json" "$@" >&2
}

# `rg` gets the files that `rf` finds by their names. Most repositories have many others.
cat > "$tree/ripgreprc" << 'END'
--type-add=hcl:*.{hcl,nomad,tf,tfvars,tofu}
--type-add=hcl:*.{hcl,rf,tf,tfvars,tofu}.json
--type=hcl
END
export RIPGREP_CONFIG_PATH=$tree/ripgreprc
search='rg --count not-in-any-of-them .'

others=()
other() { ! command -v "$1" > /dev/null || others+=("$2"); }
other terraform 'terraform fmt -check -recursive .'

if [ -n "$directory" ]; then
  cd "$directory"
  measure given 20 "$search" "$rf fmt --check ." "$rf lint ."
  [ ${#others[@]} -eq 0 ] || measure others 3 "${others[@]}"
  python3 "$table" "$directory" "$tree/given.json" "$tree/others.json"
  exit
fi

python3 benches/generate.py "$tree/plain" --files "$files"
python3 benches/generate.py "$tree/rootform" --files "$files" --rootform
other tofu 'tofu fmt -check -recursive .'
other tflint 'tflint --recursive'
other hclfmt 'find . -name *.tf -exec hclfmt -check {} +'

cd "$tree/plain"
measure plain 20 "$search" "$rf fmt --check ." "$rf lint ."
[ ${#others[@]} -eq 0 ] || measure others 3 "${others[@]}"
cd "$tree/rootform"
measure rootform 20 "$search" "$rf fmt --check ." "$rf lint ."
measure start 200 true "$rf --version"

python3 "$table" "$tree/plain" "$tree/plain.json" "$tree/others.json"
python3 "$table" "$tree/rootform" "$tree/rootform.json"
python3 "$table" - "$tree/start.json"
