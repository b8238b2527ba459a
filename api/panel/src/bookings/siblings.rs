//! Siblings who are heard as one item and have the same carers share the papers and forms about these carers.
//!
//! Each child still has their own decision and follow-ups, so that scope, export, merge and disposal act on one case.

use itertools::Itertools as _;
use permanence_cases::facts::stated::{Named, Stated};
use permanence_core::contract::code::is_about_carers;
use permanence_core::contract::record::RecordKind;
use permanence_core::rulebook::Policy;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::BookingId;
use permanence_store::{CaseScope, Conn};
use serde::Deserialize as _;
use serde_json::{Value, json};

use super::item::{Item, item_load};
use super::record::Booking;
use super::store::booking_list_moved_from;
use crate::follow_ups::siblings::share_carers;

/// The member of a booking's details with the bookings from whose item it was moved. They go on sharing their papers.
const FORMERLY_WITH: &str = "formerlyWith";

fn former_siblings(booking: &Booking) -> Vec<BookingId> {
    let stored = booking.details.get(FORMERLY_WITH);
    stored.and_then(|ids| Vec::deserialize(ids).ok()).unwrap_or_default()
}

/// Notes in a booking that is moved with whom it was heard.
pub(super) fn note_parting(moved: &mut Booking, siblings: &[BookingId]) {
    if let (Value::Object(details), false) = (&mut moved.details, siblings.is_empty()) {
        details.insert(FORMERLY_WITH.to_owned(), json!(siblings));
    }
}

impl Item {
    /// The bookings that are on its item, or were until one of the two was moved.
    pub(super) async fn sibling_ids(
        &self,
        context: &CouncilContext,
    ) -> Result<Vec<BookingId>, ServiceError> {
        let (booking, council) = (&self.booking, &context.caller.council);
        let mut ids = former_siblings(booking);
        if booking.item_id.is_some() {
            ids.extend(booking.item_among(&self.others).into_iter().skip(1));
            let read = async |conn: &mut Conn| {
                booking_list_moved_from(conn, council, booking.sitting_id).await
            };
            let gone = context.services.store.read(read).await?;
            let parted = gone.iter().filter(|it| former_siblings(it).contains(&booking.id));
            ids.extend(parted.map(|it| it.id));
        }
        Ok(ids.into_iter().sorted_unstable().dedup().collect())
    }

    /// The item with what its siblings have on their carers, unless it has its own. `None` if it never had a sibling.
    pub(crate) async fn with_siblings(
        &self,
        context: &CouncilContext,
        policy: &Policy,
    ) -> Result<Option<Self>, ServiceError> {
        let ids = self.sibling_ids(context).await?;
        if ids.is_empty() {
            return Ok(None);
        }
        let read = context.read(async |conn, council| {
            let mut siblings = Vec::new();
            for id in &ids {
                siblings.extend(item_load(conn, council, &CaseScope::all(), *id).await?);
            }
            Ok(siblings)
        });
        let mut siblings = read.await?;
        siblings.retain(|it| share_carers(&self.child.case, &it.child.case));
        let is_shared = |code: &str| is_about_carers(policy.dictionary().vocabulary(), code);
        let mut item = self.clone();
        for sibling in siblings {
            let mut papers = sibling.papers;
            papers.retain(|it| {
                is_shared(it.document.as_str())
                    && item.papers.iter().all(|own| own.document != it.document)
            });
            item.papers.extend(papers);
            let forms = sibling.child.records_of(RecordKind::Form);
            let is_new = |it: &&Named| {
                let mut own = item.child.records_of(RecordKind::Form);
                form_of(it).is_some_and(is_shared)
                    && own.all(|own| form_of(own) != form_of(it) || own.at < it.at)
            };
            let forms: Vec<Stated> = forms.filter(is_new).cloned().map(Stated::Record).collect();
            item.child.stated.extend(forms);
        }
        Ok(Some(item))
    }
}

fn form_of(named: &Named) -> Option<&str> {
    named.record.members.get("form")?.as_str()
}
