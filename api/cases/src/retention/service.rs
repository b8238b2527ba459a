//! The retention of one case, and the cases that are due for disposal.

use std::slice::from_ref;

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_core::retention::{Life, RetentionSettings};
use permanence_service::pages::whole_page;
use permanence_service::signs::store::signs_of_cases;
use permanence_service::signs::{HOLD, Sign, Signs};
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};

use super::record::{Retention, is_closed_as_adopted, life};
use crate::merged::{duplicates, merged_into, with_duplicates};
use crate::protections::holds::store::hold_in_force;
use crate::record::{Case, CaseCursor, CasePage, CaseStatus};
use crate::service::CaseQuestion;
use crate::store::{case_find_by_reference, case_list, case_remaining};

/// Number of cases examined at a time.
const PAGE: u16 = 500;

/// Conditions on the retention of a case; an empty member does not restrict the list.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct RetentionFilter {
    /// Only closed cases whose retention period ended before this day.
    pub due_on: Option<NaiveDate>,
    pub adopted: Option<bool>,
}

impl RetentionFilter {
    fn admits(self, case: &Case, Retention { life, period, .. }: &Retention) -> bool {
        merged_into(case).is_none()
            && (self.due_on.is_none() || case.status == CaseStatus::Closed)
            && self.due_on.is_none_or(|day| period.until.is_some_and(|until| until < day))
            && self.adopted.is_none_or(|wanted| wanted == life.adopted.is_some())
    }
}

/// The retention of each case, in their order.
pub(super) async fn of_cases(
    conn: &mut Conn,
    council: &CouncilCode,
    cases: &[Case],
    settings: RetentionSettings,
    today: NaiveDate,
) -> Result<Vec<Retention>, StoreError> {
    let ids: Vec<CaseId> = cases.iter().flat_map(with_duplicates).collect();
    let whole = cases.iter().filter(|it| needs_all_events(it));
    let whole: Vec<CaseId> = whole.flat_map(with_duplicates).collect();
    let signs = signs_of_cases(conn, council, &ids, &whole, today).await?;
    Ok(cases.iter().map(|case| from_signs(case, &signs, settings)).collect())
}

fn from_signs(case: &Case, signs: &Signs, settings: RetentionSettings) -> Retention {
    let of = |id: Option<CaseId>| signs.get(&id).map(Vec::as_slice).unwrap_or_default();
    let own: Vec<&Sign> = with_duplicates(case).into_iter().map(Some).flat_map(of).collect();
    let life = life(case, &own, settings);
    let on_hold = own.into_iter().chain(of(None)).any(|sign| sign.kind == HOLD);
    Retention { life, period: life.period(settings), on_hold }
}

/// Whether a case's retention needs all its care events. Any of them can contradict a closure as adopted, or a death
/// that is recorded on a duplicate.
fn needs_all_events(case: &Case) -> bool {
    is_closed_as_adopted(case) || !duplicates(case).is_empty()
}

/// The retention of a case; for a merged duplicate, that of the remaining case. `own` are the case's records of
/// adoption, death and holds, if they have been read already.
pub(crate) async fn of_case(
    conn: &mut Conn,
    services: &Services,
    council: &CouncilCode,
    case: &Case,
    own: Option<&Signs>,
) -> Result<Retention, ServiceError> {
    if let Some(signs) = own.filter(|_| merged_into(case).is_none() && !needs_all_events(case)) {
        return Ok(from_signs(case, signs, services.retention(council)));
    }
    let remaining = match merged_into(case) {
        Some(_) => case_remaining(conn, council, Some(case.clone())).await?,
        None => None,
    };
    let cases = from_ref(remaining.as_ref().unwrap_or(case));
    let found = of_cases(conn, council, cases, services.retention(council), services.today());
    found.await?.pop().ok_or(ServiceError::NotFound)
}

/// The retention of a case that the caller has read.
pub async fn get(
    services: &Services,
    caller: &Caller,
    case: &Case,
) -> Result<Retention, ServiceError> {
    let read = async |conn: &mut Conn| of_case(conn, services, &caller.council, case, None).await;
    services.store.read(read).await
}

/// The retention of a case that has no records yet.
pub async fn of_new_case(
    services: &Services,
    caller: &Caller,
    born_on: Option<NaiveDate>,
) -> Result<Retention, ServiceError> {
    let (council, life) = (&caller.council, Life { born_on, ..Life::default() });
    let read = async |conn: &mut Conn| hold_in_force(conn, council, &[], services.today()).await;
    let on_hold = services.store.read(read).await?.is_some();
    Ok(Retention { life, period: life.period(services.retention(council)), on_hold })
}

/// The last day on which a case must be kept; `None` if it is kept without end.
pub async fn kept_until(
    conn: &mut Conn,
    services: &Services,
    council: &CouncilCode,
    case: &Case,
) -> Result<Option<NaiveDate>, ServiceError> {
    Ok(of_case(conn, services, council, case, None).await?.period.until)
}

/// Lists the cases whose retention meets a filter. Also returns the cursor of the next page, if there is one.
pub async fn list(
    services: &Services,
    caller: &Caller,
    question: CaseQuestion,
    wanted: RetentionFilter,
) -> Result<(Vec<(Case, Retention)>, Option<CaseCursor>), ServiceError> {
    let CaseQuestion { mut filter, sort, descending, mut after, limit } = question;
    let (settings, today) = (services.retention(&caller.council), services.today());
    if wanted.due_on.is_some() && filter.status.is_empty() {
        filter.status.push(CaseStatus::Closed);
    }
    let found = services.work(caller).list(async move |conn, caller| {
        let (council, mut found) = (&caller.council, Vec::new());
        if let Some(reference) = &mut filter.reference
            && let Some(case) = case_find_by_reference(conn, council, reference).await?
        {
            *reference = case.reference;
        }
        while found.len() <= usize::from(limit) {
            let page = CasePage { sort, descending, after: after.as_ref(), limit: PAGE.into() };
            let cases = case_list(conn, council, &caller.scope, &filter, page).await?;
            let Some(last) = cases.last() else { break };
            after = Some(CaseCursor::at(last, sort));
            let all = of_cases(conn, council, &cases, settings, today).await?;
            found.extend(cases.into_iter().zip(all).filter(|(case, it)| wanted.admits(case, it)));
        }
        Ok::<_, StoreError>(found)
    });
    Ok(whole_page(found.await?, limit, |(last, _)| CaseCursor::at(last, sort)))
}
