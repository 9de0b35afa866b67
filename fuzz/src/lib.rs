//! Common code of the fuzz targets: the properties, which are in `tests/it/fuzz`, and mutations of
//! tokens. `README.md` explains how to run them.

pub mod mutate;
#[expect(dead_code, reason = "the tests use more of it")]
#[path = "../../tests/it/fuzz/mod.rs"]
pub mod properties;

pub use libfuzzer_sys;
pub use mimalloc::MiMalloc;

/// Defines the fuzz target for the property with this name.
#[macro_export]
macro_rules! target {
    ($module:ident::$property:ident) => {
        #[global_allocator]
        static ALLOCATOR: $crate::MiMalloc = $crate::MiMalloc;

        $crate::libfuzzer_sys::fuzz_target!(|data: &[u8]| -> $crate::libfuzzer_sys::Corpus {
            // The program rejects other files before it parses them.
            let Ok(text) = std::str::from_utf8(data) else {
                return $crate::libfuzzer_sys::Corpus::Reject;
            };
            $crate::properties::$module::$property(text);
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
