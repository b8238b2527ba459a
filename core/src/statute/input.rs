//! Turns the facts of a question into the input of the statutory rules, and decides which regulations apply to the child. The
//! other files of this folder each add the facts for one duty.

use chrono::NaiveDate;

use super::reviews::Reviews;
use super::{accommodation, adoption, approvals, connected, editions, pathway, plan, proceedings};
use crate::care::{ADULT_AGE, Involvement};
use crate::code::FactName;
use crate::contract::fact;
use crate::facts::{FactValue, Facts};

/// The rules read fewer facts than this about most children.
const USUAL_FACTS: usize = 24;

/// Facts that the rules read as they were sent.
const AS_SENT: [&str; 7] = [
    "became_looked_after_on",
    "has_permanence_plan",
    "lower_bounds",
    "permanence_plan_on",
    "placement_delay_reviewed_on",
    "review_reasonably_practicable",
    "short_breaks_started_on",
];

/// Facts from which the others are derived.
const SOURCES: &[&str] = &[
    "adoption_consent_on",
    "adoption_order_on",
    "age",
    "date_of_birth",
    "eligible_child_on",
    "first_statutory_review_on",
    "full_approval_on",
    "interim_care_order_on",
    "last_care_started_on",
    "last_legal_status",
    "leaving_care_approved_on",
    "leaving_care_conditions",
    "leaving_care_director_approved_on",
    "left_care_on",
    "legal_status",
    "long_term_fostering_conditions",
    "looked_after",
    "looked_after_before_remand",
    "matched",
    "parent_placement_approved_on",
    "parent_placement_before_assessment",
    "parent_placement_conditions",
    "pathway_assessment_completed_on",
    "placed_for_adoption_on",
    accommodation::CONFIRMED,
    "placement_order_on",
    "placement_order_revocation_decided_on",
    "placement_order_revoked_on",
    "placement_started_on",
    "placement_type",
    "proceedings_concluded_on",
    "proceedings_extended_to",
    "proceedings_issued_on",
    "returned_from_adopters_on",
    "review_number",
    "review_on",
    "reviews",
    "reviews_known_from",
    "reviews_known_to",
    "revocation_application_on",
    "second_statutory_review_on",
    "shobpa_decision",
    "shobpa_decision_on",
    "short_break_over_17_days_on",
    accommodation::OF_BREAK.kind,
    accommodation::OF_BREAK.since,
    "short_breaks_over_75_days_on",
    "short_breaks_reviewed_on",
    "temporary_approval_extension_conditions",
    "temporary_approval_extensions",
    "temporary_approval_on",
    "temporary_approval_review_ended_on",
    "temporary_approval_review_from",
];

/// A question, and the facts that have been derived from it so far.
pub(super) struct Input<'a> {
    pub(super) sent: &'a Facts,
    pub(super) as_of: NaiveDate,
    derived: Facts,
    quiet: QuietClauses,
}

/// The clauses that raise no finding about a child.
#[derive(Default)]
pub(super) struct QuietClauses {
    /// Clauses whose duty no import shows, and about which the council has recorded nothing.
    pub(super) unrecorded: Vec<&'static str>,
    /// Clauses whose step is only proposed. Their findings are given only in a question about a decision.
    pub(super) proposed: Vec<&'static str>,
}

/// A day that may be known, known not to exist, or unknown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum DayState {
    Day(NaiveDate),
    /// There is none.
    None,
    Unknown,
}

/// Whether the input of the statutory rules depends on a fact.
pub(super) fn reads(fact: &str) -> bool {
    AS_SENT.contains(&fact) || SOURCES.contains(&fact)
}

/// The facts for the statutory rules.
pub(super) fn derive(sent: &Facts, as_of: NaiveDate) -> (Facts, QuietClauses) {
    let derived = Facts::with_capacity(USUAL_FACTS);
    let mut input = Input { sent, as_of, derived, quiet: QuietClauses::default() };
    if input.age() >= Some(ADULT_AGE.into()) {
        return (input.derived, input.quiet);
    }
    AS_SENT.iter().for_each(|name| input.copy(name));
    proceedings::add(&mut input);
    match Involvement::of(sent, as_of) {
        Involvement::ShortBreaks => short_breaks(&mut input),
        Involvement::NotInCare | Involvement::OtherStatus => {
            approvals::add_leaving(&mut input, true)
        }
        Involvement::InCare | Involvement::Unknown => in_care(&mut input),
    }
    (input.derived, input.quiet)
}

fn in_care(input: &mut Input<'_>) {
    let reviews = Reviews::since(input, input.sent.date("became_looked_after_on"));
    // Regulation 3 takes a child who is placed for adoption out of the Regulations of 2010.
    if adoption::is_placed(input) {
        return adoption::add_placed(input, reviews);
    }
    accommodation::add(input, &accommodation::OF_CARE);
    connected::add(input);
    pathway::add(input);
    approvals::add_long_term(input);
    approvals::add_parent(input);
    approvals::add_leaving(input, false);
    let series = reviews.add_ordinary(input);
    plan::add(input, &reviews, series);
    if !adoption::add_returned(input, &reviews) {
        input.set_yes("has_ordinary_reviews");
        adoption::add_waiting(input, &reviews);
    }
}

