//! Loads the panels, sittings and cases to which chairs have access ([`Chairs`]), from appointments, attendance lists and recent
//! decisions.

use std::collections::HashMap;

use chrono::{DateTime, NaiveDate, TimeDelta, Utc};
use diesel::dsl::sql;
use diesel::pg::Pg;
use diesel::prelude::*;
use diesel::sql_types::{Nullable, Text};
use futures_util::future::BoxFuture;
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_core::case::CaseStatus;
use permanence_core::panel::BookingStatus;
use permanence_store::ids::{AnyId, BookingId, CaseId, SittingId};
use permanence_store::of_cases::{CASES, distinct};
use permanence_store::schema::{attendance, bookings, cases, decisions, panel_members, sittings};
use permanence_store::{
    Conn, Document, Filters as _, Moment, Row as _, StoreError, load, load_together, of_cases,
};

use super::chairs::{Business, CHAIRING_LASTS, ChairPosts, Chairs};
use super::claims::SEAT_LASTS;
use super::store::AttendanceRow;
use super::store_adjourned::{MovedRow, adjourned_and_moved, adjourned_at};
use super::store_stood_down::stood_down;
use super::terms::{Term, TermRow, has_lapsed};
use crate::fact_sheet::local_day;
use crate::records::Attendance;

/// A sitting with its panel, the post that its attendance list puts in the chair, and its day.
type SittingRow = (SittingId, String, Option<String>, NaiveDate);
/// A booking with its item, its sitting, its case and the status of that case.
type BookedRow = (BookingId, Option<AnyId>, SittingId, CaseId, String);

/// Whose business, or which part of it, to load.
#[derive(Debug, Clone, Copy)]
pub enum BusinessOf<'a> {
    Person(&'a str),
    /// The business that concerns these cases and sittings. That of other sittings may be missing.
    Records(&'a [CaseId], &'a [SittingId]),
}

impl<'a> BusinessOf<'a> {
    const fn person(self) -> Option<&'a str> {
        match self {
            Self::Person(person) => Some(person),
            Self::Records(..) => None,
        }
    }

    fn is_on(self, agenda: &[BookedRow]) -> bool {
        match self {
            Self::Person(_) => true,
            Self::Records(ids, _) => agenda.iter().any(|it| ids.contains(&it.3)),
        }
    }
}

