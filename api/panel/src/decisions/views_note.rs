//! Writes a decision as a case note, for the child's record in another system.
//! The note says what the minutes say of the decision, without the members' views.
//! It never reads legal advice or the typed text of minutes.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::Code;
use permanence_core::contract::code::PANEL;
use permanence_core::rulebook::Policy;
use permanence_service::codes::label;
use permanence_service::external::record::ExternalRef;
use permanence_service::{CouncilContext, ServiceError};

use super::history::is_history;
use super::ratification::RatificationState;
use super::record::{Decision, DecisionKind};
use super::service::{DecisionWithTasks, heard_at};
use super::store::decision_get;
use crate::bookings::carers;
use crate::bookings::record::Booking;
use crate::minutes::record::{MinutesAction, MinutesDecision};
use crate::minutes::{draft, facts};
use crate::sittings::page::{date_text, in_words};
use crate::wording::{Wording, carers_line, ratification};

/// Whether a decision applies.
#[dto(code)]
pub enum DecisionEffect {
    /// It is a decision in force.
    Decided,
    /// It is only a recommendation. The decision on it is another record.
    Recommended,
    /// It was made outside panel, and the panel has not ratified it yet.
    AwaitsRatification,
    /// It was made outside panel, and the panel refused to ratify it.
    NotRatified,
    /// It was withdrawn.
    Withdrawn,
    /// It was corrected, and the decision in `withdrawal.correctedBy` replaces it.
    Corrected,
}

/// A decision in words, for the child's record in another system.
#[dto]
pub struct CaseNoteView {
    /// Whether the decision applies. `title` and `text` say it too.
    pub effect: DecisionEffect,
    /// Title, in one line.
    #[rule(len(1, 1000))]
    #[schema(example = "Decision: Approved (Permanent fostering match)")]
    pub title: String,
    /// The whole note as plain text, with line feeds. It has no privileged text and no views of members.
    #[rule(len(1, 2_000_000))]
    #[schema(
        example = "Decision: Approved (Permanent fostering match)\nDecided on 25 February 2026 by Permanence panel.\n\nReasons: The child wants to stay."
    )]
    pub text: String,
    /// Label of the outcome.
    #[rule(len(1, 400))]
    #[schema(example = "Approved")]
    pub outcome_label: String,
    /// Type of request; null if none was recorded.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering_match")]
    pub request_type: Option<String>,
    /// Its label.
    #[rule(len(1, 400))]
    #[schema(example = "Permanent fostering match")]
    pub request_type_label: Option<String>,
    /// The panel that heard it, or that ratifies a decision made outside panel; null if none was recorded.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_panel")]
    pub panel: Option<String>,
    /// Its label.
    #[rule(len(1, 400))]
    #[schema(example = "Permanence panel")]
    pub panel_label: Option<String>,
    /// Who decided or recommended: the panel, or a post with the person's name if it was recorded.
    #[rule(len(1, 1000))]
    #[schema(example = "Permanence panel")]
    pub decided_by_label: String,
    /// Ids of the case in other systems.
    #[rule(items(0, 1000))]
    pub case_external_refs: Vec<ExternalRef>,
    /// Ids of the booking in other systems.
    #[rule(items(0, 1000))]
    pub booking_external_refs: Vec<ExternalRef>,
    /// The actions that follow, without cancelled ones.
    #[rule(items(0, 200))]
    pub actions: Vec<CaseNoteAction>,
    /// Names of the carers whom it is about; empty if none are named, or you cannot open the case.
    #[rule(items(0, 50))]
    #[schema(example = json!(["Robin Heath", "Sam Heath"]))]
    pub carers: Vec<String>,
}

/// An action in a case note.
#[dto]
pub struct CaseNoteAction {
    /// What is to be done.
    #[rule(len(1, 400))]
    #[schema(example = "Update care plan")]
    pub label: String,
    /// What the panel asked for.
    #[rule(len(1, 2000))]
    #[schema(example = "Bring the care plan in line with the decision.")]
    pub description: Option<String>,
    /// Label of the responsible role.
    #[rule(len(1, 400))]
    #[schema(example = "Social worker")]
    pub responsible_label: Option<String>,
    /// Due date.
    #[schema(example = "2026-04-10")]
    pub due_on: Option<NaiveDate>,
}

