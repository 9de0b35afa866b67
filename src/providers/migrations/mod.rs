//! How deprecated arguments and blocks of resources are rewritten, if a new name is not enough.
//!
//! A migration only applies if it describes every item that is written. A new one needs an entry in
//! [`aws::MIGRATIONS`] and a fixture in `lints/deprecated_block` or `lints/deprecated_attribute`.

mod aws;

/// The replacement of one deprecated setting.
pub(crate) struct Migration {
    pub(crate) resource_type: &'static str,
    /// The setting, and what it becomes in the body of its [`Destination`].
    pub(crate) setting: Item,
    pub(crate) destination: Destination,
    /// The first major version of the provider that accepts the result.
    pub(crate) since: u64,
    /// Further attributes of the resource whose values come from the setting.
    pub(crate) derived: &'static [&'static str],
    /// Arguments and blocks of the resource that prevent the migration.
    pub(crate) not_beside: &'static [&'static str],
    /// Types of other resources that prevent it if they belong to the resource.
    pub(crate) not_with: &'static [&'static str],
    pub(crate) needed_by: NeededBy,
}

/// The resources that need a setting when they are created. A new resource with the setting is created
/// later than the old one, so they could come first.
#[derive(Clone, Copy)]
pub(crate) enum NeededBy {
    Nothing,
    /// Any that depends on the resource, and is not one of its settings.
    Dependents,
    /// Those of these types or with such blocks, and those that can do anything: provisioners and calls of
    /// modules.
    Some {
        types: &'static [&'static str],
        blocks: &'static [&'static str],
    },
}

#[derive(Clone, Copy)]
pub(crate) enum Destination {
    /// The same resource.
    InPlace,
    /// A new resource.
    Resource(Companion),
    /// None, since the setting has the default value. Other values would need this resource.
    Nowhere(Companion),
}

/// A type of resources that configure another resource.
#[derive(Clone, Copy)]
pub(crate) struct Companion {
    pub(crate) resource_type: &'static str,
    /// The argument that takes the `id` of the other resource.
    pub(crate) link: &'static str,
}

/// An old argument or type of blocks.
#[derive(Clone, Copy)]
pub(crate) struct Item {
    pub(crate) name: &'static str,
    /// The new name, after those of new blocks around it: `filter.prefix`. If it is empty, the items
    /// of the block take its place.
    pub(crate) path: &'static str,
    pub(crate) is_required: bool,
    pub(crate) content: Content,
}

#[derive(Clone, Copy)]
pub(crate) enum Content {
    Value(Conversion),
    Body(&'static Body),
    /// This literal, which has no effect and is left out.
    Neutral(&'static str),
}

/// The items of an old block.
pub(crate) struct Body {
    pub(crate) items: &'static [Item],
    /// Alternative lists of further items. The first one that fits applies.
    pub(crate) variants: &'static [&'static [Item]],
    /// Names of which at least one must be written, unless this is empty.
    pub(crate) needs_any: &'static [&'static str],
    /// New items, each of which is added unless the result has one with its first word.
    pub(crate) defaults: &'static [&'static str],
}

/// The values that can be carried over, and how they change.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Conversion {
    /// Any value, which is kept.
    Any,
    /// The same, unless the value may be `null`.
    NotNull,
    /// The same, unless it may be `null`, `""` or 0. Old arguments treat these as not set.
    NotEmpty,
    /// A text that is not empty, and is written or computed in the module.
    Document,
    /// An object that is written with at least this number of keys.
    Keys(usize),
    /// One literal, which becomes a string.
    Literal { old: &'static str, new: &'static str },
    /// A boolean, which becomes one of two strings.
    Switch { on: &'static str, off: &'static str },
    /// A literal date, which becomes a timestamp.
    Date,
    /// A URL. Its scheme moves to the argument with this name.
    Url { scheme: &'static str },
}

impl Migration {
    pub(crate) fn find(resource_type: &str, name: &str) -> Option<&'static Self> {
        aws::MIGRATIONS.iter().find(|migration| {
            migration.resource_type == resource_type && migration.setting.name == name
        })
    }

    /// Returns the argument or the resource type that replaces the setting.
    pub(crate) fn replacement(&self) -> &'static str {
        match self.destination {
            Destination::InPlace => self.setting.path,
            Destination::Resource(companion) | Destination::Nowhere(companion) => {
                companion.resource_type
            }
        }
    }
}

impl Body {
    const EMPTY: Self = Self { items: &[], variants: &[], needs_any: &[], defaults: &[] };
}

impl Item {
    const fn argument(name: &'static str, conversion: Conversion) -> Self {
        Self { name, path: name, is_required: false, content: Content::Value(conversion) }
    }

    const fn block(name: &'static str, body: &'static Body) -> Self {
        Self { name, path: name, is_required: false, content: Content::Body(body) }
    }

    const fn neutral(name: &'static str, literal: &'static str) -> Self {
        Self { name, path: name, is_required: false, content: Content::Neutral(literal) }
    }

    const fn to(self, path: &'static str) -> Self {
        Self { path, ..self }
    }

    const fn unwrapped(self) -> Self {
        self.to("")
    }

    const fn required(self) -> Self {
        Self { is_required: true, ..self }
    }
}
