//! Cycles in graphs, such as those of the definitions in a unit or of the units in a repository.
//!
//! No search is recursive, since chains can be very long.

use foldhash::{HashMap, HashSet};
use std::collections::VecDeque;
use std::collections::hash_map::Entry;
use std::hash::Hash;
use std::iter::successors;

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

/// The search has given up.
pub(crate) struct TooManyVertices;

/// Returns the shortest cycle that starts at `start`. Visits about `limit` vertices at most.
pub(crate) fn shortest_cycle<V, E>(
    start: &V,
    edges_from: impl Fn(&V) -> Vec<(V, E)>,
    limit: usize,
) -> Result<Option<Cycle<V, E>>, TooManyVertices>
where
    V: Clone + Eq + Hash,
    E: Copy,
{
    let mut before: HashMap<V, V> = HashMap::default();
    let mut left = VecDeque::from([(start.clone(), None)]);
    while let Some((from, first_edge)) = left.pop_front() {
        for (target, edge) in edges_from(&from) {
            let edge = first_edge.unwrap_or(edge);
            if target == *start {
                let mut vertices: Vec<V> =
                    successors(Some(&from), |vertex| before.get(*vertex)).cloned().collect();
                vertices.reverse();
                return Ok(Some(Cycle { vertices, edge }));
            }
            if let Entry::Vacant(entry) = before.entry(target.clone()) {
                entry.insert(from.clone());
                left.push_back((target, Some(edge)));
            }
        }
        if before.len() > limit {
            return Err(TooManyVertices);
        }
    }
    Ok(None)
}

/// Returns a number for each vertex that can be reached from `starts`. Vertices with the same number
/// are on a cycle together. This is Kosaraju's algorithm.
pub(crate) fn components<V: Clone + Eq + Hash>(
    starts: impl IntoIterator<Item = V>,
    targets_of: impl Fn(&V) -> Vec<V>,
) -> HashMap<V, usize> {
    let mut sources: HashMap<V, Vec<V>> = HashMap::default();
    let mut visited = HashSet::default();
    let mut finished = Vec::new();
    let mut stack: Vec<_> = starts.into_iter().map(|start| (start, false)).collect();
    while let Some((vertex, is_finished)) = stack.pop() {
        if is_finished {
            finished.push(vertex);
        } else if visited.insert(vertex.clone()) {
            stack.push((vertex.clone(), true));
            for target in targets_of(&vertex) {
                sources.entry(target.clone()).or_default().push(vertex.clone());
                stack.push((target, false));
            }
        }
    }
    let mut numbers = HashMap::default();
    for (number, first) in finished.into_iter().rev().enumerate() {
        let mut left = vec![first];
        while let Some(vertex) = left.pop() {
            left.extend(sources.remove(&vertex).into_iter().flatten());
            numbers.entry(vertex).or_insert(number);
        }
    }
    numbers
}

/// The vertices of a graph, each after those that it has an edge to, except for edges that close a cycle.
pub(crate) struct Order {
    pub(crate) vertices: Vec<usize>,
    pub(crate) has_cycle: bool,
}

/// Orders the vertices `0..count`, without recursion.
pub(crate) fn dependencies_first<I: Iterator<Item = usize>>(
    count: usize,
    targets_of: impl Fn(usize) -> I,
) -> Order {
    let mut order = Order { vertices: Vec::with_capacity(count), has_cycle: false };
    let mut is_started = vec![false; count];
    let mut is_done = vec![false; count];
    let mut path = Vec::new();
    for start in 0..count {
        if !std::mem::replace(&mut is_started[start], true) {
            path.push((start, targets_of(start)));
        }
        while let Some((vertex, targets)) = path.last_mut() {
            match targets.next() {
                Some(target) if is_started[target] => order.has_cycle |= !is_done[target],
                Some(target) => {
                    is_started[target] = true;
                    path.push((target, targets_of(target)));
                }
                None => {
                    is_done[*vertex] = true;
                    order.vertices.push(*vertex);
                    path.pop();
                }
            }
        }
    }
    order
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
