//! The day by which the social worker e-mails the referral for a booked child (DUD-PAPERWORK-01, DUD-DEADLINE-02).
//!
//! Booked for Monday 2 June 2025: Wednesday 28 May. Booked for an added sitting on Tuesday 27 May: Wednesday 21 May.

use permanence_plugin::answering::{give, json_day};
use permanence_plugin::reading::day;
use permanence_plugin::{ClauseAnswer, Context, Rule};

pub(super) fn answer(context: &Context<'_>, _: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let panel = context.policy().rulebook.panels.first();
    let sitting = day(context, "early_panel_booked_for");
    let due = panel.zip(sitting).and_then(|(panel, sitting)| panel.papers_due_on(sitting));
    give(&mut answer, "email_by", json_day(due));
    answer
}
