//! The value of one result in a policy's answer, or the reason why there is none: no rule returned it, it is unknown, or rules
//! disagree.

/// What the rules say about one result. Only [`Reading::Known`] may be taken as permission.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reading<T> {
    /// The rules agree on this value.
    Known(T),
    /// A rule returned null, or a value of another type.
    Unknown,
    /// Rules returned different values.
    Conflicting,
    /// No rule returned the result.
    NoRule,
}

impl<T> Reading<T> {
    /// The value on which the rules agree.
    pub fn known(self) -> Option<T> {
        match self {
            Self::Known(value) => Some(value),
            Self::Unknown | Self::Conflicting | Self::NoRule => None,
        }
    }

    /// Converts a known value; one that cannot be converted is unknown.
    pub fn and_then<U>(self, convert: impl FnOnce(T) -> Option<U>) -> Reading<U> {
        match self {
            Self::Known(value) => convert(value).map_or(Reading::Unknown, Reading::Known),
            Self::Unknown => Reading::Unknown,
            Self::Conflicting => Reading::Conflicting,
            Self::NoRule => Reading::NoRule,
        }
    }
}
