//! Evaluates children: one evaluation serves the findings and the weekly list.

use std::sync::Arc;

use permanence_cases::child::children_load;
use permanence_cases::record::Case;
use permanence_core::weekly::{Assessment, Situation, Window};
use permanence_service::board::Judged;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::CaseId;
use serde_json::Value;

use crate::exceptions::store::{ReportOn, reports_on};
use crate::weekly::earlier::was_open;
use crate::weekly::outlook::outlooks;
use crate::weekly::service::assess;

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
    let compute = context.off_the_async_threads(move |context| {
        let edition = context.policy(window.as_of)?.rulebook.edition.id.as_str().into();
        let outlooks = outlooks(context, &children, window)?;
        let entries = children.into_iter().zip(outlooks).map(|(child, mut outlook)| {
            let case = Case { details: Value::Null, ..child.case };
            let reports = reports.remove(&case.id).unwrap_or_default();
            let is_open = was_open(&case, window.as_of);
            let now =
                if is_open { assess(&outlook, window, &reports) } else { Assessment::default() };
            outlook.findings.shrink_to_fit();
            let judged = Judged { edition: Arc::clone(&edition), findings: outlook.findings };
            Entry { case, is_open, situation: outlook.situation, judged, reports, now }
        });
        Ok(entries.collect())
    });
    compute.await
}