/// Regulation 48 replaces the ordinary reviews and the plan for permanence, but only within its limits.
fn short_breaks(input: &mut Input<'_>) {
    // A caller may send the placement of a short break as the child's own placement.
    let has_own = !input.sent.is_absent(accommodation::OF_BREAK.kind);
    accommodation::add(
        input,
        if has_own { &accommodation::OF_BREAK } else { &accommodation::OF_CARE },
    );
    let mut passed = Vec::new();
    for (name, was_suspended) in
        [("short_break_over_17_days_on", true), ("short_breaks_over_75_days_on", false)]
    {
        let day = input.past(name);
        if let Some(day) = day.filter(|day| !(was_suspended && editions::is_relaxed(*day))) {
            input.set_day(name, day);
            passed.push(day);
        }
    }
    let passed = passed.into_iter().min();
    let began = passed.or_else(|| input.sent.date("short_breaks_started_on"));
    let began = began.or_else(|| input.sent.date("became_looked_after_on"));
    let mut reviews = Reviews::since(input, began);
    reviews.doubt_after(input, input.sent.date("short_breaks_reviewed_on"));
    if let Some(day) = passed {
        input.set_day("became_looked_after_on", day);
        input.set_yes("has_ordinary_reviews");
        let series = reviews.add_ordinary(input);
        plan::add(input, &reviews, series);
    } else if !editions::is_relaxed(input.as_of) {
        input.set_yes("has_short_breaks");
        reviews.add_of_short_breaks(input);
    }
}

impl Input<'_> {
    /// The day of a fact, unless it is after the day in question.
    pub(super) fn past(&self, name: &str) -> Option<NaiveDate> {
        self.sent.date(name).filter(|day| *day <= self.as_of)
    }

    /// The day on which a step was taken. A day in the future or before the birth does not count.
    pub(super) fn done(&self, name: &str) -> Option<NaiveDate> {
        self.past(name).filter(|day| Some(*day) >= self.sent.date("date_of_birth"))
    }

    /// A past day, unless it belongs to an earlier period of care.
    pub(super) fn in_period(&self, name: &str) -> Option<NaiveDate> {
        let start = "became_looked_after_on";
        let began = self.sent.date(start).filter(|_| !self.is_bound(start));
        self.past(name).filter(|day| began.is_none_or(|began| *day >= began))
    }

    pub(super) fn is(&self, name: &str, code: &str) -> bool {
        self.sent.code(name).is_some_and(|sent| sent.as_str() == code)
    }

    /// Whether the true date of a fact may be earlier than the one that was sent.
    pub(super) fn is_bound(&self, name: &str) -> bool {
        let mut bounds = self.sent.list("lower_bounds").iter().filter_map(FactValue::as_code);
        bounds.any(|code| code.as_str() == name)
    }

    pub(super) fn set(&mut self, name: &'static str, value: FactValue) {
        let is_own =
            || super::on(self.as_of).is_some_and(|it| it.rulebook.facts.contains_key(name));
        debug_assert!(reads(name) || is_own(), "{name} is not a fact of the law");
        self.derived.insert(FactName::known(name), value);
    }

    pub(super) fn copy(&mut self, name: &'static str) {
        if let Some(value) = self.sent.get(name) {
            self.set(name, value.clone());
        }
    }

    pub(super) fn set_yes(&mut self, name: &'static str) {
        self.set(name, FactValue::Boolean(true));
    }

    pub(super) fn set_day(&mut self, name: &'static str, day: NaiveDate) {
        self.set(name, FactValue::Date(day));
    }

    /// Sets a day whose true date may be earlier.
    pub(super) fn set_bound(&mut self, name: &'static str, day: NaiveDate) {
        self.set_day(name, day);
        let mut bounds = self.derived.list("lower_bounds").to_vec();
        bounds.push(FactValue::Code(FactName::known(name).to_code()));
        self.set("lower_bounds", FactValue::List(bounds));
    }

    /// Sets the first day of a clock.
    pub(super) fn set_start(&mut self, name: &'static str, day: NaiveDate, is_bound: bool) {
        if is_bound { self.set_bound(name, day) } else { self.set_day(name, day) }
    }

    /// Marks a clause so that it returns its dates, but no finding and no status.
    pub(super) fn withhold(&mut self, clause: &'static str) {
        self.quiet.unrecorded.push(clause);
    }

    /// Adds the list of conditions that are met for a step, if it has been taken or the list shows that it is proposed.
    pub(super) fn add_conditions(
        &mut self,
        clause: &'static str,
        name: &'static str,
        is_taken: bool,
    ) {
        match (self.sent.is_absent(name), is_taken) {
            (true, false) => return,
            (true, true) => self.withhold(clause),
            (false, false) => self.quiet.proposed.push(clause),
            (false, true) => {}
        }
        self.set(name, FactValue::List(self.sent.list(name).to_vec()));
        if editions::is_relaxed(self.as_of) {
            self.set_yes("placement_plan_may_follow");
        }
    }

    pub(super) fn set_known(&mut self, name: &'static str, known: DayState) {
        match known {
            DayState::Day(day) => self.set_day(name, day),
            DayState::None => self.set(name, FactValue::None),
            DayState::Unknown => {}
        }
    }

    pub(super) fn age(&self) -> Option<i64> {
        let age = self.sent.date("date_of_birth").and_then(|born| self.as_of.years_since(born));
        age.map(i64::from).or_else(|| self.sent.integer("age"))
    }

    /// Whether the server built the facts from records. A caller who writes a question leaves out the facts that it is not about.
    pub(super) fn is_of_records(&self) -> bool {
        !self.sent.is_absent(fact::FACTS_KNOWN_TO)
    }
}

impl DayState {
    pub(super) const fn day(self) -> Option<NaiveDate> {
        match self {
            Self::Day(day) => Some(day),
            _ => None,
        }
    }
}
