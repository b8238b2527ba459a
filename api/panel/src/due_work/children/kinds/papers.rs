//! The social worker's task to submit the papers that a booking lacks.

use permanence_core::contract::Output;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_core::contract::code::task::SUBMIT_PAPERS;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;
use serde_json::json;

use super::caused::{Returns, Wanted};
use super::file::{File, Shared};
use crate::bookings::item::Item;
use crate::follow_ups::service::{Draft, Origin};
use crate::sittings::record::SittingStatus;

pub(super) async fn wanted(
    context: &CouncilContext,
    file: &File,
    shared: &Shared,
) -> Result<Vec<Wanted>, ServiceError> {
    let mut wanted = Vec::new();
    for booking in file.bookings.iter().filter(|it| it.is_active() && file.is_open()) {
        let sitting = shared.sittings.get(&booking.sitting_id);
        let Some(&(held_on, _)) = sitting
            .filter(|(on, status)| *on >= shared.today && *status == SittingStatus::Scheduled)
        else {
            continue;
        };
        let item = match Box::pin(Item::load(context, &CaseScope::all(), booking.id)).await {
            Err(ServiceError::NotFound) => continue,
            other => other?,
        };
        let said = Box::pin(item.judge(context, shared.today)).await?;
        let Some(missing) = said.missing_papers.filter(|it| !it.is_empty()) else { continue };
        let due_on = said.papers_due_on.unwrap_or(held_on).max(booking.booked_on);
        let Some(mut draft) = Draft::own(SUBMIT_PAPERS, SOCIAL_WORKER, due_on) else { continue };
        draft.details.insert(Output::MissingPapers.name().to_owned(), json!(missing));
        let draft = draft.with(|it| it.operation = Some("submitPaperwork".to_owned()));
        wanted.push(Wanted {
            draft,
            origin: Origin::from(booking),
            on: held_on,
            returns: Returns::UnlessCancelled,
        });
    }
    Ok(wanted)
}
