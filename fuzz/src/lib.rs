//! Common code of the fuzz targets: their entry point and mutations of tokens. The properties are in
//! `src/tests/fuzz`, and `README.md` explains how to run them.

pub mod mutate;

pub use libfuzzer_sys;
pub use mimalloc::MiMalloc;
pub use rf_lint::assert_fuzz_property;

/// Defines the fuzz target for the property with this name.
#[macro_export]
macro_rules! target {
    ($name:literal) => {
        #[global_allocator]
        static ALLOCATOR: $crate::MiMalloc = $crate::MiMalloc;

        $crate::libfuzzer_sys::fuzz_target!(|data: &[u8]| -> $crate::libfuzzer_sys::Corpus {
            // The program rejects other files before it parses them.
            let Ok(text) = std::str::from_utf8(data) else {
                return $crate::libfuzzer_sys::Corpus::Reject;
            };
            $crate::assert_fuzz_property($name, text);
            $crate::libfuzzer_sys::Corpus::Keep
        });

        $crate::libfuzzer_sys::fuzz_mutator!(|data: &mut [u8],
                                              size: usize,
                                              max_size: usize,
                                              seed: u32| {
            $crate::mutate::mutate(data, size, max_size, seed)
        });
    };
}
