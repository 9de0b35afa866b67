//! Cycles in graphs, such as those of the definitions in a unit or of the units in a repository.
//!
//! No search is recursive, since chains can be very long.

use crate::id::DeclarationId;
use foldhash::{HashMap, HashSet};
use std::collections::VecDeque;
use std::collections::hash_map::Entry;
use std::hash::Hash;
use std::iter::successors;

/// A cycle: each vertex has an edge to the next, and the last vertex has an edge to the first.
pub(crate) struct GraphCycle<V, E> {
    pub(crate) vertices: Vec<V>,
    /// The edge that leaves the first vertex.
    pub(crate) edge: E,
}

/// The state of a vertex that a depth-first search has reached.
enum VertexState {
    /// It is at this position of the current path.
    OnPath(usize),
    /// All of its edges have been followed.
    Finished,
}

/// Returns cycles that can be reached from `starts`, and that have no vertex in common. `edges_from`
/// returns the edges of a vertex as `(target, edge)`.
pub(crate) fn find_cycles<V, E, I>(
    starts: impl IntoIterator<Item = V>,
    edges_from: impl Fn(V) -> I,
) -> Vec<GraphCycle<V, E>>
where
    V: Copy + Eq + Hash,
    I: Iterator<Item = (V, E)>,
{
    let mut cycles = Vec::new();
    let mut states = HashMap::default();

    for start in starts {
        let Entry::Vacant(state) = states.entry(start) else { continue };
        state.insert(VertexState::OnPath(0));
        let mut path = vec![(start, edges_from(start))];
        // A new cycle has to begin at this position of the path or later, so that it has no vertex
        // in common with an earlier cycle.
        let mut first_free = 0;

        while let Some((vertex, edges)) = path.last_mut() {
            let Some((target, edge)) = edges.next() else {
                states.insert(*vertex, VertexState::Finished);
                path.pop();
                first_free = first_free.min(path.len());
                continue;
            };

            match states.get(&target) {
                None => {
                    states.insert(target, VertexState::OnPath(path.len()));
                    path.push((target, edges_from(target)));
                }
                Some(&VertexState::OnPath(first)) if first >= first_free => {
                    let mut vertices: Vec<V> =
                        path[first..].iter().map(|(vertex, _)| *vertex).collect();
                    // `edge` leaves the last vertex of the path, so the last vertex comes first.
                    vertices.rotate_right(1);
                    cycles.push(GraphCycle { vertices, edge });
                    first_free = path.len();
                }
                Some(_) => {}
            }
        }
    }
    cycles
}

/// The error of a search that has exceeded its limit.
pub(crate) struct TooManyVertices;

/// Returns the shortest cycle that starts at `start`. Visits about `limit` vertices at most.
pub(crate) fn shortest_cycle<V, E>(
    start: &V,
    edges_from: impl Fn(&V) -> Vec<(V, E)>,
    limit: usize,
) -> Result<Option<GraphCycle<V, E>>, TooManyVertices>
where
    V: Clone + Eq + Hash,
    E: Copy,
{
    // A breadth-first search. Each queued vertex has the edge by which its path leaves `start`.
    let mut queue = VecDeque::from([(start.clone(), None)]);
    let mut predecessors: HashMap<V, V> = HashMap::default();

    while let Some((from, first_edge)) = queue.pop_front() {
        for (target, edge) in edges_from(&from) {
            let first_edge = first_edge.unwrap_or(edge);

            if target == *start {
                let path_back = successors(Some(&from), |vertex| predecessors.get(*vertex));
                let mut vertices: Vec<V> = path_back.cloned().collect();
                vertices.reverse();
                return Ok(Some(GraphCycle { vertices, edge: first_edge }));
            }

            if let Entry::Vacant(entry) = predecessors.entry(target.clone()) {
                entry.insert(from.clone());
                queue.push_back((target, Some(first_edge)));
            }
        }

        if predecessors.len() > limit {
            return Err(TooManyVertices);
        }
    }
    Ok(None)
}

/// A pending step of a depth-first search.
enum SearchStep<V> {
    Enter(V),
    /// All edges of the vertex have been followed.
    Leave(V),
}

