//! Loads the dated list of [`Claim`]s, for one person or for some cases.

use std::collections::HashMap;

use chrono::NaiveDate;
use diesel::pg::Pg;
use diesel::prelude::*;
use diesel::sql_types::Bool;
use futures_util::future::BoxFuture;
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_core::case::CaseStatus;
use permanence_core::contract::code::SOCIAL_WORKER;
use permanence_core::panel::{BookingStatus, Capacity, SittingStatus};
use permanence_store::audit::imports::audit_changes_of_cases;
use permanence_store::audit::record::CaseEvent;
use permanence_store::ids::{AnyId, BookingId, CaseId, SittingId};
use permanence_store::of_cases::CASES;
use permanence_store::schema::{
    attendance, bookings, cases, minutes, panel_members, paperwork, people, sittings,
};
use permanence_store::{Conn, Document, Row as _, StoreError, among, load_together, on};
use serde_json::Value;

use super::claims::{Claim, SEAT_LASTS, of_named};
use super::store::AttendanceRow;
use super::store_adjourned::{MovedRow, adjourned_and_moved, adjourned_at};
use super::store_cover::{CoverFilter, cover_claims};
use super::store_stood_down::stood_down;
use super::terms::{Term, TermRow, has_lapsed};
use crate::audit::kinds::CASE;
use crate::case_people;
use crate::fact_sheet::local_day;
use crate::records::Attendance;
use crate::signs::moves::moves_of_cases;
use crate::signs::store::signs_of_cases;

/// The kind of person who can hold a post on a case.
const STAFF: &str = "staff";

/// A case with its social worker and its details.
pub(super) type CasePeopleRow = (CaseId, Option<String>, Document);
/// A booking with its item, status and case, the status of that case, and its sitting with the panel, day and status.
type BookedRow =
    (BookingId, Option<AnyId>, String, CaseId, String, SittingId, String, NaiveDate, String);
/// A person with their kind, their last day, and the last day on which someone covers for them.
type PersonRow = (Option<String>, String, Option<NaiveDate>, Option<NaiveDate>);

/// Selects which claims of one person to load.
#[derive(Debug, Clone, Copy)]
pub(super) struct PersonClaimsFilter<'a> {
    pub person: &'a str,
    pub posts: bool,
    pub seats: bool,
    /// A sitting for which the person's claims are loaded even if they have ended.
    pub sitting_id: Option<SittingId>,
    /// The only case on which the person's own posts are looked for; `None` for every case.
    pub case_id: Option<CaseId>,
}

struct Rows {
    naming: Vec<CasePeopleRow>,
    booked: Vec<BookedRow>,
    moved: Vec<MovedRow>,
    /// The complete attendance lists of the sittings in `booked`.
    attending: Vec<Attendance>,
    terms: Vec<Term>,
    people: Vec<PersonRow>,
}

/// Loads the rows from which claims are derived in one statement, with a condition for each table.
macro_rules! rows {
    ($conn:ident, $council:ident $(, among $list:ident)?; $cases:expr, $sittings:expr, $moved:expr, $seats:expr, $people:expr) => {{
        let council = $council.as_str();
        load_together! { $conn $(, among $list)?;
            naming: CasePeopleRow = cases::table
                .filter(cases::council.eq(council))
                .filter($cases)
                .select((cases::id, cases::social_worker, cases::details));
            booked: BookedRow = sittings::table
                .inner_join(bookings::table.on(bookings::council.eq(sittings::council).and(bookings::sitting_id.eq(sittings::id))))
                .inner_join(cases::table.on(cases::council.eq(bookings::council).and(cases::id.eq(bookings::case_id))))
                .filter(sittings::council.eq(council))
                .filter(bookings::sitting_id.eq_any($sittings))
                .select((
                    bookings::id, bookings::item_id, bookings::status, cases::id, cases::status,
                    sittings::id, sittings::panel, sittings::held_on, sittings::status,
                ));
            moved: MovedRow = adjourned_and_moved!(council, $moved);
            attending: AttendanceRow = attendance::table
                .filter(attendance::council.eq(council))
                .filter(attendance::sitting_id.eq_any($sittings))
                .select(<AttendanceRow as Selectable<Pg>>::construct_selection());
            terms: TermRow = panel_members::table
                .filter(panel_members::council.eq(council))
                .filter($seats.into_sql::<Bool>())
                .select((
                    panel_members::id, panel_members::person_ref, panel_members::panel, panel_members::role,
                    panel_members::substitute_for, panel_members::from_on, panel_members::to_on,
                ));
            people: PersonRow = people::table
                .filter(people::council.eq(council))
                .filter($people)
                .select((people::reference, people::kind, people::left_on, people::covered_until));
        }
        let terms = terms.into_iter().map(Term::from).collect();
        Rows { naming, booked, moved, attending: AttendanceRow::records(attending), terms, people }
    }};
}

