//! Names the facts through which a deadline in the short rulebook format gets a child's panel hearings from the server.
//!
//! The rulebook compiler generates these names, and the server recognises them to know which days to supply.

const HEARD: &str = "heard_at_";
const AGREED: &str = "agreed_at_";
const FOR_DEADLINE: &str = "that_count_";

/// Which days of a child's hearings a generated fact has. Its entry under `recorded` selects the hearings, and `since` names the
/// first day of the span (the plan, placement or legal status) that the deadline is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HearingFact {
    /// The days of the hearings that were about the present span.
    InSpan,
    /// Like `InSpan`, with earlier hearings, for a deadline that falls on or before the first day of the span.
    AlsoBefore,
    /// The days of the hearings that were stored before a booking could say what it is about.
    Upgraded,
    /// The last day on which one of the selected hearings stopped counting.
    LostOn,
    /// The first days of the earlier placements that the child left while the hearing was still needed.
    Unheard,
    /// The day of the last hearing, if the child moved while the next hearing was overdue.
    Unrepeated,
}

impl HearingFact {
    const ALL: [Self; 6] = [
        Self::InSpan,
        Self::AlsoBefore,
        Self::Upgraded,
        Self::LostOn,
        Self::Unheard,
        Self::Unrepeated,
    ];

    /// The name of the generated fact. `number` makes it unique within a rulebook.
    pub fn name(self, is_agreement: bool, number: usize) -> String {
        let start = if is_agreement { AGREED } else { HEARD };
        format!("{start}{FOR_DEADLINE}{number}{}", self.ending())
    }

    /// The kind of a generated fact, from its name; `None` for any other fact.
    pub fn of(name: &str) -> Option<Self> {
        let rest = name.strip_prefix(HEARD).or_else(|| name.strip_prefix(AGREED))?;
        let rest = rest.strip_prefix(FOR_DEADLINE)?;
        Self::ALL.into_iter().find(|it| rest.ends_with(it.ending()))
    }

    /// Whether its value is one day, and not a list.
    pub const fn is_day(self) -> bool {
        matches!(self, Self::LostOn | Self::Unrepeated)
    }

    const fn ending(self) -> &'static str {
        match self {
            Self::InSpan => "_in_span",
            Self::AlsoBefore => "_also_before",
            Self::Upgraded => "_upgraded",
            Self::LostOn => "_lost_on",
            Self::Unheard => "_unheard",
            Self::Unrepeated => "_unrepeated",
        }
    }
}

/// Whether a fact is a list of a panel's hearings.
pub fn is_hearing(name: &str) -> bool {
    name.starts_with(HEARD) || is_agreement(name)
}

/// Whether a fact lists only the hearings with a favourable outcome.
pub fn is_agreement(name: &str) -> bool {
    name.starts_with(AGREED)
}
