//! The queries of the weekly list: which cases have changed since an earlier time, the exception reports on cases,
//! joint bookings of siblings, and merges.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use chrono::{DateTime, NaiveDate, Utc};
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_cases::merged::MERGED_INTO;
use permanence_core::care::Coverage;
use permanence_core::panel::BookingStatus;
use permanence_core::weekly::{Circumstances, Difference, Progress, Reported};
use permanence_core::{ClauseId, Code, CouncilCode, Finding, statute};
use permanence_store::columns::code;
use permanence_store::coverage::import_coverage_at;
use permanence_store::ids::{CaseId, ExceptionReportId, ItemId};
use permanence_store::schema::{audit_events, bookings, cases, exception_reports};
use permanence_store::{Conn, Document, Moment, StoreError, of_cases, on};
use serde::Deserialize;

/// A council's records at an earlier time.
pub(super) struct EarlierState {
    pub(super) at: DateTime<Utc>,
    /// The periods that the imports covered then.
    pub(super) coverage: Arc<Coverage>,
    /// The requested cases in which a record has changed since.
    pub(super) changed: HashSet<CaseId>,
}

/// Reads the state of the council at an earlier time; `None` if it had no case then.
pub(super) async fn past_at(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
    at: DateTime<Utc>,
) -> Result<Option<EarlierState>, StoreError> {
    let changes = || {
        audit_events::table
            .filter(audit_events::council.eq(council.as_str()))
            .filter(audit_events::case_id.is_not_null())
            .filter(audit_events::document.is_not_null())
            .select(audit_events::case_id)
    };
    let before: Vec<Option<CaseId>> =
        on!(conn, load(changes().filter(audit_events::occurred_at.lt(Moment::new(at))).limit(1)))?;
    if before.is_empty() {
        return Ok(None);
    }
    // The time is compared here, so that the query uses the index of cases.
    let of_cases = changes()
        .filter(audit_events::case_id.eq_any(cases))
        .select((audit_events::case_id, audit_events::occurred_at));
    let rows: Vec<(Option<CaseId>, Moment)> = on!(conn, load(of_cases))?;
    let changed = rows.into_iter().filter_map(|(id, when)| id.filter(|_| when.utc() >= at));
    let coverage = Arc::new(import_coverage_at(conn, council, at).await?);
    Ok(Some(EarlierState { at, coverage, changed: changed.collect() }))
}

/// An exception report, as far as lists of findings need it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReportOn {
    pub id: ExceptionReportId,
    pub code: Code,
    pub dates: Reported,
    /// The child's circumstances on the day of the report, as far as they are known.
    circumstances: Circumstances,
    /// The finding that the report is on. `None` for a delay from a workbook, whose `code` is then the code of a
    /// matter.
    about: Option<ReportedFinding>,
    /// Whether it was made on a finding of the law; `None` if it is from a workbook that does not say.
    pub(super) is_of_law: Option<bool>,
    /// A withdrawn report explains nothing, and its acceptance has ended. It still supersedes earlier reports, so that
    /// an old acceptance does not return unnoticed.
    pub(crate) is_withdrawn: bool,
}

/// What the lists need of a report's withdrawal.
#[derive(Deserialize)]
struct Withdrawn {
    on: NaiveDate,
}

/// What a report keeps of its finding beside the code.
#[derive(Debug, Clone, Default, PartialEq, Eq, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct ReportedFinding {
    clauses: Vec<ClauseId>,
    matter: Option<Code>,
    ran_out_on: Option<NaiveDate>,
}

/// The member of a finding's evidence in which a report that accepts a delay keeps the child's circumstances.
pub(crate) const ACCEPTED_WITH: &str = "acceptedWith";

impl ReportOn {
    pub(super) fn of_matter(
        matter: &Code,
        is_of_law: Option<bool>,
        dates: Reported,
        circumstances: Circumstances,
    ) -> Self {
        let id = ExceptionReportId::generate();
        let code = matter.clone();
        Self { id, code, dates, circumstances, about: None, is_of_law, is_withdrawn: false }
    }

    /// The change in the child's circumstances that has ended this report's acceptance of a delay early, if any.
    pub(crate) fn overtaken_by(
        &self,
        child: Option<&Progress>,
        as_of: NaiveDate,
    ) -> Option<Difference> {
        let is_running = self.dates.on <= as_of && self.dates.accepted_until > Some(as_of);
        child.filter(|_| is_running)?.present.ends_acceptance(&self.circumstances, self.dates.on)
    }

    /// The reports as they count for a child on a day. An acceptance that was overtaken ends on that day.
    pub(crate) fn in_force(all: &[Self], child: Option<&Progress>, as_of: NaiveDate) -> Vec<Self> {
        let mut all = all.to_vec();
        for report in all.iter_mut().filter(|it| it.overtaken_by(child, as_of).is_some()) {
            report.dates.accepted_until = Some(as_of);
        }
        all
    }

