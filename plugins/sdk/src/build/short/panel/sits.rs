//! Expands the key `sits` of a short-format panel: the days and times of its sittings.

use chrono::{NaiveDate, NaiveTime};
use permanence_core::calendar::{MonthDays, Offset, OnBankHoliday, Pattern, Unit, WeekDays};
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use super::{Many, PanelClause, Writer, extend};
use crate::build::yaml::Node;

/// The calendar of a panel: one of `weekly`, `monthly` and `every`. With none of them each sitting is called by hand.
#[derive(Default, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
#[schemars(rename = "Calendar")]
pub(super) struct Sits {
    /// Days of every week, such as `thursday` or `[tuesday, thursday]`.
    weekly: Many<String>,
    /// Days of every month, such as `[first tuesday, third tuesday]` or `last friday`.
    monthly: Many<String>,
    /// A number of weeks between sittings, such as `2 weeks`. It needs `counted_from`, or else one day under `weekly` and the setting `anchor_date`.
    every: Option<Offset>,
    /// The date of any one sitting.
    counted_from: Option<NaiveDate>,
    /// The time at which a sitting starts, such as `09:30`.
    #[schemars(with = "Option<String>")]
    pub from: Option<NaiveTime>,
    /// The time at which it ends. A slot outside the hours of its sitting is refused.
    #[schemars(with = "Option<String>")]
    pub to: Option<NaiveTime>,
    /// What happens to a sitting on a bank holiday. Default: `skip`.
    on_bank_holiday: Option<OnBankHoliday>,
}

impl Sits {
    /// The pattern, or the key with the mistake and its cause.
    fn pattern(&self) -> Result<Pattern, (&'static str, String)> {
        let mistake = |key, text: &str| Err((key, text.to_owned()));
        match (&*self.weekly, &*self.monthly, self.every, self.counted_from) {
            ([], [], None, None) => Ok(Pattern::AsCalled),
            (days, [], None, None) => WeekDays::try_from(days.to_vec())
                .map(Pattern::Weekly)
                .map_err(|it| ("weekly", it.to_string())),
            ([], days, None, None) => MonthDays::try_from(days.to_vec())
                .map(Pattern::Monthly)
                .map_err(|it| ("monthly", it.to_string())),
            ([], [], Some(period), Some(first)) => {
                every(period, &first.format("%A").to_string().to_lowercase())
            }
            ([weekday], [], Some(period), None) => every(period, weekday),
            ([], [], ..) => mistake("sits", "every and counted_from need each other."),
            _ => {
                mistake("sits", "a panel sits weekly, monthly or every so many weeks: choose one.")
            }
        }
    }
}

impl Writer<'_, '_> {
    pub(super) fn sits(&mut self) {
        let none = Sits::default();
        let sits = self.panel.sits.as_ref().unwrap_or(&none);
        let pattern = sits.pattern().unwrap_or_else(|(key, text)| {
            self.to.draft.report.error(self.source("sits").line_of(Some(key)), text);
            Pattern::AsCalled
        });
        let holiday = sits.on_bank_holiday.unwrap_or(OnBankHoliday::Skip);
        let time = |word: &str, time: Option<NaiveTime>| {
            time.map(|time| format!(" {word} {}", time.format("%H:%M"))).unwrap_or_default()
        };
        let hours = time("from", sits.from)
            + &time(if sits.from.is_some() { "to" } else { "until" }, sits.to);
        let mut says = format!("{} sits {pattern}{hours}.", self.the_panel);
        if pattern != Pattern::AsCalled && holiday == OnBankHoliday::Skip {
            says.push_str(" It does not sit on a bank holiday.");
        }
        let id = match pattern {
            _ if self.is_stated() => None,
            Pattern::AsCalled => Some(self.clause_with(PanelClause::Sits, as_called(says))),
            _ => Some(self.clause(PanelClause::Sits, "frequency", says)),
        };
        let long = json!({
            "clauses": id.as_ref().map_or_else(|| json!(*self.panel.stated_in), |id| json!([id])),
            "sits": pattern,
            "anchor": sits.counted_from.filter(|_| pattern.needs_anchor()),
            "on_bank_holiday": holiday,
            "starts_from": sits.from,
            "ends_by": sits.to,
        });
        extend(&mut self.long, long);
        if let Some(id) = id.filter(|_| pattern != Pattern::AsCalled) {
            self.calendar(&id);
        }
    }

    fn calendar(&mut self, id: &str) {
        let calendar = json!({
            "flag_date": "off_pattern_panel_date",
            "flag_time": "off_pattern_panel_time",
            "flag_skipped": true,
            "returns": { "dates": "panel_dates", "skipped": "skipped_dates" },
        });
        let rule = json!({ "severity": "information", "rule": { "sitting_calendar": calendar } });
        self.rule("sits", id, rule);
        // A deferred item goes to the next sitting, even if that is not stored yet.
        let fact = json!({ "type": "date", "planned": true, "means": "The day of the sitting from which the item is deferred." });
        self.to.implied_fact("deferred_on", Node::from_json(fact, &self.node.at));
        let target = json!({
            "earliest": { "after": "deferred_on" },
            "full": "full_sittings",
            "returns": { "target": "target_panel_on" },
        });
        let when = json!([{ "fact": "deferred_on", "known": true }]);
        let rule =
            json!({ "also": ["booking"], "when": when, "rule": { "target_sitting": target } });
        self.rule("sits", id, rule);
    }
}

fn every(period: Offset, weekday: &str) -> Result<Pattern, (&'static str, String)> {
    let days = match period {
        Offset { amount: weeks @ 1..=52, unit: Unit::Weeks } => weeks * 7,
        Offset { amount: days @ 7..=364, unit: Unit::CalendarDays } if days % 7 == 0 => days,
        _ => {
            return Err((
                "every",
                "every is a number of weeks, such as 2 weeks, or 13 weeks for a quarter."
                    .to_owned(),
            ));
        }
    };
    let pattern = json!({ "every_days": { "days": days, "weekday": weekday } });
    serde_json::from_value(pattern).map_err(|it| ("every", it.to_string()))
}

fn as_called(says: String) -> Value {
    let held_in = json!([{ "operation": { "operation": "createSitting", "member": "/heldOn" } }]);
    json!({ "topic": "frequency", "kind": "data", "says": says, "held_in": held_in })
}
