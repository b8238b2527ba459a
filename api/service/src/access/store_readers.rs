//! Queries for the restrictions, grants, exclusions and posts from which [`super::readers`] decides who may see a case.

use std::collections::BTreeSet;

use chrono::{DateTime, NaiveDate, Utc};
use diesel::prelude::*;
use futures_util::future::BoxFuture;
use itertools::{Either, Itertools as _};
use permanence_core::CouncilCode;
use permanence_core::case::CaseStatus;
use permanence_store::audit::imports::audit_changes_of_cases;
use permanence_store::ids::{AnyId, CaseAccessId, CaseId};
use permanence_store::of_cases::{CASES, by_case, distinct};
use permanence_store::schema::{case_access, cases, minutes, people};
use permanence_store::{Conn, Document, StoreError, among, code_fields, load, of_cases, on, row};

use super::claims::of_named;
use super::readers::{Access, AccessList, Guard, Guards, added_while_restricted, grants_decide};
use super::record::{CaseAccess, Loan};
use super::sealed::by_post;
use super::store::remaining_cases;
use crate::case_people;
use crate::fact_sheet::local_day;
use crate::signs::Sign;
use crate::signs::moves::moves_of_cases;
use crate::signs::store::signs_of_cases;

row! {
    CaseAccess in case_access {
        key { id }
        fields {
            case_id, person, reason, emergency, excluded, until_at, revoked_at, version, created_at,
            updated_at, loan,
        }
        write |access| { granted_by: access.grant.clone().into() }
        read { grant: granted_by.into() }
    }
    create case_access_create_in_txn;
    get case_access_get(CaseAccessId);
    update case_access_update_in_txn;
}

code_fields!(Loan);

/// The query for a person's [`AccessList`], for the whole council or for one case. It returns three kinds of row:
///
/// - the id of each restricted case, and whether the case may name the person;
/// - the id of each case with a grant or an exclusion for the person, and `true`;
/// - no id, if the person has left the council.
///
/// A case with `true` needs its [`Guard`] to decide; a restricted case with `false` is simply hidden.
#[macro_export]
macro_rules! access_list {
    ($council:expr, $person:expr, $today:expr $(, $case:expr)?) => {{
        use ::diesel::sql_types::{Bool, Nullable};
        use ::permanence_store::schema::{case_access, cases, people};
        use ::permanence_store::{ids::CaseId, types::Uid};
        let key = format!("%{}%", $crate::case_people::key_of($person));
        let names = cases::social_worker.eq($person).or(cases::people_key.like(key));
        let yes = || true.into_sql::<Bool>().nullable();
        let granted = case_access::table
            .filter(case_access::council.eq($council.as_str()))
            .filter(case_access::person.eq($person))
            $(.filter(case_access::case_id.eq($case)))?
            .select((case_access::case_id.nullable(), yes()));
        let left = people::table
            .filter(people::council.eq($council.as_str()))
            .filter(people::reference.eq($person))
            .filter(people::left_on.lt($today))
            .select((None::<CaseId>.into_sql::<Nullable<Uid>>(), yes()));
        cases::table
            .filter(cases::council.eq($council.as_str()))
            .filter(cases::restricted)
            $(.filter(cases::id.eq($case)))?
            .select((cases::id.nullable(), names))
            .union_all(granted)
            .union_all(left)
    }};
}

pub(super) async fn access_list_of(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    today: NaiveDate,
) -> Result<AccessList, StoreError> {
    load!(conn, access_list!(council, person, today)).map(AccessList)
}

/// Whether a person's last day at the council has passed.
pub(super) async fn has_left(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    today: NaiveDate,
) -> Result<bool, StoreError> {
    let left = people::table
        .filter(people::council.eq(council.as_str()))
        .filter(people::reference.eq(person))
        .filter(people::left_on.lt(today))
        .select(people::id);
    let found: Vec<AnyId> = on!(conn, load(left))?;
    Ok(!found.is_empty())
}

/// Loads the guards of the cases in a person's list that may name them. The guards answer only for this person: where their own
/// grants decide, the posts on the case are not loaded.
pub(super) fn guards_for_person<'a>(
    conn: &'a mut Conn,
    council: &'a CouncilCode,
    person: &'a str,
    list: &'a AccessList,
    now: DateTime<Utc>,
) -> BoxFuture<'a, Result<Guards, StoreError>> {
    Box::pin(async move {
        let mut naming =
            distinct(list.0.iter().filter_map(|(id, names)| id.filter(|_| *names == Some(true))));
        let gone: BTreeSet<String> =
            list.has_left().then(|| person.to_owned()).into_iter().collect();
        let mut found = Guards::new();
        for ids in naming.chunks(CASES) {
            let own = case_access::table
                .filter(case_access::council.eq(council.as_str()))
                .filter(case_access::person.eq(person))
                .filter(among!(case_access::case_id, ids));
            let own: Vec<CaseAccess> = on!(conn, load(own.select(CaseAccess::as_select())))?;
            for (id, grants) in own.into_iter().into_group_map_by(|it| it.case_id) {
                if grants_decide(&grants, now) {
                    // A restriction that no post lifts is the strictest guard, so only the grants can admit the person.
                    let guard = Guard {
                        now,
                        is_restricted: true,
                        by_post: Access::Hidden,
                        gone: gone.clone(),
                        grants,
                        ..Guard::default()
                    };
                    found.insert(id, guard);
                }
            }
        }
        naming.retain(|id| !found.contains_key(id));
        found.extend(guards(conn, council, &naming, now).await?);
        Ok(found)
    })
}

