//! Creating sittings: a single one, or all dates of a panel's pattern in a period.

use chrono::{DateTime, NaiveDate, NaiveTime, Utc};
use permanence_core::calendar::{Pattern, Period};
use permanence_core::contract::fact;
use permanence_core::panel::{SessionSettings, sessions_of};
use permanence_core::rulebook::Panel;
use permanence_core::{Capability, ClauseId, Code};
use permanence_service::ask::refuse_blocked;
use permanence_service::codes::known_code;
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, Creation, Fault, Idempotent, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::SittingId;
use serde_json::json;

use super::calendar::{WithoutStart, clash_in_txn, known_days};
use super::deadlines::{SittingDraft, anchor_on_record, calendar_clauses, is_off_pattern, judge};
use super::findings::add_to_sittings;
use super::ratifications::{ChangedSittings, follow_calendar_in_txn};
use super::record::{Sitting, SittingStatus};
use super::store_days::{sitting_day_add_in_txn, sitting_days_lock_in_txn};
use super::warnings::of_day;
use crate::unusual::{IfUnusual, Unusual};

/// Maximum number of sittings that one request creates.
const MAX_SITTINGS: usize = 120;

/// The sittings to create. All of them get the same settings.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewSittings {
    /// Panel. Default: the council's first panel.
    pub panel: Option<Code>,
    pub days: Days,
    /// Date of one sitting, from which a pattern with a fixed interval in days is counted.
    pub anchor: Option<NaiveDate>,
    pub starts_at: Option<NaiveTime>,
    pub ends_at: Option<NaiveTime>,
    /// Maximum number of cases.
    pub capacity: Option<u16>,
    /// Length of a slot in minutes where the session has none of its own.
    pub slot_minutes: Option<u16>,
    pub sessions: Vec<SessionSettings>,
    /// Role that chairs. Default: as in the policy.
    pub chair_role: Option<Code>,
    pub location: Option<String>,
    /// Reason for the date.
    pub reason: Option<String>,
    pub if_unusual: IfUnusual,
}

/// The days on which to create sittings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Days {
    /// All dates of the panel's pattern in a period.
    ByPattern(Period),
    ByHand(NaiveDate),
}

/// The result of a request to create sittings.
#[derive(Debug, Clone, PartialEq)]
pub struct SittingsMade {
    /// Created sittings, in date order.
    pub made: Vec<Sitting>,
    /// Dates that already had a sitting, each with what became of it.
    pub known: Vec<(NaiveDate, Sitting)>,
    /// Dates of the pattern that were left out because of a bank holiday.
    pub skipped: Vec<NaiveDate>,
    /// Clauses that say when the panel sits.
    pub clauses: Vec<ClauseId>,
    pub warnings: Vec<Unusual>,
}

/// The sittings that a request is going to create.
#[derive(Debug, Clone)]
struct PlannedSittings {
    panel: Code,
    sits: Pattern,
    /// Each sitting as it is stored, and as it is returned.
    sittings: Vec<(Sitting, Sitting)>,
    skipped: Vec<NaiveDate>,
    clauses: Vec<ClauseId>,
}

/// Creates sittings. A single sitting that does not fit the pattern is created and flagged.
///
/// Dates of the pattern whose sitting was moved or cancelled are left out, so that a season can be sent again.
///
/// # Errors
/// [`ServiceError::Invalid`] for an unknown panel, role or session; [`ServiceError::Refused`] if the policy forbids the
/// sittings or the pattern has no date in the period; [`ServiceError::AlreadyExists`] if the panel already sits on the
/// given date at the same time.
pub async fn create(
    context: &CouncilContext,
    new: NewSittings,
    once: Idempotent<SittingsMade>,
) -> Result<Creation<SittingsMade>, ServiceError> {
    let work = context.work();
    let planned = plan(context, &new, work.now).await;
    let by_hand = matches!(new.days, Days::ByHand(_));
    let (today, if_unusual) = (context.services.today(), new.if_unusual);
    work.create(once, async move |unit| {
        let PlannedSittings { panel, sits, sittings: planned, skipped, clauses } = planned?;
        sitting_days_lock_in_txn(unit.tx, unit.council, &panel).await?;
        let mut known = Default::default();
        if !by_hand {
            let days: Vec<NaiveDate> = planned.iter().map(|(sitting, _)| sitting.held_on).collect();
            known = known_days(unit, &panel, &days).await?;
        }
        let mut outcome = SittingsMade {
            made: Vec::new(),
            known: Vec::new(),
            skipped,
            clauses,
            warnings: Vec::new(),
        };
        for (sitting, returned) in planned {
            if let Some(there) = known.remove(&sitting.held_on) {
                outcome.known.push((sitting.held_on, there));
                continue;
            }
            if let Some(there) = clash_in_txn(unit, &sitting, WithoutStart::Overlaps).await? {
                return Err(ServiceError::AlreadyExists(Some(there.untyped())));
            }
            unit.create(&sitting, None).await?;
            sitting_day_add_in_txn(unit.tx, unit.council, &sitting).await?;
            outcome.made.push(returned);
        }
        // Only the new sittings are checked for unusual dates, so that the same period can be sent again.
        let (from, to) = if by_hand { ("/heldOn", "/heldOn") } else { ("/from", "/to") };
        let first = outcome.made.first().filter(|it| it.held_on < today).map(|it| (from, it));
        let last = outcome.made.last().filter(|it| it.held_on > today).map(|it| (to, it));
        let ends = first.into_iter().chain(last);
        outcome.warnings = ends.filter_map(|(at, it)| of_day(at, it.held_on, today)).collect();
        Unusual::check(&outcome.warnings, if_unusual)?;
        let changed = ChangedSittings { sits: Some(sits), before: &[], after: &outcome.made };
        follow_calendar_in_txn(unit, changed, None).await?;
        Ok(outcome)
    })
    .await
}

