//! Adjusts the start of a short-format deadline to the day on which the child first needed the hearing.
//!
//! A move does not restart the deadline for a hearing that was already needed. If a child loses a match or a home, the deadline
//! counts from the loss, not from the original start.

use permanence_core::FactName;
use permanence_core::calendar::Offset;
use permanence_core::contract::fact;
use permanence_core::contract::hearings::HearingFact;
use permanence_core::rulebook::ProcessStep;
use serde_json::{Value, json};

use super::{Due, Expansion, Hearings, Met, Per};
use crate::build::yaml::Node;

/// The facts that say whether a child has a match or a permanent home.
const OF_A_MATCH: [&str; 4] =
    [fact::MATCHED, "match_approved_on", fact::PERMANENCE_ACHIEVED, fact::PLACED_FOR_ADOPTION_ON];

impl Expansion<'_> {
    /// The further start days for a hearing that the child already needed before the last move.
    pub(super) fn before_moves(
        &mut self,
        due: &Due,
        met: &Met,
        within: Offset,
        source: &Node,
    ) -> Vec<Value> {
        let is_of_moves = due.per == Some(Per::Placement) && due.starts_with_span();
        let Some(first) =
            met.hearings.first().filter(|_| is_of_moves && met.hearings.len() == met.facts.len())
        else {
            return Vec::new();
        };
        let mut anchors = Vec::new();
        if let Some(period) = due.then_every {
            let last = self.own_hearings(first, HearingFact::Unrepeated, None, source);
            let known = json!({ "first_of": [{ "when": { "fact": last, "known": true }, "fact": last }], "if_unknown": "ignore" });
            anchors.push(json!({ "fact": self.step(known, source), "offset": period }));
        }
        // Without this, a deadline from before the council began to record its steps would not be listed at all.
        let starts = self.own_hearings(first, HearingFact::Unheard, None, source);
        let tracked = json!({ "not": { "member": "date", "before": ProcessStep::TRACKED_FROM } });
        let start =
            json!({ "first": "date", "of": starts, "where": [tracked], "if_unknown": "ignore" });
        anchors.push(json!({ "fact": self.step(start, source), "offset": within }));
        anchors
    }

    /// The earliest due date after the child has lost what met the deadline, or what ended its clause.
    pub(super) fn after_loss(&mut self, due: &Due, met: &Met, source: &Node) -> Option<String> {
        let can_be_lost = |it: &&Hearings| it.is_agreement() || self.are_matches(it);
        let all: Vec<&Hearings> = met.hearings.iter().filter(can_be_lost).collect();
        let start = due.per.and_then(Per::start);
        let mut lost: Vec<String> = all
            .into_iter()
            .map(|it| self.stored_hearings(it, HearingFact::LostOn, start.as_ref(), source))
            .collect();
        let waits_for_match = due.conditions.iter().any(|it| self.is_of_match(it));
        lost.extend(
            (waits_for_match && due.within.is_some()).then(|| fact::MATCH_ENDED_ON.to_owned()),
        );
        let floor = json!({ "latest": lost, "offset": due.within, "planned": true, "if_unknown": "ignore" });
        (!lost.is_empty()).then(|| self.step(floor, source))
    }

    fn is_of_match(&self, name: &FactName) -> bool {
        self.sources(name.as_str()).iter().any(|it| {
            OF_A_MATCH.contains(&it.as_str())
                || self.hearings_named(it.as_str()).is_some_and(|it| self.are_matches(&it))
        })
    }
}
