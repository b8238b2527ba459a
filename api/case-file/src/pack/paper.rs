//! Decides what the pack of a sitting has for one paper: its file, the form or report that counts as that paper, or a page that says why it has neither.

use permanence_cases::service::visible;
use permanence_core::contract::record::RecordKind;
use permanence_core::rulebook::Policy;
use permanence_drift::exception_reports::record::{ExceptionReport, ReportFilter};
use permanence_drift::exception_reports::store::exception_report_list;
use permanence_pages::Document;
use permanence_panel::bookings::item::Item;
use permanence_panel::bookings::lists::AgendaItem;
use permanence_panel::forms::page::add_answers;
use permanence_panel::forms::record::{FormFilter, FormSubmission};
use permanence_panel::forms::service as forms;
use permanence_panel::papers::files::may_read;
use permanence_panel::papers::record::{Paper, PaperFile};
use permanence_panel::sittings::page::date_text;
use permanence_service::access::claims::SEAT_LASTS;
use permanence_service::codes::label;
use permanence_service::fact_sheet::local_day;
use permanence_service::{Caller, CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use super::record::{PackReader, SubstitutePage};

/// Maximum number of a child's forms of one kind, and of their exception reports.
const MAX_RECORDS: u16 = 200;

/// Whether two papers are the same.
/// A form or report that counts as a paper gets a new id each time, so it is compared by type and time.
pub(super) fn is_same(one: &Paper, other: &Paper) -> bool {
    one.id == other.id
        || (one.record().is_some()
            && (&one.document, one.updated_at) == (&other.document, other.updated_at))
}

/// Whether a paper belongs to a booking of the same item as `entry`.
pub(super) fn is_on_item(entry: &AgendaItem, paper: &Paper, entries: &[AgendaItem]) -> bool {
    entries.iter().any(|it| it.number == entry.number && it.listed.booking.id == paper.booking_id)
}

/// Returns a paper's file with its name, or the page that replaces it. `entries` are the agenda items that the reader sees.
pub(super) async fn content(
    reader: &PackReader,
    policy: &Policy,
    item: &Item,
    entries: &[AgendaItem],
    paper: &Paper,
) -> Result<Result<(PaperFile, String), SubstitutePage>, ServiceError> {
    let (context, booking) = (&reader.panel, &item.booking);
    let sharing = item.with_same_carers(context).await?;
    let is_together = |it: &&AgendaItem| {
        let other = &it.listed.booking;
        other.id == booking.id
            || (other.is_heard_with(booking) && sharing.iter().any(|it| it.id == other.id))
    };
    let together: Vec<&AgendaItem> = entries.iter().filter(is_together).collect();
    let first = together.iter().find(|it| it.received.iter().any(|it| is_same(it, paper)));
    if let Some(first) = first.filter(|it| it.listed.booking.id != booking.id) {
        return Ok(Err(SubstitutePage::shared(&first.case.full_name())));
    }
    if visible(&context.services, &context.caller, vec![paper.case_id]).await?.is_empty() {
        return Ok(Err(SubstitutePage::hidden()));
    }
    if !may_read(context, &reader.privilege, paper).await? {
        return Ok(Err(SubstitutePage::privileged()));
    }
    if let Some(file) = paper.file() {
        let name = paper.file_name(&file);
        return Ok(Ok((file, name)));
    }
    // A former panel member must not see a record that was changed after their access to the sitting ended.
    let is_later =
        Some(local_day(paper.updated_at)) > item.sitting.held_on.checked_add_days(SEAT_LASTS);
    let context = match (is_later && paper.record().is_some(), &reader.panel_today) {
        (false, _) => context,
        (true, Some(today)) => today,
        (true, None) => return Ok(Err(SubstitutePage::not_printed())),
    };
    let mut page = Document::default();
    if paper.record() == Some(RecordKind::ExceptionReport) {
        report(context, paper).await?.iter().for_each(|it| add_report(&mut page, policy, it));
    } else if paper.record().is_some() {
        let cases = sharing.iter().chain([booking]).map(|it| it.case_id).collect();
        let cases = visible(&context.services, &context.caller, cases)
            .await?
            .iter()
            .map(|it| it.id)
            .collect();
        form(context, paper, cases).await?.iter().for_each(|it| add_answers(&mut page, policy, it));
    }
    Ok(Err(match (page.blocks.is_empty(), paper.record()) {
        (false, _) => SubstitutePage::printed(page.blocks),
        (true, None) => SubstitutePage::without_file(paper),
        (true, Some(_)) => SubstitutePage::not_printed(),
    }))
}

/// The form that counts as a paper.
async fn form(
    context: &CouncilContext,
    paper: &Paper,
    cases: Vec<CaseId>,
) -> Result<Option<FormSubmission>, ServiceError> {
    let mut all = Vec::new();
    for id in cases {
        all.extend(
            forms::list(context, Some(id), FormFilter::default(), None, MAX_RECORDS).await?.0,
        );
    }
    all.retain(|it| it.updated_at == paper.updated_at);
    Ok(all
        .into_iter()
        .max_by_key(|it| (it.form == paper.document, it.case_id == Some(paper.case_id))))
}

/// Loads the exception report that counts as this paper. Like any paper of the item, it needs only `panel.read`.
async fn report(
    context: &CouncilContext,
    paper: &Paper,
) -> Result<Option<ExceptionReport>, ServiceError> {
    let filter = ReportFilter { case_id: Some(paper.case_id), ..ReportFilter::default() };
    let all = context.work().list(async move |conn, caller| {
        let Caller { council, scope, .. } = caller;
        exception_report_list(conn, council, scope, &filter, None, MAX_RECORDS.into()).await
    });
    Ok(all.await?.into_iter().rfind(|report| report.updated_at == paper.updated_at))
}

fn add_report(page: &mut Document, policy: &Policy, report: &ExceptionReport) {
    page.heading(3, format!("Finding of {}", date_text(report.as_of)))
        .paragraph(report.finding.message.as_str());
    page.heading(3, "Reasons for the delay").paragraph(report.reasons.as_str());
    page.heading(3, "Plan").paragraph(report.plan.as_str());
    let signatures = report.signatures.iter().filter(|it| !it.set_aside).map(|signature| {
        let (post, on) =
            (label(policy, signature.role.as_str()), date_text(local_day(signature.signed_at)));
        vec![post.into(), signature.name.clone().unwrap_or_default().into(), on.into()]
    });
    page.heading(3, "Signatures").table(&["Post", "Name", "Date"], signatures.collect());
}
