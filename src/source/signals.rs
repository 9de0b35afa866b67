//! Delaying signals that terminate the process while files are written. [`undivided`] runs a
//! function that such a signal waits for, so that no incomplete file remains. The process is then
//! terminated by that signal, as its sender expects.
//!
//! Signal handlers and the two statics here are global to the process. Handlers are only installed
//! before the first write.

#[cfg(unix)]
use std::sync::Once;
#[cfg(unix)]
use std::sync::PoisonError;
#[cfg(unix)]
use std::sync::RwLock;

/// Locked for reading during each write, and for writing when the process is terminated.
#[cfg(unix)]
static GATE: RwLock<()> = RwLock::new(());

#[cfg(unix)]
static LISTENING: Once = Once::new();

/// Runs `work`, which should be short. Signals that terminate the process wait for it, and no other
/// work is started after them. A second signal terminates the process at once.
#[cfg(unix)]
pub(crate) fn undivided<T>(work: impl FnOnce() -> T) -> T {
    LISTENING.call_once(listening::begin);
    let _inside = GATE.read().unwrap_or_else(PoisonError::into_inner);
    work()
}

/// Runs `work`.
#[cfg(not(unix))]
pub(crate) fn undivided<T>(work: impl FnOnce() -> T) -> T {
    work()
}

#[cfg(unix)]
mod listening {
    use super::GATE;
    use signal_hook::consts::{SIGHUP, SIGINT, SIGQUIT, SIGTERM};
    use signal_hook::iterator::Signals;
    use signal_hook::{flag, low_level};
    use std::sync::atomic::{AtomicBool, Ordering};
    use std::sync::{Arc, PoisonError};
    use std::{fs, io, thread};

    /// Starts the thread that handles signals. If this fails, signals have their default effect.
    pub(super) fn begin() {
        let at_once = Arc::new(AtomicBool::new(false));
        if listen(&at_once).is_err() {
            at_once.store(true, Ordering::SeqCst);
        }
    }

    fn listen(at_once: &Arc<AtomicBool>) -> io::Result<()> {
        let ignored = ignored();
        let signals = [SIGHUP, SIGINT, SIGQUIT, SIGTERM];
        let heeded = signals.into_iter().filter(|signal| ignored & (1 << (signal - 1)) == 0);
        let heeded: Vec<_> = heeded.collect();
        for &signal in &heeded {
            // In this order, the first signal only sets the flag.
            flag::register_conditional_default(signal, Arc::clone(at_once))?;
            flag::register(signal, Arc::clone(at_once))?;
        }
        let mut coming = Signals::new(heeded)?;
        let wait = move || {
            for signal in coming.forever() {
                let _nobody_inside = GATE.write().unwrap_or_else(PoisonError::into_inner);
                // This does not return for the signals that are handled here.
                let _ = low_level::emulate_default_handler(signal);
            }
        };
        thread::Builder::new().name("signals".into()).spawn(wait)?;
        Ok(())
    }

    /// Returns a bit mask of the signals that were ignored when the process was started, for
    /// example by `nohup`. Returns 0 if the system does not provide it.
    fn ignored() -> u64 {
        let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
        let mask = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
        mask.and_then(|mask| u64::from_str_radix(mask.trim(), 16).ok()).unwrap_or(0)
    }
}
