//! Expands the key `sessions` of a short-format panel: the parts of a sitting, each with its own types of request.

use std::num::NonZeroU16;

use chrono::NaiveTime;
use permanence_core::Code;
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use super::{Many, PanelClause, Writer, extend};

/// A part of a sitting. Its code is yours to choose.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Session")]
pub(super) struct ShortSession {
    /// The panel's types of request that are heard in it.
    hears: Many<Code>,
    /// The roles that may chair it. Default: those of the panel.
    #[serde(default)]
    pub chair: Many<Code>,
    /// Its slots start from this time.
    #[schemars(with = "Option<String>")]
    from: Option<NaiveTime>,
    /// They start before this time.
    #[schemars(with = "Option<String>")]
    to: Option<NaiveTime>,
    /// The length of a slot.
    slot_minutes: Option<NonZeroU16>,
}

impl Writer<'_, '_> {
    pub(super) fn sessions(&mut self) {
        let panel = self.panel;
        let in_order = self.source("sessions").entries().iter();
        let sessions: Vec<(&Code, &ShortSession)> =
            in_order.filter_map(|(code, _)| panel.sessions.get_key_value(code.word()?)).collect();
        if sessions.is_empty() {
            return;
        }
        let (opens, closes) = panel.sits.as_ref().map_or((None, None), |it| (it.from, it.to));
        let is_after =
            |one: Option<NaiveTime>, other: Option<NaiveTime>| other.is_some() && one >= other;
        for (code, _) in sessions
            .iter()
            .filter(|(_, it)| is_after(it.from, closes) || is_after(opens.max(it.from), it.to))
        {
            let text = format!("the session {code} has no time within the hours under sits.");
            self.to.draft.report.error(self.source("sessions").line_of(Some(code.as_str())), text);
        }
        let says = sessions.iter().map(|(code, it)| {
            let requests = self.words(it.hears.iter(), "and");
            format!("The session \"{}\" hears {requests}.", self.vocabulary.label(code))
        });
        let id = self.clause(PanelClause::Sessions, "booking", says.collect::<Vec<_>>().join(" "));
        let long = sessions.iter().map(|(code, it)| {
            let chair = if it.chair.is_empty() { &panel.chair } else { &it.chair };
            json!({
                "code": code, "clauses": [id], "request_types": *it.hears, "chair": **chair,
                "slot_minutes": it.slot_minutes, "starts_from": it.from, "starts_before": it.to,
            })
        });
        extend(&mut self.long, json!({ "sessions": long.collect::<Value>() }));
        self.to.new_codes.extend(sessions.iter().map(|(code, _)| ("sessions", (*code).clone())));
        let check = json!({ "slot_starts_at": "slot_starts_at", "flag": "wrong_session", "returns": "session" });
        self.rule("sessions", &id, json!({ "rule": { "session_of": check } }));
    }
}
