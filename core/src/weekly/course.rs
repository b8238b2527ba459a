//! Reads the course of a child's present time in care from their facts and timeline: the carers, the plan, the legal status, and
//! since when. The stages of the tracker and the warnings of drift are built on these answers.

use chrono::{Months, NaiveDate};

use super::progress::BEFORE_COURT;
use super::{Stage, timescale};
use crate::care::{
    Home, Involvement, LegalStatus, Placement, Plan, PlanEntry, PlanSource, Timeline,
    is_adoption_option,
};
use crate::contract::fact;
use crate::statute::proceedings;
use crate::{Code, Facts};

pub(super) const LEGAL_STATUS: &str = "legal_status";
pub(super) const MATCH_APPROVED_ON: &str = "match_approved_on";
/// The time with a family after which a child counts as settled.
pub(super) const SETTLING: Months = Months::new(6);
/// The time in which moves are counted.
const RECENT: Months = Months::new(12);
/// The options that end with an order for the child's carers, and those orders.
const CARERS_OPTIONS: [&str; 3] =
    ["special_guardianship", "child_arrangements", "care_order_with_move_to_sgo_or_cao"];
const CARERS_ORDERS: [&str; 2] = ["special_guardianship_order", "child_arrangements_order"];

/// A child's present time in care. Facts take precedence over the timeline, because a user can correct them.
#[derive(Clone, Copy)]
pub(super) struct Course<'a> {
    pub(super) facts: &'a Facts,
    pub(super) timeline: &'a Timeline,
    pub(super) as_of: NaiveDate,
}

