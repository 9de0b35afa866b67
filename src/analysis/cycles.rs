//! The search for cycles among the definitions of a unit.

use foldhash::HashMap;
use std::collections::hash_map::Entry;
use std::hash::Hash;

/// Vertices of which each has an edge to the next, and the last one to the first.
pub(crate) struct Cycle<V, E> {
    pub(crate) vertices: Vec<V>,
    /// The edge that leaves the first vertex.
    pub(crate) edge: E,
}

enum State {
    /// It is at this position of the current path.
    OnPath(usize),
    Finished,
}

/// Returns cycles that can be reached from `starts`, and that have no vertex in common. `edges_from`
/// returns the edges of a vertex, each after its target.
///
/// The search is not recursive, since chains of definitions can be very long.
pub(crate) fn find_cycles<V, E, I>(
    starts: impl IntoIterator<Item = V>,
    edges_from: impl Fn(V) -> I,
) -> Vec<Cycle<V, E>>
where
    V: Copy + Eq + Hash,
    I: Iterator<Item = (V, E)>,
{
    let mut cycles = Vec::new();
    let mut states = HashMap::default();
    for start in starts {
        let Entry::Vacant(state) = states.entry(start) else { continue };
        state.insert(State::OnPath(0));
        let mut path = vec![(start, edges_from(start))];
        // The length of the start of the path that ends in a known cycle.
        let mut in_cycle = 0;
        while let Some((vertex, edges)) = path.last_mut() {
            let Some((target, edge)) = edges.next() else {
                states.insert(*vertex, State::Finished);
                path.pop();
                in_cycle = in_cycle.min(path.len());
                continue;
            };
            match states.get(&target) {
                None => {
                    states.insert(target, State::OnPath(path.len()));
                    path.push((target, edges_from(target)));
                }
                Some(&State::OnPath(first)) if first >= in_cycle => {
                    let mut vertices: Vec<V> =
                        path[first..].iter().map(|(vertex, _)| *vertex).collect();
                    vertices.rotate_right(1);
                    cycles.push(Cycle { vertices, edge });
                    in_cycle = path.len();
                }
                Some(_) => {}
            }
        }
    }
    cycles
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cycles_do_not_overlap() {
        let graph: [&[usize]; 5] = [&[1], &[2, 0], &[0, 3], &[4], &[4]];
        let edges_from = |from: usize| graph[from].iter().map(move |to| (*to, (from, *to)));
        let cycles = find_cycles(0..graph.len(), edges_from);
        let found: Vec<_> = cycles.into_iter().map(|cycle| (cycle.vertices, cycle.edge)).collect();
        assert_eq!(found, [(vec![2, 0, 1], (2, 0)), (vec![4], (4, 4))]);
    }
}
