//! Warns about details of a case that are unusual but may be right: an unknown team or worker, a doubtful date of
//! birth, or a child who seems to have a case already.

use chrono::{Months, NaiveDate};
use itertools::Itertools as _;
use permanence_core::care::ADULT_AGE;
use permanence_core::identifier::{self, is_same_reference};
use permanence_service::{Caller, CouncilContext, ServiceError, case_people};
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};

use crate::facts::child::child_of;
use crate::record::{Case, CaseFilter, folded};
use crate::service::{CaseChanges, NewCase, People, get};
use crate::store::{CasePage, CaseSort, Details, case_list_for_search};
use crate::store_users::{has_staff, has_worked, staff_get, teams_without};
use crate::users::PERSON_UNKNOWN;
use crate::views_warnings::RecordWarning;

/// A council may plan for a child for this long before the birth.
pub const PREGNANCY: Months = Months::new(10);

/// The longest list of teams in a warning.
const MAX_TEAMS_TEXT: usize = 400;

/// The most children with one birthday whose names are compared.
const MAX_SAME_BIRTHDAY: i64 = 100;

/// A warning about a day before the child's birth.
pub fn before_birth(case: &Case, day: Option<NaiveDate>) -> Option<RecordWarning> {
    let message = "This day is before the child's birth.";
    (day.is_some() && day < case.date_of_birth)
        .then(|| RecordWarning::new("before_birth", message, "Check the year and the child."))
}

/// A warning about a team that no person and no open case has. The council's first team gets none.
pub async fn new_team(
    conn: &mut Conn,
    caller: &Caller,
    team: &str,
) -> Result<Option<RecordWarning>, StoreError> {
    let team = identifier::id(team);
    if caller.scope.teams.iter().any(|it| it == team) {
        return Ok(None);
    }
    let others = teams_without(conn, &caller.council, &caller.scope.hidden, team).await?;
    Ok(others.filter(|it| !it.is_empty()).map(|others| {
        let next_step = match others.iter().join(", ") {
            list if list.len() <= MAX_TEAMS_TEXT => {
                format!("Check its name. The teams are: {list}.")
            }
            _ => "Check its name.".to_owned(),
        };
        let message = "No member of staff and no other child is in this team.";
        RecordWarning::new("team_unknown", message, next_step)
    }))
}

pub(crate) fn refuse_far_birth(
    born: Option<NaiveDate>,
    today: NaiveDate,
) -> Result<(), ServiceError> {
    let message = "This is too far ahead even for an unborn child. Check the year.";
    match born > today.checked_add_months(PREGNANCY) {
        true => Err(ServiceError::invalid("/dateOfBirth", "in_the_future", message)),
        false => Ok(()),
    }
}

pub(crate) async fn of_new_case(
    context: &CouncilContext,
    new: &NewCase,
    people: &People,
) -> Result<Vec<RecordWarning>, ServiceError> {
    let today = context.services.today();
    refuse_far_birth(new.date_of_birth, today)?;
    let staff = named(new.social_worker.as_ref(), people).collect();
    let mut warnings = of_allocation(context, new.team.as_ref(), staff).await?;
    warnings.extend(unborn(new.date_of_birth, today));
    warnings.extend(second_case(context, new).await?);
    Ok(warnings)
}

/// The warnings about a change to a case. Only changed values are checked, so that an unusual stored value never
/// blocks a correction.
pub(crate) async fn of_change(
    context: &CouncilContext,
    id: CaseId,
    changes: &CaseChanges,
    people: &People,
) -> Result<Vec<RecordWarning>, ServiceError> {
    let (team, born) = (changes.team.clone().flatten(), changes.date_of_birth.flatten());
    let worker = changes.social_worker.clone().flatten();
    let mut staff: Vec<&str> = named(worker.as_ref(), people).collect();
    if team.is_none() && born.is_none() && staff.is_empty() {
        return Ok(Vec::new());
    }
    let (case, today) =
        (get(&context.services, &context.caller, id).await?, context.services.today());
    let before = case_people::of(&case);
    staff.retain(|id| before.iter().all(|it| it.person.as_deref() != Some(*id)));
    let team = team.as_ref().filter(|it| Some(*it) != case.team.as_ref());
    let mut warnings = of_allocation(context, team, staff).await?;
    if let Some(born) = born.filter(|it| Some(*it) != case.date_of_birth) {
        refuse_far_birth(Some(born), today)?;
        // The date of birth can be corrected even if the other records cannot be read.
        let against = against_care(context, id, born).await.ok().flatten();
        warnings.extend(against.or_else(|| unborn(Some(born), today)));
    }
    Ok(warnings)
}