async fn plan(
    context: &CouncilContext,
    new: &NewSittings,
    now: DateTime<Utc>,
) -> Result<PlannedSittings, ServiceError> {
    let today = context.services.today();
    let (panel, mut drafts, skipped) = drafts(context, new)?;
    if let (Days::ByHand(_), [draft @ SittingDraft { anchor: None, .. }]) =
        (new.days, drafts.as_mut_slice())
    {
        draft.anchor = anchor_on_record(context, panel, draft.held_on).await?;
    }
    if let (Days::ByPattern(period), Some(anchor)) = (new.days, new.anchor) {
        let mut sheet = FactSheet::default();
        sheet
            .code(fact::PANEL, Some(&panel.code))
            .day(fact::FROM, Some(period.from))
            .day(fact::TO, Some(period.to))
            .day(fact::ANCHOR_DATE, Some(anchor));
        let answer = context.ask(Capability::Sittings, today, sheet.into_facts()).await?;
        refuse_blocked(context.policy(today)?, [&answer], "/anchorOn")?;
    }
    if drafts.is_empty() && skipped.is_empty() {
        return Err(ServiceError::Refused(vec![no_sitting(panel)]));
    }
    let deadlines = judge(context, panel, &drafts).await?;
    let mut planned = Vec::new();
    for (draft, said) in drafts.iter().zip(deadlines) {
        let mut sitting = Sitting {
            id: SittingId::generate(),
            panel: panel.code.clone(),
            held_on: draft.held_on,
            starts_at: draft.starts_at,
            // A sitting that is called for a later hour has no usual end.
            ends_at: new.ends_at.or(panel.ends_by.filter(|end| draft.starts_at < Some(*end))),
            sessions: sessions_of(panel),
            capacity: new.capacity,
            slot_minutes: new.slot_minutes,
            chair_role: new.chair_role.clone().or_else(|| panel.chair.first().cloned()),
            location: new.location.clone(),
            status: SittingStatus::Scheduled,
            off_pattern: is_off_pattern(panel, draft),
            off_pattern_reason: new.reason.clone(),
            moved_from: None,
            deadlines: serde_json::to_value(said).map_err(StoreError::from)?,
            details: json!({}),
            version: 1,
            created_at: now,
            updated_at: now,
        };
        sitting.set_sessions(&new.sessions, Some(panel))?;
        planned.push(sitting);
    }
    let mut returned = planned.clone();
    add_to_sittings(context, &mut returned).await?;
    Ok(PlannedSittings {
        panel: panel.code.clone(),
        sits: panel.sits,
        sittings: planned.into_iter().zip(returned).collect(),
        skipped,
        clauses: calendar_clauses(context.policy(today)?, panel),
    })
}

/// The error for a period in which the panel's pattern has no date. Without it the request would succeed and create
/// nothing.
fn no_sitting(panel: &Panel) -> Fault {
    let message = match panel.sits {
        Pattern::AsCalled => {
            "This panel has no fixed pattern. Schedule each sitting on its own day."
        }
        _ => "The panel's pattern has no sitting in this period.",
    };
    Fault::new("/to", "no_sitting_in_period", message).citing(panel.clauses.iter().cloned())
}

fn drafts<'a>(
    context: &'a CouncilContext,
    new: &NewSittings,
) -> Result<(&'a Panel, Vec<SittingDraft>, Vec<NaiveDate>), ServiceError> {
    let on = match new.days {
        Days::ByPattern(period) => period.from,
        Days::ByHand(held_on) => held_on,
    };
    let panel = context.panel(on, new.panel.as_ref().map(Code::as_str))?;
    if let Some(role) = &new.chair_role {
        known_code(context.policy(on)?, "roles", "/chairRole", role)?;
    }
    let starts_at = new.starts_at.or(panel.starts_from);
    let anchor = new.anchor.or(panel.anchor);
    let draft = |held_on| SittingDraft { held_on, starts_at, anchor };
    let period = match new.days {
        Days::ByHand(held_on) => return Ok((panel, vec![draft(held_on)], Vec::new())),
        Days::ByPattern(period) => period,
    };
    same_throughout(context, panel, period)?;
    if panel.sits.needs_anchor() && anchor.is_none() {
        return Err(ServiceError::invalid(
            "/anchorOn",
            "required",
            "Required for this panel, because its pattern has a fixed interval: the date of any of its sittings.",
        ));
    }
    let dates = panel.sits.dates(period, anchor, panel.on_bank_holiday);
    if dates.sittings.len() > MAX_SITTINGS {
        return Err(ServiceError::invalid(
            "/to",
            "too_long",
            format!("A request can create at most {MAX_SITTINGS} sittings. Send a shorter period."),
        ));
    }
    Ok((panel, dates.sittings.into_iter().map(draft).collect(), dates.skipped))
}

/// Refuses a period in which a new edition drops the panel, or changes its days or hours.
fn same_throughout(
    context: &CouncilContext,
    panel: &Panel,
    period: Period,
) -> Result<(), ServiceError> {
    for policy in context.council.policy().editions() {
        let later = policy.panel(Some(panel.code.as_str()));
        if let Some(from) = policy.rulebook.edition.effective_from
            && period.contains(from)
            && !later.is_some_and(|later| later.sits_like(panel))
        {
            let message = format!(
                "The policy changes this panel's sittings on {from}. Send a period that ends before that day."
            );
            return Err(ServiceError::invalid("/to", "edition_changes", message));
        }
    }
    Ok(())
}
