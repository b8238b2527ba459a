//! Finds a child's siblings among the children who are booked, so that they can be heard together.
//! It uses the same links between siblings as the weekly list.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_cases::care_events::kinds::CareEventKind;
use permanence_cases::facts::child::{Child, children_load};
use permanence_cases::store::case_list_by_ids;
use permanence_core::care::FactSource;
use permanence_core::contract::fact;
use permanence_core::rulebook::Policy;
use permanence_service::access::is_in_scope;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::of_cases::{CASES, distinct};
use permanence_store::{ALL_ROWS, StoreError};

use super::record::{Booking, BookingFilter, BookingStatus};
use super::store::booking_list;

/// What the records of a child say about siblings.
struct SiblingLinks<'a> {
    reference: &'a str,
    group: Option<String>,
    /// Whether the sibling group came from an extract in the Standard Safeguarding Dataset (SSD) format.
    /// Such a group may be incomplete.
    is_from_tables: bool,
    /// The council's ids for the siblings.
    people: Vec<&'a str>,
}

impl<'a> SiblingLinks<'a> {
    fn of(child: &'a Child, policy: &Policy, on: NaiveDate, hides: impl Fn(AnyId) -> bool) -> Self {
        let sheet = child.sheet(policy.dictionary(), on).ok();
        let group = sheet.as_ref().and_then(|it| it.value(fact::SIBLING_GROUP_ID)?.to_text());
        let is_from_tables = sheet.as_ref().is_some_and(|sheet| {
            let listed = sheet.settled.get(fact::SIBLING_GROUP_ID);
            listed.is_some_and(|it| it.by == FactSource::Ssd && it.sourced.value.to_text() == group)
        });
        let events = child.events.iter().filter(|it| it.kind == CareEventKind::Sibling.as_str());
        let events = events.filter(|it| !hides(it.id.untyped()));
        Self {
            reference: &child.case.reference,
            group: group.map(|it| it.to_uppercase()),
            is_from_tables,
            people: events.filter_map(|it| it.details.get("person")?.as_str()).collect(),
        }
    }

    fn is_sibling_of(&self, other: &Self) -> bool {
        (self.group.is_some() && self.group == other.group)
            || self.people.contains(&other.reference)
            || other.people.contains(&self.reference)
    }
}

/// The siblings who are on an agenda, within the caller's scope; `None` if no record says who the child's siblings are.
///
/// A child with sealed records is linked to no one, because a sibling would show the birth family.
pub(super) async fn booked_siblings(
    context: &CouncilContext,
    child: &Child,
) -> Result<Option<Vec<CaseId>>, ServiceError> {
    siblings_among(context, child, None).await
}

/// Whether the records that the caller sees link a child with another one.
pub(super) async fn is_sibling(
    context: &CouncilContext,
    child: &Child,
    other: CaseId,
) -> Result<bool, ServiceError> {
    Ok(siblings_among(context, child, Some(other)).await?.is_some_and(|it| it.contains(&other)))
}

async fn siblings_among(
    context: &CouncilContext,
    child: &Child,
    only: Option<CaseId>,
) -> Result<Option<Vec<CaseId>>, ServiceError> {
    let (today, seal) = (context.services.today(), context.work().seal().await?);
    if seal.up_to(child.case.id).is_some() {
        return Ok(None);
    }
    let own = child.case.id;
    let read = context.work().list(async move |conn, caller| {
        let (council, scope) = (&caller.council, &caller.scope);
        let listed = BookingFilter {
            case_id: only,
            status: vec![BookingStatus::Listed],
            ..Default::default()
        };
        let listed = booking_list(conn, council, scope, &listed, None, ALL_ROWS).await?;
        let earlier = BookingFilter { case_id: Some(own), ..Default::default() };
        let earlier = booking_list(conn, council, scope, &earlier, None, ALL_ROWS).await?;
        let mut together: BTreeSet<CaseId> = BTreeSet::new();
        for booking in earlier.iter().filter(|it| it.item_id.is_some()) {
            let same = BookingFilter { sitting_id: Some(booking.sitting_id), ..Default::default() };
            let same = booking_list(conn, council, scope, &same, None, ALL_ROWS).await?;
            let is_joint = |it: &&Booking| it.case_id != own && it.is_heard_with(booking);
            together.extend(same.iter().filter(is_joint).map(|it| it.case_id));
        }
        let mut booked = Vec::new();
        let others = distinct(listed.iter().map(|it| it.case_id).filter(|id| *id != own));
        for ids in others.chunks(CASES) {
            let mut cases = case_list_by_ids(conn, council, ids).await?;
            cases.retain(|case| is_in_scope(scope, case));
            cases.sort_by_key(|case| case.id);
            booked.extend(children_load(conn, council, cases).await?);
        }
        Ok::<_, StoreError>((booked, together))
    });
    let ((booked, together), policy) = (read.await?, context.policy(today)?);
    let hides = |id| seal.hides(id);
    let kin = SiblingLinks::of(child, policy, today, hides);
    let is_sibling = |other: &&Child| {
        seal.up_to(other.case.id).is_none()
            && (together.contains(&other.case.id)
                || kin.is_sibling_of(&SiblingLinks::of(other, policy, today, hides)))
    };
    let siblings: Vec<CaseId> = booked.iter().filter(is_sibling).map(|it| it.case.id).collect();
    let has_group = kin.group.is_some() && !kin.is_from_tables;
    let is_known = has_group || !kin.people.is_empty() || !siblings.is_empty();
    Ok(is_known.then_some(siblings))
}
