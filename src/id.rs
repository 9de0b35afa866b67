//! Positions in lists, with a type for each kind of thing so that they cannot be mixed up.

/// The position of a thing in a list.
pub(crate) trait Id: Copy {
    fn new(index: usize) -> Self;

    fn index(self) -> usize;

    /// Returns the ids of a list with `count` items.
    fn all(count: usize) -> impl Iterator<Item = Self> + Clone {
        (0..count).map(Self::new)
    }

    /// Pairs each item with its id.
    fn enumerate<I: IntoIterator>(items: I) -> impl Iterator<Item = (Self, I::Item)> {
        items.into_iter().enumerate().map(|(index, item)| (Self::new(index), item))
    }
}

/// Defines an [`Id`], by which slices and vectors can be indexed.
macro_rules! define_id {
    ($(#[$documentation:meta])* $name:ident) => {
        $(#[$documentation])*
        #[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub(crate) struct $name(u32);

        impl Id for $name {
            fn new(index: usize) -> Self {
                Self(index as u32)
            }

            fn index(self) -> usize {
                self.0 as usize
            }
        }

        define_id!($name indexes [T]);
        define_id!($name indexes Vec<T>);
    };
    ($name:ident indexes $list:ty) => {
        impl<T> std::ops::Index<$name> for $list {
            type Output = T;

            fn index(&self, id: $name) -> &T {
                &self[id.index()]
            }
        }

        impl<T> std::ops::IndexMut<$name> for $list {
            fn index_mut(&mut self, id: $name) -> &mut T {
                &mut self[id.index()]
            }
        }
    };
}

define_id! {
    /// A file among those of its unit.
    FileId
}

impl FileId {
    /// The first file of a unit, or a file that is read on its own.
    pub(crate) const FIRST: Self = Self(0);
}

define_id! {
    /// A declaration in its Terraform module.
    DeclarationId
}

define_id! {
    /// One of the sets of inputs with which a Terraform module is evaluated.
    ScenarioId
}