/// Loads the claims of a person. Their cases as social worker are not included, because a scope finds those by the column
/// `worker`.
pub(super) async fn claims_of_person(
    conn: &mut Conn,
    council: &CouncilCode,
    PersonClaimsFilter { person, posts, seats, sitting_id, case_id }: PersonClaimsFilter<'_>,
    today: NaiveDate,
) -> Result<Vec<Claim>, StoreError> {
    // A comparison with null is never true, so passing null makes the database skip the tables that are not needed.
    let key = posts.then(|| format!("%{}%", case_people::key_of(person)));
    let since = today.checked_sub_days(SEAT_LASTS).filter(|_| seats);
    let recent = diesel::alias!(sittings as recent);
    let (held_on, id) = (recent.field(sittings::held_on), recent.field(sittings::id));
    let wanted = || {
        recent
            .filter(recent.field(sittings::council).eq(council.as_str()))
            .filter(held_on.nullable().ge(since).or(id.nullable().eq(sitting_id)))
            .select(id)
    };
    // The subquery reads only the index. Without it, SQLite fetches the row of every case that names anyone.
    let named = diesel::alias!(cases as named);
    let people_key = named.field(cases::people_key);
    let naming = || {
        named
            .filter(named.field(cases::council).eq(council.as_str()))
            .filter(people_key.is_not_null().and(people_key.like(&key)))
            .select(named.field(cases::id))
    };
    // Each side has the council, so that SQLite can use an index for it.
    let of_council = people::council.eq(council.as_str());
    let covering = people::covered_by.eq(person).or(people::earlier_covers.is_not_null());
    let concerned = (of_council.and(people::reference.eq(person)))
        .or(of_council.and(people::covered_until.ge(today)).and(covering));
    let mut rows = match case_id {
        Some(case_id) => rows!(conn, council;
            cases::id.eq(case_id).and(cases::people_key.like(&key)),
            wanted(), seats.into_sql::<Bool>(), seats, concerned
        ),
        None => rows!(conn, council;
            cases::id.eq_any(naming()),
            wanted(), seats.into_sql::<Bool>(), seats, concerned
        ),
    };
    let is_wanted = |id, on| Some(id) == sitting_id || since.is_some_and(|since| on >= since);
    Box::pin(rows.add_adjourned(conn, council, is_wanted)).await?;
    let covers = posts && rows.has_cover(today);
    let mut claims = rows.claims(conn, council, today, Some(person)).await?;
    if covers {
        claims.extend(Box::pin(cover_claims(conn, council, CoverFilter::By(person), today)).await?);
    }
    claims.retain(|it| it.person == person);
    Ok(claims)
}

/// All claims on these cases, also those that have ended.
pub fn claims_on_cases<'a>(
    conn: &'a mut Conn,
    council: &'a CouncilCode,
    ids: &'a [CaseId],
    today: NaiveDate,
) -> BoxFuture<'a, Result<Vec<Claim>, StoreError>> {
    Box::pin(async move {
        let (own, mut all) = (diesel::alias!(bookings as own), Vec::new());
        for ids in ids.chunks(CASES) {
            let wanted = || {
                own.filter(own.field(bookings::council).eq(council.as_str()))
                    .filter(own.field(bookings::case_id).eq_any(ids))
                    .select(own.field(bookings::sitting_id))
            };
            let mut rows = rows!(conn, council, among ids;
                among!(cases::id, ids),
                wanted(),
                among!(bookings::case_id, ids),
                true,
                people::kind.ne(STAFF).or(people::left_on.is_not_null()).or(people::covered_by.is_not_null())
            );
            Box::pin(rows.add_adjourned(conn, council, |_, _| true)).await?;
            if rows.has_cover(today) {
                all.extend(
                    Box::pin(cover_claims(conn, council, CoverFilter::Cases(ids), today)).await?,
                );
            }
            let claims = rows.claims(conn, council, today, None).await?;
            all.extend(claims.into_iter().filter(|it| ids.contains(&it.case_id)));
        }
        Ok(all)
    })
}

/// Filters claims from sittings to those that still give access to the sitting's papers and minutes. An ended claim no longer
/// does once the child is adopted or renamed, because the agenda would show the new name.
pub async fn still_heard(
    conn: &mut Conn,
    council: &CouncilCode,
    mut seats: Vec<Claim>,
    today: NaiveDate,
) -> Result<Vec<Claim>, StoreError> {
    let ended: Vec<CaseId> =
        seats.iter().filter(|it| !it.holds_on(today)).map(|it| it.case_id).unique().collect();
    if ended.is_empty() {
        return Ok(seats);
    }
    let signs = signs_of_cases(conn, council, &ended, &[], today).await?;
    let is_adopted =
        |id: CaseId| signs.get(&Some(id)).into_iter().flatten().any(|it| it.adopted().is_some());
    let renamed = renamed_on(conn, council, &ended).await?;
    seats.retain(|seat| {
        seat.holds_on(today)
            || !(is_adopted(seat.case_id) || renamed.get(&seat.case_id).copied() > seat.to)
    });
    Ok(seats)
}

