//! Checks attendance entries against the terms of office of a panel's members.
//!
//! An attendance list is often entered before its sitting, so it can name a member whose term has ended by the day of the
//! sitting.

use chrono::NaiveDate;
use permanence_core::panel::Capacity;
use permanence_store::ids::PanelMemberId;

use super::chairs::ChairPosts;
use crate::records::Attendance;

/// The id, the person, the panel, the post, the post for which it is a substitute, and the first and the last day.
pub(super) type TermRow =
    (PanelMemberId, Option<String>, String, String, Option<String>, NaiveDate, Option<NaiveDate>);

/// An appointment to a panel.
#[derive(Debug, Clone)]
pub struct Term {
    pub id: PanelMemberId,
    pub person: Option<String>,
    pub panel: String,
    pub post: String,
    pub is_substitute: bool,
    pub from: NaiveDate,
    pub to: Option<NaiveDate>,
}

impl From<TermRow> for Term {
    fn from((id, person, panel, post, substitute_for, from, to): TermRow) -> Self {
        Self { id, person, panel, post, is_substitute: substitute_for.is_some(), from, to }
    }
}

impl Term {
    pub(super) fn includes(&self, day: NaiveDate) -> bool {
        self.from <= day && self.to.is_none_or(|to| day <= to)
    }

    /// Whether an attendance entry of this term's holder is in the role of this appointment. A former member can still attend as
    /// a guest or a substitute.
    fn is_seat_of(&self, entry: &Attendance) -> bool {
        let is_post = entry.role.as_str() == self.post;
        match entry.capacity {
            Capacity::Member => is_post || ChairPosts::is_general(entry.role.as_str()),
            Capacity::Substitute => is_post && self.is_substitute,
            _ => false,
        }
    }
}

/// Whether an attendance entry is for a term that ended before the day of the sitting, and the person has no other term on that
/// panel. Such an entry gives no access.
#[must_use]
pub fn has_lapsed(entry: &Attendance, panel: &str, day: NaiveDate, terms: &[Term]) -> bool {
    let member = entry.member_id();
    let is_own =
        |it: &Term| member == Some(it.id) || (it.person.is_some() && it.person == entry.person_ref);
    let own = || terms.iter().filter(|it| it.panel == panel && is_own(it));
    let mut ended = own().filter(|it| it.to.is_some_and(|to| to < day));
    ended.any(|it| member == Some(it.id) || it.is_seat_of(entry))
        && !own().any(|it| it.includes(day))
}