impl Course<'_> {
    pub(super) fn is_in_care(&self) -> bool {
        match Involvement::of(self.facts, self.as_of) {
            Involvement::Unknown => self.timeline.in_care().is_some(),
            known => known == Involvement::InCare,
        }
    }

    pub(super) fn age(&self) -> Option<u32> {
        self.age_on(self.as_of)
    }

    pub(super) fn age_on(&self, day: NaiveDate) -> Option<u32> {
        day.years_since(self.facts.date(fact::DATE_OF_BIRTH)?)
    }

    /// The day of the move to the present carer.
    pub(super) fn placed_on(&self) -> Option<NaiveDate> {
        self.facts.date(fact::PLACEMENT_STARTED_ON).or(self.usual_home().map(|it| it.started_on))
    }

    /// The child's placement according to an earlier Annex A list, if the latest list shows only a temporary stay.
    fn usual_home(&self) -> Option<&Home> {
        let home = self.timeline.in_care()?.placements.last()?;
        let is_untold = [fact::PLACEMENT_TYPE, fact::PLACEMENT_STARTED_ON]
            .iter()
            .all(|name| self.facts.get(name).is_none());
        (is_untold && home.code.is_none()).then_some(home)
    }

    /// Whether the child has been with the present carer for this long. Without the day of the move, the time in care counts.
    pub(super) fn has_stayed(&self, time: Months) -> bool {
        let since = self.placed_on().or(self.in_care_since());
        since.and_then(|on| on.checked_add_months(time)).is_some_and(|day| day <= self.as_of)
    }

    /// Whether the child is in a secure unit or a hospital. Neither counts as a home, however long the stay.
    pub(super) fn is_in_secure_unit_or_hospital(&self) -> bool {
        let home = self.timeline.in_care().and_then(|time| time.placements.last());
        matches!(
            home.and_then(|it| it.code),
            Some(Placement::SecureHome | Placement::HealthEstablishment)
        )
    }

    pub(super) fn is_fostered(&self) -> bool {
        self.lives_in(&["foster_placement", "connected_person"])
    }

    /// Whether the child is in long-term foster care. A panel's refusal of the match overrides the code of the placement.
    pub(super) fn is_long_term(&self) -> bool {
        let is_coded = self.facts.boolean(fact::MATCHED) == Some(true)
            || self.usual_home().is_some_and(|it| it.is_long_term);
        self.is_fostered() && is_coded && !self.is_refused()
    }

    /// Whether a panel has refused the match with the present carers.
    pub(super) fn is_refused(&self) -> bool {
        self.facts.date(fact::MATCH_REFUSED_ON).is_some()
    }

    /// Whether the plan is special guardianship or child arrangements; `None` if the records leave that open.
    pub(super) fn plans_order_for_carers(&self) -> Option<bool> {
        let mut orders = self.facts.list(fact::LEGAL_ORDERS).iter().filter_map(|it| it.as_code());
        match self.option() {
            _ if orders.any(|it| CARERS_ORDERS.contains(&it.as_str())) => Some(true),
            // A plan with relatives does not say whether they will be foster carers or guardians.
            Some(_) if self.plans(&["family_and_friends"]) => None,
            Some(_) => Some(self.plans(&CARERS_OPTIONS)),
            None if self.has_plan() == Some(true) => self.facts.boolean("plan_is_order_for_carers"),
            None => None,
        }
    }

    pub(super) fn has_status(&self, statuses: &[&str]) -> bool {
        self.is_among(LEGAL_STATUS, statuses)
    }

    pub(super) fn lives_in(&self, placements: &[&str]) -> bool {
        let usual = self.usual_home().and_then(|it| it.group?.fact());
        self.is_among(fact::PLACEMENT_TYPE, placements)
            || usual.is_some_and(|it| placements.contains(&it))
    }

    pub(super) fn plans(&self, options: &[&str]) -> bool {
        self.option().is_some_and(|it| options.contains(&it))
    }

    /// The option of the plan. An Annex A list that names another option overrides a decision for adoption, even one that was not
    /// reversed.
    pub(super) fn option(&self) -> Option<&str> {
        match self.is_plan_contested() {
            true => self.timeline.plan()?.option().filter(|it| !is_adoption_option(it)),
            false => self.facts.code(fact::OPTION).map(Code::as_str),
        }
    }

    /// Whether a placement order and its decision say adoption, but the latest record of the plan does not.
    pub(super) fn is_plan_contested(&self) -> bool {
        let listed = self.timeline.plan().and_then(Plan::option);
        self.has_placement_order()
            && self.facts.code(fact::OPTION).is_some_and(|it| is_adoption_option(it.as_str()))
            && self.facts.date(fact::MATCHED_ON).is_none()
            && !self.lives_in(&["adoptive_placement"])
            && (listed.is_some_and(|it| !is_adoption_option(it))
                || self.facts.boolean("plan_is_order_for_carers") == Some(true))
    }

    fn is_among(&self, name: &str, codes: &[&str]) -> bool {
        self.facts.code(name).is_some_and(|code| codes.contains(&code.as_str()))
    }

    pub(super) fn has_placement_order(&self) -> bool {
        self.has_status(&["placement_order", "freeing_order"])
    }

    pub(super) fn has_plan(&self) -> Option<bool> {
        let option = self.facts.code(fact::OPTION).map(|_| true);
        // If a rulebook gives that fact its own meaning, only the day of the plan is available.
        let dated = self.facts.date(fact::PERMANENCE_PLAN_ON).map(|_| true);
        option.or(self.facts.boolean(fact::HAS_PERMANENCE_PLAN)).or(dated)
    }

    /// Whether the plan is adoption. A placement order implies it, until a record names another plan or ends it.
    pub(super) fn is_for_adoption(&self) -> bool {
        if self.facts.code(fact::OPTION).is_some() {
            return self.option().is_some_and(is_adoption_option);
        }
        let has_ended = self.facts.boolean("shobpa_decision") == Some(false)
            || self.timeline.plans().iter().any(|plan| plan.ended_on.is_some());
        self.lives_in(&["adoptive_placement"]) || (self.has_placement_order() && !has_ended)
    }

    pub(super) fn in_care_since(&self) -> Option<NaiveDate> {
        let on_record = self.timeline.in_care().map(|time| time.started_on);
        self.facts.date(fact::BECAME_LOOKED_AFTER_ON).or(on_record)
    }

    /// Whether the child is known only from Annex A lists. These have no earlier placements, so the wait may be shorter than it
    /// seems.
    pub(super) fn is_only_listed(&self) -> bool {
        self.timeline.in_care().is_none_or(|time| time.episodes.is_empty())
    }

    /// Whether a stage may have begun after the day that the records give it, because they lack a move or the day of the plan.
    pub(super) fn may_be_later(&self, stage: Stage) -> bool {
        self.is_only_listed() || self.undated_plan_behind(stage).is_some()
    }

    /// The plan from which a stage counts, if no record has its day.
    pub(super) fn undated_plan_behind(&self, stage: Stage) -> Option<&Plan> {
        let counts_from_plan = match stage {
            Stage::GoingHome => !self.lives_in(&["with_parents"]),
            Stage::WaitingForCourt => !self.has_status(&BEFORE_COURT),
            Stage::LookingForFamily | Stage::WaitingForOrder => !self.is_for_adoption(),
            _ => false,
        };
        self.timeline.plan().filter(|it| counts_from_plan && it.is_undated())
    }

    /// The first day of the legal status; for an interim order, of the proceedings. An Annex A list gives a date only for these
    /// two orders.
    pub(super) fn status_since(&self) -> Option<NaiveDate> {
        let ordered_on = if self.has_placement_order() {
            self.facts.date(fact::PLACEMENT_ORDER_ON)
        } else if self.has_status(&["interim_care_order"]) {
            let order = self.facts.date(fact::INTERIM_CARE_ORDER_ON);
            proceedings::issued_on(self.facts, order).into_iter().chain(order).min()
        } else {
            None
        };
        let last = self.timeline.in_care().and_then(|time| time.legal_statuses.last());
        let last = last.filter(|it| self.has_status(&[it.status.fact()]));
        ordered_on.or(last.map(|it| it.started_on)).or(self.in_care_since())
    }

    pub(super) fn proceedings_ended_on(&self) -> Option<NaiveDate> {
        let mut statuses = self.timeline.in_care()?.legal_statuses.iter();
        statuses.rfind(|it| it.status == LegalStatus::InterimCareOrder)?.ended_on
    }

    /// The day on which the plan was chosen or given up. A list shows it only if an earlier list had another plan, or none.
    pub(super) fn planned_on(&self) -> Option<NaiveDate> {
        let (last, earlier) = self.timeline.plans().split_last()?;
        if last.ended_on.is_some() || !last.entries.first().is_some_and(is_listed) {
            return last.ended_on.or(Some(last.started_on));
        }
        let after_none = last.entries.first().and_then(|it| it.none_until?.succ_opt());
        earlier.last().and_then(|it| known_end(it, Some(last))).max(after_none)
    }

    /// The day on which adoption ceased to be the plan. Later plans do not move it.
    pub(super) fn adoption_given_up_on(&self) -> Option<NaiveDate> {
        let plans = self.timeline.plans();
        match plans.iter().rposition(|it| it.option().is_some_and(is_adoption_option)) {
            Some(at) => known_end(plans.get(at)?, plans.get(at + 1)),
            None => {
                let first = plans.iter().find(|it| Some(it.started_on) >= self.status_since())?;
                (!first.entries.first().is_some_and(is_listed)).then_some(first.started_on)
            }
        }
    }

    /// The day that the plan sets for itself.
    pub(super) fn plan_due_on(&self) -> Option<NaiveDate> {
        let plan = self.timeline.plan()?.event()?;
        timescale::last_day(plan.details.get("timescale")?.as_str()?, plan.on)
    }

    /// The day since which every episode has been coded as long-term.
    pub(super) fn long_term_since(&self) -> Option<NaiveDate> {
        self.timeline.in_care()?.long_term_since()
    }

    /// The days of the last twelve months on which the child moved to another carer.
    pub(super) fn recent_moves(&self) -> impl Iterator<Item = NaiveDate> {
        let after = self.as_of.checked_sub_months(RECENT).max(self.in_care_since());
        let homes = self.timeline.in_care().into_iter().flat_map(|time| &time.placements);
        let moves = homes.skip(usize::from(!self.is_only_listed()));
        moves.map(|home| home.started_on).filter(move |day| Some(*day) > after)
    }

    /// Whether no episode has the present placement, so that moves before it may be missing.
    pub(super) fn is_home_only_listed(&self) -> bool {
        let home = self.timeline.in_care().and_then(|time| time.placements.last());
        home.is_none_or(|it| it.code.is_none())
    }

    /// The number of moves according to Annex A list 8. Episodes are more exact, because they show temporary stays.
    pub(super) fn listed_moves(&self) -> Option<i64> {
        let placements = self.facts.integer("placements_in_twelve_months");
        placements.filter(|_| self.is_home_only_listed()).map(|count| count.saturating_sub(1))
    }

    /// Whether something that the records show from this day may have begun before the records do.
    pub(super) fn may_be_earlier(&self, day: NaiveDate) -> bool {
        self.timeline.in_care().is_some_and(|time| {
            let first = time.episodes.first().map_or(time.started_on, |it| it.started_on);
            day == first && (time.may_be_earlier || time.started_on < first)
        })
    }
}

fn is_listed(entry: &PlanEntry) -> bool {
    entry.source == PlanSource::Undated
}

/// The day on which a plan ended, unless that is only the date of the first Annex A list that shows the next plan.
fn known_end(plan: &Plan, next: Option<&Plan>) -> Option<NaiveDate> {
    let listed = next.filter(|it| it.entries.first().is_some_and(is_listed));
    let was_listed = plan.entries.last().is_some_and(is_listed);
    plan.ended_on.filter(|on| was_listed || listed.is_none_or(|next| *on < next.started_on))
}
