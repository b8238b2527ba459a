//! Emails the social worker about a decision on a panel's recommendation, because it is usually made after the sitting.

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_store::{ALL_ROWS, CaseScope, Conn, StoreError};

use super::news::{FRESH, News, Topic};
use super::recipients::RoleContext;
use super::state::MailState;
use crate::decisions::record::{Decision, DecisionFilter, DecisionPage};
use crate::decisions::store_list::decision_list;

/// The recent decisions in force that followed a recommendation. Corrections that keep the outcome are left out.
pub(super) async fn load(
    conn: &mut Conn,
    council: &CouncilCode,
    today: NaiveDate,
) -> Result<Vec<Decision>, StoreError> {
    let recent =
        DecisionFilter { from: today.checked_sub_days(FRESH), ..DecisionFilter::default() };
    let page = DecisionPage { descending: false, after: None, limit: ALL_ROWS };
    let mut found = decision_list(conn, council, &CaseScope::all(), &recent, page).await?;
    found.retain(|it| it.details.recommendation_id.is_some() && !it.details.keeps_outcome);
    Ok(found)
}

pub(super) fn news<'a>(state: &'a MailState<'_>, decision: &Decision) -> Vec<News<'a>> {
    let Some(sitting) = decision.sitting_id else { return Vec::new() };
    let (case, about) = (Some(decision.case_id), format!("decision:{}", decision.id));
    let workers =
        state.in_role(SOCIAL_WORKER, RoleContext { case, ..RoleContext::default() }).into_iter();
    workers
        .filter(|it| state.may_read_record(it, case, decision.id.untyped()))
        .map(|to| News::new(to, &about, Topic::Decided(sitting), None))
        .collect()
}
