//! Expands the key `per` of the short format. It names the *span* that a clause or a fact is for, such as each placement or each
//! plan, so that only the records of the present span count.
//!
//! The records are chosen by derived facts, so an example or a question gives the plain lists and gets the same answer.

use permanence_core::FactName;
use permanence_core::calendar::{Offset, Unit};
use permanence_core::care::SpanChange;
use permanence_core::condition::Condition;
use permanence_core::contract::fact;
use permanence_core::contract::hearings::HearingFact;
use permanence_core::facts::FactType;
use permanence_core::rulebook::Derived;
use permanence_core::scope::{Scope, Scoped};
use permanence_core::vocabulary::Vocabulary;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::Expansion;
use super::clause::extend;
use super::due::{Hearings, Reach, backwards};
use crate::build::yaml::Node;

/// What a clause or a fact is for.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(in crate::build) enum Per {
    /// Each time in care.
    TimeInCare,
    /// Each plan, until one with another option.
    Plan,
    /// Each placement, until the child moves to other carers.
    Placement,
    /// Each legal status.
    LegalStatus,
    /// Once in the child's life.
    Child,
}

/// The period in which a record must lie to meet one clause.
#[derive(Clone, Copy)]
pub(super) struct Window {
    pub per: Per,
    /// How long before the span a record can have been made for it, if the clause says so.
    pub beforehand: Option<Offset>,
    /// The time from the first day of a span to its deadline.
    pub due_after: Option<Offset>,
    /// Whether the deadline falls on or before the first day of the span.
    pub is_by_first_day: bool,
}

impl Per {
    /// The fact with the first day of the span.
    pub(super) fn start(self) -> Option<FactName> {
        let name = match self {
            Self::TimeInCare => fact::BECAME_LOOKED_AFTER_ON,
            Self::Plan => fact::OPTION_CHOSEN_ON,
            Self::Placement => fact::PLACEMENT_STARTED_ON,
            Self::LegalStatus => fact::LEGAL_STATUS_STARTED_ON,
            Self::Child => return None,
        };
        FactName::new(name).ok()
    }

    /// The scope of a fact. Only a date can show that something was done beforehand.
    pub(in crate::build) fn scope(self, kind: Option<&FactType>) -> Scope {
        match (self, kind.and_then(day_member).is_some()) {
            (Self::Child, _) => Scope::Child,
            (Self::TimeInCare, _) => Scope::TimeInCare,
            (Self::Plan, false) => Scope::Plan,
            (Self::Plan, true) => Scope::PreparedPlan,
            (Self::Placement, false) => Scope::Placement,
            (Self::Placement, true) => Scope::PreparedPlacement,
            (Self::LegalStatus, false) => Scope::LegalStatus,
            (Self::LegalStatus, true) => Scope::PreparedLegalStatus,
        }
    }
}

/// The member with the day of a date, or of each entry of a list.
fn day_member(kind: &FactType) -> Option<String> {
    match kind {
        FactType::Date => Some("date".to_owned()),
        FactType::Dated { key, .. } => Some(key.to_string()),
        FactType::List(entry) => day_member(entry),
        FactType::Record(members)
        | FactType::Entries { members, .. }
        | FactType::Keyed { members, .. } => {
            members.iter().find(|(_, it)| **it == FactType::Date).map(|(name, _)| name.to_string())
        }
        _ => None,
    }
}

