//! Works out a child's plans from one SSD extract after another.
//!
//! An extract may have only the active care plan, with the child's latest answers. So only a comparison with the last extract shows
//! that a plan has begun or changed, and the stored row of the table keeps what the extracts have shown.

use chrono::{Days, Months, NaiveDate};
use permanence_core::care::{FactSource, is_same_plan};
use permanence_core::contract::fact;
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::Merging;
use super::earlier::{IS_ORDER_FOR_CARERS, date_plan};
use super::missing_plans::{PLAN_DUE, PLANS, in_care_since, says_none};
use crate::delivered::Piece;
use crate::episodes::left_care_on;
use crate::list_facts::{SourceFact, SourceFacts};
use crate::plans::PlanReading;
use crate::unread::find;

/// An option that is changed back within this time was a mistake, even if a new version of the plan had it too. A row may also
/// lack its option for this long.
const CORRECTED_WITHIN: Days = Days::new(14);
/// How long after its start a new child's plan may reach the tables.
const ENTERED_WITHIN: Months = Months::new(1);

/// A time with one option.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SsdPlan {
    /// The permanence option, as a care event has it; `None` if the row could not be read.
    pub option: Option<String>,
    /// Its first day. For a plan that is not dated, the start of the earliest row that had it.
    pub started_on: NaiveDate,
    /// Whether an extract showed the plan begin, so that its first day is known.
    pub is_dated: bool,
    /// The day of the first extract that had it.
    pub seen_on: NaiveDate,
    /// The start of the last row that had it.
    row_started_on: NaiveDate,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct History {
    plans: Vec<SsdPlan>,
    /// The start of the child's last row, even if that named no plan.
    row_started_on: Option<NaiveDate>,
    /// The last plan that was taken for a mistake, and the day on which it was.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    taken_back: Option<(SsdPlan, NaiveDate)>,
}

impl SsdPlan {
    /// The name of the entry in which a stored row keeps its plans.
    pub const ENTRY: &str = "plan_history";

    /// The plans of a stored row in order, if the last of them is the child's present plan.
    #[must_use]
    pub fn all_of(row: &[SourceFact]) -> Vec<Self> {
        let history = History::stored_in(row).filter(|_| present_plan(row).is_some());
        history.map(|it| it.plans).unwrap_or_default()
    }

    fn undated(option: Option<String>, row_started_on: NaiveDate, seen_on: NaiveDate) -> Self {
        Self { option, started_on: row_started_on, is_dated: false, seen_on, row_started_on }
    }

    fn is_same_as(&self, other: &Self) -> bool {
        self.option.as_deref().zip(other.option.as_deref()).is_some_and(|(a, b)| is_same_plan(a, b))
    }
}

impl History {
    fn stored_in(row: &[SourceFact]) -> Option<Self> {
        serde_json::from_value(find(row, SsdPlan::ENTRY)?.value.clone()).ok()
    }

    /// The history of a stored row, which was last true on `known_on`.
    ///
    /// A row of an earlier version has only its present plan. `changed_on` is the day of the extract that replaced its first content.
    pub(super) fn of(
        row: &[SourceFact],
        known_on: NaiveDate,
        changed_on: Option<NaiveDate>,
    ) -> Self {
        Self::stored_in(row).unwrap_or_else(|| {
            // Any row that began before that extract may have been in it.
            let last_row = known_on.pred_opt().unwrap_or(known_on);
            let (option, started_on) = present_plan(row).unzip();
            let started_on = changed_on.or(started_on).unwrap_or(last_row);
            let plan = SsdPlan {
                row_started_on: last_row,
                ..SsdPlan::undated(option, started_on, started_on)
            };
            let plans = Vec::from_iter((!says_none(row)).then_some(plan));
            Self { plans, row_started_on: Some(last_row), taken_back: None }
        })
    }

    /// Adds the plan of an extract's row. `left_on` is the day on which the child last left care.
    fn follow(&mut self, mut new: SsdPlan, left_on: Option<NaiveDate>) {
        let row_started_on = new.row_started_on;
        let is_new_row = Some(row_started_on) > self.row_started_on.replace(row_started_on);
        let changed_on = if is_new_row { row_started_on } else { new.seen_on };
        // If that plan comes back, the mistake may have been to take it back. In one row, the wrong option is not the one with which
        // the row began, nor the one that lasted longer.
        let is_back = |(plan, on): &mut (SsdPlan, NaiveDate)| {
            let was_right = plan.row_started_on == row_started_on
                && (plan.started_on == row_started_on || *on - plan.seen_on > new.seen_on - *on);
            plan.is_same_as(&new)
                && plan.row_started_on <= row_started_on
                && (was_right || is_recent(*on, new.seen_on))
        };
        match self.taken_back.take_if(is_back) {
            Some((plan, _)) => self.plans.push(plan),
            None => self.take_back_mistakes(&new, is_new_row, changed_on),
        }
        let floor = self.plans.iter().rev().nth(1).map(|it| it.started_on);
        let is_of_this_care = |plan: &&mut SsdPlan| {
            left_on.is_none_or(|left_on| !(plan.started_on..row_started_on).contains(&left_on))
        };
        match self.plans.last_mut().filter(is_of_this_care) {
            Some(last) if last.is_same_as(&new) => {
                // A new version cannot have begun before the plan was seen, so such a start is a corrected one. So is an earlier
                // start of a plan that was dated in the future.
                let is_corrected = last.started_on == last.row_started_on
                    && row_started_on < last.seen_on.max(last.started_on);
                if is_corrected && Some(row_started_on) > floor {
                    last.started_on = row_started_on;
                }
                (last.option, last.row_started_on) = (new.option, row_started_on);
            }
            // Nothing shows whether a row that could not be read had another plan.
            Some(last) if last.option.is_none() => *last = new,
            Some(last) if !last.is_dated && changed_on <= last.started_on => *last = new,
            _ => {
                (new.started_on, new.is_dated) = (changed_on, true);
                self.plans.push(new);
                self.taken_back = None;
            }
        }
    }

