//! Turns a value that depends on itself into a panic. It would otherwise wait for its own lock forever.
//!
//! Several threads can enter a cycle at different values, and then wait for each other. So a thread that has to wait
//! publishes what it's computing, and the last one to arrive finds the cycle.

use super::cache::CacheNode;
use crate::sync::lock;
use std::cell::RefCell;
use std::sync::{Arc, Mutex};

thread_local! {
    /// The nodes that this thread is computing, from the outermost to the innermost.
    static COMPUTING: RefCell<Vec<Arc<CacheNode>>> = const { RefCell::new(Vec::new()) };
}

/// The threads that wait for a value while they compute others.
static WAITING: Mutex<Vec<Arc<WaitingThread>>> = Mutex::new(Vec::new());

struct WaitingThread {
    computing: Vec<Arc<CacheNode>>,
    awaited: Arc<CacheNode>,
}

/// Runs `compute` for a `node` whose lock this thread holds.
pub(super) fn while_computing<T>(node: &Arc<CacheNode>, compute: impl FnOnce() -> T) -> T {
    struct PopOnDrop;

    impl Drop for PopOnDrop {
        fn drop(&mut self) {
            COMPUTING.with_borrow_mut(Vec::pop);
        }
    }

    COMPUTING.with_borrow_mut(|nodes| nodes.push(Arc::clone(node)));
    let _pop = PopOnDrop;
    compute()
}

/// Runs `wait`, which blocks until the lock of `node` is free.
///
/// # Panics
///
/// Panics with the values in the cycle, if that lock would never be free.
#[cold]
pub(super) fn while_waiting<T>(node: &Arc<CacheNode>, wait: impl FnOnce() -> T) -> T {
    let computing = COMPUTING.with_borrow(Vec::clone);
    let this_thread = Arc::new(WaitingThread { computing, awaited: Arc::clone(node) });

    let mut waiting = lock(&WAITING);
    if let Some(cycle) = find_cycle(&this_thread, &waiting) {
        let names: Vec<_> = cycle.iter().chain(&[node]).map(|node| node.describe()).collect();
        panic!("a derived value depends on itself: {}", names.join(" -> "));
    }
    waiting.push(Arc::clone(&this_thread));
    drop(waiting);

    let result = wait();
    lock(&WAITING).retain(|thread| !Arc::ptr_eq(thread, &this_thread));
    result
}

/// Follows the node that `this_thread` awaits through the `others`, and returns the nodes on the way if it leads back.
fn find_cycle<'a>(
    this_thread: &'a WaitingThread,
    others: &'a [Arc<WaitingThread>],
) -> Option<Vec<&'a Arc<CacheNode>>> {
    let mut cycle = Vec::new();
    let mut awaited = &this_thread.awaited;

    // The other threads have no cycle among themselves, since the last of them would have found it.
    loop {
        if let Some(nodes) = this_thread.computing_from(awaited) {
            cycle.extend(nodes);
            return Some(cycle);
        }

        let (owner, nodes) =
            others.iter().find_map(|thread| Some((thread, thread.computing_from(awaited)?)))?;
        cycle.extend(nodes);
        awaited = &owner.awaited;
    }
}

impl WaitingThread {
    /// Returns `node` and the nodes that it's waiting for in this thread, if the thread computes it.
    fn computing_from(&self, node: &Arc<CacheNode>) -> Option<&[Arc<CacheNode>]> {
        let start = self.computing.iter().position(|own| Arc::ptr_eq(own, node))?;
        Some(&self.computing[start..])
    }
}
