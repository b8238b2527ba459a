//! What siblings who are heard as one item share in the minutes: those present, and the discussion.

use permanence_store::ids::BookingId;

use super::record::{MinutesContent, MinutesItem, MinutesPerson};
use super::service::Shown;

impl MinutesItem {
    pub(super) fn is_heard_with(&self, other: &Self) -> bool {
        self.booking_id == other.booking_id
            || (self.number.is_some() && self.number == other.number)
    }
}

impl MinutesContent {
    /// Those present for some of its cases. A person who attended for a sibling did so for these too.
    pub(super) fn present_for(&self, cases: &[MinutesItem]) -> Vec<MinutesPerson> {
        let mut present: Vec<MinutesPerson> = Vec::new();
        for person in &self.present {
            let Some(id) = person.booking_id else {
                present.push(person.clone());
                continue;
            };
            let Some(own) = self.items.iter().find(|it| it.booking_id == id) else { continue };
            if cases.iter().any(|it| it.booking_id == id) {
                present.push(person.clone());
            } else if let Some(sibling) = cases.iter().find(|it| it.is_heard_with(own)) {
                let there =
                    MinutesPerson { booking_id: Some(sibling.booking_id), ..person.clone() };
                present.extend(
                    (!self.present.contains(&there) && !present.contains(&there)).then_some(there),
                );
            }
        }
        present
    }

    /// Sets the discussion of a case, and of the siblings who have none of their own. Each has a copy, so that it stays in one
    /// child's file if the other's is removed.
    pub(super) fn discuss(
        &mut self,
        id: BookingId,
        text: Option<&String>,
        shares: impl Fn(BookingId) -> bool,
    ) {
        for item in &mut self.items {
            let is_own = item.booking_id == id;
            let follows = item.discussion.is_none() || item.discussed_with == Some(id);
            if is_own || (follows && shares(item.booking_id)) {
                item.discussion = text.cloned();
                item.discussed_with = (!is_own && text.is_some()).then_some(id);
            }
        }
    }
}

impl Shown {
    /// Whether what is typed for one booking is also for another. It never leaves a restricted case.
    pub(super) fn shares(&self, from: BookingId, to: BookingId) -> bool {
        let find = |id: BookingId| self.minutes.content.items.iter().find(|it| it.booking_id == id);
        find(from).zip(find(to)).is_some_and(|(from, to)| {
            from.is_heard_with(to) && !self.restricted.contains(&from.case_id)
        })
    }
}
