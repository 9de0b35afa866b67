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
}

/// The limit for the `user_data` of an instance.
pub(crate) const USER_DATA: SizeLimit =
    SizeLimit { subject: "user data", unit: "bytes", max: 16_384, is_hard_limit: true };
