//! A stable sort that is compiled once.
//!
//! The sorts of the standard library are compiled again for each closure, which is tens of kilobytes of code at each
//! call. Our lists are short or nearly sorted, so they gain little from that.

use std::cmp::Ordering;

/// Like [`slice::sort_by`].
pub(crate) fn by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    let order = sorted_indexes(items.len(), &|a, b| compare(&items[a], &items[b]));
    if let Some(order) = order {
        permute(order, &mut |a, b| items.swap(a, b));
    }
}

/// Like [`slice::sort_by_key`].
pub(crate) fn by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    by(items, |a, b| key(a).cmp(&key(b)));
}

/// Returns the index of the item that belongs at each position, or `None` if the items are sorted.
#[inline(never)]
fn sorted_indexes(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Option<Vec<usize>> {
    if (1..length).all(|index| compare(index - 1, index).is_le()) {
        return None;
    }

    let mut order: Vec<usize> = (0..length).collect();
    order.sort_by(|a, b| compare(*a, *b));
    Some(order)
}

/// Moves each item to its position in `order`, one cycle of the permutation after the other.
#[inline(never)]
fn permute(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        let mut position = start;
        while order[position] != start {
            let source = order[position];
            swap(position, source);
            order[position] = position;
            position = source;
        }
        order[position] = position;
    }
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;

    proptest! {
        #![proptest_config(crate::properties::config())]

        #[test]
        fn the_order_is_that_of_the_standard_library(keys in vec(0..8_u8, 0..40)) {
            let mut sorted: Vec<_> = keys.into_iter().enumerate().collect();
            let mut expected = sorted.clone();

            super::by_key(&mut sorted, |(_, key)| *key);
            expected.sort_by_key(|(_, key)| *key);
            prop_assert_eq!(sorted, expected);
        }
    }
}
