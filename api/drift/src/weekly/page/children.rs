//! The pieces of text with which the weekly page describes a child: name, age, stage, next step and what was agreed.

use chrono::Datelike as _;
use itertools::Itertools as _;
use permanence_api_macros::dto;
use permanence_core::Code;
use permanence_core::weekly::{Reason, Stage, length};
use permanence_pages::{Run, Text};

use super::{PageOne, bold, plain};
use crate::weekly::gravity::delay;
use crate::weekly::lists::Entry;
use crate::weekly::words::plan;

/// Replaces free text, which can name people, on a page without names.
pub(in crate::weekly) const WITHOUT_NAMES: &str = "Text shown only with names.";

/// Below this number of years, an age is given in months.
const MONTHS_UNTIL: u32 = 2;

/// What stands beside the reference of a child whose name is on record.
#[dto(code)]
pub enum NameStyle {
    /// The first letter of each name.
    Initials,
    /// The given names and the family name.
    Full,
}

impl NameStyle {
    #[must_use]
    pub fn of(self, child: &Entry) -> Option<String> {
        let names = child.case.given_name.iter().chain(&child.case.family_name);
        let mut words = names.flat_map(|it| it.split_whitespace());
        let name = match self {
            Self::Full => words.join(" "),
            Self::Initials => words
                .filter_map(|it| it.chars().next())
                .map(|it| format!("{}.", it.to_uppercase()))
                .join(""),
        };
        (!name.is_empty()).then_some(name)
    }
}

impl PageOne<'_> {
    pub(super) fn name(&self, child: &Entry) -> Vec<Run> {
        let name = self.names.and_then(|style| style.of(child)).map(|it| plain(format!(" {it}")));
        [bold(&child.case.reference)].into_iter().chain(name).collect()
    }

    /// The name and the age, and whether the child in the row above is a sibling.
    pub(super) fn child(&self, child: &Entry, above: Option<&Entry>) -> Vec<Run> {
        let family = |it: &Entry| self.lists.families.of(it.case.id);
        let sibling = above.filter(|it| family(it) == family(child));
        let mut runs = self.name(child);
        runs.push(plain(format!(", {}", self.age(child))));
        runs.push(Run::Break);
        runs.extend(sibling.map(|it| plain(format!("Sibling of {}. ", it.case.reference))));
        runs
    }

    pub(super) fn age(&self, child: &Entry) -> String {
        let as_of = self.lists.window.as_of;
        match child.situation.age(as_of).zip(child.situation.date_of_birth) {
            Some((years, born)) if years < MONTHS_UNTIL => length(born, as_of),
            Some((years, _)) => format!("age {years}"),
            None => "age not known".to_owned(),
        }
    }

    /// The word "New", if the child is newly listed for one of these reasons.
    pub(super) fn mark<'r>(
        &self,
        child: &Entry,
        reasons: impl IntoIterator<Item = &'r Reason>,
    ) -> Vec<Run> {
        match self
            .changes
            .is_some_and(|it| reasons.into_iter().any(|reason| it.is_new(child, reason)))
        {
            true => vec![bold("New"), plain(": ")],
            false => Vec::new(),
        }
    }

    pub(super) fn delay(&self, reason: &Reason) -> Option<String> {
        delay(reason, self.lists.window.as_of)
    }

    pub(super) fn step(&self, child: &Entry, reason: &Reason) -> String {
        let Some(step) = self.lists.step(child, reason) else { return String::new() };
        let role = match step.owner.as_str() {
            "independent_reviewing_officer" => "Reviewing officer".to_owned(),
            role => Code::new(role).map(|it| self.label(&it)).unwrap_or_default(),
        };
        format!("{role}: {}", step.text)
    }

    /// The stage, the legal status and the plan.
    pub(super) fn stage(&self, child: &Entry) -> String {
        let Some(progress) = &child.tracked.progress else { return String::new() };
        let stage = match progress.stage {
            _ if progress.is_settling => "New in the planned home",
            Stage::GoingHome
                if child.situation.placement.as_ref().is_some_and(|it| it == "with_parents") =>
            {
                "At home"
            }
            Stage::GoingHome => "Waiting to go home",
            stage => stage.label(),
        };
        let times = child
            .tracked
            .wait
            .as_ref()
            .filter(|it| it.times > 1)
            .map(|it| format!("In care {} times", it.times));
        let status = child.situation.legal_status.as_ref().map(|it| self.label(it));
        let planned = (progress.has_plan == Some(true))
            .then(|| format!("Plan: {}", plan(progress, self.policy.dictionary().vocabulary())));
        [Some(stage.to_owned()), times, status, planned].into_iter().flatten().join(". ") + "."
    }

    /// Why a delay was accepted.
    pub(super) fn excuse(&self, child: &Entry, reason: &Reason) -> Option<&str> {
        let delay = self.names.and(self.delays.iter().find(|it| it.is_about(child, reason)));
        delay.map(|it| it.text.as_str())
    }

    /// What was agreed: by when, who acts, and what they do. It is empty if nothing was.
    pub(super) fn agreed(&self, child: &Entry) -> Vec<Run> {
        let Some(note) = self.notes.get(&child.case.reference) else { return Vec::new() };
        let as_of = self.lists.window.as_of;
        let day = note.by.map(|on| {
            let format = if on.year() == as_of.year() { "%-d %B" } else { "%-d %B %Y" };
            match note.is_late(as_of) {
                true => bold(format!("Late: due {}. ", on.format(format))),
                false => plain(format!("By {}. ", on.format(format))),
            }
        });
        // Each line can be from another manager's copy.
        let one_line =
            |text: &str| text.lines().map(|it| it.split_whitespace().join(" ")).join(" / ");
        let typed = [&note.who, &note.text].map(|it| one_line(it));
        let words = match self.names {
            Some(_) => typed.iter().filter(|it| !it.is_empty()).join(": "),
            None => WITHOUT_NAMES.to_owned(),
        };
        day.into_iter().chain([plain(words)]).collect()
    }

    /// The child in a row of the first sheet.
    pub(super) fn child_and_team(&self, child: &Entry, above: Option<&Entry>) -> Text {
        let mut runs = self.child(child, above);
        // The team goes before the sibling, so that it survives if the text is shortened.
        let at = runs.iter().position(|it| *it == Run::Break).map_or(runs.len(), |at| at + 1);
        let end = if at < runs.len() { ". " } else { "" };
        runs.splice(at..at, child.case.team.as_ref().map(|it| plain(format!("{it}{end}"))));
        Text(runs)
    }

    pub(super) fn label(&self, code: &Code) -> String {
        self.policy.dictionary().vocabulary().label(code)
    }
}