impl CaseNoteView {
    pub(super) async fn load(
        context: &CouncilContext,
        decided: &DecisionWithTasks,
    ) -> Result<Self, ServiceError> {
        // An imported past decision uses today's codes, and can be older than the first edition of the policy.
        let then = context.policy(decided.decision.decided_on).ok();
        let policy = then
            .filter(|_| !is_history(&decided.decision))
            .map_or_else(|| context.policy(context.services.today()), Ok)?;
        let (booking, panel) = heard_at(context, &decided.decision).await?;
        let successor = successor(context, &decided.decision).await?;
        Ok(Self::new(context, policy, decided, booking.as_ref(), panel, successor.as_ref()))
    }

    /// Builds the note. `panel` is the panel of the decision's sitting.
    fn new(
        context: &CouncilContext,
        policy: &Policy,
        decided: &DecisionWithTasks,
        booking: Option<&Booking>,
        panel: Option<Code>,
        successor: Option<&Decision>,
    ) -> Self {
        let (decision, details) = (&decided.decision, &decided.decision.details);
        let named = |code: &Code| label(policy, code.as_str());
        let request_type =
            booking.map(|it| it.request_type.clone()).or(details.request_type.clone());
        let panel = panel.or(details.panel.clone());
        let made = draft::made(policy, decision.clone(), &decided.tasks, None);
        let post = match (decision.decided_by == PANEL, &panel) {
            (true, Some(panel)) => named(panel),
            _ => label(policy, &decision.decided_by),
        };
        let name = decision.details.name_in(&decision.decided_by);
        let wording = Wording::of(context, decision, decided.only_recommends());
        let action = |one: &MinutesAction| CaseNoteAction {
            label: named(&one.action),
            description: one.description.clone(),
            responsible_label: one.responsible_role.as_ref().map(named),
            due_on: one.due_on,
        };
        let mut note = Self {
            effect: effect(decided),
            title: String::new(),
            text: String::new(),
            outcome_label: wording.outcome,
            carers: carers::shown(&details.carers, &context.caller, Some(&decided.case)),
            request_type_label: request_type.as_ref().map(named),
            request_type: request_type.map(String::from),
            panel_label: panel.as_ref().map(named),
            panel: panel.map(String::from),
            decided_by_label: name.map_or_else(|| post.clone(), |name| format!("{name}, {post}")),
            case_external_refs: decided.case.external_refs(),
            booking_external_refs: booking
                .map(|it| it.details.external_refs.clone())
                .unwrap_or_default(),
            actions: made.actions.iter().map(action).collect(),
        };
        note.title = note.title(decision);
        let mut head = note.head(decided, wording.made);
        // The note of a replaced decision names the new outcome, because a policy may not require the new decision to be filed.
        head.extend(
            successor.map(|it| format!("The corrected outcome is: {}.", named(&it.outcome))),
        );
        let parts = [head, note.body(policy, &made)];
        note.text = parts.map(|lines| lines.join("\n")).join("\n\n");
        note
    }

    fn title(&self, decision: &Decision) -> String {
        let is_kept = decision.details.withdrawal.as_ref().is_some_and(|it| it.keeps_outcome);
        let what = match (self.effect, decision.kind) {
            (_, DecisionKind::Recommendation) if is_kept => "Earlier version of a recommendation",
            _ if is_kept => "Earlier version of a decision",
            (DecisionEffect::Withdrawn, DecisionKind::Recommendation) => "Withdrawn recommendation",
            (DecisionEffect::Withdrawn | DecisionEffect::Corrected, _) => "Withdrawn decision",
            (DecisionEffect::Recommended, _) => "Recommendation",
            (DecisionEffect::AwaitsRatification, _) => "Decision awaiting ratification",
            (DecisionEffect::NotRatified, _) => "Decision not ratified",
            (DecisionEffect::Decided, _) => "Decision",
        };
        let request = self.request_type_label.as_ref().map(|request| format!(" ({request})"));
        format!("{what}: {}{}", self.outcome_label, request.unwrap_or_default())
    }

