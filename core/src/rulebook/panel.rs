//! The hours of a panel, the requests and rules that are its own, and errors in its calendar.

use chrono::NaiveTime;

use super::{Panel, Policy, Rule};
use crate::code::Code;
use crate::condition::{Condition, Literal, Test};
use crate::contract::fact;

impl Panel {
    /// Whether a sitting that starts at this time is within the panel's hours.
    pub fn may_start_at(&self, start: NaiveTime) -> bool {
        self.starts_from.is_none_or(|from| from <= start)
            && self.starts_before.into_iter().chain(self.ends_by).all(|before| start < before)
    }

    /// Whether it hears this type of request. A panel that lists none hears all.
    pub fn hears(&self, request_type: &Code) -> bool {
        self.request_types.is_empty() || self.request_types.contains(request_type)
    }

    /// Whether another edition of it has the same days and hours.
    pub fn sits_like(&self, other: &Self) -> bool {
        let calendar =
            |it: &Self| (it.sits, it.anchor, it.on_bank_holiday, it.starts_from, it.ends_by);
        calendar(self) == calendar(other)
    }

    /// Errors in its anchor.
    pub(super) fn calendar_problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        if self.anchor.is_some() && !self.sits.needs_anchor() {
            problems.push("only a panel that sits every_days has an anchor".to_owned());
        }
        if let Some(anchor) = self.anchor.filter(|anchor| !self.sits.takes_anchor(*anchor)) {
            let (weekday, sits) = (anchor.format("%A"), self.sits);
            problems.push(format!("the anchor {anchor} is a {weekday}, but the panel sits {sits}"));
        }
        problems
    }
}

impl Policy {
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
