//! Delaying signals that terminate the process while files are written, so that no incomplete file remains. The
//! process is then terminated by that signal, as its sender expects.
//!
//! Signal handlers and the two statics here are global to the process. Handlers are only installed
//! before the first write.

/// Runs `work`, which should be short. On Unix, signals that terminate the process wait for it, and no other
/// work is started after them. A second signal terminates the process at once.
pub(super) fn with_signals_delayed<T>(work: impl FnOnce() -> T) -> T {
    #[cfg(unix)]
    let _guard = unix::delay_termination();

    work()
}

#[cfg(unix)]
mod unix {
    use signal_hook::consts::{SIGHUP, SIGINT, SIGQUIT, SIGTERM};
    use signal_hook::iterator::Signals;
    use signal_hook::{flag, low_level};
    use std::sync::atomic::{AtomicBool, Ordering};
    use std::sync::{Arc, Once, RwLock, RwLockReadGuard};
    use std::{fs, io, thread};

    /// Locked for reading while a file is written, and for writing when the process is terminated.
    static TERMINATION_LOCK: RwLock<()> = RwLock::new(());

    static INSTALL_HANDLERS: Once = Once::new();

    /// Makes signals wait until the result is dropped.
    pub(super) fn delay_termination() -> RwLockReadGuard<'static, ()> {
        INSTALL_HANDLERS.call_once(|| {
            let terminates_at_once = Arc::new(AtomicBool::new(false));

            // Without the thread that handles them, signals have to have their default effect.
            if install_handlers(&terminates_at_once).is_err() {
                terminates_at_once.store(true, Ordering::SeqCst);
            }
        });

        crate::sync::read(&TERMINATION_LOCK)
    }

    /// Starts the thread that handles signals. A signal does not wait for it if `terminates_at_once` is set.
    fn install_handlers(terminates_at_once: &Arc<AtomicBool>) -> io::Result<()> {
        let ignored_mask = ignored_signals();
        let handled_signals: Vec<_> = [SIGHUP, SIGINT, SIGQUIT, SIGTERM]
            .into_iter()
            .filter(|signal| ignored_mask & (1 << (signal - 1)) == 0)
            .collect();

        for &signal in &handled_signals {
            // In this order, the first signal only sets the flag.
            flag::register_conditional_default(signal, Arc::clone(terminates_at_once))?;
            flag::register(signal, Arc::clone(terminates_at_once))?;
        }

        let signals = Signals::new(handled_signals)?;
        thread::Builder::new().name("signals".into()).spawn(move || terminate_on(signals))?;
        Ok(())
    }

    /// Waits for a signal and for all files that are being written, and then terminates the process.
    fn terminate_on(mut signals: Signals) {
        for signal in signals.forever() {
            let _guard = crate::sync::write(&TERMINATION_LOCK);

            // This does not return for the signals that are handled here.
            let _ = low_level::emulate_default_handler(signal);
        }
    }

    /// Returns a bit mask of the signals that were ignored when the process was started, for
    /// example by `nohup`. Returns 0 if the system does not provide it.
    fn ignored_signals() -> u64 {
        let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
        let Some(mask) = status.lines().find_map(|line| line.strip_prefix("SigIgn:")) else {
            return 0;
        };
        u64::from_str_radix(mask.trim(), 16).unwrap_or(0)
    }
}
