//! Works out a child's stage on the permanence tracker, such as "waiting for court" or "matched", and the day on which that stage
//! began.

use chrono::{Months, NaiveDate};
use serde::{Deserialize, Serialize};

use super::course::{Course, MATCH_APPROVED_ON, SETTLING};
use super::{AssessmentPart, Basis, PresentCircumstances, Reason, long_date};
use crate::care::{ADULT_AGE, Timeline};
use crate::contract::fact;
use crate::{Certainty, Code, Facts};

/// The age from which a plan can be to live independently.
pub(super) const INDEPENDENT_FROM: u32 = 16;
/// A child who moved into residential care below this age still needs a family, whatever the plan.
const RESIDENTIAL_FROM: u32 = 11;
/// The time in the planned residential care after which a child counts as settled.
const SETTLING_IN_RESIDENTIAL: Months = Months::new(12);

/// The legal statuses that last until a court decides.
pub(super) const BEFORE_COURT: [&str; 6] = [
    "interim_care_order",
    "emergency_protection_order",
    "police_protection",
    "child_assessment_order",
    "remand",
    "police_detention",
];
const INDEPENDENCE: [&str; 6] = [
    "staying_put",
    "supported_independent_living",
    "supported_lodgings",
    "supported_tenancy",
    "leaving_care_group_living",
    "post_fostering_lodgings",
];
const OWN_HOMES: [&str; 3] =
    ["supported_accommodation", "supported_lodgings", "independent_living"];
pub(super) const RESIDENTIAL: [&str; 3] =
    ["residential", "residential_school", "care_establishment"];

/// How far a child in care is on the way to a permanent home.
///
/// - `no_plan`: the child has no plan for permanence.
/// - `plan_not_known`: the records do not show what the plan is.
/// - `waiting_for_court`: proceedings are running, or adoption has no authority yet.
/// - `looking_for_family`: the child does not live where the plan says.
/// - `matched`: the permanent home is chosen, and the child has not yet settled there.
/// - `waiting_for_order`: the child lives with adopters or future guardians.
/// - `going_home`: the plan is to go home, or the child lives with a parent.
/// - `preparing_for_independence`: the young person is 16 or older, and is to live independently.
/// - `settled`: the child has settled with long-term foster carers, or in the planned residential care.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum Stage {
    /// The child has no plan for permanence.
    NoPlan,
    /// The records do not show what the plan is.
    PlanNotKnown,
    /// Proceedings are running, or adoption is planned and has no authority yet.
    WaitingForCourt,
    /// The child does not live where the plan says.
    LookingForFamily,
    /// The permanent home is chosen, and the child has not yet moved in or settled there.
    Matched,
    /// The child lives with adopters or future guardians.
    WaitingForOrder,
    /// The plan is to go home, or the child lives with a parent.
    GoingHome,
    /// The young person is 16 or older, and is to live independently.
    PreparingForIndependence,
    /// The child has lived for six months with long-term foster carers, or for a year in the residential care that is planned.
    Settled,
}

/// A child's row of the tracker. `None` means that the records do not show it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Progress {
    /// The stage.
    pub stage: Stage,
    /// The first day of the stage on record.
    pub since: Option<NaiveDate>,
    /// Whether it may have begun later, because it counts from a plan that is older than the first file that has it.
    pub may_be_later: bool,
    /// The first day of this time in care.
    pub in_care_since: Option<NaiveDate>,
    /// Whether there is a plan for permanence.
    pub has_plan: Option<bool>,
    /// The option of that plan.
    pub option: Option<Code>,
    /// The latest statutory review.
    pub last_review_on: Option<NaiveDate>,
    /// Whether the plan is special guardianship or child arrangements. Annex A does not say which.
    pub plans_order_for_carers: bool,
    /// Whether the stage is [`Stage::Matched`] only because the child is new in the home.
    pub is_settling: bool,
    /// The end of the last placement that was meant to last.
    pub home_lost_on: Option<NaiveDate>,
    /// The day on which the child lost a permanent home, if no review has followed yet.
    pub unreviewed_loss_on: Option<NaiveDate>,
    /// Whether the plan is adoption, or a placement order implies it.
    pub is_for_adoption: bool,
    /// The child's present circumstances, for comparison with another day.
    pub present: PresentCircumstances,
    /// The day since which the child has a permanent home.
    pub(super) home_since: Option<NaiveDate>,
}

