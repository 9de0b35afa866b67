//! The former names of public methods.

use crate::schema::match_body::BodyContents;
use crate::span::Name;

impl<'t, 's> BodyContents<'t, 's> {
    /// The former name of [`Self::taken_names`].
    #[deprecated(note = "use `taken_names`")]
    pub fn full(&self) -> Vec<&'s str> {
        self.taken_names()
    }

    /// The former name of [`Self::mentions`].
    #[deprecated(note = "use `mentions`")]
    pub fn stands(&self, name: &str) -> bool {
        self.mentions(name)
    }

    /// The former name of [`Self::foreign_names`].
    #[deprecated(note = "use `foreign_names`")]
    pub fn strangers(&self, of_blocks: bool) -> impl Iterator<Item = &Name<'t>> {
        self.foreign_names(of_blocks)
    }
}
