//! The policy's deadlines and findings for a planned sitting, and whether it fits the panel's pattern.

use chrono::{Months, NaiveDate, NaiveTime};
use itertools::Itertools as _;
use permanence_core::contract::{NamedDay, fact};
use permanence_core::facts::FactValue;
use permanence_core::rulebook::{Panel, Policy};
use permanence_core::{Answer, Capability, ClauseId, Facts};
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use serde::de::DeserializeOwned;
use serde::{Deserialize as _, Serialize};
use serde_json::Value;

use super::record::{Sitting, SittingFilter};
use super::service::list;

/// What the policy says about the date of a sitting. It is stored with the sitting.
#[derive(Debug, Clone, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Deadlines {
    dates: Vec<NamedDay>,
    findings: Value,
    edition: String,
    clauses: Vec<ClauseId>,
}

/// A planned sitting that is not stored yet.
pub(crate) struct SittingDraft {
    pub(crate) held_on: NaiveDate,
    pub(crate) starts_at: Option<NaiveTime>,
    pub(crate) anchor: Option<NaiveDate>,
}

/// Whether the date or start time does not fit the panel's pattern.
pub(crate) fn is_off_pattern(panel: &Panel, draft: &SittingDraft) -> bool {
    // A pattern with a fixed interval can only be checked if its anchor date is known.
    let dated = draft.anchor.is_some() || !panel.sits.needs_anchor();
    (dated && !panel.sits.matches(draft.held_on, draft.anchor))
        || draft.starts_at.is_some_and(|start| !panel.may_start_at(start))
}

/// The clauses that say when a panel sits.
pub(crate) fn calendar_clauses(policy: &Policy, panel: &Panel) -> Vec<ClauseId> {
    let capability = |id: &ClauseId| policy.clause(id).and_then(|clause| clause.capability());
    let is_on_sittings = |id: &&ClauseId| capability(id) == Some(Capability::Sittings);
    panel.clauses.iter().filter(is_on_sittings).cloned().collect()
}

/// For a pattern with a fixed interval: the panel's anchor, or else the nearest sitting on record that fits it.
pub(crate) async fn anchor_on_record(
    context: &CouncilContext,
    panel: &Panel,
    day: NaiveDate,
) -> Result<Option<NaiveDate>, ServiceError> {
    if !panel.sits.needs_anchor() || panel.anchor.is_some() {
        return Ok(panel.anchor);
    }
    let filter = SittingFilter {
        from: day.checked_sub_months(Months::new(6)),
        to: day.checked_add_months(Months::new(6)),
        panel: Some(panel.code.clone()),
        status: Vec::new(),
    };
    let (sittings, _) = list(context, filter, false, None, 200).await?;
    let fitting =
        sittings.iter().filter(|it| !it.off_pattern && panel.sits.takes_anchor(it.held_on));
    Ok(fitting.map(|sitting| sitting.held_on).min_by_key(|held_on| (*held_on - day).abs()))
}

/// Asks the policy for the deadlines of each date, and for findings on its date and time.
pub(crate) async fn judge(
    context: &CouncilContext,
    panel: &Panel,
    drafts: &[SittingDraft],
) -> Result<Vec<Deadlines>, ServiceError> {
    let (today, mut all) = (context.services.today(), Vec::new());
    for draft in drafts {
        // The deadlines come from the edition that will apply to the sitting's last bookings.
        let policy =
            edition_for(context, draft.held_on.max(today), panel.code.as_str(), draft.held_on)?;
        let capabilities = [Capability::Sittings, Capability::Paperwork, Capability::FollowUp];
        let facts = sitting_facts(panel, draft);
        let answers = context.ask_edition(policy, capabilities, today, facts).await?;
        let mut dates: Vec<NamedDay> =
            answers.iter().flat_map(|answer| NamedDay::all(policy, answer)).collect();
        let own =
            policy.panel(Some(panel.code.as_str())).unwrap_or(panel).papers_due(draft.held_on);
        dates.extend(own.filter(|own| !dates.iter().any(|known| known.name == own.name)));
        let dates = in_date_order(dates);
        let [Answer { findings, edition, .. }, ..] = answers;
        let findings = serde_json::to_value(findings).map_err(StoreError::from)?;
        all.push(Deadlines { dates, findings, edition, clauses: calendar_clauses(policy, panel) });
    }
    Ok(all)
}

pub(crate) fn sitting_facts(panel: &Panel, draft: &SittingDraft) -> Facts {
    let mut sheet = FactSheet::default();
    let day = Some(draft.held_on);
    sheet
        .code(fact::PANEL, Some(&panel.code))
        .day(fact::PANEL_DATE, day)
        .day(fact::FROM, day)
        .day(fact::TO, day)
        .day(fact::ANCHOR_DATE, draft.anchor)
        .set(fact::STARTS_AT, draft.starts_at.map(FactValue::Time));
    sheet.into_facts()
}

/// A list of the [`Deadlines`] that are stored with a sitting; empty if it cannot be read.
pub(crate) fn stored_list<T: DeserializeOwned>(sitting: &Sitting, name: &str) -> Vec<T> {
    sitting.deadlines.get(name).and_then(|list| Vec::deserialize(list).ok()).unwrap_or_default()
}

/// Sorts dates by day and name. Of those that agree in both, the first is kept.
pub(crate) fn in_date_order(dates: impl IntoIterator<Item = NamedDay>) -> Vec<NamedDay> {
    let sorted =
        dates.into_iter().sorted_by(|one, other| (one.on, &one.name).cmp(&(other.on, &other.name)));
    sorted.dedup_by(|one, other| one.on == other.on && one.name == other.name).collect()
}

pub(crate) fn papers_due_on(policy: &Policy, panel: &str, held_on: NaiveDate) -> Option<NaiveDate> {
    Some(policy.panel(Some(panel))?.papers_due(held_on)?.on)
}

/// The edition of the policy that applies to a booking made on `booked_on`. This is normally the edition in force on that day.
///
/// The previous edition applies if the new one would have made the papers due before it began.
/// The sitting's own edition applies if it allows more time, so that papers sent by the deadline shown on the sitting are never late.
pub(crate) fn edition_for<'a>(
    context: &'a CouncilContext,
    booked_on: NaiveDate,
    panel: &str,
    held_on: NaiveDate,
) -> Result<&'a Policy, ServiceError> {
    let policy = context.policy(booked_on)?;
    let of_sitting = context.policy(held_on.max(booked_on))?;
    let deadlines =
        papers_due_on(policy, panel, held_on).zip(papers_due_on(of_sitting, panel, held_on));
    // A panel that a later edition adds can be booked ahead.
    if policy.panel(Some(panel)).is_none() || deadlines.is_some_and(|(own, shown)| own < shown) {
        return Ok(of_sitting);
    }
    let eve = policy.rulebook.edition.effective_from.and_then(|day| day.pred_opt());
    let Some((eve, due)) = eve.zip(papers_due_on(policy, panel, held_on)) else {
        return Ok(policy);
    };
    let earlier = context.policy(eve)?;
    Ok(if due <= eve && papers_due_on(earlier, panel, held_on) > Some(due) {
        earlier
    } else {
        policy
    })
}
