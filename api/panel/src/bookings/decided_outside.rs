//! Detects that a booked request has been decided outside panel since the booking was made.
//! The booking gets a finding, and staff choose whether the panel still hears it.

use chrono::NaiveDate;
use permanence_cases::facts::stated::PanelOrFormRecord;
use permanence_core::contract::code::RATIFY;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::long_date;
use permanence_core::{Code, Effect, Finding};
use permanence_service::codes::postpones;

use super::item::Item;

impl Item {
    /// The day on which the request was decided outside panel.
    /// `None` if it was not, or if the policy has the panel ratify such decisions.
    pub(crate) fn decided_outside_on(&self, policy: &Policy) -> Option<NaiveDate> {
        let booking = Some(&self.booking).filter(|it| it.is_active())?;
        let days = self.child.stated.iter().filter_map(|stated| match stated {
            PanelOrFormRecord::Decision(it) if it.outside_panel && !it.history => {
                let is_later =
                    it.brief.decided_on >= booking.booked_on && it.at >= booking.created_at;
                let is_own = it.request_type.as_ref() == Some(&booking.request_type);
                (is_own && is_later && !postpones(policy, &it.brief.outcome))
                    .then_some(it.brief.decided_on)
            }
            _ => None,
        });
        let (on, ratify) = (days.max()?, Code::new(RATIFY).ok()?);
        (!policy.rulebook.rules.iter().any(|rule| rule.can_create(&ratify))).then_some(on)
    }

    pub(super) fn decided_outside(&self, policy: &Policy) -> Option<Finding> {
        let on = long_date(self.decided_outside_on(policy)?);
        let message = format!("This request was decided outside panel on {on}.");
        Some(Finding::new(Code::new("decided_outside_panel").ok()?, Effect::Flag, message))
    }
}
