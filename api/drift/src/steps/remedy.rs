//! Says what to send or record for a child under missing data. That depends on the source of the child's records.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_cases::facts::complete::{Completeness, Current, Source};
use permanence_cases::facts::sheet::Sheet;
use permanence_core::Finding;
use permanence_core::care::{CareState, Doubt, Teller};
use permanence_core::code::snake;
use permanence_core::contract::fact;
use permanence_core::rulebook::Step;
use permanence_core::weekly::Reason;

const SYNC_PLANS: &str = "Send every plan in the sync and name `permanence_plan` in `completeKinds`, or record the plan here.";
const SYNC_REVIEWS: &str = "Send every review in the sync and name `review` in `completeKinds`, or record the review here.";

/// How a child's records arrive.
#[derive(Clone, Copy)]
pub(crate) struct Remedies {
    complete: Completeness,
    /// Whether no record says that the first episode is the start of care.
    lacks_start: bool,
    /// Whether the episodes end in a doubt, so that newer files would show no more.
    ends_in_doubt: bool,
    /// Whether an SSD extract has the child.
    is_in_ssd: bool,
}

/// What settles a finding that cannot be known.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Supply {
    remedies: Vec<&'static str>,
    /// The facts that staff set by name.
    facts: Vec<String>,
}

impl Supply {
    pub(super) fn sentence(&self) -> String {
        let names = self.facts.iter().map(|it| format!("`{it}`")).join(" or ");
        let by_name = (!names.is_empty())
            .then(|| format!("Record {names} on the case, or record that there is none."));
        self.remedies.iter().copied().unique().chain(by_name.as_deref()).join(" ")
    }
}

impl Remedies {
    pub(crate) fn of(sheet: &Sheet<'_>, care: CareState) -> Self {
        use Doubt::{EndDoesNotFit, EndWithoutReason, NextEpisodeMissing};
        let ends_in_doubt =
            matches!(care.doubt(), Some(EndDoesNotFit | EndWithoutReason | NextEpisodeMissing));
        let lacks_start = sheet.timeline.in_care().is_some_and(|time| time.may_be_earlier);
        let is_in_ssd = sheet.accounts.iter().any(|it| it.by == Teller::Ssd);
        Self { complete: sheet.complete, lacks_start, ends_in_doubt, is_in_ssd }
    }

    /// `None` if the reason names no missing fact.
    pub(super) fn of_reason(self, reason: &Reason) -> Option<Supply> {
        let mut supply = Supply::default();
        // That is a setting of the server, and no fact of the case.
        for name in reason.missing.iter().filter(|it| snake(it) != Step::TRACKED_FROM) {
            match self.remedy(name, reason.known_to) {
                Some(remedy) => supply.remedies.push(remedy),
                None => supply.facts.push(name.clone()),
            }
        }
        (supply != Supply::default()).then_some(supply)
    }

    /// `None` for a fact that staff set by name.
    fn remedy(self, name: &str, known_to: Option<NaiveDate>) -> Option<&'static str> {
        let Completeness { episodes, reviews, plans, .. } = self.complete;
        let is_synced = |kind: Option<Current>| kind.is_some_and(|it| it.source == Source::Sync);
        let name = if name == Finding::NEWER_DATA {
            fact::RECORDS_KNOWN_TO.to_owned()
        } else {
            snake(name)
        };
        Some(match (name.as_str(), episodes.source) {
            (fact::RECORDS_KNOWN_TO, Source::Sync) if known_to >= episodes.to => {
                "Run the sync, and send this child."
            }
            (fact::RECORDS_KNOWN_TO, Source::Sync) => {
                let ends_with_plans = !is_synced(plans) && plans.and_then(|it| it.to) == known_to;
                if ends_with_plans || is_synced(reviews) { SYNC_PLANS } else { SYNC_REVIEWS }
            }
            (fact::RECORDS_KNOWN_TO, _) if self.ends_in_doubt => {
                "Correct the end of the last episode in the case system, and import the files again."
            }
            (fact::RECORDS_KNOWN_TO, _) => "Import newer files.",
            (
                fact::REVIEWS | fact::FIRST_STATUTORY_REVIEW_ON | fact::SECOND_STATUTORY_REVIEW_ON,
                source,
            ) => match source {
                Source::Files if self.lacks_start => {
                    "Import Annex A list 8 or the return that has the start of care (`RNE` is `S`), or record the review."
                }
                Source::Files => {
                    "Import Annex A list 8 or the reviews of earlier returns, or record the review."
                }
                _ if self.lacks_start => {
                    "Give the episode with which care began the `start` code `S`, and add it if it is missing. Or record the review."
                }
                Source::Sync if !is_synced(reviews) => SYNC_REVIEWS,
                _ => "Record the earlier reviews of this time in care.",
            },
            ("option_chosen_on", _) => "Record the plan with its day and its option.",
            (fact::PERMANENCE_PLAN_ON | fact::HAS_PERMANENCE_PLAN | fact::OPTION, source) => {
                match source {
                    Source::Files if plans.is_none() && self.is_in_ssd => {
                        "Import a complete SSD extract with this child's permanence plan in `ssd_cla_care_plan`, and check its report. Or record the plan."
                    }
                    Source::Files if plans.is_none() => {
                        "Import Annex A list 8 with this child's permanence plan, or record the plan."
                    }
                    Source::Sync if !is_synced(plans) => SYNC_PLANS,
                    _ => "Record the plan with its day and its option.",
                }
            }
            (other, _) => remedy_of_episode(other)?,
        })
    }
}

/// What settles a fact that every episode should have.
pub(crate) fn remedy_of_episode(name: &str) -> Option<&'static str> {
    match name {
        "legal_status" => {
            Some("Give the present episode its legal status: `legalStatus`, or `LS` in a return.")
        }
        fact::PLACEMENT_TYPE => {
            Some("Give the present episode its placement: `placement`, or `PLACE` in a return.")
        }
        _ => None,
    }
}