fn named<'a>(worker: Option<&'a String>, people: &'a People) -> impl Iterator<Item = &'a str> {
    let others = people.iter().flatten().filter_map(|it| it.staff());
    worker.into_iter().chain(others).map(|it| identifier::id(it)).unique()
}

async fn of_allocation(
    context: &CouncilContext,
    team: Option<&String>,
    staff: Vec<&str>,
) -> Result<Vec<RecordWarning>, ServiceError> {
    if team.is_none() && staff.is_empty() {
        return Ok(Vec::new());
    }
    let read = async |conn: &mut Conn| {
        let mut warnings = Vec::new();
        if let Some(team) = team {
            warnings.extend(new_team(conn, &context.caller, team).await?);
        }
        for id in staff {
            warnings.extend(of_person(conn, &context.caller, id, context.services.today()).await?);
        }
        Ok::<_, ServiceError>(warnings)
    };
    context.services.store.read(read).await
}

/// A warning about a named person who has left or is unknown. If the council records no staff, an unknown user id gets
/// no warning.
async fn of_person(
    conn: &mut Conn,
    Caller { council, actor, .. }: &Caller,
    id: &str,
    today: NaiveDate,
) -> Result<Option<RecordWarning>, StoreError> {
    if id == actor.id {
        return Ok(None);
    }
    if let Some(staff) = staff_get(conn, council, id).await? {
        let message = "A person whom you have named has left, and will not see the child.";
        let warning = RecordWarning::new("has_left", message, "Choose someone else.");
        return Ok(staff.left_on.is_some_and(|last| last < today).then_some(warning));
    }
    let is_new = has_staff(conn, council).await? && !has_worked(conn, council, id).await?;
    let message = "A person whom you have named is not among the staff, and may not see the child.";
    let next_step = "Check their user id, or add the person to the staff.";
    Ok(is_new.then(|| RecordWarning::new(PERSON_UNKNOWN, message, next_step)))
}

fn unborn(born: Option<NaiveDate>, today: NaiveDate) -> Option<RecordWarning> {
    let (message, next_step) = (
        "The date of birth is in the future.",
        "Check the year, unless the child is not born yet.",
    );
    (born > Some(today)).then(|| RecordWarning::new("in_the_future", message, next_step))
}

async fn against_care(
    context: &CouncilContext,
    id: CaseId,
    born: NaiveDate,
) -> Result<Option<RecordWarning>, ServiceError> {
    let today = context.services.today();
    let timeline =
        child_of(context, id).await?.timeline(context.policy(today)?.dictionary(), today)?;
    let Some(care) = timeline.in_care() else { return Ok(None) };
    let message = if care.started_on < born {
        "By this date of birth the child came into care before they were born."
    } else if today.years_since(born) >= Some(ADULT_AGE) {
        "By this date of birth the child is an adult, so their time limits end."
    } else {
        return Ok(None);
    };
    Ok(Some(RecordWarning::new("day_unusual", message, "Check the year.")))
}

/// A warning if another case that the caller can see has the same names and date of birth.
async fn second_case(
    context: &CouncilContext,
    new: &NewCase,
) -> Result<Option<RecordWarning>, ServiceError> {
    if new.date_of_birth.is_none() || new.given_name.is_none() || new.family_name.is_none() {
        return Ok(None);
    }
    let filter = CaseFilter { date_of_birth: new.date_of_birth, ..CaseFilter::default() };
    let page = CasePage {
        sort: CaseSort::Created,
        descending: false,
        after: None,
        limit: MAX_SAME_BIRTHDAY,
    };
    let scope = &context.caller.scope;
    let found = context.read(async |conn, council| {
        case_list_for_search(conn, council, scope, &filter, &[], page, Details::Shown).await
    });
    let is_same = |other: &Case| {
        folded(other.given_name.as_deref()) == folded(new.given_name.as_deref())
            && folded(other.family_name.as_deref()) == folded(new.family_name.as_deref())
            && !is_same_reference(&other.reference, &new.reference)
    };
    let (message, next_step) = (
        "Another case has this name and date of birth.",
        "If it is the same child, keep only one case.",
    );
    Ok(found
        .await?
        .iter()
        .any(is_same)
        .then(|| RecordWarning::new("entered_twice", message, next_step)))
}
