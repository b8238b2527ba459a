//! Words a decision as a sentence.
//! The history, the weekly list, the minutes, the case note and the letter all use this, so that they agree.

use permanence_core::Code;
use permanence_core::contract::code::PANEL;
use permanence_core::panel::{DecisionBrief, RatificationState};
use permanence_core::rulebook::Policy;
use permanence_core::vocabulary::Vocabulary;
use permanence_service::CouncilContext;
use permanence_service::codes::{in_sentence, label};

use crate::decisions::record::{Decision, DecisionKind};
use crate::sittings::page::date_text;

/// The outcome that some councils use for any request that they grant.
/// On an urgent decision it is worded as "Agreed", because the panel's ratification is still to come.
const RATIFIED: &str = "ratified";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Wording {
    /// The label of the outcome, such as `Approved`.
    pub outcome: String,
    /// Who decided and when, such as `Decided on 4 March 2026 by Harper Example, Head of service.`
    pub made: String,
    /// The outcome and who decided. For an urgent decision, it also says whether the panel has ratified it.
    pub summary: String,
}

impl Wording {
    #[must_use]
    pub fn new(brief: &DecisionBrief, vocabulary: &Vocabulary) -> Self {
        let outcome = outcome_label(brief.kind, &brief.outcome, vocabulary);
        let (what, verb) = match brief.kind {
            DecisionKind::Recommendation => ("Recommendation", "Recommended"),
            DecisionKind::Urgent => ("Decision", "Decided outside panel"),
            DecisionKind::Panel | DecisionKind::Chair => ("Decision", "Decided"),
        };
        let by = maker(&brief.decided_by, brief.decided_by_name.as_deref(), vocabulary);
        let made = format!("{verb} on {} by {by}.", date_text(brief.decided_on));
        Self { summary: format!("{what}: {outcome}. {made}"), outcome, made }
    }

    /// Words a decision with the labels of the edition in force on its day.
    /// An imported decision that is older than the first edition gets today's labels.
    #[must_use]
    pub fn in_council(context: &CouncilContext, brief: &DecisionBrief) -> Self {
        match context.policy(brief.decided_on).or(context.policy(context.services.today())) {
            Ok(policy) => Self::new(brief, policy.dictionary().vocabulary()),
            Err(_) => Self::new(brief, &Vocabulary::shared()),
        }
    }

    /// Words a stored decision, with the state of its ratification. `only_recommends` is as in [`Decision::brief`].
    #[must_use]
    pub fn of(context: &CouncilContext, decision: &Decision, only_recommends: bool) -> Self {
        let mut wording = Self::in_council(context, &decision.brief(only_recommends));
        wording.summary.extend(ratification(decision).map(|it| format!(" {it}")));
        wording
    }
}

pub(crate) fn outcome_label(kind: DecisionKind, outcome: &Code, vocabulary: &Vocabulary) -> String {
    match kind {
        DecisionKind::Urgent if *outcome == *RATIFIED => "Agreed".to_owned(),
        _ => vocabulary.label(outcome),
    }
}

fn maker(post: &str, name: Option<&str>, vocabulary: &Vocabulary) -> String {
    let label = Code::new(post).map_or_else(|_| post.to_owned(), |it| vocabulary.label(&it));
    match name {
        _ if post == PANEL => "the panel".to_owned(),
        Some(name) => format!("{name}, {label}"),
        None => format!("the {}", in_sentence(&label)),
    }
}

/// A sentence on whether the panel has ratified an urgent decision.
/// It names no person, because the panel's own decision does that.
pub(crate) fn ratification(decision: &Decision) -> Option<String> {
    Some(match (decision.details.ratification.as_ref()?.state, decision.ratified_on) {
        (_, Some(on)) => format!("Ratified on {}.", date_text(on)),
        (RatificationState::Refused, _) => "The panel did not ratify it.".to_owned(),
        _ if decision.withdrawn_on.is_some() => return None,
        _ => "It waits for the panel's ratification.".to_owned(),
    })
}

/// Names as a sentence has them, such as `Ash, Robin and Sam`.
pub(crate) fn listed(names: &[String]) -> Option<String> {
    match names.split_last()? {
        (last, []) => Some(last.clone()),
        (last, others) => Some(format!("{} and {last}", others.join(", "))),
    }
}

/// The line that says whom a request is about; `None` if no one is named.
pub(crate) fn carers_line(names: &[String]) -> Option<String> {
    Some(format!("{}: {}", if names.len() == 1 { "Carer" } else { "Carers" }, listed(names)?))
}

/// The lines with which an agenda and minutes say that the panel is asked to ratify a decision.
pub(crate) fn to_ratify(policy: &Policy, brief: &DecisionBrief, reason: Option<&str>) -> String {
    let summary = Wording::new(brief, policy.dictionary().vocabulary()).summary;
    let why = reason.map(|it| format!("\nWhy it could not wait: {}", label(policy, it)));
    format!("For ratification. {summary}{}", why.unwrap_or_default())
}