/// Loads the business of the council's chairs as of today.
pub fn chairs<'a>(
    conn: &'a mut Conn,
    council: &'a CouncilCode,
    posts: &'a ChairPosts,
    wanted: BusinessOf<'a>,
    now: DateTime<Utc>,
) -> BoxFuture<'a, Result<Chairs, StoreError>> {
    Box::pin(async move {
        let today = local_day(now);
        let code = council.as_str();

        load_together! { conn;
            terms: TermRow = panel_members::table
                .filter(panel_members::council.eq(code))
                .select((
                    panel_members::id, panel_members::person_ref, panel_members::panel, panel_members::role,
                    panel_members::substitute_for, panel_members::from_on, panel_members::to_on,
                ));
            held: SittingRow = sittings::table
                .filter(sittings::council.eq(code))
                .select((sittings::id, sittings::panel, sql::<Nullable<Text>>("sittings.details ->> 'chair'"), sittings::held_on));
            moved: MovedRow = adjourned_and_moved!(code, bookings::status.ne(BookingStatus::Withdrawn.as_str()));
        }
        let end_of = |(.., on): &SittingRow| on.checked_add_days(CHAIRING_LASTS);
        let is_live = |it: &SittingRow| end_of(it).is_none_or(|last| today <= last);
        let terms: Vec<Term> =
            terms.into_iter().map(Term::from).filter(|it| posts.has(&it.panel, &it.post)).collect();
        let is_wanted = |person: &String| wanted.person().is_none_or(|it| it == person);
        let in_office = terms.iter().filter(|it| it.includes(today)).filter_map(|term| {
            let person = term.person.clone().filter(is_wanted)?;
            Some(Business { person, of: term.panel.clone(), to: term.to })
        });
        let mut all = Chairs { panels: in_office.collect(), ..Chairs::default() };
        let has_chair = |it: &SittingRow| all.panels.iter().any(|one| one.of == it.1);
        let mut held: Vec<&SittingRow> =
            held.iter().filter(|it| is_live(it) || has_chair(it)).collect();
        if let BusinessOf::Records(ids, named) = wanted {
            let own = bookings::table.select(bookings::sitting_id);
            let mut hearing: Vec<SittingId> = of_cases!(conn, council, ids, bookings, own);
            let adjourned = moved.iter().filter(|it| ids.contains(&it.3)).flat_map(adjourned_at);
            hearing.extend(adjourned.map(|it| it.0));
            held.retain(|it| named.contains(&it.0) || hearing.contains(&it.0));
        }
        let (mut booked, lists) = items(conn, code, &held, is_live).await?;
        for row @ (id, item_id, _, case_id, status, ..) in &moved {
            for (at, _) in adjourned_at(row) {
                booked.entry(at).or_default().push((*id, *item_id, at, *case_id, status.clone()));
            }
        }
        let is_closed = |it: &BookedRow| it.4 == CaseStatus::Closed.as_str();
        for row @ (id, panel, ..) in held {
            let (list, agenda) = (part(&lists, id), part(&booked, id));
            if !is_live(row) && agenda.iter().any(is_closed) {
                all.incomplete.insert(*id);
            }
            let agenda = if wanted.is_on(agenda) { agenda } else { &[] };
            let in_office = all.panels.iter().filter(|it| it.of == *panel);
            let mut chairs = in_office.map(|it| (it.person.clone(), it.to)).collect_vec();
            let appointed = chairs.len();
            if is_live(row) {
                let chaired = in_the_chair(posts, row, list, &terms, today).into_iter();
                chairs.extend(chaired.map(|it| (it, end_of(row))));
            }
            for (place, (person, to)) in
                chairs.into_iter().enumerate().filter(|it| is_wanted(&it.1.0))
            {
                let own: Vec<&Attendance> =
                    list.iter().filter(|it| it.person().as_ref() == Some(&person)).collect();
                // A chair keeps access to a closed case only during the time for approving the minutes.
                let counts = |it: &&BookedRow| is_live(row) || !is_closed(it);
                let is_for_others = |one: &BookedRow| {
                    let item = agenda
                        .iter()
                        .filter(|it| it.0 == one.0 || (it.1.is_some() && it.1 == one.1));
                    let item: Vec<BookingId> = item.map(|it| it.0).collect();
                    let is_elsewhere =
                        |it: &&Attendance| it.booking_id.is_some_and(|id| !item.contains(&id));
                    place >= appointed && !own.is_empty() && own.iter().all(is_elsewhere)
                };
                let cases = agenda.iter().filter(counts).filter(|it| !is_for_others(it));
                all.cases.extend(cases.map(|it| Business {
                    person: person.clone(),
                    of: (it.3, Some(*id)),
                    to: to.into_iter().chain(end_of(row).filter(|_| is_closed(it))).min(),
                }));
                all.sittings.push(Business { person, of: *id, to });
            }
        }
        // The chair who recorded a decision keeps access to the case, so that they can correct it.
        for (case_id, at, Document(details)) in recent_decisions(conn, code, wanted, now).await? {
            let by =
                |member: &str| details.get("recordedBy")?.get(member)?.as_str().map(str::to_owned);
            let to = local_day(at.utc()).checked_add_days(SEAT_LASTS);
            let is_chair =
                by("role").is_some_and(|it| it == crate::rights::Role::PanelChair.as_str());
            if is_chair
                && to >= Some(today)
                && let Some(person) = by("id").filter(is_wanted)
            {
                all.cases.push(Business { person, of: (case_id, None), to });
            }
        }
        if !all.cases.is_empty() || !all.panels.is_empty() {
            all.stood_down = stood_down(conn, council, wanted.person()).await?;
        }
        all.cases.retain(|it| !all.stood_down.iter().any(|one| one.is_of(&it.person, it.of.0)));
        Ok(all)
    })
}