/// Loads the [`Guard`] of each of these cases that has one.
pub fn guards<'a>(
    conn: &'a mut Conn,
    council: &'a CouncilCode,
    ids: &'a [CaseId],
    now: DateTime<Utc>,
) -> BoxFuture<'a, Result<Guards, StoreError>> {
    Box::pin(async move {
        type Row =
            (CaseId, bool, String, Option<String>, (Option<String>, Option<String>), Document);
        let (today, mut found) = (local_day(now), Guards::new());
        for ids in ids.chunks(CASES) {
            let grants = case_access::table.order((case_access::case_id, case_access::id));
            let grants: Vec<CaseAccess> =
                of_cases!(conn, council, ids, case_access, grants.select(CaseAccess::as_select()));
            let mut grants = by_case(grants.into_iter().map(|it| (it.case_id, it)));
            let granted: Vec<CaseId> = grants.keys().copied().collect();
            let columns = (
                cases::id,
                cases::restricted,
                cases::status,
                cases::social_worker,
                (cases::worker_left_out, cases::people_left_out),
                cases::details,
            );
            let guarded = cases::table
                .filter(cases::council.eq(council.as_str()))
                .filter(among!(cases::id, ids))
                .filter(cases::restricted.or(cases::id.eq_any(&granted)));
            let rows: Vec<Row> = on!(conn, load(guarded.select(columns)))?;
            if rows.is_empty() {
                continue;
            }
            let staff = |(id, .., details): &Row| {
                (
                    *id,
                    case_people::stored(&details.0)
                        .into_iter()
                        .filter(|it| it.staff().is_some())
                        .collect(),
                )
            };
            let moves =
                moves_of_cases(conn, council, &Vec::from_iter(rows.iter().map(staff)), today)
                    .await?;
            let (gone, outside) = not_at_work(conn, council, today).await?;
            let restricted: Vec<CaseId> =
                rows.iter().filter(|row| row.1).map(|row| row.0).collect();
            let signs = signs_of_cases(conn, council, &restricted, &[], today).await?;
            for ((id, is_restricted, status, allocated, (worker, keys), details), moves) in
                rows.into_iter().zip(&moves)
            {
                let claims = of_named(id, allocated.as_ref(), &details.0, moves).into_iter();
                let mut named: BTreeSet<String> =
                    claims.filter(|it| it.holds_on(today)).map(|it| it.person).collect();
                named.retain(|it| !gone.contains(it) && !outside.contains(it));
                let (mut left_out, keys) = (named.clone(), keys.unwrap_or_default());
                left_out.retain(|it| {
                    Some(it) == worker.as_ref() || keys.contains(&case_people::key_of(it))
                });
                let grants = grants.remove(&id).unwrap_or_default();
                let gone = grants.iter().filter_map(|it| gone.get(&it.person)).cloned().collect();
                let (added, by_post) = (BTreeSet::new(), Access::Hidden);
                let mut guard =
                    Guard { now, is_restricted, named, left_out, gone, added, grants, by_post };
                let is_open = status == CaseStatus::Open.as_str();
                // Most restricted cases are those of adopted children who have not returned to care. Their audit logs need not
                // be read.
                let mut orders =
                    signs.get(&Some(id)).into_iter().flatten().filter_map(Sign::adopted);
                if is_restricted
                    && (is_open || orders.next().is_none())
                    && guard.named.iter().any(|it| guard.follows_post(it))
                {
                    (guard.by_post, guard.added) =
                        access_by_post(conn, council, id, is_open, now).await?;
                }
                found.insert(id, guard);
            }
        }
        Ok(found)
    })
}

/// The references of the people who have left the council, and of the remaining people who are not staff.
pub async fn not_at_work(
    conn: &mut Conn,
    council: &CouncilCode,
    today: NaiveDate,
) -> Result<(BTreeSet<String>, BTreeSet<String>), StoreError> {
    let all = people::table
        .filter(people::council.eq(council.as_str()))
        .filter(people::reference.is_not_null())
        .filter(people::kind.ne("staff").or(people::left_on.lt(today)))
        .select((people::reference.assume_not_null(), people::left_on));
    let all: Vec<(String, Option<NaiveDate>)> = on!(conn, load(all))?;
    Ok(all.into_iter().partition_map(|(person, left_on)| {
        match left_on.is_some_and(|on| on < today) {
            true => Either::Left(person),
            false => Either::Right(person),
        }
    }))
}

/// How much of a restricted case a post lets a person see, and who was given a post during the restriction.
async fn access_by_post(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseId,
    is_open: bool,
    now: DateTime<Utc>,
) -> Result<(Access, BTreeSet<String>), StoreError> {
    let merged = remaining_cases(conn, council).await?.into_iter().filter(|(_, into)| *into == id);
    let child: Vec<CaseId> = merged.map(|(duplicate, _)| duplicate).chain([id]).collect();
    let log = audit_changes_of_cases(conn, council, &child).await?;
    let added = added_while_restricted(id, &log)?;
    let mut access = by_post(id, is_open, log, local_day(now))?;
    if let Access::Without(sealed) = &mut access {
        let of_sittings = minutes::table
            .filter(minutes::council.eq(council.as_str()))
            .filter(minutes::sitting_id.eq_any(sealed.shared.clone()));
        let written: Vec<AnyId> = on!(conn, load(of_sittings.select(minutes::id)))?;
        sealed.shared.extend(written);
    }
    Ok((access, added))
}
