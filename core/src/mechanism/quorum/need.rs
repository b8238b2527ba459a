//! One requirement of a quorum: how many people must be present, in which roles and with which qualities.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::attendees::Attendee;
use crate::code::Code;
use crate::contract::fact;
use crate::vocabulary::Vocabulary;

/// One thing that a quorum needs, such as `{ at_least: 1, of: [social_worker], years_of_experience: 3 }`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct QuorumNeed {
    /// How many people, such as `5`, or `0` for the time before the need began. Default: 1.
    pub at_least: u32,
    /// Only people in one of these roles count, such as `[head_of_service, service_manager]`. Default: every member.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub of: Vec<Code>,
    /// In place of `of`: that many people are needed in each of these roles, such as `[iro_manager, virtual_school_head]`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub each_of: Vec<Code>,
    /// With `true` only independent people count, with `false` only the others. The appointment says who is; the role
    /// `independent_member` is, unless the appointment says otherwise.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub independent: Option<bool>,
    /// Only people who qualified at least so many years before the sitting count, such as `3`. The appointment has the day.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub years_of_experience: Option<u8>,
    /// With `true` only the person who chairs counts, with `false` only the others.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub in_the_chair: Option<bool>,
    /// The need does not apply if a member in one of these roles is present, such as `[chair]`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub unless_present: Vec<Code>,
    /// Which substitutes count, in the role of the member whom they replace. Default: `any`.
    #[serde(skip_serializing_if = "Substitutes::is_any")]
    pub substitutes: Substitutes,
}

/// Which substitutes count for a need.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum Substitutes {
    /// All of them.
    #[default]
    Any,
    /// All but those whose grade is known to differ from the member's.
    SameGrade,
    /// None: the member attends.
    None,
}

impl Substitutes {
    fn is_any(&self) -> bool {
        *self == Self::Any
    }
}

impl Default for QuorumNeed {
    fn default() -> Self {
        Self {
            at_least: 1,
            of: Vec::new(),
            each_of: Vec::new(),
            independent: None,
            years_of_experience: None,
            in_the_chair: None,
            unless_present: Vec::new(),
            substitutes: Substitutes::Any,
        }
    }
}

/// How far the people present meet a need.
#[derive(Debug, Default)]
pub(super) struct Tally<'a> {
    /// `None` if it cannot be known.
    pub(super) is_met: Option<bool>,
    /// How many certainly count.
    pub(super) counted: usize,
    /// The roles under `each_of` that are not certainly filled.
    pub(super) lacking: Vec<&'a Code>,
    /// The facts that would settle it.
    pub(super) unknown: BTreeSet<&'static str>,
}

impl QuorumNeed {
    /// The need in words, such as "at least 1 social worker with 3 years of experience".
    pub fn words(&self, vocabulary: &Vocabulary) -> String {
        let (count, is_one) = (self.at_least, self.at_least == 1);
        let roles = |roles: &[Code], last: &str| {
            let labels: Vec<String> = roles.iter().map(|it| lower(&vocabulary.label(it))).collect();
            match labels.split_last() {
                Some((end, rest)) if !rest.is_empty() => {
                    format!("{} {last} {end}", rest.join(", "))
                }
                _ => labels.concat(),
            }
        };
        let quality = if self.independent == Some(true) { "independent " } else { "" };
        let members = if is_one { "member" } else { "members" };
        let who = match (self.of.is_empty(), self.each_of.is_empty()) {
            (true, true) => members.to_owned(),
            (true, false) => format!("{members} each as {}", roles(&self.each_of, "and")),
            _ if is_one => roles(&self.of, "or"),
            _ => format!("{members} as {}", roles(&self.of, "or")),
        };
        let mut words = format!("at least {count} {quality}{who}");
        if let Some(years) = self.years_of_experience {
            let unit = if years == 1 { "year" } else { "years" };
            words.push_str(&format!(" with {years} {unit} of experience"));
        }
        if self.independent == Some(false) {
            words.push_str(if is_one { " who is" } else { " who are" });
            words.push_str(" not independent");
        }
        words.push_str(match self.in_the_chair {
            Some(true) => " in the chair",
            Some(false) => ", apart from the person in the chair",
            None => "",
        });
        if !self.unless_present.is_empty() {
            words.push_str(&format!(
                ", unless the {} is present",
                roles(&self.unless_present, "or")
            ));
        }
        words
    }

