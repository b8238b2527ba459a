//! Stores follow-ups: actions, letters, records, distribution and notices, with responsible roles and due dates.
//!
//! Table `follow_ups`. Lists are sorted by due date; follow-ups without one come last.

use chrono::NaiveDate;
use diesel::{
    BoolExpressionMethods as _, ExpressionMethods as _, NullableExpressionMethods as _,
    OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::{Code, CouncilCode};

use super::record::{FollowUp, FollowUpFilter, FollowUpKind, FollowUpStanding, FollowUpState};
use crate::cases::record::CaseScope;
use crate::cases::store_scope::{own_cases, own_seats};
use crate::store::columns::code;
use crate::store::conn::on;
use crate::store::ids::{BookingId, CaseId, DecisionId, FollowUpId, PersonId, SittingId};
use crate::store::keyed::{keep_changed, page_by_id, row_by_id};
use crate::store::keyset::after;
use crate::store::schema::{attendance, cases, follow_ups};
use crate::store::{Conn, Document, Moment, StoreError, Tx};

/// Replaces a missing due date when sorting.
pub const NO_DAY: NaiveDate = match NaiveDate::from_ymd_opt(9999, 12, 31) {
    Some(day) => day,
    None => NaiveDate::MAX,
};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = follow_ups, treat_none_as_null = true, primary_key(council, id))]
struct FollowUpRow {
    council: String,
    id: FollowUpId,
    kind: String,
    code: String,
    case_id: Option<CaseId>,
    booking_id: Option<BookingId>,
    sitting_id: Option<SittingId>,
    decision_id: Option<DecisionId>,
    responsible_role: Option<String>,
    due_on: Option<NaiveDate>,
    due_key: NaiveDate,
    completed_on: Option<NaiveDate>,
    completed_by: Option<String>,
    status: String,
    clauses: Document,
    details: Document,
    note: Option<String>,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
    assignee_id: Option<PersonId>,
    remind_on: Option<NaiveDate>,
}

/// Inserts new follow-ups.
pub async fn follow_up_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    follow_ups: &[FollowUp],
) -> Result<(), StoreError> {
    let rows: Vec<FollowUpRow> = follow_ups
        .iter()
        .map(|follow_up| FollowUpRow::of(council, follow_up))
        .collect::<Result<_, _>>()?;
    if !rows.is_empty() {
        on!(tx, execute(diesel::insert_into(follow_ups::table).values(&rows)))?;
    }
    Ok(())
}

/// Returns the follow-up with this id.
pub async fn follow_up_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: FollowUpId,
) -> Result<Option<FollowUp>, StoreError> {
    let row = row_by_id!(conn, follow_ups, FollowUpRow, council, id);
    row.map(FollowUp::try_from).transpose()
}

/// Updates a follow-up if its `version` is still the stored one. Returns it with its new version, or `None` if another
/// request changed it first.
pub async fn follow_up_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    follow_up: FollowUp,
) -> Result<Option<FollowUp>, StoreError> {
    let kept =
        keep_changed!(tx, follow_ups, council, follow_up => FollowUpRow::of(council, &follow_up)?);
    Ok(kept)
}

/// Lists the follow-ups of a decision, in the order in which they were created.
pub async fn follow_up_list_of_decision(
    conn: &mut Conn,
    council: &CouncilCode,
    decision_id: DecisionId,
) -> Result<Vec<FollowUp>, StoreError> {
    let rows: Vec<FollowUpRow> = on!(
        conn,
        load(
            follow_ups::table
                .filter(follow_ups::council.eq(council.as_str()))
                .filter(follow_ups::decision_id.eq(decision_id))
                .order(follow_ups::id.asc())
                .select(FollowUpRow::as_select())
        )
    )?;
    rows.into_iter().map(FollowUp::try_from).collect()
}

/// Lists the follow-ups of a booking, including notices, oldest first.
pub async fn follow_up_list_of_booking(
    conn: &mut Conn,
    council: &CouncilCode,
    booking_id: BookingId,
) -> Result<Vec<FollowUp>, StoreError> {
    let rows: Vec<FollowUpRow> = on!(
        conn,
        load(
            follow_ups::table
                .filter(follow_ups::council.eq(council.as_str()))
                .filter(follow_ups::booking_id.eq(booking_id))
                .order(follow_ups::id.asc())
                .select(FollowUpRow::as_select())
        )
    )?;
    rows.into_iter().map(FollowUp::try_from).collect()
}

