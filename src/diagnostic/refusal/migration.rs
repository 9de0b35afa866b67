//! The reasons why a migration or an upgrade has no fix.

use crate::diagnostic::omission::GapReason;
use crate::text::listed;
use crate::version::Version;
use thiserror::Error;

/// The reason why a migration has no fix.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum MigrationRefusal {
    #[error("no migration is available")]
    Unknown,
    #[error("`rf` cannot make this change safely; make it by hand and review the plan")]
    NeedsDecision,
    #[error("`{name}` {problem}")]
    Item { name: String, problem: ItemProblem },
    #[error("the test `{file_name}` {problem}")]
    Test { file_name: String, problem: TestProblem },
    #[error(transparent)]
    Template(#[from] TemplateProblem),
    #[error("the changes would overlap")]
    OverlappingEdits,
    #[error("an earlier fix also changes this code")]
    FixedByEarlierDiagnostic,

    // The provider may not accept the result.
    #[error(
        "{new_form} needs version {needed} of the provider, but this module may run with {allowed}; require `>= {needed}` first"
    )]
    ProviderTooOld { new_form: Box<NewForm>, needed: Version, allowed: Version },
    #[error("this version of the provider has no `{name}`")]
    MissingInProvider { name: String },

    // Other code defines the same thing.
    #[error("an override file changes `{address}`")]
    Overridden { address: String },
    #[error("`{address}` is declared more than once")]
    SeveralDefinitions { address: String },
    #[error("other files may define the block too")]
    MayBeDefinedElsewhere,
    #[error("the fix would add `{address}`, but that name is taken")]
    AddressInUse { address: String },
    #[error("an existing `{resource_type}` might conflict with this change")]
    CompanionMayExist { resource_type: String },

    // Some code cannot be read.
    #[error("{0}")]
    Gap(GapReason),
    #[error("a file that cannot be read mentions `{address}`")]
    MentionedInBrokenFile { address: String },
    #[error("a value in `{file_name}` cannot be read")]
    UnreadableValue { file_name: String },

    // Other code uses the old form.
    #[error("`{address}` is used as a whole object, so other code might read its `{name}`")]
    PassedAsWhole { address: String, name: String },
    #[error("the attribute is read from a resource that is used as a whole object")]
    SelectedFromPassedValue,
    #[error("another argument needs the `{name}` from the same value")]
    NeededByOtherArgument { name: String },
    #[error("`{name}` is read in a way that `rf` cannot rewrite")]
    ReadInUnusualForm { name: String },
    #[error("other code reads `{path}`, which the change would leave without a value")]
    WouldLoseValue { path: String },
    #[error("`{name}` is read, and its blocks would change in different ways")]
    BlocksChangeDifferently { name: String },
    #[error("no attribute of this resource has the value of `{name}`")]
    NoEquivalentAttribute { name: String },
    #[error("`ignore_changes` names `{name}`")]
    InIgnoreChanges { name: String },
    #[error("a mock in a test sets `{name}`")]
    SetByMock { name: String },
    #[error("a test that also runs other modules uses this address")]
    InTestOfOtherModules,

    // The plan could change.
    #[error("changing the type would destroy and recreate the resource")]
    WouldBeReplaced,
    #[error(
        "the setting would move to a new resource, and `{address}` may need it but would not wait for it"
    )]
    DependentWouldNotWait { address: String },
    #[error(
        "the setting would move to a new resource, and an `{resource_type}` may need it but would not wait for it"
    )]
    LinkedResourceWouldNotWait { resource_type: String },
    #[error("resources in `{root}` may already have the new default")]
    MayHaveNewDefault { root: String },
    #[error("`{root}` may already use version {major}, so check which value this needs")]
    MayHaveNewValue { root: String, major: u64 },
    #[error("the value can also come from something other than that resource")]
    OtherOrigin,
}

/// What keeps a data source of the `template` provider from being replaced.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum TemplateProblem {
    #[error("the module may be for Terraform 0.11, which has no `templatefile`")]
    OldTerraform,
    #[error("a local value cannot have `{name}`")]
    OtherArgument { name: String },
    #[error("the template is not read with `file`")]
    Inline,
    #[error("the template depends on inputs, or cannot be read")]
    Unreadable,
    #[error("the names in `vars` are not known")]
    UnknownVariables,
    #[error("`templatefile` rejects a name in `vars`")]
    InvalidName,
    #[error("the template uses a variable that `vars` does not set")]
    MissingVariable,
    #[error("`templatefile` may treat the `{code}` in the template differently")]
    RenderedDifferently { code: String },
    #[error("`templatefile` would drop the template's byte order mark")]
    ByteOrderMark,
    #[error("the template is one interpolation, for which `templatefile` may not return a string")]
    NotAString,
    #[error("other code uses more of the data source than `rendered`")]
    OtherUse,
    #[error("the result of `templatefile` could be sensitive, which `{address}` may not accept")]
    WouldBeSensitive { address: String },
    #[error("a test mocks the data source or its provider")]
    Mocked,
    #[error("`cloudinit_config` treats an empty `content_type` differently")]
    EmptyContentType,
    #[error("the data source selects its provider with `provider`")]
    ExplicitProvider,
}