    /// Tests the need on a day. `chairs` are the people who may be in the chair.
    pub(super) fn tally(
        &self,
        people: &[Attendee<'_>],
        chairs: &[&Attendee<'_>],
        on: NaiveDate,
    ) -> Tally<'_> {
        let is_there = |role: &Code| people.iter().any(|one| one.has(role, self.substitutes));
        if self.unless_present.iter().any(is_there) {
            return Tally { is_met: Some(true), ..Tally::default() };
        }
        let mut all = chairs.iter().map(|chair| self.under(people, Some(chair), on));
        let tally = all.next().unwrap_or_else(|| self.under(people, None, on));
        for other in all.filter(|_| self.in_the_chair.is_some()) {
            if other.is_met != tally.is_met {
                let lacking =
                    if tally.is_met == Some(true) { other.lacking } else { tally.lacking };
                let unknown = BTreeSet::from([fact::CHAIR]);
                let counted = tally.counted.min(other.counted);
                return Tally { is_met: None, counted, lacking, unknown };
            }
        }
        tally
    }

    /// Tests the need with this person in the chair.
    fn under(
        &self,
        people: &[Attendee<'_>],
        chair: Option<&Attendee<'_>>,
        on: NaiveDate,
    ) -> Tally<'_> {
        let groups: Vec<&[Code]> = match self.each_of.is_empty() {
            true => vec![&self.of],
            false => self.each_of.chunks(1).collect(),
        };
        let needed = usize::try_from(self.at_least).unwrap_or(usize::MAX);
        let mut tally = Tally { is_met: Some(true), ..Tally::default() };
        for roles in groups {
            let fits = |one: &&Attendee<'_>| {
                let chairs = chair.is_some_and(|chair| std::ptr::eq(chair, *one));
                one.has_one_of(roles, self.substitutes)
                    && self.in_the_chair.is_none_or(|wanted| wanted == chairs)
            };
            let open = people.iter().filter(fits).filter_map(|one| self.open_qualities(one, on));
            let open: Vec<Vec<&'static str>> = open.collect();
            let certain = open.iter().filter(|facts| facts.is_empty()).count();
            tally.counted += certain;
            if certain >= needed {
                continue;
            }
            tally.lacking.extend(roles.iter().filter(|_| !self.each_of.is_empty()));
            if open.len() < needed {
                tally.is_met = Some(false);
            } else {
                tally.is_met = tally.is_met.filter(|is_met| !is_met);
                tally.unknown.extend(open.into_iter().flatten());
            }
        }
        tally
    }

    /// The facts that are missing to tell whether a person has the qualities; `None` if they lack one.
    fn open_qualities(&self, one: &Attendee<'_>, on: NaiveDate) -> Option<Vec<&'static str>> {
        let independent =
            self.independent.map(|wanted| one.is_independent().map(|is| is == wanted));
        let experienced = self.years_of_experience.map(|years| one.has_experience(years, on));
        let mut open = Vec::new();
        for (name, test) in [(fact::INDEPENDENT, independent), (fact::QUALIFIED_ON, experienced)] {
            match test {
                Some(Some(false)) => return None,
                Some(None) => open.push(name),
                Some(Some(true)) | None => {}
            }
        }
        Some(open)
    }

    /// The mistake in the need's parameters, if there is one.
    pub(super) fn problem(&self) -> Option<&'static str> {
        if !self.of.is_empty() && !self.each_of.is_empty() {
            Some("it has either of or each_of")
        } else if self.in_the_chair == Some(true) && (self.at_least > 1 || self.each_of.len() > 1) {
            Some("only one person is in the chair")
        } else {
            None
        }
    }
}

/// A label within a sentence. An abbreviation keeps its capitals.
fn lower(label: &str) -> String {
    let word = |word: &str| match word.chars().skip(1).any(char::is_uppercase) {
        true => word.to_owned(),
        false => word.to_lowercase(),
    };
    label.split(' ').map(word).collect::<Vec<_>>().join(" ")
}
