//! The words that the page, the workbook and the API use for a list and its rows.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_api_macros::dto;
use permanence_core::ClauseId;
use permanence_core::Code;
use permanence_core::care::EndReason;
use permanence_core::vocabulary::Vocabulary;
use permanence_core::weekly::{self, Difference, Practice, Progress, Reason, long_date};

use super::lists::{Entry, ListKind, Row, Weekly};

/// Age of the data in days from which readers are warned.
pub(super) const STALE_AFTER: i64 = permanence_cases::syncs::QUIET_AFTER;

/// These clauses read the facts of ordinary reviews, whose descriptions would mislead.
const REVIEWS_OF_BREAKS: [&str; 2] = ["ENG-REVIEW-04", "ENG-REVIEW-05"];

pub const ORDER_OF_WAITING: &str = "The wait is all time in care without a permanent home; its limit is good practice, not law. Children who have just lost a home come first. The others are ordered by their delay, compared with their age.";

/// Where a reason comes from.
#[dto(code)]
pub enum Basis {
    /// The child's records: a gap in them, or the stage that they show.
    Records,
    /// A legal duty.
    Law,
    /// The council's policy.
    Policy,
    /// A warning of drift, which is good practice and not law.
    Practice,
}

impl Basis {
    pub fn of(reason: &Reason) -> Self {
        match reason.basis {
            _ if reason.clauses.first().is_some_and(Practice::has) => Self::Practice,
            weekly::Basis::Records => Self::Records,
            weekly::Basis::Law => Self::Law,
            weekly::Basis::Policy => Self::Policy,
        }
    }

    pub const fn label(self) -> &'static str {
        match self {
            Self::Records => "Records",
            Self::Law => "Law",
            Self::Policy => "Policy",
            Self::Practice => "Practice",
        }
    }
}

pub fn cited<'a>(clauses: impl IntoIterator<Item = &'a ClauseId>) -> String {
    clauses.into_iter().map(ClauseId::as_str).join(", ")
}

/// The further reasons of a row, each with its clauses.
pub fn further(row: &Row<'_>) -> Vec<String> {
    row.further.iter().map(|it| format!("{} ({})", it.message, cited(&it.clauses))).collect()
}

pub fn plan(progress: &Progress, vocabulary: &Vocabulary) -> String {
    match (&progress.option, progress.has_plan) {
        (Some(option), _) => vocabulary.label(option),
        _ if progress.plans_order_for_carers => "SGO/CAO".to_owned(),
        (None, Some(true)) => "Parallel, other or not named".to_owned(),
        (None, Some(false)) => "None".to_owned(),
        (None, None) => "Not known".to_owned(),
    }
}

/// The permanent home of a child who has one, as a sentence.
pub(super) fn home(child: &Entry) -> String {
    let place = match child.situation.placement.as_ref().map(Code::as_str) {
        Some("adoptive_placement") => "with adopters",
        Some("with_parents") => "with a parent",
        Some("connected_person") => "long-term with relatives or friends",
        Some("foster_placement") => "with long-term foster carers",
        _ => "in the planned residential care, and has settled there",
    };
    format!("Lives {place}.")
}

/// Why an accepted delay has ended before its date, as a sentence.
pub const fn why_not_accepted(difference: Difference) -> &'static str {
    match difference {
        Difference::Plan => "The plan has changed since the delay was accepted.",
        Difference::LegalStatus => "The legal status has changed since the delay was accepted.",
        Difference::MatchEnded => "The match has ended since the delay was accepted.",
        _ => "The child has moved since the delay was accepted.",
    }
}

/// How a child left care, as a sentence; `None` for any other child.
pub(super) fn leaving(child: &Entry) -> Option<String> {
    use EndReason::{
        ChildArrangementsOrder, Custody, Died, HomePlanned, HomeUnplanned, IndependentSupported,
        IndependentUnsupported, OtherCouncil, StayedPut,
    };
    let how = match child.end {
        Some(end) if end.is_adoption() => "Adopted",
        Some(end) if end.is_special_guardianship() => "Special guardianship order",
        Some(ChildArrangementsOrder) => "Child arrangements order",
        Some(HomePlanned) => "Went home as planned",
        Some(HomeUnplanned) => "Went home, not as planned,",
        Some(IndependentSupported | IndependentUnsupported) => "Began to live independently",
        Some(StayedPut) => "Stayed with the carers as an adult",
        Some(OtherCouncil) => "Another council took over",
        Some(Custody) => "Sentenced to custody",
        Some(Died) => "Died",
        _ => "Care ended",
    };
    Some(format!("{how} on {}.", long_date(child.care.left_on()?)))
}

