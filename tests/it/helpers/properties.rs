//! Number of generated documents in property tests.

use proptest::prelude::*;
use proptest::test_runner::RngSeed;

/// Returns a configuration with the number of cases in `PROPTEST_CASES`, which `.ci/run` sets, or
/// with a small default. The cases are the same in every run, unless `PROPTEST_RNG_SEED` is set.
pub(crate) fn config() -> ProptestConfig {
    let cases = std::env::var("PROPTEST_CASES").ok().and_then(|cases| cases.parse().ok());
    let seed = std::env::var("PROPTEST_RNG_SEED").ok().and_then(|seed| seed.parse().ok());
    ProptestConfig {
        rng_seed: RngSeed::Fixed(seed.unwrap_or(1)),
        cases: cases.unwrap_or(48),
        failure_persistence: None,
        max_shrink_iters: 2000,
        ..ProptestConfig::default()
    }
}
