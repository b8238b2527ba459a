//! Finds the cases on which a [`Cover`] gives a post, so that the colleague's scope has them.

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_core::contract::code::TEAM_MANAGER;
use permanence_store::ids::CaseId;
use permanence_store::of_cases::{CASES, distinct};
use permanence_store::schema::{cases, people};
use permanence_store::{Conn, Document, StoreError, among, load, on};

use super::claims::Claim;
use super::cover::{Allocation, Cover, CoverPeriod};
use super::store_claims::{CasePeopleRow, of_posts};
use crate::case_people;

/// An absent person with their latest period of cover, and the earlier periods.
#[derive(Queryable)]
struct CoverRow {
    absent: String,
    roles: Document,
    team: Option<String>,
    by: String,
    from: Option<NaiveDate>,
    until: NaiveDate,
    earlier: Option<Document>,
}

#[derive(Clone, Copy)]
pub(super) enum CoverFilter<'a> {
    By(&'a str),
    /// The cover for this absent person.
    For(&'a str),
    Cases(&'a [CaseId]),
}

/// Whether the cover for an absent person opens any case on a day.
pub async fn opens_a_case(
    conn: &mut Conn,
    council: &CouncilCode,
    absent: &str,
    today: NaiveDate,
) -> Result<bool, StoreError> {
    Ok(!Box::pin(cover_claims(conn, council, CoverFilter::For(absent), today)).await?.is_empty())
}

/// A claim for each post that cover gives today.
pub(super) async fn cover_claims(
    conn: &mut Conn,
    council: &CouncilCode,
    wanted: CoverFilter<'_>,
    today: NaiveDate,
) -> Result<Vec<Claim>, StoreError> {
    let mut covers = current(conn, council, today).await?;
    let only = match wanted {
        CoverFilter::By(person) => {
            covers.retain(|it| it.period.by == person);
            None
        }
        CoverFilter::For(person) => {
            covers.retain(|it| it.absent == person);
            None
        }
        CoverFilter::Cases(ids) => Some(ids),
    };
    let mut all = Vec::new();
    for cover in covers {
        let key = format!("%{}%", case_people::key_of(&cover.absent));
        let ids = match only {
            Some(ids) => ids.to_vec(),
            None => case_ids_of_absent(conn, council, &cover, &key).await?,
        };
        let mut rows: Vec<(CasePeopleRow, Option<String>, bool)> = Vec::new();
        for ids in ids.chunks(CASES) {
            let of_absent = cases::table
                .filter(cases::council.eq(council.as_str()))
                .filter(among!(cases::id, ids))
                .filter(
                    cases::social_worker
                        .eq(&cover.absent)
                        .or(cases::people_key.like(&key))
                        .or(cases::team.eq(&cover.team)),
                )
                .select((
                    (cases::id, cases::social_worker, cases::details),
                    cases::team,
                    cases::restricted,
                ));
            let found: Vec<(CasePeopleRow, Option<String>, bool)> = on!(conn, load(of_absent))?;
            rows.extend(found);
        }
        let naming: Vec<CasePeopleRow> = rows.iter().map(|it| it.0.clone()).collect();
        let mut held = of_posts(conn, council, &naming, today, |it| it == cover.absent).await?;
        held.retain(|it| it.person == cover.absent && it.holds_on(today));
        for ((case_id, worker, _), team, is_restricted) in &rows {
            let case = Allocation {
                is_restricted: *is_restricted,
                worker: worker.as_ref(),
                team: team.as_ref(),
            };
            let own = held.iter().filter(|it| it.case_id == *case_id);
            let named = own.map(|it| (it.post.as_str(), std::slice::from_ref(&it.person)));
            let posts = named.chain([(TEAM_MANAGER, &[][..])]);
            let given = posts.filter(|(post, named)| cover.gives(post, named, case, today));
            all.extend(distinct(given.map(|it| it.0)).into_iter().map(|post| Claim {
                person: cover.period.by.clone(),
                case_id: *case_id,
                post: post.to_owned(),
                sitting_id: None,
                is_for_other_child: false,
                is_cover: true,
                from: cover.period.from,
                to: Some(cover.period.until),
            }));
        }
    }
    Ok(all)
}

/// The cases that are allocated to the absent person, match the pattern `key` in their people, or belong to their team. Each
/// part reads only an index. With `OR` in one query, SQLite fetches the row of every case of the council.
async fn case_ids_of_absent(
    conn: &mut Conn,
    council: &CouncilCode,
    cover: &Cover,
    key: &str,
) -> Result<Vec<CaseId>, StoreError> {
    let of_council = || cases::table.filter(cases::council.eq(council.as_str())).select(cases::id);
    let naming = cases::people_key.is_not_null().and(cases::people_key.like(key));
    let ids = of_council()
        .filter(cases::social_worker.eq(&cover.absent))
        .union_all(of_council().filter(naming))
        .union_all(of_council().filter(cases::team.eq(&cover.team)));
    let ids: Vec<CaseId> = on!(conn, load(ids))?;
    Ok(distinct(ids))
}

async fn current(
    conn: &mut Conn,
    council: &CouncilCode,
    today: NaiveDate,
) -> Result<Vec<Cover>, StoreError> {
    let covered = people::table
        .filter(people::council.eq(council.as_str()))
        .filter(people::reference.is_not_null())
        .filter(people::covered_by.is_not_null())
        .filter(people::covered_until.ge(today))
        .select((
            people::reference.assume_not_null(),
            people::roles,
            people::team,
            people::covered_by.assume_not_null(),
            people::covered_from,
            people::covered_until.assume_not_null(),
            people::earlier_covers,
        ));
    let rows: Vec<CoverRow> = load!(conn, covered)?;
    let mut all = Vec::new();
    for CoverRow { absent, roles: Document(roles), team, by, from, until, earlier } in rows {
        let is_manager =
            roles.as_array().is_some_and(|all| all.iter().any(|it| it == TEAM_MANAGER));
        let earlier: Option<Vec<CoverPeriod>> = earlier.map(|it| it.read()).transpose()?;
        let mut periods = earlier.into_iter().flatten().chain([CoverPeriod { by, from, until }]);
        let period = periods.find(|it| it.includes(today));
        all.extend(period.map(|period| Cover {
            absent,
            period,
            team: team.filter(|_| is_manager),
        }));
    }
    Ok(all)
}
