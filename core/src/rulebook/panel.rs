//! The hours of a panel, the requests that it hears, and errors in its calendar.

use chrono::NaiveTime;

use super::{Panel, Policy};
use crate::code::Code;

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

    /// Errors in its anchor and its hours.
    pub(super) fn calendar_problems(&self) -> Vec<String> {
        let mut problems = Vec::new();
        if self.anchor.is_some() && !self.sits.needs_anchor() {
            problems.push("only a panel that sits every_days has an anchor".to_owned());
        }
        if let Some(anchor) = self.anchor.filter(|anchor| !self.sits.takes_anchor(*anchor)) {
            let (weekday, sits) = (anchor.format("%A"), self.sits);
            problems.push(format!("the anchor {anchor} is a {weekday}, but the panel sits {sits}"));
        }
        if self.starts_from.zip(self.ends_by).is_some_and(|(start, end)| end <= start) {
            problems.push("ends_by must be later than starts_from".to_owned());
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
