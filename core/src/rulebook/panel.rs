//! A panel as a rulebook defines it: when it sits, its sessions and members, and the types of request that it hears.

use chrono::{NaiveDate, NaiveTime};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::mistakes::Checker;
use super::{Policy, Post, PostKind, Recommends, Rule};
use crate::calendar::{CutOff, Offset, OnBankHoliday, Pattern};
use crate::code::{ClauseId, Code, FactName};
use crate::condition::{Condition, Literal, Test};
use crate::contract::fact;
use crate::evaluation::Capability;
use crate::mechanism::Mechanism;

/// A panel and its sittings.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Panel {
    /// Its code.
    pub code: Code,
    /// Clauses that say when it sits.
    pub clauses: Vec<ClauseId>,
    /// When it sits.
    pub sits: Pattern,
    /// For `every_days`: the date of any one sitting, such as `2026-01-08`. The setting `anchor_date` overrides it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub anchor: Option<NaiveDate>,
    /// What happens to a sitting on a bank holiday.
    pub on_bank_holiday: OnBankHoliday,
    /// Earliest start in local time, if the policy gives a part of the day (`HH:MM:SS`).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub starts_from: Option<NaiveTime>,
    /// Local time before which a sitting must start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub starts_before: Option<NaiveTime>,
    /// Local time at which a sitting ends, such as `"15:00:00"`. A slot that ends later is refused.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub ends_by: Option<NaiveTime>,
    /// When papers for a sitting are due.
    pub papers: PapersDue,
    /// The parts of a sitting; empty if it has none.
    #[serde(default)]
    pub sessions: Vec<Session>,
    /// Roles that may chair, in order of precedence, if the sessions do not name any.
    #[serde(default)]
    pub chair: Vec<Code>,
    /// Kinds of request it accepts.
    pub request_types: Vec<Code>,
    /// Its usual venue, if the policy names one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub venue: Option<String>,
    /// The posts on it.
    #[serde(default)]
    pub members: Vec<Post>,
    /// Who decides, if the panel only recommends.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recommends: Option<Recommends>,
}

/// When papers are due for a sitting.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum PapersDue {
    /// By the end of the day at this offset from the sitting, such as `-7 calendar_days`.
    On(Offset),
    /// By a weekday and time before the sitting.
    At(CutOff),
    /// The policy gives no day, so no paper is late.
    NotSaid,
}

/// A part of a sitting.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub struct Session {
    /// Its code.
    pub code: Code,
    /// Clauses that describe it.
    pub clauses: Vec<ClauseId>,
    /// Kinds of request heard in it.
    pub request_types: Vec<Code>,
    /// Services whose cases it hears; all if empty.
    #[serde(default)]
    pub services: Vec<Code>,
    /// Roles that may chair, in order of precedence.
    #[serde(default)]
    pub chair: Vec<Code>,
    /// Whether the policy leaves the chair open and this one is assumed.
    #[serde(default)]
    pub chair_assumed: bool,
    /// Length of a slot in minutes, if the policy gives one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub slot_minutes: Option<u16>,
    /// Slots start from this local time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub starts_from: Option<NaiveTime>,
    /// Slots start before this local time.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "Option<String>")]
    pub starts_before: Option<NaiveTime>,
}

impl Panel {
    /// The roles that may chair the panel or one of its sessions.
    pub(crate) fn chairs(&self) -> impl Iterator<Item = &Code> {
        self.chair.iter().chain(self.sessions.iter().flat_map(|session| &session.chair))
    }

    /// The roles of the members who count towards a quorum.
    pub fn counted_roles(&self) -> impl Iterator<Item = &Code> {
        let posts =
            self.members.iter().filter(|it| matches!(it.part, PostKind::Core | PostKind::Optional));
        posts.map(|post| &post.role)
    }

    /// Whether a sitting that starts at this time is within the panel's hours.
    pub fn may_start_at(&self, start: NaiveTime) -> bool {
        self.starts_from.is_none_or(|from| from <= start)
            && self.starts_before.into_iter().chain(self.ends_by).all(|before| start < before)
    }

    /// Whether it hears this type of request. A panel that lists none hears all.
    pub fn hears(&self, request_type: &Code) -> bool {
        self.request_types.is_empty() || self.request_types.contains(request_type)
    }

    /// Whether the same panel in another edition has the same days and hours.
    pub fn sits_like(&self, other: &Self) -> bool {
        let calendar =
            |it: &Self| (it.sits, it.anchor, it.on_bank_holiday, it.starts_from, it.ends_by);
        calendar(self) == calendar(other)
    }

    /// Errors in its anchor.
    pub(super) fn check_anchor(&self, found: &mut Checker<'_>) {
        if self.anchor.is_some() && !self.sits.needs_anchor() {
            found.report("only a panel that sits every_days has an anchor");
        }
        if let Some(anchor) = self.anchor.filter(|anchor| !self.sits.takes_anchor(*anchor)) {
            let (weekday, sits) = (anchor.format("%A"), self.sits);
            found.report(format!("the anchor {anchor} is a {weekday}, but the panel sits {sits}"));
        }
    }
}

impl Policy {
    /// Whether a rule of a capability looks for the sittings of a panel.
    pub fn reads_sittings(&self, capability: Capability) -> bool {
        let is_latest = |rule: &Rule| matches!(&rule.rule, Mechanism::DueDate(it) if it.returns.latest_sitting.is_some());
        FactName::new(fact::PANEL_DATES).is_ok_and(|name| self.capability_reads(capability, &name))
            || self.rules(capability).any(is_latest)
    }

    /// The first panel that lists this type of request, otherwise the first that hears all types.
    pub fn panel_for(&self, request_type: &Code) -> Option<&Panel> {
        let panels = || self.rulebook.panels.iter();
        let listing = panels().find(|panel| panel.request_types.contains(request_type));
        listing.or_else(|| panels().find(|panel| panel.hears(request_type)))
    }
}

impl Rule {
    /// Whether its conditions limit it to panels other than this one.
    pub fn is_for_other_panels(&self, panel: &Code) -> bool {
        self.concerns.iter().chain(&self.when).any(|condition| excludes(condition, panel))
    }
}

fn excludes(condition: &Condition, panel: &Code) -> bool {
    let is_it = |value: &Literal| matches!(value, Literal::Code(code) if code == panel);
    match condition {
        Condition::All(all) => all.iter().any(|it| excludes(it, panel)),
        Condition::Fact(name, Test::Is(value)) if *name == fact::PANEL => !is_it(value),
        Condition::Fact(name, Test::OneOf(all)) if *name == fact::PANEL => !all.iter().any(is_it),
        _ => false,
    }
}
