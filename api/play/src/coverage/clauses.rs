//! The clauses of one council, with what its stories have proved.

use permanence_core::ClauseId;
use permanence_core::coverage::Met;
use permanence_core::story::Standing;
use permanence_http::openapi::set;
use serde_json::{Value, json};

use crate::stories::{Outcome, Report};

pub(super) struct CouncilCoverage {
    pub council: String,
    pub edition: String,
    pub clauses: Vec<Met>,
    /// `None` if no story was to be run.
    pub report: Option<Report>,
}

/// The numbers of clauses of kind `rule` that are enforced, only answer, and are not proved.
type Figures = [usize; 3];

impl CouncilCoverage {
    pub fn outcomes(&self) -> &[Outcome] {
        self.report.as_ref().map(|report| report.outcomes.as_slice()).unwrap_or_default()
    }

    pub fn standing(&self, clause: &ClauseId) -> Option<&Standing> {
        self.report.as_ref()?.standings.get(clause)
    }

    pub fn to_json(&self) -> Value {
        let mut council =
            json!({ "council": self.council, "edition": self.edition, "clauses": self.clauses });
        if let Some(report) = &self.report {
            let [enforced, only_answers, not_proved] = figures(&[self]);
            let story = |it: &Outcome| json!({ "story": it.story, "failure": it.failure, "warning": it.warning });
            set(&mut council, "enforced", json!(enforced));
            set(&mut council, "onlyAnswers", json!(only_answers));
            set(&mut council, "notProved", json!(not_proved));
            set(&mut council, "proofs", json!(report.standings));
            set(&mut council, "stories", report.outcomes.iter().map(story).collect());
        }
        council
    }
}

pub(super) fn figures(covered: &[&CouncilCoverage]) -> Figures {
    let [mut enforced, mut only_answers, mut not_proved]: Figures = [0; 3];
    for report in covered.iter().filter_map(|it| it.report.as_ref()) {
        for standing in report.standings.values() {
            match standing {
                Standing::Enforced { .. } => enforced += 1,
                Standing::OnlyAnswers { .. } => only_answers += 1,
                Standing::NotProved { .. } => not_proved += 1,
            }
        }
    }
    [enforced, only_answers, not_proved]
}
