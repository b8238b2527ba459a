//! The claims of those who cover for a colleague on leave. Cover never opens a restricted case.

use chrono::NaiveDate;
use diesel::prelude::*;
use permanence_core::CouncilCode;
use permanence_core::contract::code::TEAM_MANAGER;
use permanence_store::ids::CaseId;
use permanence_store::schema::{cases, people};
use permanence_store::{Conn, Document, Filters as _, StoreError, load};

use super::claims::Claim;
use super::store_claims::{Naming, of_posts};
use crate::case_people;

/// The absent person with their roles and team, the one who covers, and the last day.
type CoverRow = (String, Document, Option<String>, String, Option<NaiveDate>);

#[derive(Clone, Copy)]
pub(super) enum Covered<'a> {
    By(&'a str),
    Cases(&'a [CaseId]),
}

/// A claim for each post that an absent person holds today, also as the manager of a team.
pub(super) async fn of_cover(
    conn: &mut Conn,
    council: &CouncilCode,
    wanted: Covered<'_>,
    today: NaiveDate,
) -> Result<Vec<Claim>, StoreError> {
    let absent = people::table
        .filter(people::council.eq(council.as_str()))
        .filter(people::reference.is_not_null())
        .filter(people::covered_by.is_not_null())
        .filter(people::covered_until.ge(today))
        .select((
            people::reference.assume_not_null(),
            people::roles,
            people::team,
            people::covered_by.assume_not_null(),
            people::covered_until,
        ));
    let (mut absent, mut all): (Vec<CoverRow>, _) = (load!(conn, absent)?, Vec::new());
    let only = match wanted {
        Covered::By(person) => {
            absent.retain(|it| it.3 == person);
            None
        }
        Covered::Cases(ids) => Some(ids),
    };
    for (person, Document(roles), team, by, until) in absent {
        let is_manager =
            roles.as_array().is_some_and(|all| all.iter().any(|it| it == TEAM_MANAGER));
        let (team, key) =
            (team.filter(|_| is_manager), format!("%{}%", case_people::key_of(&person)));
        let rows: Vec<(Naming, Option<String>)> = load!(
            conn,
            cases::table
                .filter(cases::council.eq(council.as_str()))
                .filter(cases::restricted.eq(false))
                .filter(
                    cases::social_worker
                        .eq(&person)
                        .or(cases::people_key.like(&key))
                        .or(cases::team.eq(&team))
                )
                .select(((cases::id, cases::social_worker, cases::details), cases::team))
                .into_boxed::<Db>()
                .filter_some(only, |ids| cases::id.eq_any(ids))
        )?;
        let of_team = rows.iter().filter(|it| team.is_some() && it.1 == team);
        let mut posts: Vec<(CaseId, String)> =
            of_team.map(|it| (it.0.0, TEAM_MANAGER.to_owned())).collect();
        let naming: Vec<Naming> = rows.into_iter().map(|it| it.0).collect();
        let own = of_posts(conn, council, &naming, today, |it| it == person).await?.into_iter();
        posts.extend(
            own.filter(|it| it.person == person && it.holds_on(today))
                .map(|it| (it.case_id, it.post)),
        );
        all.extend(permanence_store::of_cases::distinct(posts).into_iter().map(
            |(case_id, post)| Claim {
                person: by.clone(),
                case_id,
                post,
                sitting_id: None,
                is_for_other_child: false,
                is_cover: true,
                from: None,
                to: until,
            },
        ));
    }
    Ok(all)
}