impl Stage {
    /// All stages, from the first to the last.
    pub const ALL: &'static [Self] = &[
        Self::NoPlan,
        Self::PlanNotKnown,
        Self::WaitingForCourt,
        Self::LookingForFamily,
        Self::Matched,
        Self::WaitingForOrder,
        Self::GoingHome,
        Self::PreparingForIndependence,
        Self::Settled,
    ];

    /// Its name for readers.
    pub const fn label(self) -> &'static str {
        match self {
            Self::NoPlan => "No plan",
            Self::PlanNotKnown => "Plan not known",
            Self::WaitingForCourt => "Waiting for the court",
            Self::LookingForFamily => "Looking for a family",
            Self::Matched => "Matched",
            Self::WaitingForOrder => "Placed, waiting for the order",
            Self::GoingHome => "Going home",
            Self::PreparingForIndependence => "Preparing for independence",
            Self::Settled => "Settled",
        }
    }

    pub(super) fn code(self) -> Option<Code> {
        serde_json::from_value(serde_json::to_value(self).ok()?).ok()
    }

    /// What usually comes next, and the role that sees to it.
    const fn next_step(self) -> (&'static str, &'static str) {
        const WORKER: &str = "social_worker";
        match self {
            Self::NoPlan => ("Agree the plan for permanence.", WORKER),
            Self::PlanNotKnown => ("Find out the plan for permanence.", WORKER),
            Self::WaitingForCourt => ("Keep to the timetable for the court.", "team_manager"),
            Self::LookingForFamily => ("Find and match a permanent home.", WORKER),
            Self::Matched => ("Begin the permanent placement.", WORKER),
            Self::WaitingForOrder => ("Agree when the carers apply for the order.", WORKER),
            Self::GoingHome => ("Agree the steps and the day for the end of care.", WORKER),
            Self::PreparingForIndependence => ("Keep the pathway plan up to date.", WORKER),
            Self::Settled => ("Confirm the plan at each review.", "independent_reviewing_officer"),
        }
    }
}

impl Progress {
    /// `None` unless the child is in care and under 18.
    pub fn of(facts: &Facts, timeline: &Timeline, as_of: NaiveDate) -> Option<Self> {
        let course = Course { facts, timeline, as_of };
        if !course.is_in_care() || course.age() >= Some(ADULT_AGE) {
            return None;
        }
        let ((stage, since), in_care_since) = (stage(&course), course.in_care_since());
        let is_for_adoption = course.is_for_adoption();
        let adoption = Code::new("adoption").ok().filter(|_| is_for_adoption);
        Some(Self {
            stage,
            since: since.max(in_care_since),
            may_be_later: (course.undated_plan_behind(stage))
                .is_some_and(|plan| since.max(in_care_since) < Some(plan.started_on))
                && course.planned_on().is_none(),
            in_care_since,
            has_plan: if is_for_adoption { Some(true) } else { course.has_plan() },
            option: course.option().and_then(|it| Code::new(it).ok()).or(adoption),
            last_review_on: timeline.in_care().and_then(|time| time.reviews.last().copied()),
            plans_order_for_carers: course.plans_order_for_carers() == Some(true),
            is_settling: stage == Stage::Matched
                && !is_for_adoption
                && (course.is_long_term() || !course.is_fostered()),
            home_lost_on: course.home_lost_on(),
            unreviewed_loss_on: course.unreviewed_loss_on(),
            is_for_adoption,
            present: PresentCircumstances::of(&course),
            home_since: home_since(stage, &course),
        })
    }

    /// The first day of the stage, if the records show it.
    pub fn known_since(&self) -> Option<NaiveDate> {
        self.since.filter(|_| !self.may_be_later)
    }

    /// Whether the plan is long-term fostering, or the records do not say what it is.
    pub fn may_plan_fostering(&self) -> bool {
        !self.plans_order_for_carers
            && self.option.as_ref().is_none_or(|it| it == "permanent_fostering")
    }

    /// What usually comes next, and the role that sees to it.
    pub(super) const fn next_step(&self) -> (&'static str, &'static str) {
        match self.is_settling {
            true => (
                "Check at the next review that this home will last.",
                "independent_reviewing_officer",
            ),
            false if self.is_for_adoption && matches!(self.stage, Stage::Matched) => {
                ("Place the child with the adopters.", "social_worker")
            }
            false => self.stage.next_step(),
        }
    }

    /// The stage as the reason for the child's row.
    pub fn reason(&self) -> Option<Reason> {
        let (step, role) = self.next_step();
        let bound = if self.may_be_later { " at the earliest" } else { "" };
        let since = self.since.map(|day| format!(" since {}{bound}", long_date(day)));
        Some(Reason {
            part: AssessmentPart::Stage,
            matter: Code::new("stage").ok()?,
            code: self.stage.code()?,
            basis: Basis::Records,
            message: format!("{}{}.", self.stage.label(), since.unwrap_or_default()),
            clauses: Vec::new(),
            due_on: None,
            certainty: Certainty::Certain,
            known_to: None,
            next_step: Some(step.to_owned()),
            rule: None,
            since: self.since,
            owner: Code::new(role).ok(),
            missing: Vec::new(),
            accepted_until: None,
        })
    }
}

