//! Compares one child with the conditions of the council's trackers, and works out which entries to add or end. It does no IO.
//!
//! A tracker is a list of children that a meeting monitors.
//! A child "fits" a section of it if their records meet that section's condition.

use chrono::NaiveDate;
use permanence_cases::facts::child::Child;
use permanence_cases::facts::prepared::PreparedChild;
use permanence_cases::imported::IMPORT_UNDONE;
use permanence_cases::record::{Case, CaseStatus};
use permanence_core::facts::Dictionary;
use permanence_core::rulebook::{FittingSection, Tracker};
use permanence_core::{Code, Facts};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{CaseId, TrackerEntryId};

use crate::trackers::record::{BY_SERVER, TrackerEntry};

/// How a child's records agree with the conditions today.
#[derive(Debug, Clone, Default)]
pub struct TrackerFit {
    /// The sections whose conditions the child meets, in the order of the rulebook.
    pub sections: Vec<FittingSection>,
    /// The open entries whose condition the child met and no longer meets.
    pub no_longer_fitting: Vec<TrackerEntryId>,
}

/// A child's fit, and the changes that follow from it.
#[derive(Clone)]
pub(super) struct TrackerAssessment {
    pub(super) case_id: CaseId,
    pub(super) fit: TrackerFit,
    /// All of the child's entries, as they were read.
    pub(super) entries: Vec<TrackerEntry>,
    pub(super) ended: Vec<TrackerEntry>,
    pub(super) joined: Vec<TrackerEntry>,
}

impl TrackerAssessment {
    fn new(case_id: CaseId, entries: Vec<TrackerEntry>) -> Self {
        Self { case_id, fit: TrackerFit::default(), entries, ended: Vec::new(), joined: Vec::new() }
    }

    pub(super) const fn has_changes(&self) -> bool {
        !self.ended.is_empty() || !self.joined.is_empty()
    }

    /// Assesses a closed case, which fits no section. If its import was undone, its untouched entries are ended at once.
    pub(super) fn of_closed(
        context: &CouncilContext,
        case: &Case,
        entries: Vec<TrackerEntry>,
    ) -> Self {
        let (mut assessed, today) = (Self::new(case.id, entries), context.services.today());
        let is_undone = case.closed_reason.as_deref() == Some(IMPORT_UNDONE);
        for entry in assessed.entries.iter().filter(|it| it.left_on.is_none()) {
            assessed.fit.no_longer_fitting.push(entry.id);
            if is_undone && entry.is_untouched() {
                assessed.ended.push(TrackerEntry { left_on: Some(today), ..entry.clone() });
            }
        }
        assessed
    }

    pub(super) fn of_child(
        context: &CouncilContext,
        prepared: &PreparedChild,
        entries: Vec<TrackerEntry>,
    ) -> Result<Self, ServiceError> {
        let child = &prepared.child;
        let (mut assessed, today) = (Self::new(child.case.id, entries), context.services.today());
        assessed.fit.sections =
            fitting_with(context, child, today, |it| prepared.facts(it, today))?;
        let trackers = &context.policy(today)?.rulebook.trackers;
        for tracker in trackers.iter().filter(|it| it.conditions().next().is_some()) {
            assessed.follow(context, child, tracker)?;
        }
        Ok(assessed)
    }