/// The last day on which each child's name was changed.
async fn renamed_on(
    conn: &mut Conn,
    council: &CouncilCode,
    ids: &[CaseId],
) -> Result<HashMap<CaseId, NaiveDate>, StoreError> {
    let (mut names, mut days) = (HashMap::new(), HashMap::new());
    for CaseEvent { event, .. } in audit_changes_of_cases(conn, council, ids).await? {
        let is_case = event.subject_kind == CASE.name;
        let Some((id, text)) = event.case_id.zip(event.document).filter(|_| is_case) else {
            continue;
        };
        let case: Value = serde_json::from_str(&text)?;
        let name = ["givenName", "familyName"].map(|it| case.get(it).cloned());
        if names.insert(id, name.clone()).is_some_and(|before| before != name) {
            days.insert(id, local_day(event.occurred_at));
        }
    }
    Ok(days)
}

/// The sitting with this id, or the sitting to which the minutes, booking or paper with this id belongs.
pub(super) async fn sitting_of_record(
    conn: &mut Conn,
    council: &CouncilCode,
    id: AnyId,
) -> Result<Option<SittingId>, StoreError> {
    let council = council.as_str();
    let paper =
        paperwork::table.filter(paperwork::council.eq(council)).filter(paperwork::id.eq(id));
    let of_council =
        || bookings::table.filter(bookings::council.eq(council)).select(bookings::sitting_id);
    let written = minutes::table.filter(minutes::council.eq(council)).filter(minutes::id.eq(id));
    let found = sittings::table
        .filter(sittings::council.eq(council))
        .filter(sittings::id.eq(id))
        .select(sittings::id)
        .union_all(written.select(minutes::sitting_id))
        .union_all(of_council().filter(bookings::id.eq(id)))
        .union_all(of_council().filter(bookings::id.eq_any(paper.select(paperwork::booking_id))));
    let mut found: Vec<SittingId> = on!(conn, load(found))?;
    Ok(found.pop())
}

/// The claims of the staff whom these cases name. Their last day is only worked out for the people for whom `is_wanted` holds.
pub(super) async fn of_posts(
    conn: &mut Conn,
    council: &CouncilCode,
    naming: &[CasePeopleRow],
    today: NaiveDate,
    is_wanted: impl Fn(&str) -> bool,
) -> Result<Vec<Claim>, StoreError> {
    let mut staff: Vec<_> =
        naming.iter().map(|(id, _, details)| (*id, case_people::stored(&details.0))).collect();
    for (_, people) in &mut staff {
        people.retain(|it| it.staff().is_some_and(|it| is_wanted(it)));
    }
    let moves = moves_of_cases(conn, council, &staff, today).await?;
    let mut all = Vec::new();
    for ((id, worker, Document(details)), moves) in naming.iter().zip(&moves) {
        let last_day = moves.adopted_on.and_then(|it| it.pred_opt());
        for mut claim in of_named(*id, worker.as_ref(), details, moves) {
            // For staff from an import or a sync, the first day is only when the source sent them. That can be long after an
            // adoption, which must still end their claim.
            if last_day.is_some()
                && case_people::is_from_source(details, &claim.post, &claim.person)
            {
                claim.end_by(last_day);
            }
            all.push(claim);
        }
    }
    Ok(all)
}

impl Rows {
    /// Adds each booking that was adjourned and then moved to the agenda of the sitting that adjourned it, if `is_wanted` holds
    /// for that sitting.
    async fn add_adjourned(
        &mut self,
        conn: &mut Conn,
        council: &CouncilCode,
        is_wanted: impl Fn(SittingId, NaiveDate) -> bool,
    ) -> Result<(), StoreError> {
        let all = self.moved.iter().flat_map(adjourned_at);
        let ids: Vec<SittingId> =
            all.filter(|it| is_wanted(it.0, it.1)).map(|it| it.0).unique().collect();
        if ids.is_empty() {
            return Ok(());
        }
        let council = council.as_str();
        load_together! { conn;
            held: (SittingId, String, NaiveDate, String) = sittings::table
                .filter(sittings::council.eq(council))
                .filter(sittings::id.eq_any(&ids))
                .select((sittings::id, sittings::panel, sittings::held_on, sittings::status));
            attending: AttendanceRow = attendance::table
                .filter(attendance::council.eq(council))
                .filter(attendance::sitting_id.eq_any(&ids))
                .select(<AttendanceRow as Selectable<Pg>>::construct_selection());
        }
        self.attending.retain(|it| !ids.contains(&it.sitting_id));
        self.attending.extend(AttendanceRow::records(attending));
        for row in &self.moved {
            let earlier = adjourned_at(row);
            for sitting in held.iter().filter(|it| earlier.iter().any(|own| own.0 == it.0)) {
                let (id, item_id, status, case_id, case_status, ..) = row.clone();
                let (at, panel, on, state) = sitting.clone();
                self.booked.push((id, item_id, status, case_id, case_status, at, panel, on, state));
            }
        }
        Ok(())
    }