/// Lists follow-ups of one kind within the scope, earliest due date first. Those without a case are only for callers
/// who may see all cases or attend the sitting.
pub async fn follow_up_list(
    conn: &mut Conn,
    council: &CouncilCode,
    scope: &CaseScope,
    kind: FollowUpKind,
    filter: &FollowUpFilter,
    page: (Option<&(NaiveDate, FollowUpId)>, i64),
) -> Result<Vec<FollowUp>, StoreError> {
    use follow_ups::dsl;
    let wanted = |standing: FollowUpStanding, state: FollowUpState| {
        filter.status.contains(&standing).then(|| state.as_str())
    };
    let whole: Vec<&str> = [
        wanted(FollowUpStanding::Open, FollowUpState::Open),
        wanted(FollowUpStanding::Completed, FollowUpState::Completed),
        wanted(FollowUpStanding::Cancelled, FollowUpState::Cancelled),
    ]
    .into_iter()
    .flatten()
    .collect();
    let list = |one: Option<&'static str>| one.into_iter().collect::<Vec<&str>>();
    let overdue = list(wanted(FollowUpStanding::Overdue, FollowUpState::Open));
    let late = list(wanted(FollowUpStanding::CompletedLate, FollowUpState::Completed));
    let in_time = list(wanted(FollowUpStanding::CompletedOnTime, FollowUpState::Completed));
    let is_divided = filter.status.len() > whole.len();
    let role: Vec<&str> = filter.role.iter().map(Code::as_str).collect();
    let code: Vec<&str> = filter.code.iter().map(Code::as_str).collect();
    let rows: Vec<FollowUpRow> = on!(
        conn,
        load({
            let mut query = dsl::follow_ups
                .filter(dsl::council.eq(council.as_str()))
                .filter(dsl::kind.eq(kind.as_str()))
                .order((dsl::due_key.asc(), dsl::id.asc()))
                .select(FollowUpRow::as_select())
                .limit(page.1)
                .into_boxed::<Db>();
            if !scope.all {
                let own = own_cases!(council, scope).select(cases::id.nullable());
                let seated = own_seats!(council, scope).select(attendance::sitting_id.nullable());
                query = query.filter(dsl::case_id.eq_any(own).or(dsl::sitting_id.eq_any(seated)));
            }
            if !scope.hidden.is_empty() {
                let others = dsl::case_id.is_null().or(dsl::case_id.ne_all(&scope.hidden));
                query = query.filter(others);
            }
            if let Some(case_id) = filter.case_id {
                query = query.filter(dsl::case_id.eq(case_id));
            }
            if let Some(booking_id) = filter.booking_id {
                query = query.filter(dsl::booking_id.eq(booking_id));
            }
            if let Some(sitting_id) = filter.sitting_id {
                query = query.filter(dsl::sitting_id.eq(sitting_id));
            }
            if let Some(decision_id) = filter.decision_id {
                query = query.filter(dsl::decision_id.eq(decision_id));
            }
            if is_divided {
                let due = dsl::due_key.nullable();
                query = query.filter(
                    dsl::status
                        .eq_any(&whole)
                        .or(dsl::status.eq_any(&overdue).and(dsl::due_key.lt(filter.today)))
                        .or(dsl::status.eq_any(&late).and(dsl::completed_on.gt(due)))
                        .or(dsl::status.eq_any(&in_time).and(dsl::completed_on.le(due))),
                );
            } else if !whole.is_empty() {
                query = query.filter(dsl::status.eq_any(&whole));
            }
            if let Some(person) = filter.assignee {
                query = query.filter(dsl::assignee_id.eq(person));
            }
            if let Some(whose) = &filter.whose {
                let roles: Vec<&str> = whose.roles.iter().map(Code::as_str).collect();
                let by_role = dsl::assignee_id.is_null().and(dsl::responsible_role.eq_any(roles));
                query = query.filter(dsl::assignee_id.eq(whose.person).or(by_role));
            }
            if !role.is_empty() {
                query = query.filter(dsl::responsible_role.eq_any(&role));
            }
            if !code.is_empty() {
                query = query.filter(dsl::code.eq_any(&code));
            }
            if let Some(day) = filter.overdue_on {
                query = query.filter(dsl::status.eq("open")).filter(dsl::due_key.lt(day));
            }
            if let Some((day, id)) = page.0 {
                query = query.filter(after((dsl::due_key, dsl::id), (day, id)));
            }
            query
        })
    )?;
    rows.into_iter().map(FollowUp::try_from).collect()
}