/// The result of a migration, as the subject of a sentence.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum NewForm {
    #[error("the replacement `{name}`")]
    Replacement { name: String },
    #[error("removing `{name}`")]
    Removal { name: String },
    #[error("the new form of `{name}`")]
    Rewritten { name: String },
}

/// What prevents the migration of an attribute or a block. The sentence follows its name.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum ItemProblem {
    // Its value.
    #[error("may be `null`")]
    MayBeNull,
    #[error("may be `null` or empty")]
    MayBeEmpty,
    #[error("may be `null`, and a check for `null` would repeat several lines")]
    LongTestForNull,
    #[error("may have a value that cannot be converted")]
    NotConvertible,
    #[error("may have a value that `{path}` does not take")]
    RejectedByNewName { path: String },
    #[error("is not the literal {}, and `rf` cannot migrate other values", listed(.literals, "or"))]
    NotOneOf { literals: Vec<String> },
    #[error("is not a string that starts with `{prefix}`")]
    LacksPrefix { prefix: String },
    #[error("is not a plain reference to the `{attribute}` of a resource")]
    NotReference { attribute: String },
    #[error("may not belong to the resource in `{argument}`")]
    NotOfSameResource { argument: String },
    #[error("is neither an object nor a list of objects")]
    NotObjects,
    #[error("covers `{name}`")]
    Covers { name: String },

    // Its contents.
    #[error("has no `{name}`")]
    LacksItem { name: String },
    #[error("has no {}", listed(.names, "or"))]
    LacksAllOf { names: Vec<String> },
    #[error("has one `{key}` twice, and the order would start to matter")]
    RepeatedKey { key: String },
    #[error("can only be rewritten if other arguments of the block have certain values")]
    ConditionNotMet,

    // The way in which it is written.
    #[error("is written in a way that `rf` cannot rewrite; make the change by hand")]
    UnusualForm,
    #[error("is not a single block without `dynamic`")]
    NotSingleBlock,
    #[error("is repeated, and can only be one object")]
    RepeatedBlock,
    #[error("is a `dynamic` block, and the new resource cannot be empty")]
    DynamicBlock,
    #[error("has an iterator whose uses cannot all be renamed")]
    IteratorNotRenamable,
    #[error("is set too")]
    AlsoSet,
    #[error("is set as an attribute too")]
    AlsoSetAsAttribute,
    #[error("would move into a block, which a `module` block cannot have")]
    BlockInModuleCall,
    #[error("has an `allow` comment in one place, but all places must change together")]
    PartlySuppressed,
}

/// What prevents the migration of a test. The sentence follows the name of its file.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum TestProblem {
    #[error("in another directory reads `{reference}`")]
    ReadsFromOtherDirectory { reference: String },
    #[error("has a mock whose values are not clear")]
    UnclearMock,
    #[error("has a mock that other data sources may need")]
    SharedMock,
    #[error("may have a mock that cannot be read")]
    UnreadableMock,
    #[error("has a mock, and is generated")]
    GeneratedMock,
}

/// The reason why `rf upgrade` leaves something as it is.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UpgradeRefusal {
    #[error("the constraint is not a plain string with bounds that `rf` can raise")]
    ComplexConstraint,
    #[error("installed modules are not changed")]
    InstalledModule,
    #[error("the code is inside a string or heredoc")]
    CodeInString,
    #[error("templates are not changed")]
    CodeInTemplate,
    #[error("the next run needs the old version to find what is left to fix in `{path}`")]
    WorkLeft { path: String },
    #[error("the providers of tests are not changed")]
    ProviderOfTest,
    #[error("cannot upgrade `{root}` while {reason}")]
    RootWaits { root: String, reason: WaitReason },
    #[error(
        "`{root}` also calls the module and would stay below version {needed}; pass its directory as well"
    )]
    RootStaysBehind { root: String, needed: Version },
    #[error("`{root}` has no other bound for its version; add it to the paths")]
    RootHasNoOtherBound { root: String },
}

/// The reason why the constraints of a root module cannot be raised yet.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum WaitReason {
    #[error("`{path}` cannot be read")]
    Unreadable { path: String },
    #[error("a computed source in `{module}` cannot be read")]
    ComputedSource { module: String },
    #[error("the directory in the `source` of `{call}` is missing or unreadable")]
    MissingSource { call: String },
    #[error("`{path}` is not in the run")]
    NotInRun { path: String },
    #[error("`{module}` has a caller that is not upgraded")]
    CallerNotUpgraded { module: String },
}
