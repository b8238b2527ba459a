//! Checks a new attendance list: contradictions are errors, and unusual entries are warnings.
//! Problems that the stored list already has are ignored, so that it can still be corrected.

use itertools::Itertools as _;
use permanence_cases::views_warnings::RecordWarning;
use permanence_service::{CouncilContext, Fault};
use permanence_store::{Conn, StoreError};

use super::record::{Attendance, Capacity};
use crate::members::warnings::{LISTED_TWICE, SeatHolder, warning};
use crate::sittings::record::Sitting;

/// A sitting with its apologies, and those who attend.
#[derive(Clone, Copy)]
pub(super) struct SittingList<'a> {
    pub(super) sitting: &'a Sitting,
    pub(super) list: &'a [Attendance],
}

/// An error for the apologies of each person who also attends the whole sitting.
pub(super) fn present_and_absent(old: SittingList<'_>, new: SittingList<'_>) -> Vec<Fault> {
    let has_both = |SittingList { sitting, list }: SittingList<'_>, person: &String| {
        sitting.apologies().iter().any(|it| it.person_ref.as_ref() == Some(person))
            && list
                .iter()
                .any(|it| it.person_ref.as_ref() == Some(person) && it.booking_id.is_none())
    };
    let message = "This person is also among those present. Remove their apologies, or take them off the list.";
    let apologies = new.sitting.apologies().into_iter().enumerate();
    apologies
        .filter(|(_, one)| {
            one.person_ref.as_ref().is_some_and(|it| has_both(new, it) && !has_both(old, it))
        })
        .map(|(index, _)| Fault::new(format!("/apologies/{index}"), "not_both", message))
        .collect()
}

pub(super) async fn warnings(
    conn: &mut Conn,
    context: &CouncilContext,
    old: SittingList<'_>,
    new: SittingList<'_>,
) -> Result<Vec<RecordWarning>, StoreError> {
    let (council, day) = (&context.caller.council, new.sitting.held_on);
    let mut all = Vec::new();
    let repeated_before = repeated(old);
    for person in repeated(new).iter().unique().filter(|it| !repeated_before.contains(it)) {
        let person = SeatHolder::load(conn, council, person).await?;
        let message = format!("{} is listed twice in the same post.", person.name());
        all.push(warning(LISTED_TWICE, &message, "Remove one of the entries."));
    }
    let is_new =
        |entry: &&Attendance| old.list.iter().all(|stored| stored.person_ref != entry.person_ref);
    // Only members and substitutes are checked, because a social worker has access through the case.
    let sits =
        |entry: &&Attendance| matches!(entry.capacity, Capacity::Member | Capacity::Substitute);
    for entry in new.list.iter().filter(is_new).filter(sits).unique_by(|it| &it.person_ref) {
        let Some(reference) = &entry.person_ref else { continue };
        // An appointed member was checked when they were appointed.
        // From the day of the sitting, access to the papers does not matter.
        let needs_papers = context.services.today() < day && entry.member_id().is_none();
        let person = SeatHolder::load(conn, council, reference).await?;
        all.extend(if needs_papers { person.warning(day) } else { person.absence(day) });
    }
    Ok(all)
}

/// The people who are twice in one post among those present, or among the apologies.
fn repeated(SittingList { sitting, list }: SittingList<'_>) -> Vec<String> {
    let present =
        list.iter().filter_map(|it| Some((it.person_ref.clone()?, &it.role, it.booking_id)));
    let away = sitting.apologies().into_iter().filter_map(|it| Some((it.person_ref?, it.role)));
    present.duplicates().map(|it| it.0).chain(away.duplicates().map(|it| it.0)).collect()
}
