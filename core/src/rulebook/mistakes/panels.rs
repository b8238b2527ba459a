//! Finds mistakes in a rulebook's panels: their codes, their times and their sessions.

use std::collections::BTreeSet;

use chrono::NaiveTime;

use super::Checker;
use super::entries::once;
use super::words::is_slip;
use crate::calendar::{Offset, Pattern};
use crate::code::Code;
use crate::rulebook::{Panel, PapersDue};
use crate::vocabulary::Vocabulary;

pub(super) fn check(found: &mut Checker<'_>) {
    let mut seen = BTreeSet::new();
    for panel in &found.rulebook.panels {
        let code = &panel.code;
        found.at(format!("panel {code}"));
        once(code, "panels", &mut seen, found);
        is_spelt_right(code, found);
        found.listed("roles", panel.chair.iter().chain(panel.members.iter().map(|it| &it.role)));
        found.listed("roles", panel.recommends.iter().flat_map(|it| &it.to));
        found.listed("request_types", &panel.request_types);
        hours(panel.starts_from, panel.starts_before, "sitting", found);
        calendar(panel, found);
        sessions(panel, found);
    }
}

/// A panel can have any code, but a code that is very close to a shared code is probably a misspelling of it.
fn is_spelt_right(code: &Code, found: &mut Checker<'_>) {
    const LIST: &str = "panels_and_meetings";
    let shared = Vocabulary::shared();
    let lists = shared.lists().get(LIST).into_iter().chain(found.rulebook.codes.get(LIST));
    let mut known = lists.flat_map(|list| list.codes.keys());
    if known.clone().all(|it| it != code)
        && let Some(meant) = known.find(|it| is_slip(code.as_str(), it.as_str()))
    {
        found.unknown(code, "in the code list panels_and_meetings", &[meant], "");
    }
}

fn calendar(panel: &Panel, found: &mut Checker<'_>) {
    if let Pattern::EveryDays { days: 0, .. } = panel.sits {
        found.about("days", "a panel cannot sit every 0 days. Write 14 for every second week.");
    }
    if let PapersDue::On(offset) = panel.papers
        && offset.amount > 0
    {
        let before = Offset { amount: -offset.amount, ..offset };
        let text = format!("papers are due {offset} after the sitting. Did you mean {before}?");
        found.about(offset.to_string(), text);
    }
}

fn sessions(panel: &Panel, found: &mut Checker<'_>) {
    let mut seen = BTreeSet::new();
    for session in &panel.sessions {
        let code = &session.code;
        once(code, "sessions", &mut seen, found);
        let listed = found.dictionary.vocabulary().lists().get("sessions");
        let listed = listed.iter().flat_map(|list| list.codes.keys());
        found.among(code, "a session", listed, "Add it to the list sessions under codes");
        found.listed("roles", &session.chair);
        found.listed("services_and_teams", &session.services);
        let what = format!("a type of request that {} hears", panel.code);
        match panel.request_types.is_empty() {
            true => found.listed("request_types", &session.request_types),
            false => found.all_among(&session.request_types, &what, &panel.request_types),
        }
        hours(session.starts_from, session.starts_before, "session", found);
        if session.slot_minutes == Some(0) {
            found.about("slot_minutes", "a slot cannot last 0 minutes. Leave slot_minutes out.");
        }
    }
}

pub(in crate::rulebook) fn hours(
    from: Option<NaiveTime>,
    to: Option<NaiveTime>,
    what: &str,
    found: &mut Checker<'_>,
) {
    if let Some((from, to)) = from.zip(to).filter(|(from, to)| from >= to) {
        let (from, to) = (from.format("%H:%M"), to.format("%H:%M"));
        let text = format!(
            "the {what} runs from {from} to {to}, so it ends before it starts. Use the 24-hour clock, such as 14:00."
        );
        found.about(to.to_string(), text);
    }
}
