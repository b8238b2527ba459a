//! Evaluates children: one evaluation serves the findings and the weekly list.

use std::sync::Arc;

use permanence_cases::child::children_load;
use permanence_cases::record::Case;
use permanence_core::weekly::{Assessment, Reason, Situation, Window};
use permanence_service::board::Judged;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::CaseId;
use serde_json::Value;

use crate::weekly::earlier::was_open;
use crate::weekly::outlook::{calendar, evaluate};
use crate::weekly::service::assess;
use crate::weekly::sources;
use crate::weekly::store::{ReportOn, reports_on};
use crate::weekly::tracked::Tracked;
use crate::weekly::unchecked::Unchecked;

/// A child on one day, with their findings and the reasons for each list.
pub struct Entry {
    /// The case without its `details`, which no list shows.
    pub case: Case,
    /// Whether the case was open on the day of the list.
    pub is_open: bool,
    pub situation: Situation,
    pub(crate) judged: Judged,
    /// The latest first.
    pub(crate) reports: Vec<ReportOn>,
    pub(crate) now: Assessment,
    pub tracked: Tracked,
    pub(crate) unchecked: Unchecked,
    /// With a reason here, the child is on no other list and in no figure.
    pub(crate) not_in_files: Vec<Reason>,
}

pub(super) async fn entries(
    context: &CouncilContext,
    cases: Vec<Case>,
    window: Window,
) -> Result<Vec<Entry>, ServiceError> {
    let load = context.work().list(async move |conn, caller| {
        let ids: Vec<CaseId> = cases.iter().map(|case| case.id).collect();
        let reports = reports_on(conn, &caller.council, &ids).await?;
        Ok::<_, StoreError>((children_load(conn, &caller.council, cases).await?, reports))
    });
    let (children, mut reports) = load.await?;
    let calendar = calendar(context, window.as_of).await?;
    let compute = context.off_the_async_threads(move |context| {
        let edition = context.policy(window.as_of)?.rulebook.edition.id.as_str().into();
        let seen = evaluate(context, &calendar, &children, window)?;
        let entries = children.into_iter().zip(seen).map(|(child, seen)| {
            let reports = reports.remove(&child.case.id).unwrap_or_default();
            let (is_open, situation) =
                (was_open(&child.case, window.as_of), &seen.outlook.situation);
            let absent = sources::not_in_files(&child, situation, window.as_of);
            let (mut now, mut tracked) = (Assessment::default(), Tracked::default());
            if is_open && absent.is_none() {
                now = assess(&seen.outlook, window, &reports);
                now.unknown.extend(sources::not_used(&child, situation));
                // Only today can the records be compared with the status of the case and with the date.
                let found = seen.contradiction.filter(|_| window.as_of == context.services.today());
                now.unknown.extend(sources::contradicted(found, situation));
                tracked = Tracked::of(&seen, &now, window, &reports);
            }
            let (mut outlook, unchecked) = (seen.outlook, seen.unchecked);
            let not_in_files = absent.into_iter().filter(|_| is_open).collect();
            let case = Case { details: Value::Null, ..child.case };
            outlook.findings.shrink_to_fit();
            let judged = Judged { edition: Arc::clone(&edition), findings: outlook.findings };
            Entry {
                case,
                is_open,
                situation: outlook.situation,
                judged,
                reports,
                now,
                tracked,
                unchecked,
                not_in_files,
            }
        });
        Ok(entries.collect())
    });
    compute.await
}
