//! The format in which the facts of providers are stored. It is read in place.
//!
//! The data consists of texts and records, each after its length. A record is a list of numbers of
//! three bytes, most of which are offsets of earlier entries. Equal entries are stored once, and
//! zeros at the end of a record are left out. The last number is the offset of the list of providers.
//!
//! | Record | Numbers |
//! | --- | --- |
//! | provider | address, version, a body for each kind of definition, and 1 if it is from bindings |
//! | body | members, sorted by name; the parameters of a function keep their order |
//! | member | name, flags, leaf, layers, maximum and minimum number of blocks, replacement, rules in JSON |

/// Size of a number in bytes.
pub(super) const WORD: usize = 3;

/// The primitive leaves. Each is stored as its position, and any greater number is the offset of a body.
pub(super) const LEAVES: [&str; 4] = ["dynamic", "string", "number", "bool"];

/// Collections around a leaf. Each is stored as its position plus 1, with the outermost in the lowest bits.
pub(super) const LAYERS: [&str; 3] = ["list", "set", "map"];

/// Size of a collection in bits.
const LAYER_BITS: usize = 2;

/// Maximum number of collections around a leaf.
const MAX_LAYERS: usize = 8 * WORD / LAYER_BITS;

/// The positions of the numbers in the record of a provider.
pub(super) mod provider_field {
    pub(crate) const ADDRESS: usize = 0;
    pub(crate) const VERSION: usize = 1;
    /// The bodies are in the order of [`DefinitionKind`](crate::providers::DefinitionKind).
    pub(crate) const FIRST_BODY: usize = 2;
    pub(crate) const IS_FROM_BINDINGS: usize = 10;
}

/// A type: a leaf, and the collections around it.
#[derive(Clone, Copy, Default)]
pub(super) struct StoredType {
    /// A position in [`LEAVES`], or the offset of a body.
    pub(super) leaf: usize,
    /// See [`LAYERS`].
    pub(super) layers: usize,
}

impl StoredType {
    /// The type that accepts anything.
    pub(super) const ANY: Self = Self::of_leaf(0);

    pub(super) const fn of_leaf(leaf: usize) -> Self {
        Self { leaf, layers: 0 }
    }

    /// Returns the type of a `collection` of this type. Any other word, such as `single`, leaves the type as it is.
    pub(super) fn inside(self, collection: &str) -> Self {
        let Some(position) = LAYERS.iter().position(|layer| *layer == collection) else {
            return self;
        };

        let is_full = self.layers >> (LAYER_BITS * (MAX_LAYERS - 1)) != 0;
        if is_full {
            return Self::ANY;
        }
        Self { layers: self.layers << LAYER_BITS | (position + 1), ..self }
    }

    /// Returns the positions in [`LAYERS`] of the collections, starting with the outermost.
    pub(super) fn layer_positions(self) -> impl Iterator<Item = usize> {
        let mask = (1 << LAYER_BITS) - 1;
        (0..MAX_LAYERS)
            .map(move |depth| (self.layers >> (LAYER_BITS * depth)) & mask)
            .map_while(|layer: usize| layer.checked_sub(1))
    }
}

/// The record of a member. Texts are offsets, and 0 stands for none.
#[derive(Clone, Copy, Default)]
pub(super) struct MemberRecord {
    pub(super) name: usize,
    pub(super) flags: Flags,
    pub(super) shape: StoredType,
    pub(super) max_blocks: usize,
    pub(super) min_blocks: usize,
    pub(super) replacement: usize,
    pub(super) rules: usize,
}

impl MemberRecord {
    pub(super) fn from_numbers(numbers: [usize; 8]) -> Self {
        let [name, flags, leaf, layers, max_blocks, min_blocks, replacement, rules] = numbers;
        let shape = StoredType { leaf, layers };
        let flags = Flags::from_bits_retain(flags as u32);
        Self { name, flags, shape, max_blocks, min_blocks, replacement, rules }
    }

    pub(super) fn to_numbers(self) -> [usize; 8] {
        let Self { name, flags, shape, max_blocks, min_blocks, replacement, rules } = self;
        [
            name,
            flags.bits() as usize,
            shape.leaf,
            shape.layers,
            max_blocks,
            min_blocks,
            replacement,
            rules,
        ]
    }
}

bitflags::bitflags! {
    /// Properties of a member.
    #[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
    pub(crate) struct Flags: u32 {
        /// It can be written as an attribute.
        const ATTRIBUTE = 1;
        /// It can be written as blocks.
        const BLOCK = 1 << 1;
        const REQUIRED = 1 << 2;
        /// Only the provider sets it.
        const READ_ONLY = 1 << 3;
        /// The provider sets it unless the configuration does.
        const COMPUTED = 1 << 4;
        const SENSITIVE = 1 << 5;
        const WRITE_ONLY = 1 << 6;
        const DEPRECATED = 1 << 7;
        /// It is required in an object, but not in a block that stands for the object.
        const FIELD = 1 << 8;
        /// It is a parameter that can be repeated or left out.
        const VARIADIC = 1 << 9;
        /// It has rules for its value.
        const VALUE_RULES = 1 << 10;
        /// It has rules for which members are set, or for the number of its blocks.
        const BODY_RULES = 1 << 11;
        /// In a union of releases, some release marks it or a part of it as secret. This flag is never stored.
        const SECRET_IN_SOME = 1 << 12;
        /// Only bindings have it, so it is not known whether the provider calls it sensitive.
        const NEW = 1 << 13;
        /// The bindings lack its parts, which are those of an earlier release.
        const INHERITED = 1 << 14;
        /// It is the `id` that the older SDK adds to each type, and then rejects.
        const ADDED_BY_SDK = 1 << 15;
        /// In a union of major versions, only the newest deprecates it. This flag is never stored.
        const NEWLY_DEPRECATED = 1 << 16;
        /// The flags of a value that no output may show.
        const SECRET = Self::SENSITIVE.bits() | Self::WRITE_ONLY.bits() | Self::SECRET_IN_SOME.bits();
    }
}

/// Returns the form of the source of a provider that identifies it, such as `hashicorp/aws`. The two
/// public registries have the same providers.
pub(crate) fn address(source: &str) -> String {
    let source = source.to_lowercase();
    let path = ["registry.terraform.io/", "registry.opentofu.org/"]
        .iter()
        .find_map(|host| source.strip_prefix(host))
        .unwrap_or(&source);

    if path.contains('/') { path.to_owned() } else { format!("hashicorp/{path}") }
}
