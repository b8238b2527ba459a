//! Follow-ups: required actions, letters, records and distribution, with responsible roles and due dates, and notices.

use chrono::NaiveDate;
use permanence_cases::store::case_get;
use permanence_core::panel::Notice;
use permanence_core::{ClauseId, Code, evaluation};
use permanence_service::pages::{one_more, page};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{BookingId, CaseId, DecisionId, FollowUpId, SittingId};
use permanence_store::{CaseScope, Conn};
use serde_json::{Map, Value, json};

use super::overdue::notify;
use super::record::{FollowUp, FollowUpFilter, FollowUpKind, FollowUpState};
use super::store::{NO_DAY, follow_up_list};
use crate::bookings::record::{Booking, BookingFilter};
use crate::bookings::settle::{Work, settle};

/// The records to which a follow-up belongs.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Origin {
    /// Id of the case.
    pub case_id: Option<CaseId>,
    /// Id of the booking.
    pub booking_id: Option<BookingId>,
    /// Id of the sitting.
    pub sitting_id: Option<SittingId>,
    /// Id of the decision.
    pub decision_id: Option<DecisionId>,
}

impl From<&FollowUp> for Origin {
    fn from(one: &FollowUp) -> Self {
        Self {
            case_id: one.case_id,
            booking_id: one.booking_id,
            sitting_id: one.sitting_id,
            decision_id: one.decision_id,
        }
    }
}

impl From<&Booking> for Origin {
    fn from(booking: &Booking) -> Self {
        Self {
            case_id: Some(booking.case_id),
            booking_id: Some(booking.id),
            sitting_id: Some(booking.sitting_id),
            decision_id: None,
        }
    }
}

/// A follow-up that is not stored yet.
#[derive(Debug, Clone, PartialEq)]
pub struct Draft {
    /// Kind of follow-up.
    pub kind: FollowUpKind,
    /// What is required, a code.
    pub code: Code,
    /// Role responsible for it.
    pub responsible_role: Option<Code>,
    /// Due date.
    pub due_on: Option<NaiveDate>,
    /// Clauses that require it.
    pub clauses: Vec<ClauseId>,
    /// Further details from the policy.
    pub details: Map<String, Value>,
}

impl Draft {
    /// Builds the follow-up record.
    #[must_use]
    pub fn into_follow_up(self, origin: Origin, now: chrono::DateTime<chrono::Utc>) -> FollowUp {
        FollowUp {
            id: FollowUpId::generate(),
            kind: self.kind,
            code: self.code,
            case_id: origin.case_id,
            booking_id: origin.booking_id,
            sitting_id: origin.sitting_id,
            decision_id: origin.decision_id,
            responsible_role: self.responsible_role,
            due_on: self.due_on,
            due_key: self.due_on.unwrap_or(NO_DAY),
            assignee_id: None,
            remind_on: None,
            completed_on: None,
            completed_by: None,
            status: FollowUpState::Open,
            clauses: self.clauses,
            details: Value::Object(self.details),
            note: None,
            version: 1,
            created_at: now,
            updated_at: now,
        }
    }
}

/// Lists follow-ups of one kind, earliest due date first. Also returns the cursor of the next page, if there is one.
///
/// Notices that have become due are created first.
pub async fn list(
    context: &CouncilContext,
    kind: FollowUpKind,
    filter: FollowUpFilter,
    after: Option<(NaiveDate, FollowUpId)>,
    limit: u16,
) -> Result<(Vec<FollowUp>, Option<(NaiveDate, FollowUpId)>), ServiceError> {
    if kind == FollowUpKind::Notice {
        create_due(context, &filter).await?;
    }
    let (council, scope) = (context.caller.council.clone(), context.caller.scope.clone());
    let follow_ups = context
        .services
        .store
        .list(async move |conn: &mut Conn| {
            let page = (after.as_ref(), one_more(limit));
            follow_up_list(conn, &council, &scope, kind, &filter, page).await
        })
        .await?;
    Ok(page(follow_ups, limit, |last| (last.due_key, last.id)))
}

/// Creates the notices to which a filter applies and that are due today.
pub(crate) async fn create_due(
    context: &CouncilContext,
    filter: &FollowUpFilter,
) -> Result<(), ServiceError> {
    let today = context.services.today();
    let bookings = BookingFilter {
        case_id: filter.case_id,
        sitting_id: filter.sitting_id,
        ..BookingFilter::default()
    };
    settle(context, &bookings, today, Work::All).await?;
    notify(context, filter, today).await.map(drop)
}

/// Returns [`ServiceError::NotFound`] if the follow-up's case is outside the scope.
pub(crate) async fn visible(
    conn: &mut Conn,
    council: &permanence_core::CouncilCode,
    scope: &CaseScope,
    follow_up: &FollowUp,
) -> Result<(), ServiceError> {
    let seen = match follow_up.case_id {
        Some(case_id) => case_get(conn, council, scope, case_id).await?.is_some(),
        None => scope.all,
    };
    if seen { Ok(()) } else { Err(ServiceError::NotFound) }
}

/// The status of a follow-up as of a day.
#[must_use]
pub fn standing(follow_up: &FollowUp, as_of: NaiveDate) -> &'static str {
    follow_up.status_on(as_of).as_str()
}

/// Builds the notices for a follow-up of that kind, one for each role that receives it.
#[must_use]
pub(crate) fn notices(one: &evaluation::FollowUp, due_on: Option<NaiveDate>) -> Vec<Draft> {
    Notice::all(one, due_on).into_iter().map(Draft::from).collect()
}

impl From<Notice> for Draft {
    fn from(one: Notice) -> Self {
        notice(one.code, one.to, one.due_on, one.clauses, Value::Object(one.details))
    }
}

/// Builds a notice about an item.
#[must_use]
pub fn notice(
    code: Code,
    to: Option<Code>,
    due_on: Option<NaiveDate>,
    clauses: Vec<ClauseId>,
    about: Value,
) -> Draft {
    let details = match about {
        Value::Object(members) => members,
        other => Map::from_iter([("about".to_owned(), json!(other))]),
    };
    Draft { kind: FollowUpKind::Notice, code, responsible_role: to, due_on, clauses, details }
}
