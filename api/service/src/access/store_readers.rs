//! Loads what decides who may see a case.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};
use diesel::prelude::*;
use diesel::sql_types::Bool;
use permanence_core::CouncilCode;
use permanence_core::case::CaseStatus;
use permanence_store::audit::imports::audit_changes_of_cases;
use permanence_store::ids::{AnyId, CaseAccessId, CaseId};
use permanence_store::of_cases::{CASES, by_case, distinct};
use permanence_store::schema::{case_access, cases, minutes, people};
use permanence_store::{Conn, Document, StoreError, among, load, of_cases, on, row};

use super::readers::{Access, Guard, Guards};
use super::record::CaseAccess;
use super::sealed::by_post;
use super::store::remaining_cases;
use crate::case_people;
use crate::fact_sheet::local_day;
use crate::signs::Sign;
use crate::signs::store::signs_of_cases;

row! {
    CaseAccess in case_access {
        key { id }
        fields {
            case_id, person, reason, emergency, excluded, until_at, revoked_at, version, created_at,
            updated_at,
        }
        write |access| { granted_by: access.grant.clone().into() }
        read { grant: granted_by.into() }
    }
    create case_access_create_in_txn;
    get case_access_get(CaseAccessId);
    update case_access_update_in_txn;
}

/// The restricted cases; and the cases whose guard may name a person, which are the only ones that need to be asked.
pub(super) async fn guarded_case_ids(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
) -> Result<(BTreeSet<CaseId>, Vec<CaseId>), StoreError> {
    let key = format!("%{}%", case_people::key_of(person));
    let names = cases::social_worker.eq(person).or(cases::people_key.like(&key));
    let granted = case_access::table
        .filter(case_access::council.eq(council.as_str()))
        .filter(case_access::person.eq(person))
        .select((case_access::case_id, true.into_sql::<Bool>().nullable()));
    let guarded = cases::table
        .filter(cases::council.eq(council.as_str()))
        .filter(cases::restricted)
        .select((cases::id, names))
        .union_all(granted);
    let rows: Vec<(CaseId, Option<bool>)> = load!(conn, guarded)?;
    let naming = distinct(rows.iter().filter(|(_, names)| *names == Some(true)).map(|(id, _)| *id));
    Ok((rows.into_iter().map(|(id, _)| id).collect(), naming))
}

pub(super) async fn all_guarded_case_ids(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<CaseId>, StoreError> {
    let restricted =
        cases::table.filter(cases::council.eq(council.as_str())).filter(cases::restricted);
    let granted = case_access::table.filter(case_access::council.eq(council.as_str()));
    Ok(on!(conn, load(restricted.select(cases::id).union(granted.select(case_access::case_id))))?)
}

/// The guards of those of these cases that have one.
pub async fn guards(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[CaseId],
    now: DateTime<Utc>,
) -> Result<Guards, StoreError> {
    type Row = (CaseId, bool, String, Option<String>, (Option<String>, Option<String>), Document);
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
        let staff = |(.., worker, _, details): &Row| {
            case_people::other_staff(&details.0, today).into_iter().chain(worker.clone())
        };
        let not_at_work = people::table
            .filter(people::council.eq(council.as_str()))
            .filter(people::reference.eq_any(distinct(rows.iter().flat_map(staff))))
            .filter(people::kind.ne("staff").or(people::left_on.lt(today)));
        let not_at_work: Vec<String> =
            on!(conn, load(not_at_work.select(people::reference.assume_not_null())))?;
        let restricted: Vec<CaseId> = rows.iter().filter(|row| row.1).map(|row| row.0).collect();
        let signs = signs_of_cases(conn, council, &restricted, &[], today).await?;
        for row in rows {
            let named: BTreeSet<String> =
                staff(&row).filter(|it| !not_at_work.contains(it)).collect();
            let (id, is_restricted, status, _, (worker, keys), _) = row;
            let (mut left_out, keys) = (named.clone(), keys.unwrap_or_default());
            left_out.retain(|it| {
                Some(it) == worker.as_ref() || keys.contains(&case_people::key_of(it))
            });
            let grants = grants.remove(&id).unwrap_or_default();
            let mut guard =
                Guard { now, is_restricted, named, left_out, grants, by_post: Access::Hidden };
            let is_open = status == CaseStatus::Open.as_str();
            // Most restricted cases are those of adopted children who have not returned. Their logs need not be read.
            let mut orders = signs.get(&Some(id)).into_iter().flatten().filter_map(Sign::adopted);
            if is_restricted
                && (is_open || orders.next().is_none())
                && guard.named.iter().any(|it| guard.follows_post(it))
            {
                guard.by_post = access_by_post(conn, council, id, is_open, now).await?;
            }
            found.insert(id, guard);
        }
    }
    Ok(found)
}

async fn access_by_post(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseId,
    is_open: bool,
    now: DateTime<Utc>,
) -> Result<Access, StoreError> {
    let merged = remaining_cases(conn, council).await?.into_iter().filter(|(_, into)| *into == id);
    let child: Vec<CaseId> = merged.map(|(duplicate, _)| duplicate).chain([id]).collect();
    let log = audit_changes_of_cases(conn, council, &child).await?;
    let mut access = by_post(id, is_open, log, local_day(now))?;
    if let Access::Without(sealed) = &mut access {
        let of_sittings = minutes::table
            .filter(minutes::council.eq(council.as_str()))
            .filter(minutes::sitting_id.eq_any(sealed.shared.clone()));
        let written: Vec<AnyId> = on!(conn, load(of_sittings.select(minutes::id)))?;
        sealed.shared.extend(written);
    }
    Ok(access)
}