/// Lists open follow-ups whose reminder is due, to which the case, booking, sitting and decision of a filter apply.
pub async fn follow_up_list_to_remind(
    conn: &mut Conn,
    council: &CouncilCode,
    about: &FollowUpFilter,
    as_of: NaiveDate,
    last: Option<FollowUpId>,
    limit: i64,
) -> Result<Vec<FollowUp>, StoreError> {
    let rows: Vec<FollowUpRow> = on!(
        conn,
        load({
            let mut query = page_by_id!(follow_ups, FollowUpRow, council, last, limit)
                .filter(follow_ups::remind_on.le(as_of))
                .filter(follow_ups::status.eq("open"));
            if let Some(case_id) = about.case_id {
                query = query.filter(follow_ups::case_id.eq(case_id));
            }
            if let Some(booking_id) = about.booking_id {
                query = query.filter(follow_ups::booking_id.eq(booking_id));
            }
            if let Some(sitting_id) = about.sitting_id {
                query = query.filter(follow_ups::sitting_id.eq(sitting_id));
            }
            if let Some(decision_id) = about.decision_id {
                query = query.filter(follow_ups::decision_id.eq(decision_id));
            }
            query
        })
    )?;
    rows.into_iter().map(FollowUp::try_from).collect()
}

/// Lists follow-ups with this note that are still in their first version.
pub(crate) async fn follow_up_list_first_versions(
    conn: &mut Conn,
    council: &CouncilCode,
    kind: FollowUpKind,
    note: &str,
    limit: i64,
) -> Result<Vec<FollowUp>, StoreError> {
    let rows: Vec<FollowUpRow> = on!(
        conn,
        load(
            follow_ups::table
                .filter(follow_ups::council.eq(council.as_str()))
                .filter(follow_ups::kind.eq(kind.as_str()))
                .filter(follow_ups::note.eq(note))
                .filter(follow_ups::version.eq(1))
                .order(follow_ups::id.asc())
                .select(FollowUpRow::as_select())
                .limit(limit)
        )
    )?;
    rows.into_iter().map(FollowUp::try_from).collect()
}

impl FollowUpRow {
    fn of(council: &CouncilCode, follow_up: &FollowUp) -> Result<Self, StoreError> {
        Ok(Self {
            council: council.to_string(),
            id: follow_up.id,
            kind: follow_up.kind.as_str().to_owned(),
            code: follow_up.code.to_string(),
            case_id: follow_up.case_id,
            booking_id: follow_up.booking_id,
            sitting_id: follow_up.sitting_id,
            decision_id: follow_up.decision_id,
            responsible_role: follow_up.responsible_role.as_ref().map(Code::to_string),
            due_on: follow_up.due_on,
            due_key: follow_up.due_key,
            completed_on: follow_up.completed_on,
            completed_by: follow_up.completed_by.clone(),
            status: follow_up.status.as_str().to_owned(),
            clauses: Document::of(&follow_up.clauses)?,
            details: Document::of(&follow_up.details)?,
            note: follow_up.note.clone(),
            version: follow_up.version,
            created_at: Moment::new(follow_up.created_at),
            updated_at: Moment::new(follow_up.updated_at),
            assignee_id: follow_up.assignee_id,
            remind_on: follow_up.remind_on,
        })
    }
}

impl TryFrom<FollowUpRow> for FollowUp {
    type Error = StoreError;

    fn try_from(row: FollowUpRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            kind: FollowUpKind::from_code(&row.kind)
                .ok_or(StoreError::Corrupt("a follow-up's kind"))?,
            code: code(row.code)?,
            case_id: row.case_id,
            booking_id: row.booking_id,
            sitting_id: row.sitting_id,
            decision_id: row.decision_id,
            responsible_role: row.responsible_role.map(code).transpose()?,
            due_on: row.due_on,
            due_key: row.due_key,
            completed_on: row.completed_on,
            completed_by: row.completed_by,
            status: FollowUpState::from_code(&row.status)
                .ok_or(StoreError::Corrupt("a follow-up's status"))?,
            clauses: row.clauses.read()?,
            details: row.details.read()?,
            note: row.note,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
            assignee_id: row.assignee_id,
            remind_on: row.remind_on,
        })
    }
}
