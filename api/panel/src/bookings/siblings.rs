//! What siblings share when they are heard as one agenda item: the attendance and, if they have the same carers, the papers and forms about those carers.
//!
//! Each child still has their own decision and tasks, so that scope, export, merge and disposal act on one case.

use itertools::Itertools as _;
use permanence_cases::disposed::text::{is_free, is_name};
use permanence_cases::facts::stated::{PanelOrFormRecord, RulebookRecord};
use permanence_cases::record::Case;
use permanence_cases::store::{case_get, case_list_by_ids};
use permanence_core::code::camel;
use permanence_core::contract::code::{SOCIAL_WORKER, is_about_carers};
use permanence_core::contract::record::{FIRST_SAVED_ON, RecordKind};
use permanence_core::rulebook::Policy;
use permanence_core::vocabulary::Vocabulary;
use permanence_core::{Code, CouncilCode, Effect, Finding};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, CaseId};
use permanence_store::{CaseScope, Conn, StoreError};
use serde_json::Value;

use super::item::Item;
use super::record::{Booking, BookingStatus};
use super::store::{booking_get, booking_list_moved_from};
use crate::attendance::record::{Attendance, Capacity};
use crate::tasks::household::{Household, household};

/// The finding that asks whether siblings have the same carers.
const CARERS_UNKNOWN: &str = "same_carers_unknown";

/// The attendance list as it counts for one child. Staff who came for a sibling have attended the item even if that sibling has
/// moved since, and another child's social worker attends only for that child.
pub(super) async fn attendance_for(
    conn: &mut Conn,
    council: &CouncilCode,
    booking: &Booking,
    case: &Case,
    others: &[Booking],
    mut list: Vec<Attendance>,
) -> Result<Vec<Attendance>, StoreError> {
    for entry in
        list.iter_mut().filter(|it| !is_about_carers(&Vocabulary::shared(), it.role.as_str()))
    {
        let is_gone = |id: &BookingId| *id != booking.id && others.iter().all(|it| it.id != *id);
        if let Some(id) = entry.booking_id.filter(is_gone)
            && booking_get(conn, council, id)
                .await?
                .is_some_and(|it| it.details.formerly_with.contains(&booking.id))
        {
            entry.booking_id = Some(booking.id);
            if entry.capacity != Capacity::Member && entry.person_ref != case.social_worker {
                entry.person_ref = None;
            }
        }
    }
    let is_other_worker = |entry: &Attendance| {
        entry.booking_id.is_none()
            && entry.capacity == Capacity::Presenter
            && entry.role == *SOCIAL_WORKER
            && entry.person_ref.is_some()
            && entry.person_ref != case.social_worker
    };
    if list.iter().any(is_other_worker) {
        let ids: Vec<CaseId> = others.iter().map(|it| it.case_id).collect();
        let cases = case_list_by_ids(conn, council, &ids).await?;
        for entry in list.iter_mut().filter(|it| is_other_worker(it)) {
            let is_theirs = |booking: &&Booking| {
                cases.iter().any(|case| {
                    case.id == booking.case_id && case.social_worker == entry.person_ref
                })
            };
            entry.booking_id = others
                .iter()
                .filter(is_theirs)
                .max_by_key(|it| it.is_heard_with(booking))
                .map(|it| it.id);
        }
    }
    Ok(list)
}

impl Item {
    /// The ids of the bookings that are heard together with this one, or were until either was moved.
    pub(super) async fn sibling_ids(
        &self,
        context: &CouncilContext,
    ) -> Result<Vec<BookingId>, ServiceError> {
        let (booking, council) = (&self.booking, &context.caller.council);
        let mut ids = booking.details.formerly_with.clone();
        if booking.item_id.is_some() {
            ids.extend(booking.item_among(&self.others).into_iter().skip(1));
            let read = async |conn: &mut Conn| {
                booking_list_moved_from(conn, council, booking.sitting_id).await
            };
            let gone = context.services.store.read(read).await?;
            let parted = gone.iter().filter(|it| it.details.formerly_with.contains(&booking.id));
            ids.extend(parted.map(|it| it.id));
        }
        Ok(ids.into_iter().sorted_unstable().dedup().collect())
    }

    /// The siblings' items that are still on the agenda. A sibling outside the caller's scope is left out.
    pub(crate) async fn listed_siblings(
        &self,
        context: &CouncilContext,
    ) -> Result<Vec<Self>, ServiceError> {
        let mut siblings = Vec::new();
        for other in
            self.others.iter().filter(|it| it.is_listed() && it.is_heard_with(&self.booking))
        {
            match super::service::load(context, other.id).await {
                Err(ServiceError::NotFound) => {}
                loaded => siblings.push(loaded?),
            }
        }
        Ok(siblings)
    }