/// Returns the number of the strongly connected component of each vertex that can be reached from
/// `starts`. Vertices with the same number can reach each other. This is Kosaraju's algorithm.
pub(crate) fn components<V: Clone + Eq + Hash>(
    starts: impl IntoIterator<Item = V>,
    targets_of: impl Fn(&V) -> Vec<V>,
) -> HashMap<V, usize> {
    let ReversedGraph { post_order, mut sources } = reverse_graph(starts, targets_of);

    // In reverse post-order, the vertices without a number that reach a vertex are its component.
    // Edges are removed when they are followed, so each is followed once.
    let mut numbers = HashMap::default();
    for (number, root) in post_order.into_iter().rev().enumerate() {
        let mut stack = vec![root];
        while let Some(vertex) = stack.pop() {
            stack.extend(sources.remove(&vertex).into_iter().flatten());
            numbers.entry(vertex).or_insert(number);
        }
    }
    numbers
}

/// The result of the first pass of Kosaraju's algorithm.
struct ReversedGraph<V> {
    /// The vertices in the order in which a depth-first search leaves them.
    post_order: Vec<V>,
    /// For each vertex, the vertices that have an edge to it.
    sources: HashMap<V, Vec<V>>,
}

fn reverse_graph<V: Clone + Eq + Hash>(
    starts: impl IntoIterator<Item = V>,
    targets_of: impl Fn(&V) -> Vec<V>,
) -> ReversedGraph<V> {
    let mut post_order = Vec::new();
    let mut sources: HashMap<V, Vec<V>> = HashMap::default();
    let mut visited = HashSet::default();
    let mut steps: Vec<_> = starts.into_iter().map(SearchStep::Enter).collect();
    while let Some(step) = steps.pop() {
        match step {
            SearchStep::Enter(vertex) => {
                if !visited.insert(vertex.clone()) {
                    continue;
                }

                steps.push(SearchStep::Leave(vertex.clone()));
                for target in targets_of(&vertex) {
                    sources.entry(target.clone()).or_default().push(vertex.clone());
                    steps.push(SearchStep::Enter(target));
                }
            }
            SearchStep::Leave(vertex) => post_order.push(vertex),
        }
    }
    ReversedGraph { post_order, sources }
}

/// A topological order: each vertex comes after the targets of its edges, except for edges that
/// close a cycle.
pub(crate) struct TopologicalOrder {
    pub(crate) vertices: Vec<DeclarationId>,
    pub(crate) has_cycle: bool,
}

/// How far the search for a [`TopologicalOrder`] has got with a vertex.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SortProgress {
    Unvisited,
    OnPath,
    Sorted,
}

/// Sorts the vertices that can be reached from `starts` topologically, with a depth-first search. All vertices
/// are less than `count`.
pub(crate) fn dependencies_first<I: Iterator<Item = DeclarationId>>(
    count: usize,
    starts: impl IntoIterator<Item = DeclarationId>,
    targets_of: impl Fn(DeclarationId) -> I,
) -> TopologicalOrder {
    let mut order = TopologicalOrder { vertices: Vec::with_capacity(count), has_cycle: false };
    let mut progress = vec![SortProgress::Unvisited; count];
    let mut path = Vec::new();

    for start in starts {
        if progress[start] != SortProgress::Unvisited {
            continue;
        }
        progress[start] = SortProgress::OnPath;
        path.push((start, targets_of(start)));

        while let Some((vertex, targets)) = path.last_mut() {
            let Some(target) = targets.next() else {
                progress[*vertex] = SortProgress::Sorted;
                order.vertices.push(*vertex);
                path.pop();
                continue;
            };

            match progress[target] {
                SortProgress::Unvisited => {
                    progress[target] = SortProgress::OnPath;
                    path.push((target, targets_of(target)));
                }
                SortProgress::OnPath => order.has_cycle = true,
                SortProgress::Sorted => {}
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
        let cycles: Vec<_> = cycles.into_iter().map(|cycle| (cycle.vertices, cycle.edge)).collect();
        assert_eq!(cycles, [(vec![2, 0, 1], (2, 0)), (vec![4], (4, 4))]);
    }
}
