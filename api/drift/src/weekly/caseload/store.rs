//! Reads the columns of each case that decide whose lists include it.

use chrono::{DateTime, NaiveDate, Utc};
use diesel::{ExpressionMethods as _, QueryDsl as _};
use permanence_cases::record::CaseStatus;
use permanence_core::CouncilCode;
use permanence_core::care::ADULT_AGE;
use permanence_store::ids::CaseId;
use permanence_store::of_cases::CASES;
use permanence_store::schema::cases;
use permanence_store::{Conn, Filters as _, Moment, StoreError, load};

/// What the cases of a group have in common. Most callers see all of them or none.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct GroupKey {
    pub team: Option<String>,
    /// Whether the cases are open, or are of people under 18. A closed case is listed if the child may be in care.
    pub may_be_listed: bool,
    pub is_restricted: bool,
}

/// The columns beyond the [`GroupKey`] by which a request selects cases.
#[derive(Clone, Default)]
pub(super) struct CaseSummary {
    pub worker: Option<String>,
    pub closed_on: Option<NaiveDate>,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

/// Reads all cases of a council, or `only` some. Cases with the same team and status are next to each other.
pub(super) async fn case_summaries(
    conn: &mut Conn,
    council: &CouncilCode,
    only: Option<&[CaseId]>,
    today: NaiveDate,
) -> Result<Vec<(CaseId, GroupKey, CaseSummary)>, StoreError> {
    type Shared = (Option<String>, String, bool);
    type Row =
        (CaseId, Shared, (Option<String>, Option<NaiveDate>, Moment, Moment), Option<NaiveDate>);
    let shared = (cases::team, cases::status, cases::restricted);
    let own = (cases::social_worker, cases::closed_on, cases::created_at, cases::updated_at);
    let batches = only.map_or(vec![None], |ids| ids.chunks(CASES).map(Some).collect());
    let mut rows: Vec<Row> = Vec::new();
    for only in batches {
        let of_council = cases::table.filter(cases::council.eq(council.as_str()));
        let all = of_council.order(shared).select((cases::id, shared, own, cases::date_of_birth));
        let batch: Vec<Row> =
            load!(conn, all.into_boxed::<Db>().filter_some(only, |ids| cases::id.eq_any(ids)))?;
        rows.extend(batch);
    }
    let read =
        |(id, (team, status, is_restricted), (worker, closed_on, created, updated), born): Row| {
            let is_adult = born.and_then(|born| today.years_since(born)) >= Some(ADULT_AGE);
            let may_be_listed = status == CaseStatus::Open.as_str() || !is_adult;
            let kind = GroupKey { team, may_be_listed, is_restricted };
            let (created_at, updated_at) = (created.utc(), updated.utc());
            (id, kind, CaseSummary { worker, closed_on, created_at, updated_at })
        };
    Ok(rows.into_iter().map(read).collect())
}
