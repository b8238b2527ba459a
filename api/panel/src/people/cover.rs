//! Arranging cover for leave: a colleague has a person's unrestricted cases, posts and tasks for some days.

use chrono::{Months, NaiveDate};
use permanence_api_macros::dto;
use permanence_cases::users::{PERSON_UNKNOWN, user_id};
use permanence_service::access::cover::CoverPeriod;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{ServiceError, Unit};

use super::record::Person;
use super::store::person_find_by_reference;
use super::store_users::roles_used;

const LONGEST: Months = Months::new(12);

/// A period in which a colleague covers for a person's leave.
#[dto(both)]
#[derive(PartialEq, Eq)]
pub struct LeaveCover {
    /// The user id of the colleague. A request can also give their email address or name.
    #[rule(len(1, 200))]
    #[schema(example = "sw-105")]
    pub covered_by: String,
    /// First day. Without it, the cover begins when it is arranged.
    #[schema(example = "2026-08-03")]
    pub covered_from: Option<NaiveDate>,
    /// Last day.
    #[schema(example = "2026-08-14")]
    pub covered_until: NaiveDate,
}

impl LeaveCover {
    /// The covers of a person that run today or later.
    pub(super) fn all(person: &Person, today: NaiveDate) -> Vec<Self> {
        let periods = person.cover_periods().into_iter().filter(|it| today <= it.until);
        let shown = |it: CoverPeriod| Self {
            covered_by: it.by,
            covered_from: it.from,
            covered_until: it.until,
        };
        periods.map(shown).collect()
    }
}

/// Changes to a person's cover: `None` keeps a field, and `Some(None)` clears it.
#[derive(Debug, Clone, Default)]
pub(super) struct CoverChanges {
    /// The colleague who covers now.
    pub(super) by: Option<Option<String>>,
    /// The last day of that cover.
    pub(super) until: Option<Option<NaiveDate>>,
    /// All covers that have not ended.
    pub(super) all: Option<Vec<LeaveCover>>,
}

impl CoverChanges {
    pub(super) fn is_sent(&self) -> bool {
        self.by.is_some() || self.until.is_some() || self.all.is_some()
    }

    /// Whether the request differs from the stored cover. A client may send back what it has read.
    pub(super) fn changes(&self, person: &Person, today: NaiveDate) -> bool {
        self.changes_present(person, today) || self.changed_list(person, today).is_some()
    }

    fn changes_present(&self, person: &Person, today: NaiveDate) -> bool {
        let (by, until) = person.begun_cover(today).map(|it| (it.by, it.until)).unzip();
        self.by.as_ref().is_some_and(|it| *it != by) || self.until.is_some_and(|it| it != until)
    }

    fn changed_list(&self, person: &Person, today: NaiveDate) -> Option<&[LeaveCover]> {
        self.all.as_deref().filter(|all| *all != LeaveCover::all(person, today))
    }

    pub(super) async fn apply_in_txn(
        self,
        unit: &mut Unit<'_>,
        person: &mut Person,
    ) -> Result<(), ServiceError> {
        let today = local_day(unit.now);
        let periods = match (self.changes_present(person, today), self.changed_list(person, today))
        {
            (false, None) => return Ok(()),
            (true, None) => self.with_present(unit, person).await?,
            (false, Some(sent)) => whole_list(unit, person, sent).await?,
            (true, Some(_)) => {
                let message = "Change either `covers`, or `coveredBy` and `coveredUntil`.";
                return Err(ServiceError::invalid("/covers", "not_both", message));
            }
        };
        person.set_cover_periods(periods);
        Ok(())
    }

    /// Applies `by` and `until` to the current cover, and returns it with the later covers.
    /// Clearing either field ends the current cover.
    async fn with_present(
        &self,
        unit: &mut Unit<'_>,
        person: &Person,
    ) -> Result<Vec<CoverPeriod>, ServiceError> {
        let today = local_day(unit.now);
        let mut all = person.cover_periods();
        all.retain(|it| it.from > Some(today));
        if self.by == Some(None) || (self.by.is_none() && self.until == Some(None)) {
            return Ok(all);
        }
        let (by, until) = person.begun_cover(today).map(|it| (it.by, it.until)).unzip();
        let Some(by) = self.by.clone().flatten().or(by) else {
            let message = "Name the colleague who covers.";
            return Err(ServiceError::invalid("/coveredBy", "required", message));
        };
        let Some(until) = self.until.unwrap_or(until) else {
            let message = "Cover needs a last day.";
            return Err(ServiceError::invalid("/coveredUntil", "required", message));
        };
        let new = checked(unit, person, CoverPeriod { by, from: None, until }, "").await?;
        refuse_overlap(&new, &all, "/coveredUntil")?;
        all.push(new);
        Ok(all)
    }
}