/// The case, time and details of each decision that was recorded lately.
async fn recent_decisions(
    conn: &mut Conn,
    council: &str,
    wanted: BusinessOf<'_>,
    now: DateTime<Utc>,
) -> Result<Vec<(CaseId, Moment, Document)>, StoreError> {
    let parts = match wanted {
        BusinessOf::Person(_) => vec![None],
        BusinessOf::Records(ids, _) => ids.chunks(CASES).map(Some).collect(),
    };
    let mut all = Vec::new();
    for only in parts {
        let recent = decisions::table
            .filter(decisions::council.eq(council))
            .filter(decisions::created_at.ge(Moment::new(now - TimeDelta::days(44))))
            .select((decisions::case_id, decisions::created_at, decisions::details));
        let rows: Vec<(CaseId, Moment, Document)> = load!(
            conn,
            recent.into_boxed::<Db>().filter_some(only, |ids| decisions::case_id.eq_any(ids))
        )?;
        all.extend(rows);
    }
    Ok(all)
}

/// The people who chaired a sitting: those whom its attendance list has in a post that can chair, unless their term had ended. If
/// the list has no such person, the appointed chairs who were not marked absent.
fn in_the_chair(
    posts: &ChairPosts,
    sitting: &SittingRow,
    list: &[Attendance],
    terms: &[Term],
    today: NaiveDate,
) -> Vec<String> {
    let (_, panel, declared, on) = sitting;
    let (panel, on) = (panel.as_str(), *on);
    let chairs = |it: &&Attendance| {
        posts.seats(panel, declared.as_deref(), it) && !has_lapsed(it, panel, on, terms)
    };
    let named = distinct(list.iter().filter(chairs).filter_map(|it| it.person_ref.clone()));
    let is_absent = |person: &String| {
        list.iter().any(|it| it.is_absent() && it.person().as_ref() == Some(person))
    };
    let appointed =
        terms.iter().filter(|it| it.panel == panel && it.from <= today && it.includes(on));
    match named.is_empty() {
        true => distinct(appointed.filter_map(|it| it.person.clone()).filter(|it| !is_absent(it))),
        false => named,
    }
}

fn part<'a, T>(all: &'a HashMap<SittingId, Vec<T>>, id: &SittingId) -> &'a [T] {
    all.get(id).map_or(&[], Vec::as_slice)
}

/// Loads the agendas of these sittings, and the attendance lists of those for which `is_live` holds.
async fn items(
    conn: &mut Conn,
    council: &str,
    held: &[&SittingRow],
    is_live: impl Fn(&SittingRow) -> bool,
) -> Result<(HashMap<SittingId, Vec<BookedRow>>, HashMap<SittingId, Vec<Attendance>>), StoreError> {
    let (mut booked, mut lists) = (Vec::new(), Vec::new());
    for held in held.chunks(CASES) {
        let ids: Vec<SittingId> = held.iter().map(|it| it.0).collect();
        let agendas = bookings::table
            .inner_join(
                cases::table
                    .on(cases::council.eq(bookings::council).and(cases::id.eq(bookings::case_id))),
            )
            .filter(bookings::council.eq(council))
            .filter(bookings::sitting_id.eq_any(&ids))
            .filter(bookings::status.ne(BookingStatus::Withdrawn.as_str()))
            .select((
                bookings::id,
                bookings::item_id,
                bookings::sitting_id,
                cases::id,
                cases::status,
            ));
        let rows: Vec<BookedRow> = load!(conn, agendas)?;
        let live: Vec<SittingId> = held.iter().filter(|it| is_live(it)).map(|it| it.0).collect();
        let entries = attendance::table
            .filter(attendance::council.eq(council))
            .filter(attendance::sitting_id.eq_any(&live))
            .select(<AttendanceRow as Selectable<Pg>>::construct_selection());
        let entries: Vec<AttendanceRow> = load!(conn, entries)?;
        lists.extend(AttendanceRow::records(entries));
        booked.extend(rows);
    }
    Ok((
        booked.into_iter().into_group_map_by(|it| it.2),
        lists.into_iter().into_group_map_by(|it| it.sitting_id),
    ))
}
