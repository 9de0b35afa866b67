# shellcheck shell=bash
# Provides Rust for other targets. `.ci/run` and `.ci/site` source this file.

# usage: use_rust_for TARGET...
# Makes `cargo` able to compile for the TARGETs in this shell. Pass `--ignore-rust-version` to it.
#
# Without rustup's targets, the compiler comes from conda-forge, which is a few releases behind `rust-version`. It
# already has the library functions that we use from those releases, but needs them enabled by name.
use_rust_for() {
  local release=1.96 features=isolate_most_least_significant_one,result_option_map_or_default
  features+=,int_format_into,path_is_empty,strip_circumfix,substr_range,trim_prefix_suffix
  local target has_targets=true
  for target; do
    [ -d "$(rustc --print target-libdir --target "$target")" ] || has_targets=false
  done
  if $has_targets; then return; fi

  local packages=(rust "${@/#/rust-std-}") prefix=$PWD/target/rust-for-$1
  micromamba create --yes --quiet --channel conda-forge --prefix "$prefix" "${packages[@]/%/=$release}"

  # Only our own crate gets the features, because a dependency without `std` rejects those of `std`. This can't be a
  # RUSTC_WORKSPACE_WRAPPER, which clippy replaces with its own.
  local wrapper=$prefix/bin/with-features
  cat > "$wrapper" << END
#!/bin/sh
[ -z "\$CARGO_PRIMARY_PACKAGE" ] || set -- "\$@" '-Zcrate-attr=feature($features)' -Aunused-features
exec "\$@"
END
  chmod +x "$wrapper"
  export PATH=$prefix/bin:$PATH RUSTC_BOOTSTRAP=1 RUSTC_WRAPPER=$wrapper
}
