//! Reads from a child's facts whether they are in care, have short breaks, or neither. The law, the tracker and the weekly list
//! all use this one answer.

use chrono::NaiveDate;

use crate::contract::fact;
use crate::facts::{FactValue, Facts};

/// How the council is involved with a child.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Involvement {
    /// The child is looked after.
    InCare,
    /// The child lives at home and has short breaks.
    ShortBreaks,
    /// The child is not looked after, but has a legal status such as a supervision order.
    OtherStatus,
    /// The child has left care, or was never in it.
    NotInCare,
    /// The facts do not show it.
    Unknown,
}

impl Involvement {
    /// Reads the involvement from the facts of a child, as of a day.
    pub fn of(facts: &Facts, as_of: NaiveDate) -> Self {
        let status = facts.code("legal_status").map(|it| it.as_str());
        let has_begun = facts.date(fact::BECAME_LOOKED_AFTER_ON).is_some();
        // Between two breaks a child has no legal status.
        let has_breaks = facts.date(fact::SHORT_BREAKS_STARTED_ON).is_some();
        match (facts.boolean(fact::LOOKED_AFTER), status) {
            (_, Some("short_breaks")) => Self::ShortBreaks,
            (None | Some(false), None) if has_breaks => Self::ShortBreaks,
            (Some(false), Some(_)) => Self::OtherStatus,
            (Some(false), None) => Self::NotInCare,
            _ if is_adopted(facts, as_of) => Self::NotInCare,
            (None, Some("plo")) if !has_begun => Self::OtherStatus,
            (None, None) if !has_begun => Self::Unknown,
            _ => Self::InCare,
        }
    }
}

/// Whether an adoption order has ended the latest time in care.
fn is_adopted(facts: &Facts, as_of: NaiveDate) -> bool {
    let ordered_on = facts.get(fact::ADOPTION_ORDER_ON).and_then(FactValue::as_date);
    ordered_on.filter(|on| *on <= as_of) > facts.date(fact::BECAME_LOOKED_AFTER_ON)
}