    fn has_cover(&self, today: NaiveDate) -> bool {
        self.people.iter().any(|it| it.3 >= Some(today))
    }

    /// Derives the claims of one person, or of everyone. A member gets no claim on a child for whom they stood down.
    async fn claims(
        self,
        conn: &mut Conn,
        council: &CouncilCode,
        today: NaiveDate,
        person: Option<&str>,
    ) -> Result<Vec<Claim>, StoreError> {
        let is_wanted = |it: &str| person.is_none_or(|own| own == it);
        let mut claims = self.seats(today);
        if claims.iter().any(|it| is_wanted(&it.person)) {
            let lost = stood_down(conn, council, person).await?;
            claims.retain(|it| !lost.iter().any(|one| one.is_of(&it.person, it.case_id)));
        }
        claims.extend(of_posts(conn, council, &self.naming, today, is_wanted).await?);
        for (reference, kind, left_on, _) in &self.people {
            let is_own = |it: &Claim| Some(&it.person) == reference.as_ref();
            // A post on a case gives access only to staff. The exceptions are members of a sitting and the social worker, who
            // may be independent or from an agency.
            let needs_staff = |it: &Claim| it.sitting_id.is_none() && it.post != SOCIAL_WORKER;
            claims.retain(|it| !(is_own(it) && needs_staff(it)) || kind == STAFF);
            claims.iter_mut().filter(|it| is_own(it)).for_each(|it| it.end_by(*left_on));
        }
        Ok(claims)
    }

    /// The claims from membership of a sitting.
    ///
    /// Members are taken from the panel's appointments until the attendance list names the person, or the sitting is held and its
    /// list has a member. A list cannot extend a term that has ended. A claim covers only open cases whose booking is not
    /// withdrawn, and only the items that the person attends for.
    fn seats(&self, today: NaiveDate) -> Vec<Claim> {
        let lists = self.attending.iter().into_group_map_by(|it| it.sitting_id);
        let items =
            self.booked.iter().filter_map(|it| Some(((it.5, it.1?), it.0))).into_group_map();
        let mut claims = Vec::new();
        for (id, item_id, status, case_id, case_status, sitting_id, panel, held_on, state) in
            &self.booked
        {
            if status == BookingStatus::Withdrawn.as_str()
                || case_status == CaseStatus::Closed.as_str()
            {
                continue;
            }
            let seat = |person: &String, post: &str| Claim {
                person: person.clone(),
                case_id: *case_id,
                post: post.to_owned(),
                sitting_id: Some(*sitting_id),
                is_for_other_child: false,
                is_cover: false,
                from: None,
                to: held_on.checked_add_days(SEAT_LASTS),
            };
            let list = lists.get(sitting_id).map(Vec::as_slice).unwrap_or_default();
            let item = item_id.and_then(|item| items.get(&(*sitting_id, item)));
            let item = item.map_or(std::slice::from_ref(id), Vec::as_slice);
            let hears = |entry: &Attendance| entry.booking_id.is_none_or(|it| item.contains(&it));
            for entry in list.iter().filter(|it| it.person_ref.is_some() && hears(it)) {
                if has_lapsed(entry, panel.as_str(), *held_on, &self.terms) {
                    continue;
                }
                let is_for_other_child = entry.booking_id.is_some_and(|it| it != *id);
                claims.extend(
                    entry
                        .person_ref
                        .as_ref()
                        .map(|it| Claim { is_for_other_child, ..seat(it, entry.role.as_str()) }),
                );
            }
            // The list may be incomplete: a substitute or a guest can be entered in advance, and a decision can be recorded
            // without attendance.
            let has_no_member = list.iter().all(|it| it.capacity != Capacity::Member);
            let has_no_final_list = state == SittingStatus::Scheduled.as_str()
                || (state == SittingStatus::Held.as_str() && has_no_member);
            if !has_no_final_list {
                continue;
            }
            for term in &self.terms {
                if term.panel == *panel
                    && term.includes(today)
                    && term.includes(*held_on)
                    && list.iter().all(|it| it.person_ref != term.person)
                    && let Some(person) = &term.person
                {
                    let mut claim = Claim { from: Some(term.from), ..seat(person, &term.post) };
                    claim.end_by(term.to);
                    claims.push(claim);
                }
            }
        }
        claims
    }
}