pub fn children(count: usize) -> String {
    format!("{count} {}", if count == 1 { "child" } else { "children" })
}

impl Weekly {
    /// The day of the list and the last day of the data, as a sentence.
    pub fn dates(&self) -> String {
        let as_of = long_date(self.window.as_of);
        match self.known_to() {
            Some(day) => format!("As of {as_of}, from data up to {}.", long_date(day)),
            None => format!("As of {as_of}."),
        }
    }

    /// The warning that even the newest data is old, or that some of the data about children in care is.
    fn old_data(&self) -> Option<String> {
        let age = |day: NaiveDate| (self.window.as_of - day).num_days();
        let all = self.known_to().map(age).filter(|days| *days > STALE_AFTER);
        let all = all.map(|days| format!("The data is {days} days old."));
        let some = self.older_than(STALE_AFTER).map(|(count, day)| {
            let (children, days, day) = (children(count), age(day), long_date(day));
            format!("The list uses old data for {children} in care. The oldest ends on {day} ({days} days old).")
        });
        let ages = all.into_iter().chain(some).join(" ");
        let effect = "Some matters may have been resolved since, and later delays are not known.";
        (!ages.is_empty()).then(|| format!("{ages} {effect}"))
    }

    /// What a reader must know before trusting the list.
    pub fn cautions(&self) -> Vec<String> {
        let absent = Some(self.count(ListKind::NotInFiles)).filter(|it| *it > 0).map(|count| {
            let children = children(count);
            format!("No longer in the data: {children}. They are among the questions, and count as in care until their case is closed.")
        });
        let hidden =
            "This list is incomplete: it leaves out children whose cases are hidden from you.";
        let incomplete = (!self.is_complete).then(|| hidden.to_owned());
        let refused = Some(self.refused_rows).filter(|it| *it > 0).map(|count| {
            format!("Rows that were refused in the newest files and syncs: {count}. Their children may be missing here. Those who import can see their references in the issues of the import.")
        });
        [self.old_data(), absent, refused, incomplete].into_iter().flatten().collect()
    }

    /// One sentence on what no source can show.
    pub fn not_checked(&self) -> Option<String> {
        let facts = self.unchecked(true).join("; ");
        (!facts.is_empty()).then(|| format!("Not checked, because no file shows it: {facts}."))
    }

    /// Each fact or kind of data that was not checked, as a phrase for the sentence of [`Weekly::not_checked`].
    pub(super) fn unchecked(&self, with_clauses: bool) -> Vec<String> {
        let facts = self.missing.iter().filter(|fact| fact.not_checked > 0).map(|fact| {
            let (first, rest) = fact.description.split_at_checked(1).unwrap_or_default();
            let rest = rest.split(". ").next().unwrap_or_default().trim_end_matches('.');
            let clauses = with_clauses.then(|| format!(" ({})", cited(&fact.clauses)));
            let of_breaks = fact.clauses.iter().all(|it| REVIEWS_OF_BREAKS.contains(&it.as_str()));
            let (first, rest) = if of_breaks && !fact.clauses.is_empty() {
                ("", "the reviews of short breaks")
            } else {
                (first, rest)
            };
            format!("{}{rest}{}", first.to_lowercase(), clauses.unwrap_or_default())
        });
        let facts: Vec<String> = facts.collect();
        // Skip a phrase that a fact above already has; that version also names its clauses.
        let is_new = |words: &&str| !facts.iter().any(|it| it.starts_with(words));
        let unavailable: Vec<&str> = self.unavailable().into_iter().filter(is_new).collect();
        facts.into_iter().chain(unavailable.into_iter().map(str::to_owned)).unique().collect()
    }
}
