//! Shares the attendees and the discussion between siblings who are one item in the minutes.
//! A shared discussion is withheld from a reader who may not see all of the children.

use permanence_cases::store::case_get;
use permanence_core::CouncilCode;
use permanence_store::ids::BookingId;
use permanence_store::{CaseScope, Conn, StoreError};

use super::record::{MinutesContent, MinutesItem, MinutesPerson};
use super::service::VisibleMinutes;
use crate::attendance::record::Capacity;

/// What a reader gets in place of a discussion that is also about a child whom they may not see.
const LEFT_OUT: &str = "[This discussion is left out, because it is also about another child.]";

impl MinutesItem {
    pub(super) fn is_heard_with(&self, other: &Self) -> bool {
        self.booking_id == other.booking_id
            || (self.number.is_some() && self.number == other.number)
    }
}

impl MinutesContent {
    /// The people present for some of the cases. A person who attended for a sibling counts as present for these cases too.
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

    /// Leaves out the people who came for one booking, unless they are kept or are members of the panel.
    pub(super) fn retain_present(&mut self, is_kept: impl Fn(BookingId, &MinutesPerson) -> bool) {
        self.present.retain(|it| {
            it.capacity == Some(Capacity::Member) || it.booking_id.is_none_or(|id| is_kept(id, it))
        });
    }

    /// Sets the discussion of a case. It is stored once, and siblings without their own discussion refer to it.
    ///
    /// If `for_siblings` is false, no sibling refers to it.
    /// If it is true, the siblings whose discussion the case shared before do too.
    pub(super) fn discuss(
        &mut self,
        id: BookingId,
        text: Option<&String>,
        for_siblings: Option<bool>,
        shares: impl Fn(BookingId, BookingId) -> bool,
    ) {
        // A client may send back what it has read.
        let source =
            self.items.iter().find(|it| it.booking_id == id).and_then(|it| self.source_of(it));
        if text.is_some_and(|text| {
            text == LEFT_OUT || source.is_some_and(|it| it.discussion.as_ref() == Some(text))
        }) {
            return;
        }
        let joint = source.map(|it| it.booking_id).filter(|_| for_siblings == Some(true));
        for item in &mut self.items {
            let is_joint = joint
                .is_some_and(|it| it == item.booking_id || Some(it) == item.discussed_with)
                && shares(item.booking_id, id);
            let is_free = item.discussion.is_none() && item.discussed_with.is_none();
            if item.booking_id == id {
                (item.discussion, item.discussed_with) = (text.cloned(), None);
            } else if for_siblings == Some(false) {
                item.discussed_with = item.discussed_with.filter(|it| *it != id);
            } else if item.discussed_with == Some(id)
                || ((is_free || is_joint) && shares(id, item.booking_id))
            {
                (item.discussion, item.discussed_with) = (None, text.map(|_| id));
            }
        }
    }

    /// Copies each shared discussion into the items that refer to it, for a reader with this scope.
    ///
    /// An item gets `LEFT_OUT` instead if the discussion is stored on a restricted case or one outside the scope.
    /// The item that stores the discussion gets `LEFT_OUT` if a sibling who shares it is hidden or restricted.
    /// Version 1.0.0 stored copies instead of references. They follow the same rule, and stay if the sibling's item is gone.
    pub async fn share_discussions(
        &mut self,
        conn: &mut Conn,
        council: &CouncilCode,
        scope: &CaseScope,
    ) -> Result<(), StoreError> {
        let sources: Vec<_> = self
            .items
            .iter()
            .map(|it| {
                self.source_of(it).map(|it| (it.booking_id, it.case_id, it.discussion.clone()))
            })
            .collect();
        let mut withheld = Vec::new();
        for (item, source) in self.items.iter_mut().zip(sources) {
            let Some((booking_id, case_id, text)) = source else { continue };
            let is_shared =
                case_get(conn, council, scope, case_id).await?.is_some_and(|it| !it.restricted);
            let text = item.discussion.take().or(text);
            item.discussion = text.map(|text| if is_shared { text } else { LEFT_OUT.to_owned() });
            let own = case_get(conn, council, scope, item.case_id).await?;
            if scope.hidden.contains(&item.case_id)
                || (is_shared && own.is_some_and(|it| it.restricted))
            {
                withheld.push(booking_id);
            }
        }
        for item in self.items.iter_mut().filter(|it| withheld.contains(&it.booking_id)) {
            item.discussion = item.discussion.as_ref().map(|_| LEFT_OUT.to_owned());
        }
        Ok(())
    }

    fn source_of(&self, item: &MinutesItem) -> Option<&MinutesItem> {
        self.items.iter().find(|it| Some(it.booking_id) == item.discussed_with)
    }
}

impl VisibleMinutes {
    /// Whether a discussion typed for one booking may be shared with another. Text on a restricted case is never shared.
    pub(super) fn shares(&self, from: BookingId, to: BookingId) -> bool {
        let find = |id: BookingId| self.minutes.content.items.iter().find(|it| it.booking_id == id);
        find(from).zip(find(to)).is_some_and(|(from, to)| {
            from.is_heard_with(to) && !self.restricted.contains(&from.case_id)
        })
    }
}