impl Expansion<'_> {
    /// The fact with those days of a date or a list that belong to the span.
    pub(super) fn days_in(&mut self, window: Window, name: &str, source: &Node) -> String {
        let is_history = self.is_imported(name);
        let scope = Vocabulary::shared().scope(Scoped::Facts, name);
        let is_of_span = match window.per {
            Per::Child => true,
            Per::TimeInCare => {
                is_history || name == fact::PERMANENCE_PLAN_ON || scope > Some(Scope::TimeInCare)
            }
            Per::Plan if scope == Some(Scope::Plan) => true,
            _ => scope.is_some_and(Scope::follows_carers),
        };
        let Some(day) = self.day_of(name).filter(|_| !is_of_span) else { return name.to_owned() };
        // A review or a court order from before a span never counts for it.
        let none = is_history.then_some(Offset { amount: 0, unit: Unit::CalendarDays });
        let first =
            self.first_day(Window { beforehand: window.beforehand.or(none), ..window }, source);
        self.step(
            json!({ "all": day, "of": name, "where": [belongs(window, &day, &first)] }),
            source,
        )
    }

    /// The fact with the days of the hearings that belong to the span.
    pub(super) fn hearings_in(
        &mut self,
        window: Window,
        hearings: &Hearings,
        source: &Node,
    ) -> String {
        let reach = if window.per == Per::Child { Reach::Ever } else { Reach::AlsoBeforeCare };
        let (in_care, wider) = (
            self.hearings(hearings, Reach::InCare, source),
            self.hearings(hearings, reach, source),
        );
        // A question need not contain the list that goes further back.
        let wider =
            self.step(json!({ "all": "date", "of": wider, "if_unknown": "ignore" }), source);
        let mut days = json!({ "all": "date", "of": [in_care, wider], "distinct": true });
        let Some(start) = window.per.start() else { return self.step(days, source) };
        let is_match = self.are_matches(hearings) && window.beforehand.is_none();
        let first = self.first_day(window, source);
        let mut by_date = vec![belongs(window, "date", &first)];
        by_date.retain(|_| !is_match || !matches!(window.per, Per::Placement | Per::TimeInCare));
        if window.beforehand.is_some() {
            extend(&mut days, json!({ "where": by_date }));
            return self.step(days, source);
        }
        // The server knows what each hearing was about. A client's question has only the days, and so have decisions stored by
        // earlier versions.
        let hearing_fact =
            if window.is_by_first_day { HearingFact::AlsoBefore } else { HearingFact::InSpan };
        let own = self.stored_hearings(hearings, hearing_fact, Some(&start), source);
        let upgraded = self.stored_hearings(hearings, HearingFact::Upgraded, None, source);
        let mut asked = vec![json!({ "fact": own, "absent": true })];
        if !is_match || window.per == Per::LegalStatus {
            asked.extend(by_date.clone());
        }
        let may_prepare_admission = hearings.is_agreement() && window.per == Per::TimeInCare;
        if !(is_match || window.is_by_first_day || may_prepare_admission) {
            asked.push(belongs(window, "date", start.as_str()));
        }
        extend(&mut days, json!({ "where": asked }));
        let lists = [
            days,
            json!({ "all": "date", "of": own, "if_unknown": "ignore" }),
            json!({ "all": "date", "of": upgraded, "where": by_date, "if_unknown": "ignore" }),
        ];
        let lists = lists.map(|it| self.step(it, source));
        self.step(json!({ "all": "date", "of": lists, "distinct": true }), source)
    }

    /// A requirement that only the steps of the span can meet.
    pub(super) fn required_in(
        &mut self,
        per: Per,
        requires: &Condition,
        source: &Node,
    ) -> Condition {
        let mut each =
            |all: &[Condition]| all.iter().map(|it| self.required_in(per, it, source)).collect();
        match requires {
            Condition::All(all) => Condition::All(each(all)),
            Condition::Any(any) => Condition::Any(each(any)),
            Condition::Not(not) => Condition::Not(Box::new(self.required_in(per, not, source))),
            Condition::Fact(name, test) => {
                let of_span =
                    self.steps_in(per, name.as_str(), source).and_then(|it| FactName::new(it).ok());
                Condition::Fact(of_span.unwrap_or_else(|| name.clone()), test.clone())
            }
            Condition::Member(..) => requires.clone(),
        }
    }

    /// The fact with the days of a step that belong to the span; `None` for a fact that is not the day of a step, or that ends
    /// with this span anyway.
    fn steps_in(&mut self, per: Per, name: &str, source: &Node) -> Option<String> {
        let window = Window { per, beforehand: None, due_after: None, is_by_first_day: false };
        if let Some(hearings) = self.hearings_named(name) {
            return Some(self.hearings_in(window, &hearings, source));
        }
        let is_step = match self.entered_fact(name) {
            Some(own) => {
                own.get("planned").is_none()
                    && own.get("per").and_then(|it| it.typed::<Per>().ok()) != Some(per)
            }
            None => {
                [fact::PLANNING_MEETINGS, fact::REVIEWS].contains(&name)
                    || name.ends_with("_completed_on")
            }
        };
        match self.type_of(name).filter(|_| is_step)? {
            FactType::Date => {
                let days = self.days_in(window, name, source);
                Some(self.step(json!({ "last": "date", "of": days }), source))
            }
            FactType::List(_) => Some(self.days_in(window, name, source)),
            _ => None,
        }
    }

    /// The member with the days of a fact, if it has any.
    pub(super) fn day_of(&self, name: &str) -> Option<String> {
        match self.own_fact(name).filter(|it| it.get("type").is_none()) {
            None => day_member(&self.type_of(name)?),
            Some(derived) if derived.get("holds").or(derived.get("count")).is_some() => None,
            Some(derived) => {
                let list = derived.get("entries").and_then(|it| self.type_of(it.word()?));
                day_member(&list.unwrap_or(FactType::Date))
            }
        }
    }

    /// Defines the first day on which a record belongs to the span.
    fn first_day(
        &mut self,
        Window { per, beforehand, due_after, .. }: Window,
        source: &Node,
    ) -> String {
        let usual =
            Offset { amount: SpanChange::USUAL_DAYS_BEFOREHAND.into(), unit: Unit::CalendarDays };
        let start = per.start();
        let due = match due_after.filter(|it| it.amount < 0 && beforehand.is_none()) {
            Some(offset) => json!(self.step(json!({ "date": start, "offset": offset }), source)),
            None => json!(start),
        };
        let mut bounds =
            vec![json!({ "fact": due, "offset": backwards(beforehand.unwrap_or(usual)) })];
        if per != Per::TimeInCare {
            let of_change = |member: &str| json!({ "last": member, "of": fact::SPAN_CHANGES, "where": [{ "member": "span", "is": per }], "if_unknown": "ignore" });
            bounds.push(json!(self.step(of_change("prepared_from"), source)));
            // If the previous span was short, a step that met its deadline belongs to it and not to the present span.
            if let Some(within) = due_after.filter(|it| it.amount > 0) {
                let previous = self.step(of_change("previous_started_on"), source);
                let limits =
                    [within, usual].map(|offset| json!({ "fact": previous, "offset": offset }));
                bounds.push(json!(
                    self.step(json!({ "earliest": limits, "offset": "1 calendar_days" }), source)
                ));
            }
        }
        let latest = self.step(json!({ "latest": bounds }), source);
        self.step(json!({ "earliest": [latest, start] }), source)
    }

    /// Defines an intermediate derived fact, unless another clause has defined the same one, and returns its name.
    pub(super) fn step(&mut self, mut derived: Value, source: &Node) -> String {
        const START: &str = "records_that_count_";
        extend(
            &mut derived,
            json!({ "means": "A step in choosing the records that meet a clause." }),
        );
        let (all, wanted) =
            (&self.draft.rulebook.derived, serde_json::from_value::<Derived>(derived.clone()).ok());
        if let Some((name, _)) = all.iter().find(|(_, it)| Some(*it) == wanted.as_ref()) {
            return name.to_string();
        }
        let name = format!("{START}{}", all.len() + 1);
        self.derive(&name, derived, &source.at);
        name
    }
}

/// The condition that an entry belongs to the span. The server gives no record of an earlier time in care.
fn belongs(window: Window, day: &str, first: &str) -> Value {
    let is_later = json!({ "member": day, "on_or_after": first });
    match window.per {
        Per::TimeInCare => json!({ "any": [{ "fact": first, "recorded": false }, is_later] }),
        _ => is_later,
    }
}