/// The day since which the child has had a permanent home. No home is permanent while a court has yet to decide, or adopters are
/// sought.
fn home_since(stage: Stage, child: &Course<'_>) -> Option<NaiveDate> {
    let since = match stage {
        Stage::WaitingForOrder if child.lives_in(&["adoptive_placement"]) => {
            child.facts.date(fact::PLACED_FOR_ADOPTION_ON)
        }
        Stage::GoingHome if child.lives_in(&["with_parents"]) => child.proceedings_ended_on(),
        Stage::Settled => child.long_term_since().filter(|_| child.is_long_term()),
        Stage::Matched | Stage::WaitingForOrder | Stage::GoingHome
            if child.is_long_term() && !child.is_for_adoption() =>
        {
            child.long_term_since()
        }
        _ => return None,
    };
    since.max(child.placed_on()).or(Some(child.as_of))
}

/// The child's stage and its first day. Where the child lives and what a court has ordered take precedence over the plan.
fn stage(child: &Course<'_>) -> (Stage, Option<NaiveDate>) {
    let (facts, placed_on) = (child.facts, child.placed_on());
    if child.lives_in(&["adoptive_placement"]) {
        return (
            Stage::WaitingForOrder,
            child.facts.date(fact::PLACED_FOR_ADOPTION_ON).or(placed_on),
        );
    }
    if child.has_status(&BEFORE_COURT) {
        return (Stage::WaitingForCourt, child.status_since());
    }
    if child.lives_in(&["with_parents"]) {
        return (Stage::GoingHome, placed_on);
    }
    if child.is_for_adoption() {
        return stage_of_adoption(child);
    }
    let (is_fostered, is_long_term) = (child.is_fostered(), child.is_long_term());
    let is_with_relatives = child.lives_in(&["connected_person"]);
    let plans_order = child.plans_order_for_carers();
    let settled_after = |time| if child.has_stayed(time) { Stage::Settled } else { Stage::Matched };
    let is_in_planned_residential = child.plans(&["residential"])
        && child.lives_in(&RESIDENTIAL)
        && !child.is_in_secure_unit_or_hospital()
        && child.age_on(placed_on.unwrap_or(child.as_of)) >= Some(RESIDENTIAL_FROM);
    let is_old_enough = child.age() >= Some(INDEPENDENT_FROM);
    let matched_on = facts.date(MATCH_APPROVED_ON).filter(|_| is_fostered);
    let has_option = child.option().is_some();
    let in_place_since = placed_on.max(child.planned_on());
    let waiting_since =
        child.planned_on().max(child.proceedings_ended_on()).max(child.home_lost_on());
    match child.has_plan() {
        _ if child.plans(&["return_home"]) => (Stage::GoingHome, waiting_since),
        _ if plans_order == Some(true) && (is_with_relatives || is_long_term) => {
            (Stage::WaitingForOrder, in_place_since)
        }
        _ if is_long_term => (settled_after(SETTLING), child.long_term_since().max(placed_on)),
        _ if matched_on.is_some() => (Stage::Matched, matched_on),
        Some(false) => (Stage::NoPlan, child.planned_on()),
        _ if is_old_enough && (child.plans(&INDEPENDENCE) || child.lives_in(&OWN_HOMES)) => {
            (Stage::PreparingForIndependence, in_place_since)
        }
        _ if is_in_planned_residential => (settled_after(SETTLING_IN_RESIDENTIAL), in_place_since),
        Some(true) if is_with_relatives && plans_order.is_none() => {
            (Stage::WaitingForOrder, in_place_since)
        }
        Some(true) if has_option || is_fostered || plans_order == Some(true) => {
            (Stage::LookingForFamily, waiting_since)
        }
        _ => (Stage::PlanNotKnown, waiting_since),
    }
}

fn stage_of_adoption(child: &Course<'_>) -> (Stage, Option<NaiveDate>) {
    let consent_on = child.facts.date("adoption_consent_on");
    match child.facts.date(fact::MATCHED_ON) {
        Some(matched_on) => (Stage::Matched, Some(matched_on)),
        None if child.has_placement_order() => {
            (Stage::LookingForFamily, child.status_since().max(child.home_lost_on()))
        }
        None if consent_on.is_some() => {
            (Stage::LookingForFamily, consent_on.max(child.home_lost_on()))
        }
        None => (Stage::WaitingForCourt, child.planned_on().max(child.status_since())),
    }
}
