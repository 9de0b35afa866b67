//! The limits that AWS has for the size of a value.

/// A limit for the size of a value.
#[derive(Clone, Copy)]
pub(crate) struct SizeLimit {
    /// The name of the limited value in messages, such as "a managed policy".
    pub(crate) subject: &'static str,
    pub(crate) unit: &'static str,
    pub(crate) max: usize,
    /// Whether it is a hard limit, as opposed to a quota that AWS raises on request.
    pub(crate) is_hard_limit: bool,
    /// Whether it's normal to use all of the limit, so that coming close isn't worth a warning.
    pub(crate) is_often_filled: bool,
}

impl SizeLimit {
    /// Creates a hard limit that values should stay clear of.
    pub(crate) const fn new(subject: &'static str, max: usize, unit: &'static str) -> Self {
        Self { subject, unit, max, is_hard_limit: true, is_often_filled: false }
    }
}

/// The limit for the `user_data` of an instance.
pub(crate) const USER_DATA: SizeLimit = SizeLimit::new("user data", 16_384, "bytes");