    /// The opening lines of the note: who decided, when, and whether the decision is in force.
    fn head(&self, decided: &DecisionWithTasks, mut made: String) -> Vec<String> {
        let decision = &decided.decision;
        if decided.only_recommends() || decision.kind == DecisionKind::Recommendation {
            made.push_str(" This is not a decision.");
        }
        let mut lines = vec![self.title.clone(), made];
        lines.extend(carers_line(&self.carers));
        if decision.kind != DecisionKind::Urgent {
            lines.extend(self.panel_label.as_ref().map(|panel| format!("Heard by {panel}.")));
        }
        let details = &decision.details;
        let why = details.reason.as_ref().filter(|_| decision.kind == DecisionKind::Urgent);
        lines.extend(why.map(|it| format!("Why it could not wait: {it}")));
        lines.extend(
            details
                .ratifies
                .map(|_| "This is the panel's answer to a decision made outside panel.".to_owned()),
        );
        lines.extend(
            details
                .recommendation_id
                .map(|_| "The panel had made a recommendation first.".to_owned()),
        );
        lines.extend(ratification(decision));
        lines.extend(decision.details.corrects.map(|_| match decision.details.keeps_outcome {
            true => "It corrects an earlier version, and the outcome is the same.".to_owned(),
            false => "It replaces a decision that was withdrawn.".to_owned(),
        }));
        if let Some((on, why)) = decision.withdrawn_on.zip(decision.details.withdrawal.as_ref()) {
            let what = match (why.keeps_outcome, why.corrected_by) {
                (true, _) => "Corrected",
                (false, Some(_)) => "Withdrawn and replaced",
                (false, None) => "Withdrawn",
            };
            // The reason is left out: the note goes on a child's file, and the reason often names another child for whom the decision was meant.
            lines.push(format!("{what} on {}.", date_text(on)));
        }
        lines
    }

    fn body(&self, policy: &Policy, made: &MinutesDecision) -> Vec<String> {
        let mut lines = vec![format!("Reasons: {}", made.rationale)];
        if let Some(timescale) = &made.timescale {
            lines.push(format!("Timescale: {}", in_words(timescale).as_ref().unwrap_or(timescale)));
        }
        lines.extend(made.review_on.map(|on| format!("To be reviewed on {}.", date_text(on))));
        let actions = self.actions.iter().map(CaseNoteAction::line).collect();
        let lists = [
            ("Also recorded", facts::lines(policy, &made.facts)),
            ("Conditions", made.conditions.clone()),
            ("Actions", actions),
        ];
        for (title, entries) in lists.into_iter().filter(|(_, entries)| !entries.is_empty()) {
            lines.push(format!("\n{title}:"));
            lines.extend(entries.iter().map(|entry| format!("- {entry}")));
        }
        lines
    }
}

impl CaseNoteAction {
    fn line(&self) -> String {
        let due = self.due_on.map(|on| format!("due {}", date_text(on)));
        let notes: Vec<String> = self.responsible_label.clone().into_iter().chain(due).collect();
        let notes =
            if notes.is_empty() { String::new() } else { format!(" ({})", notes.join(", ")) };
        let description = self.description.as_ref().map(|text| format!(": {text}"));
        format!("{}{notes}{}", self.label, description.unwrap_or_default())
    }
}

/// The decision that replaced this one with another outcome.
async fn successor(
    context: &CouncilContext,
    decision: &Decision,
) -> Result<Option<Decision>, ServiceError> {
    let withdrawal = decision.details.withdrawal.as_ref().filter(|it| !it.keeps_outcome);
    let Some(id) = withdrawal.and_then(|it| it.corrected_by) else { return Ok(None) };
    let found = context.read(async |conn, council| decision_get(conn, council, id).await).await?;
    Ok(found.filter(|it| it.outcome != decision.outcome))
}

fn effect(decided: &DecisionWithTasks) -> DecisionEffect {
    let decision = &decided.decision;
    let is_replaced =
        decision.details.withdrawal.as_ref().is_some_and(|it| it.corrected_by.is_some());
    match decision.details.ratification.as_ref().map(|it| it.state) {
        _ if is_replaced => DecisionEffect::Corrected,
        _ if decision.withdrawn_on.is_some() => DecisionEffect::Withdrawn,
        _ if decision.kind == DecisionKind::Recommendation || decided.only_recommends() => {
            DecisionEffect::Recommended
        }
        Some(RatificationState::Awaited) => DecisionEffect::AwaitsRatification,
        Some(RatificationState::Refused) => DecisionEffect::NotRatified,
        Some(RatificationState::Ratified) | None => DecisionEffect::Decided,
    }
}