    /// Removes the last plans if a new row shows that the child never had them.
    fn take_back_mistakes(&mut self, new: &SsdPlan, is_new_row: bool, changed_on: NaiveDate) {
        if let [.., before, last] = self.plans.as_slice()
            && before.is_same_as(new)
            && !is_new_row
        {
            let is_deleted = last.row_started_on > before.row_started_on
                && new.row_started_on <= before.row_started_on;
            let began_in_this_row = last.started_on >= new.row_started_on;
            if is_deleted || began_in_this_row || is_recent(last.seen_on, new.seen_on) {
                self.taken_back = self.plans.pop().map(|plan| (plan, new.seen_on));
            }
        }
        // An extract of the same day, or an older one that was confirmed, replaces what the later ones said.
        while let Some(last) = self.plans.last().filter(|it| !it.is_same_as(new)) {
            let is_dated = last.is_dated;
            if last.seen_on < new.seen_on && !(is_dated && last.started_on >= changed_on) {
                break;
            }
            self.plans.pop();
            self.plans.extend((!is_dated).then(|| new.clone()));
        }
    }
}

impl Merging<'_> {
    /// Notes that the child's stored row of plans has been replaced since the child's first extract. Call it before
    /// [`Self::list`].
    pub const fn set_plans_rewritten(&mut self) {
        self.are_plans_rewritten = true;
    }

    /// Adds the history to the child's new row, and gives its plan the first day. `history` is that of the stored row.
    pub(super) fn follow_plans(&self, new: &mut SourceFacts, history: Option<History>) {
        let is_first = history.is_none();
        let mut history = history.unwrap_or_default();
        match present_plan(&new.facts) {
            Some((option, started_on)) => {
                let plan = SsdPlan::undated(Some(option), started_on, new.known_on);
                if is_first && !self.has_just_begun(started_on) {
                    (history.plans, history.row_started_on) = (vec![plan], Some(started_on));
                } else {
                    history.follow(plan, self.left_care_on());
                }
                date_plan(&mut new.facts, history.plans.last().map(|it| it.started_on));
            }
            None => {
                let started_on = self.child.plan_started_on;
                let unread = started_on.filter(|_| is_first && self.child.unread.contains(&PLANS));
                history.plans.extend(unread.map(|on| SsdPlan::undated(None, on, new.known_on)));
                history.row_started_on = started_on.or(history.row_started_on);
            }
        }
        let (name, value) = (SsdPlan::ENTRY.into(), json!(history));
        new.facts.push(SourceFact {
            name,
            value,
            may_be_earlier: false,
            holds_from: None,
            known_on: None,
        });
    }

    /// Whether the stored plan stays, although the child's row names none. A worker may not have filled in a new version yet.
    pub(super) fn awaits_option(
        &self,
        stored: &[SourceFact],
        known_on: NaiveDate,
        delivered: NaiveDate,
    ) -> bool {
        self.child.plan_started_on.is_some()
            && self.child.facts.iter().all(|it| it.list != PLANS.name())
            && !self.child.unread.contains(&PLANS)
            && present_plan(stored).is_some()
            && is_recent(known_on, delivered)
            && !self.refresh.confirmed
    }

    /// Whether a child's first row is a plan that began after the council's first extract.
    fn has_just_begun(&self, started_on: NaiveDate) -> bool {
        let Some(last_extract) = Piece::of(PLANS).last_day(&self.refresh.earlier) else {
            return false;
        };
        let due_on = in_care_since(self.child).and_then(|on| on.checked_add_months(PLAN_DUE));
        let is_entered_late = due_on >= Some(started_on)
            && started_on.checked_add_months(ENTERED_WITHIN) > Some(last_extract);
        started_on > last_extract || is_entered_late
    }

    fn left_care_on(&self) -> Option<NaiveDate> {
        self.child.history_of(FactSource::Ssd)?.episodes.iter().filter_map(left_care_on).max()
    }
}

fn is_recent(day: NaiveDate, today: NaiveDate) -> bool {
    day.checked_add_days(CORRECTED_WITHIN) >= Some(today)
}

/// The option of a row as a care event has it, and the day from which the row applies.
pub(super) fn present_plan(row: &[SourceFact]) -> Option<(String, NaiveDate)> {
    let since = find(row, fact::HAS_PERMANENCE_PLAN).filter(|it| it.value == true)?.holds_from?;
    let option = match find(row, fact::OPTION) {
        Some(option) => option.value.as_str()?,
        None if find(row, IS_ORDER_FOR_CARERS)?.value == true => PlanReading::ORDER_FOR_CARERS,
        None => PlanReading::OPEN,
    };
    Some((option.to_owned(), since))
}
