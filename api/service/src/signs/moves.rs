//! Finds the days on which a child changed placement or was adopted.
//!
//! A case records only the first day of each person's role. These moves give the last day, at which the person's access ends.

use std::collections::HashMap;

use chrono::{Days, NaiveDate};
use futures_util::future::BoxFuture;
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_core::care::{CareHistory, Episode, Placement, PlacementGroup, Timeline};
use permanence_core::contract::fact::BECAME_LOOKED_AFTER_ON;
use permanence_store::ids::CaseId;
use permanence_store::of_cases::CASES;
use permanence_store::{Conn, StoreError};
use serde_json::json;

use super::store::signs_of_cases;
use super::{EPISODE, Sign};
use crate::case_people::CasePerson;

/// A worker of the carers who is named at most this long before a move is taken to work for the new carers.
const BEFORE_A_MOVE: Days = Days::new(28);

#[derive(Debug, Clone, Default)]
pub struct Moves {
    /// The days on which the child left a placement, or came back into care. A temporary stay is not among them.
    homes: Vec<NaiveDate>,
    /// The days on which the child left a children's home, parents or another placement that has no supervising social worker.
    unsupervised: Vec<NaiveDate>,
    /// The days of adoption orders, and of the first return to care after each.
    adoptions: Vec<NaiveDate>,
    /// The day of the last adoption order, unless the child has come back into care.
    pub adopted_on: Option<NaiveDate>,
    /// The first day of the latest placement, and whether it is with a relative or a friend.
    pub latest: Option<(NaiveDate, bool)>,
}

impl Moves {
    /// The first day on which a person no longer has their role: carers and their staff end with the placement, and everyone
    /// with an adoption. Without a first day, any move ends the role.
    #[must_use]
    pub fn end_of(&self, person: &CasePerson) -> Option<NaiveDate> {
        let adopted = self.adoptions.iter().copied().filter(|day| Some(*day) > person.from);
        adopted.chain(self.move_from(person)).min()
    }

    /// The day of the move that ends a person's role, unless the child has been adopted since they were named.
    #[must_use]
    pub fn ended_by_move(&self, person: &CasePerson) -> Option<NaiveDate> {
        self.move_from(person)
            .filter(|_| self.adoptions.iter().all(|day| Some(*day) <= person.from))
    }

    fn move_from(&self, person: &CasePerson) -> Option<NaiveDate> {
        let later = self
            .homes
            .iter()
            .copied()
            .filter(|day| person.ends_with_placement() && Some(*day) > person.from);
        let first = later.clone().min()?;
        let is_new =
            person.is_change || (person.works_for_carers() && self.unsupervised.contains(&first));
        let is_for_it = is_new && first.checked_sub_days(BEFORE_A_MOVE) <= person.from;
        later.filter(|day| !is_for_it || *day > first).min()
    }

    /// The day of the first move after a day.
    #[must_use]
    pub fn first_after(&self, day: NaiveDate) -> Option<NaiveDate> {
        self.homes.iter().copied().filter(|on| *on > day).min()
    }

    /// `signs` must have the case's whole care history: see `whole` in [`signs_of_cases`].
    #[must_use]
    pub fn of(signs: &[Sign], today: NaiveDate) -> Self {
        // An episode that cannot be read may be a move.
        let (episodes, unread): (Vec<Episode>, Vec<_>) = signs
            .iter()
            .filter(|it| it.kind == EPISODE)
            .map(|it| episode(it).ok_or(it.started_on))
            .partition_result();
        let last_change = episodes.iter().map(|it| it.started_on).max();
        let timeline =
            Timeline::of(&CareHistory { episodes, ..CareHistory::default() }, &[], today);
        let times = timeline.times_in_care();
        let listed = |name: &'static str| {
            signs
                .iter()
                .filter_map(move |it| it.listed_day(name))
                .filter(move |day| Some(*day) > last_change)
        };
        let starts = || times.iter().map(|it| it.started_on).chain(listed(BECAME_LOOKED_AFTER_ON));
        let left = times.iter().flat_map(|it| &it.placements).filter_map(|it| it.ended_on);
        let moved = listed("placement_started_on")
            .chain(starts())
            .filter(|day| Some(*day) > starts().min());
        let orders = || signs.iter().filter_map(|it| it.adopted()?.day());
        let returns = orders().filter_map(|order| starts().filter(|day| *day > order).min());
        let homes = times.iter().flat_map(|it| &it.placements);
        let others = homes.filter(|it| {
            !it.is_foster_care() && it.group.is_some_and(|it| it != PlacementGroup::Adoptive)
        });
        Self {
            unsupervised: others.filter_map(|it| it.ended_on).collect(),
            homes: left.chain(moved).chain(unread.into_iter().flatten()).collect(),
            adoptions: orders().chain(returns).collect(),
            adopted_on: orders().max().filter(|order| starts().all(|day| day <= *order)),
            latest: times.iter().flat_map(|it| &it.placements).next_back().map(|it| {
                (
                    it.started_on,
                    matches!(
                        it.code,
                        Some(
                            Placement::Relative
                                | Placement::RelativeLongTerm
                                | Placement::RelativeEarlyPermanence
                        )
                    ),
                )
            }),
        }
    }
}

/// For each case, the moves that can end the roles of these people. Whole histories are read only where they are needed.
pub fn moves_of_cases<'a>(
    conn: &'a mut Conn,
    council: &'a CouncilCode,
    cases: &'a [(CaseId, Vec<CasePerson>)],
    today: NaiveDate,
) -> BoxFuture<'a, Result<Vec<Moves>, StoreError>> {
    Box::pin(async move {
        let mut all = Vec::new();
        for cases in cases.chunks(CASES) {
            let naming = |is_it: fn(&CasePerson) -> bool| -> Vec<CaseId> {
                cases
                    .iter()
                    .filter(|(_, people)| people.iter().any(is_it))
                    .map(|(id, _)| *id)
                    .collect()
            };
            let (mut ids, whole) = (naming(|_| true), naming(CasePerson::ends_with_placement));
            let mut signs = HashMap::new();
            if !ids.is_empty() {
                signs = signs_of_cases(conn, council, &ids, &whole, today).await?;
            }
            ids.retain(|id| {
                !whole.contains(id)
                    && signs.get(&Some(*id)).into_iter().flatten().any(|it| it.adopted().is_some())
            });
            if !ids.is_empty() {
                signs.extend(signs_of_cases(conn, council, &ids, &ids, today).await?);
            }
            let of = |id: CaseId| {
                signs.get(&Some(id)).map(|it| Moves::of(it, today)).unwrap_or_default()
            };
            all.extend(cases.iter().map(|(id, _)| of(*id)));
        }
        Ok(all)
    })
}

fn episode(sign: &Sign) -> Option<Episode> {
    let mut members = sign.content.as_object()?.clone();
    members.insert("startedOn".to_owned(), json!(sign.started_on));
    members.insert("endedOn".to_owned(), json!(sign.ended_on));
    serde_json::from_value(members.into()).ok()
}