/// Checks a complete list of covers. A cover that is already stored is accepted, even if it would be refused today.
async fn whole_list(
    unit: &mut Unit<'_>,
    person: &Person,
    sent: &[LeaveCover],
) -> Result<Vec<CoverPeriod>, ServiceError> {
    let (stored, mut all) = (person.cover_periods(), Vec::new());
    for (index, one) in sent.iter().enumerate() {
        let (by, place) = (one.covered_by.clone(), format!("/covers/{index}"));
        let mut period = CoverPeriod { by, from: one.covered_from, until: one.covered_until };
        if !stored.contains(&period) {
            period = checked(unit, person, period, &place).await?;
        }
        refuse_overlap(&period, &all, &format!("{place}/coveredFrom"))?;
        all.push(period);
    }
    Ok(all)
}

fn refuse_overlap(
    new: &CoverPeriod,
    others: &[CoverPeriod],
    pointer: &str,
) -> Result<(), ServiceError> {
    let message = "Another cover has some of these days, and one colleague covers at a time. Change the days of either.";
    match others.iter().any(|it| it.overlaps(new)) {
        true => Err(ServiceError::invalid(pointer, "day_taken", message)),
        false => Ok(()),
    }
}

/// Validates a period of cover, and resolves the colleague to a user id. `place` is the period's pointer in the request.
async fn checked(
    unit: &mut Unit<'_>,
    absent: &Person,
    period: CoverPeriod,
    place: &str,
) -> Result<CoverPeriod, ServiceError> {
    let today = local_day(unit.now);
    let first_day = period.from.unwrap_or(today).max(today);
    let refused = |field: &str, code, message: &str| {
        Err(ServiceError::invalid(format!("{place}/{field}"), code, message))
    };
    if period.until < today {
        let message = "The last day must not be in the past. To stop the cover now, end it.";
        return refused("coveredUntil", "in_the_past", message);
    }
    if period.until < first_day {
        return refused("coveredUntil", "before_start", "The last day is before the first day.");
    }
    if Some(period.until) > first_day.checked_add_months(LONGEST) {
        let message = "Cover lasts for at most a year. For longer, reallocate the cases.";
        return refused("coveredUntil", "in_the_future", message);
    }
    if Some(first_day) > today.checked_add_months(LONGEST) {
        let message = "Cover can be arranged at most a year ahead. Check the year.";
        return refused("coveredFrom", "in_the_future", message);
    }
    let Some(by) = user_id(unit.tx, unit.council, &period.by, today).await? else {
        let message = "No user has this id, email address or name, or several do. Give the user id of a recorded person.";
        return refused("coveredBy", PERSON_UNKNOWN, message);
    };
    let Some(own) = &absent.reference else {
        let message = "Without a user id this person has no cases to cover.";
        return Err(ServiceError::invalid("/reference", "required", message));
    };
    if by == *own {
        return refused("coveredBy", "contradiction", "A person cannot cover for themselves.");
    }
    let colleague = person_find_by_reference(unit.tx, unit.council, &by).await?;
    if colleague.as_ref().is_some_and(|it| it.has_left(first_day)) {
        let message = "This colleague leaves before the cover begins. Choose someone else.";
        return refused("coveredBy", "has_left", message);
    }
    let used = roles_used(unit.tx, unit.council, &by).await?;
    if !used.is_empty() && !can_cover(colleague.as_ref(), &used) {
        let message = "This colleague signs in with no role that can take on children, so they would get none. Choose a social worker or a manager.";
        return refused("coveredBy", "post_not_held", message);
    }
    Ok(CoverPeriod { by, ..period })
}

/// Whether a colleague has a role that can take on children, either on their record or among those that they have `used`.
pub(super) fn can_cover(colleague: Option<&Person>, used: &[Role]) -> bool {
    let recorded = colleague.into_iter().flat_map(|it| &it.roles);
    let roles = recorded.filter_map(|it| Role::parse(it.as_str())).chain(used.iter().copied());
    roles.map(|it| reach(it, Right::CasesRead)).any(|it| it.own || it.teams || it.council)
}