    pub(super) fn matter(&self) -> &Code {
        self.about.as_ref().and_then(|it| it.matter.as_ref()).unwrap_or(&self.code)
    }

    /// A report under the policy is never about a finding of the law, even if they have one code or matter.
    pub(crate) fn is_about(&self, finding: &Finding) -> bool {
        self.names(finding) && (self.is_of_law != Some(false) || !is_of_law(&finding.clauses))
    }

    /// The report's dates as they count for a finding. A missing booking is listed before its time limit runs out; a
    /// report on it then counts from the end of the limit.
    pub(crate) fn dates_for(&self, finding: &Finding) -> Reported {
        let own = self.about.as_ref().and_then(|it| it.ran_out_on);
        let same = own.filter(|day| finding.ran_out_on == Some(*day));
        Reported { on: same.map_or(self.dates.on, |day| day.max(self.dates.on)), ..self.dates }
    }

    /// Whether the report is on this finding. The code alone is not enough, because unrelated clauses can use the same
    /// code.
    fn names(&self, finding: &Finding) -> bool {
        let Some(ReportedFinding { clauses, matter, .. }) = &self.about else {
            return self.code == *finding.matter.as_ref().unwrap_or(&finding.code);
        };
        self.code == finding.code
            && (*matter == finding.matter || clauses.iter().any(|id| finding.clauses.contains(id)))
    }
}

/// Whether a finding with these clauses is one of the law.
pub(crate) fn is_of_law(clauses: &[ClauseId]) -> bool {
    statute::on(NaiveDate::MAX).is_some_and(|law| clauses.iter().any(|id| law.clause(id).is_some()))
}

/// The reports on some cases, the latest first.
pub async fn reports_on(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<HashMap<CaseId, Vec<ReportOn>>, StoreError> {
    use exception_reports::dsl;
    type Row = (
        CaseId,
        ExceptionReportId,
        String,
        Document,
        NaiveDate,
        Option<NaiveDate>,
        Option<Document>,
    );
    let columns = (
        dsl::case_id,
        dsl::id,
        dsl::code,
        dsl::finding,
        dsl::as_of,
        dsl::accepted_until,
        dsl::withdrawal,
    );
    let all = exception_reports::table.order(dsl::id).select(columns);
    let rows: Vec<Row> = of_cases!(conn, council, cases, exception_reports, all);
    let mut reports: HashMap<CaseId, Vec<ReportOn>> = HashMap::new();
    for (case_id, id, flag, finding, on, until, withdrawal) in rows.into_iter().rev() {
        let withdrawn = withdrawal.map(|it| Withdrawn::deserialize(&it.0)).transpose()?;
        let accepted_until = until.map(|day| withdrawn.as_ref().map_or(day, |it| day.min(it.on)));
        let (dates, about) =
            (Reported { on, accepted_until }, ReportedFinding::deserialize(&finding.0)?);
        let kept = finding.0.get("evidence").and_then(|it| it.get(ACCEPTED_WITH));
        let circumstances = kept.map(Circumstances::deserialize).transpose()?.unwrap_or_default();
        let is_of_law = Some(is_of_law(&about.clauses));
        let report = ReportOn {
            id,
            code: code(flag)?,
            dates,
            circumstances,
            about: Some(about),
            is_of_law,
            is_withdrawn: withdrawn.is_some(),
        };
        reports.entry(case_id).or_default().push(report);
    }
    Ok(reports)
}

/// The cases that are booked with siblings, each with the item that they share.
pub(super) async fn joint_bookings(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<(CaseId, ItemId)>, StoreError> {
    let joint = bookings::table
        .filter(bookings::council.eq(council.as_str()))
        .filter(bookings::item_id.is_not_null())
        .filter(
            bookings::status
                .eq_any([BookingStatus::Listed, BookingStatus::Decided].map(BookingStatus::as_str)),
        );
    let rows: Vec<(CaseId, Option<ItemId>)> =
        on!(conn, load(joint.select((bookings::case_id, bookings::item_id))))?;
    Ok(rows.into_iter().filter_map(|(case, item)| Some((case, item?))).collect())
}

/// Every case of a council by its reference.
pub(super) async fn case_ids(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<HashMap<String, CaseId>, StoreError> {
    let all = cases::table.filter(cases::council.eq(council.as_str()));
    let rows: Vec<(String, CaseId)> = on!(conn, load(all.select((cases::reference, cases::id))))?;
    Ok(rows.into_iter().collect())
}

/// The cases into which a duplicate was merged after a day.
pub(super) async fn merged_since(
    conn: &mut Conn,
    council: &CouncilCode,
    day: NaiveDate,
) -> Result<HashSet<CaseId>, StoreError> {
    let closed =
        cases::table.filter(cases::council.eq(council.as_str())).filter(cases::closed_on.gt(day));
    let details: Vec<Document> = on!(conn, load(closed.select(cases::details)))?;
    Ok(details.iter().filter_map(|it| CaseId::deserialize(it.0.get(MERGED_INTO)?).ok()).collect())
}
