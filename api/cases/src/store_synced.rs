//! The day on which each system last synced a case.

use std::collections::{BTreeMap, HashMap};

use chrono::NaiveDate;
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_core::CouncilCode;
use permanence_service::external::record::ReferredKind;
use permanence_store::ids::CaseId;
use permanence_store::schema::{cases, external_refs};
use permanence_store::{Conn, StoreError, among, on};

use crate::record::CaseStatus;

/// The days of one case, by system.
pub type SyncDays = BTreeMap<String, NaiveDate>;

pub(crate) type SyncRow = (Option<NaiveDate>, CaseId, String);

pub async fn sync_days(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[CaseId],
) -> Result<HashMap<CaseId, SyncDays>, StoreError> {
    if cases.is_empty() {
        return Ok(HashMap::new());
    }
    let of_cases = sync_rows(council.as_str()).filter(among!(external_refs::record_id, cases));
    Ok(days_by_case(on!(conn, load(of_cases))?))
}

/// The days of the open cases that a system has synced.
pub async fn open_sync_days(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<HashMap<CaseId, SyncDays>, StoreError> {
    let of_open = sync_rows(council.as_str())
        .filter(external_refs::synced_on.is_not_null())
        .filter(external_refs::record_id.eq_any(open_cases(council.as_str()).select(cases::id)));
    Ok(days_by_case(on!(conn, load(of_open))?))
}

pub(crate) async fn open_case_count(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<usize, StoreError> {
    let count: i64 = on!(conn, get_result(open_cases(council.as_str()).count()))?;
    Ok(usize::try_from(count).unwrap_or_default())
}

#[diesel::dsl::auto_type(no_type_alias)]
fn open_cases<'a>(council: &'a str) -> _ {
    let open: &'static str = CaseStatus::Open.as_str();
    cases::table.filter(cases::council.eq(council)).filter(cases::status.eq(open))
}

/// The query for the [`SyncRow`] of each id that a case has in another system.
#[diesel::dsl::auto_type(no_type_alias)]
pub(crate) fn sync_rows<'a>(council: &'a str) -> _ {
    let kind: &'static str = ReferredKind::Case.as_str();
    external_refs::table
        .filter(external_refs::council.eq(council))
        .filter(external_refs::kind.eq(kind))
        .select((external_refs::synced_on, external_refs::record_id, external_refs::system))
}

pub(crate) fn days_by_case(mut rows: Vec<SyncRow>) -> HashMap<CaseId, SyncDays> {
    let mut days: HashMap<CaseId, SyncDays> = HashMap::new();
    // Of several ids in one system, the latest counts.
    rows.sort_unstable();
    for (day, case, system) in rows {
        days.entry(case).or_default().extend(day.map(|day| (system, day)));
    }
    days
}