    /// The siblings' bookings, each with whether that child has the same carers.
    /// The result ignores the caller's scope, because shared papers decide whether an item stays on the agenda.
    async fn households(
        &self,
        context: &CouncilContext,
    ) -> Result<Vec<(Booking, Household)>, ServiceError> {
        let ids = self.sibling_ids(context).await?;
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let read = context.read(async |conn, council| {
            let mut found = Vec::new();
            for id in &ids {
                let Some(booking) = booking_get(conn, council, *id).await? else { continue };
                let Some(case) =
                    case_get(conn, council, &CaseScope::all(), booking.case_id).await?
                else {
                    continue;
                };
                let known = household(
                    conn,
                    council,
                    [(&self.child.case, &self.booking), (&case, &booking)],
                )
                .await?;
                found.push((booking, known));
            }
            Ok(found)
        });
        Box::pin(read).await
    }

    /// The bookings of the siblings who are known to have the same carers.
    pub async fn with_same_carers(
        &self,
        context: &CouncilContext,
    ) -> Result<Vec<Booking>, ServiceError> {
        let all = self.households(context).await?.into_iter();
        Ok(all.filter(|(_, known)| *known == Household::Same).map(|(booking, _)| booking).collect())
    }

    /// A finding that asks staff to name the carers, if it is not known whether a sibling on the item has the same carers.
    pub(super) async fn question_on_carers(
        &self,
        context: &CouncilContext,
    ) -> Result<Option<Finding>, ServiceError> {
        if self.booking.status != BookingStatus::Listed {
            return Ok(None);
        }
        let is_open = |(other, known): &(Booking, Household)| {
            *known == Household::Unknown
                && other.sitting_id == self.booking.sitting_id
                && other.holds_place()
        };
        let is_unknown = self.households(context).await?.iter().any(is_open);
        let message = "Do the children who are heard together have the same carers? Name the carers on each booking. Until then each child needs their own papers about the carers, and gets their own letter and tasks.";
        let code = Code::new(CARERS_UNKNOWN).ok().filter(|_| is_unknown);
        Ok(code.map(|code| Finding::new(code, Effect::Flag, message)))
    }

    /// The item with the papers and forms about the carers that its siblings have and it lacks.
    /// `None` if no sibling has the same carers.
    pub(crate) async fn with_siblings(
        &self,
        context: &CouncilContext,
        policy: &Policy,
    ) -> Result<Option<Self>, ServiceError> {
        let mut siblings = Vec::new();
        for booking in self.with_same_carers(context).await? {
            siblings.push(Self::load(context, &CaseScope::all(), booking.id).await?);
        }
        if siblings.is_empty() {
            return Ok(None);
        }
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
            let is_new = |record: &&RulebookRecord| {
                let mut own = item.child.records_of(RecordKind::Form);
                form_of(record).is_some_and(is_shared)
                    && own.all(|own| form_of(own) != form_of(record) || own.at < record.at)
            };
            let mut forms: Vec<RulebookRecord> = forms.filter(is_new).cloned().collect();
            // A restricted child's form counts as a paper, but none of its answers becomes another child's fact.
            for form in &mut forms {
                form.record.members.retain(|name, value| {
                    name == "form"
                        || *name == camel(FIRST_SAVED_ON)
                        || (!sibling.child.case.restricted && is_shared_answer(name, value))
                });
            }
            item.child.stated.extend(forms.into_iter().map(PanelOrFormRecord::Record));
        }
        Ok(Some(item))
    }
}

fn form_of(named: &RulebookRecord) -> Option<&str> {
    named.record.members.get("form")?.as_str()
}

/// Whether an answer on a sibling's form may become a fact about this child.
/// A decision stores its facts, so free text is not shared, except the carers' names.
fn is_shared_answer(name: &str, value: &Value) -> bool {
    let path = [name.to_owned()];
    match value {
        _ if name.starts_with("child") => false,
        _ if is_name(&path) => name.to_lowercase().contains("carer"),
        Value::String(text) => !is_free(&path, text),
        Value::Array(items) => items.iter().all(|it| is_shared_answer(name, it)),
        Value::Object(members) => members.iter().all(|(name, it)| is_shared_answer(name, it)),
        _ => true,
    }
}