    fn follow(
        &mut self,
        context: &CouncilContext,
        child: &Child,
        tracker: &Tracker,
    ) -> Result<(), ServiceError> {
        let today = context.services.today();
        let own: Vec<&TrackerEntry> =
            self.entries.iter().filter(|it| it.tracker == tracker.code).collect();
        let mut open: Vec<&TrackerEntry> =
            own.iter().copied().filter(|it| it.left_on.is_none()).collect();
        let mut fitting: Vec<&FittingSection> =
            self.fit.sections.iter().filter(|it| it.tracker == tracker.code).collect();

        // Merging two cases can leave a child with two entries on one tracker.
        while open.len() > 1
            && let Some(place) = open.iter().rposition(|it| it.is_untouched())
        {
            self.ended.push(TrackerEntry { left_on: Some(today), ..open.remove(place).clone() });
        }
        // An entry from before an adoption is sealed: no meeting could see the child on it, or move them.
        if child.case.restricted
            && !fitting.is_empty()
            && let Some(back_on) = back_in_care_on(context, child)?
        {
            let earlier = open.extract_if(.., |it| it.joined_on < back_on);
            self.ended
                .extend(earlier.map(|it| TrackerEntry { left_on: Some(back_on), ..it.clone() }));
        }
        for entry in &open {
            if !is_among(entry, &self.fit.sections) && has_fitted(context, child, entry)? {
                self.fit.no_longer_fitting.push(entry.id);
            }
        }
        if !open.is_empty() || fitting.is_empty() {
            return Ok(());
        }
        // Staff who took the child off knew what the records showed then. Only a change brings the child back.
        if let Some(last) = own
            .iter()
            .filter_map(|it| it.taken_off())
            .max_by_key(|it| (it.moved_on, !it.fitted_nowhere))
            && !last.fitted_nowhere
            && back_in_care_on(context, child)?.is_none_or(|on| on <= last.moved_on)
        {
            let then = fitting_on(context, child, last.moved_on)?;
            fitting.retain(|it| !then.contains(it));
        }
        if let Some(first) = fitting.first() {
            let section = first.section.as_ref().and_then(|code| tracker.section(code));
            let lead = match section.map(|it| it.lead.as_slice()) {
                Some([only]) => Some(only.clone()),
                _ => None,
            };
            let judged_by = context.judged_by(context.policy(today)?);
            let now = context.services.now();
            self.joined.push(TrackerEntry {
                section: first.section.clone(),
                lead,
                added_by: Code::new(BY_SERVER).ok(),
                ..TrackerEntry::blank(tracker.code.clone(), child.case.id, judged_by, now)
            });
        }
        Ok(())
    }
}

/// Whether the server added a child because of a record that has since been corrected: they fitted nowhere on that day, and do
/// not today.
pub fn joined_in_error(
    context: &CouncilContext,
    child: &Child,
    entry: &TrackerEntry,
) -> Result<bool, ServiceError> {
    if !entry.is_by_condition() || !entry.moves.is_empty() {
        return Ok(false);
    }
    for day in [entry.joined_on, context.services.today()] {
        if fitting_on(context, child, day)?.iter().any(|it| it.tracker == entry.tracker) {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Whether the entry's tracker has conditions, and the child meets none of them today.
pub fn fits_nowhere(
    context: &CouncilContext,
    child: &Child,
    entry: &TrackerEntry,
) -> Result<bool, ServiceError> {
    let today = context.services.today();
    let mut trackers = context.policy(today)?.rulebook.trackers.iter();
    let is_filled = |it: &Tracker| it.code == entry.tracker && it.conditions().next().is_some();
    Ok(trackers.any(is_filled)
        && (child.case.status == CaseStatus::Closed
            || fitting_on(context, child, today)?.iter().all(|it| it.tracker != entry.tracker)))
}

/// The sections that a child fits on a day. Today's conditions are used, also for an earlier day.
fn fitting_on(
    context: &CouncilContext,
    child: &Child,
    day: NaiveDate,
) -> Result<Vec<FittingSection>, ServiceError> {
    fitting_with(context, child, day, |dictionary| child.facts(dictionary, day))
}

fn fitting_with(
    context: &CouncilContext,
    child: &Child,
    day: NaiveDate,
    facts: impl FnOnce(&Dictionary) -> Result<Facts, ServiceError>,
) -> Result<Vec<FittingSection>, ServiceError> {
    if child.is_stated_carer() {
        return Ok(Vec::new());
    }
    let policy = context.policy(context.services.today())?;
    let facts = facts(policy.dictionary())?;
    Ok(policy.fitting_sections(&context.council.ask(day, facts).question))
}

/// Whether a child ever met the condition of their section.
/// If staff put them there without that, not fitting today is no change.
fn has_fitted(
    context: &CouncilContext,
    child: &Child,
    entry: &TrackerEntry,
) -> Result<bool, ServiceError> {
    let has_moved = entry.moves.iter().any(|it| it.from_section != it.to_section);
    Ok((entry.is_by_condition() && !has_moved)
        || is_among(entry, &fitting_on(context, child, entry.joined_on)?))
}

fn is_among(entry: &TrackerEntry, sections: &[FittingSection]) -> bool {
    sections.iter().any(|it| it.tracker == entry.tracker && it.section == entry.section)
}

/// The first day of the latest time in care, if there was one before it.
fn back_in_care_on(
    context: &CouncilContext,
    child: &Child,
) -> Result<Option<NaiveDate>, ServiceError> {
    let today = context.services.today();
    let timeline = child.timeline(context.policy(today)?.dictionary(), today)?;
    Ok(match timeline.times_in_care() {
        [.., _, latest] => Some(latest.started_on),
        _ => None,
    })
}
