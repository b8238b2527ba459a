//! Closes a case when its child has left care according to the imported or synced data, and reopens it when they are back.
//! A case that a user created is closed only by a user, and an import reopens it only for a new time in care.
//!
//! Whether the child has left care is decided by [`Evidence::recorded`], as for the weekly list.

use chrono::NaiveDate;
use permanence_cases::care_events::history::EPISODE;
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::closure::is_reopened;
use permanence_cases::facts::care::records_of_care;
use permanence_cases::facts::record::ListedFacts;
use permanence_cases::imported::{
    CaseDetails, IMPORT_UNDONE, Imported, LEFT_CARE, confirmed_end, details_of,
};
use permanence_cases::record::CaseStatus;
use permanence_core::care::{
    ADULT_AGE, CareHistory, CareState, Doubt, Episode, Evidence, FactSource, SourceState,
};
use permanence_core::contract::fact;
use permanence_returns::Behind;
use permanence_returns::format::Table;
use permanence_returns::report::{Action, Rule};

use super::changes::CaseUpdate;
use crate::report::of_doubt;

/// The reason for closing the case of an adult who is only in the header of the return.
const CARE_LEAVER: &str = "care_leaver";

/// The state of a child who has an open episode that was invalid: in care, since an unknown day.
pub(super) const fn unread(known_on: NaiveDate) -> SourceState {
    let mut source = SourceState::new(CareState::InCare, known_on);
    source.since = Some(NaiveDate::MAX);
    source
}

impl CaseUpdate<'_> {
    /// Whether a source's episodes have the child in care; `None` if it has none.
    /// An episode that starts in the future counts as started.
    pub(super) fn by_episodes(
        &self,
        source: FactSource,
        episodes: &[Episode],
        behind: &Behind,
    ) -> Option<SourceState> {
        let last = episodes.last()?;
        let date_of_birth = self.case.date_of_birth.or_else(|| self.child.date_of_birth());
        let history =
            CareHistory { date_of_birth, episodes: episodes.to_vec(), ..Default::default() };
        let (as_of, council) =
            (self.context.today.max(last.started_on), &self.context.refresh.after);
        let table = Table::Episodes.in_source(source).unwrap_or(Table::Episodes);
        let data_to = match last.source.years.last() {
            Some(year) => behind.coverage(council).known_to(*year),
            None if source == FactSource::Api => self.context.today,
            None => {
                let written = last.source.known_on.unwrap_or(last.started_on);
                behind.known_on(table.name(), written, council)
            }
        };
        let mut source = SourceState::of_history(&history, as_of, data_to);
        // If the last episode ends without the child leaving care, nothing is known after its end.
        let breaks_off = source.state != CareState::InCare && source.state.left_on().is_none();
        let ended_on = last.ended_on.filter(|_| breaks_off).and_then(|day| day.pred_opt());
        source.known_on = ended_on.unwrap_or(data_to).max(last.started_on);
        Some(source)
    }

    /// Whether a list has the child in care; `None` if it does not say.
    pub(super) fn by_list(&self, list: &ListedFacts, behind: &Behind) -> Option<SourceState> {
        let mut source = list.care(NaiveDate::MAX)?;
        if source.state.doubt().is_none() {
            source.known_on =
                behind.known_on(&list.list, list.known_on, &self.context.refresh.after);
        } else if self.is_adult() {
            source.state = CareState::Left(source.known_on);
        }
        Some(source)
    }

    /// Gathers the evidence on whether the child has left care: the sources in their order of precedence, and other records that bear on it.
    pub(super) fn evidence<'e>(
        &self,
        sources: Vec<SourceState>,
        events: impl IntoIterator<Item = &'e CareEvent>,
        lists: &[ListedFacts],
    ) -> Evidence {
        let mut evidence =
            Evidence { sources, date_of_birth: self.case.date_of_birth, ..Evidence::default() };
        if !is_in_care(&evidence.sources) {
            evidence.records = records_of_care(events, lists, self.context.today);
        }
        if let Some(left_on) = self.confirmed_end() {
            evidence.confirm_end(left_on);
        }
        evidence
    }

    /// The end of care that a manager has confirmed, if the case is closed.
    fn confirmed_end(&self) -> Option<NaiveDate> {
        let details = self.case.closed_on.and_then(|_| details_of(&self.case).ok())?;
        confirmed_end(&self.case, &details).map(|(_, left_on)| left_on)
    }

    /// The imported events of the case as they are after this import.
    pub(super) fn imported_events(&self) -> impl Iterator<Item = &CareEvent> {
        let is_own = |event: &&CareEvent| event.case_id == self.case.id;
        let changed = self.changes.changed_events.iter().rev().take_while(is_own);
        let new = self.changes.new_events.iter().rev().take_while(is_own);
        let unchanged = self.stored.events.iter().filter({
            let changed = changed.clone();
            move |event| changed.clone().all(|it| it.id != event.id)
        });
        unchanged.chain(changed).chain(new).filter(|it| FactSource::of(&it.source).is_import())
    }

    /// Records which sources had a refused row that may be a later episode, so that the case is not closed too early.
    /// The mark lasts until that source is imported again.
    pub(super) fn note_refused_rows(
        &self,
        episodes: &[(FactSource, Vec<Episode>)],
        sources: &[SourceState],
        imported: &mut Imported,
    ) {
        let (refresh, today) = (&self.context.refresh, self.context.today);
        for source in FactSource::ALL.into_iter().filter(|it| it.is_import()) {
            let last =
                episodes.iter().find(|(by, _)| *by == source).and_then(|(_, all)| all.last());
            let (table, to) = match source {
                FactSource::Ssda903 => {
                    let covered = refresh.after.last_run(&refresh.after.episodes, NaiveDate::MAX);
                    let ended_on = last.and_then(|it| it.ended_on);
                    (Some(Table::Episodes), covered.map(|it| it.to).max(ended_on).unwrap_or(today))
                }
                FactSource::AnnexA => (Some(Table::AnnexAList8), today),
                _ => (Table::Episodes.in_source(source), today),
            };
            if table.is_some_and(|table| self.child.may_have_episode_after(table, last)) {
                // An unchanged file must not rewrite the case.
                let is_noted =
                    imported.refused.get(&source).is_some_and(|on| Some(*on) >= left_on(sources));
                imported.refused.extend((!is_noted).then_some((source, to)));
                imported.has_refused_row = false;
            } else if self.child.is_in(source)
                || (source == FactSource::Ssda903 && refresh.has_episodes())
            {
                imported.refused.remove(&source);
                imported.has_refused_row = false;
            }
        }
        if left_on(sources).is_none() {
            imported.refused.clear();
        }
    }

    /// Reports a doubt about the end of care, unless the checks of the return find it.
    pub(super) fn report_doubt(&mut self, evidence: &Evidence) {
        use Doubt::{BreakUnderOrder, EndDoesNotFit, RecordAfterEnd, ReviewAfterEnd};
        let doubt = evidence.recorded(self.context.today).0.doubt();
        if let Some(doubt @ (EndDoesNotFit | BreakUnderOrder | RecordAfterEnd | ReviewAfterEnd)) =
            doubt
        {
            self.changes.lines.push(of_doubt(&self.child.reference, doubt));
        }
    }

    /// Whether the case is closed, but the sources have new evidence that the child is in care:
    /// a new or previously unknown time in care, an episode since the closure, or the removal of an end date.
    pub(super) fn is_back(&self, sources: &[SourceState], imported: &Imported) -> bool {
        let episodes = self.stored.events.iter().filter(|it| it.kind == EPISODE);
        let episodes =
            episodes.map(|it| it.ended_on.and_then(|on| on.pred_opt()).max(it.started_on));
        let facts = self.stored.lists.iter().flat_map(|list| &list.facts);
        let listed = facts.filter(|it| it.name == fact::LOOKED_AFTER).map(|it| it.holds_from);
        // A user may close a case before the source has reported that the child is back.
        let known = episodes.chain(listed).max().flatten();
        let closed_on = self.case.closed_on;
        let is_news = |source: &SourceState| {
            (source.since > closed_on && source.since <= Some(self.context.today))
                || (source.changed_on >= closed_on && source.changed_on > known)
                || (source.since > known && (known.is_some() || Some(source.known_on) >= closed_on))
                || imported.open_in_source == Some(false)
        };
        self.case.status == CaseStatus::Closed
            && left_on(sources).is_none_or(|day| day > self.context.today)
            && (sources.iter().any(is_news) || self.takes_back_end(sources))
    }

    /// Whether the sources have the child in care again because they have removed the last episode's end, or contradict a confirmed end.
    fn takes_back_end(&self, sources: &[SourceState]) -> bool {
        let episodes =
            self.stored.events.iter().filter(|it| it.kind == EPISODE && it.withdrawn_on.is_none());
        let ended = episodes.max_by_key(|it| it.started_on).filter(|it| it.ended_on.is_some());
        let changed = self.changes.changed_events.iter().rev();
        let mut changed = changed.take_while(|it| it.case_id == self.case.id);
        let is_open_again =
            ended.is_some_and(|old| changed.any(|it| it.id == old.id && it.ended_on.is_none()));
        (is_open_again || self.confirmed_end().is_some())
            && by_sources(sources) == CareState::InCare
    }

    /// Closes or reopens the case as the evidence requires, unless a user has chosen the opposite status.
    pub fn settle(&mut self, evidence: &Evidence, details: &mut CaseDetails) {
        let (today, imported) = (self.context.today, &mut details.imported);
        let left_on = evidence.recorded(today).0.left_on().filter(|day| *day <= today);
        let (is_open, reason) =
            (self.case.status == CaseStatus::Open, self.case.closed_reason.as_deref());
        let is_back = self.is_back(&evidence.sources, imported);
        let was_in_care = imported.open_in_source.take() == Some(true);
        let is_users_choice = match left_on {
            // Once the source has agreed with the user's choice, its next change applies again.
            Some(day) if is_open => !was_in_care && is_reopened(&self.case, day),
            None if is_open => was_in_care,
            Some(_) => self.is_closed_by_user(),
            None => self.is_closed_by_user() && !is_back && !evidence.sources.is_empty(),
        };
        let has_reason_to_open = !evidence.sources.is_empty()
            || (reason == Some(IMPORT_UNDONE) && self.child.opens_case);
        match left_on {
            _ if is_users_choice => {
                imported.open_in_source = Some(left_on.is_none());
                if is_open != left_on.is_none() {
                    self.line(Rule::CorrectionKept, Action::ValueNotUsed, Some("status"));
                }
            }
            Some(day) if reason == Some(LEFT_CARE) => self.case.closed_on = Some(day),
            Some(day) => self.close(day, LEFT_CARE, Rule::LeftCare),
            None if !is_open && has_reason_to_open => {
                details.confirmations.retain(|it| it.left_on.is_none());
                self.reopen();
            }
            None => {}
        }
    }

    pub(super) fn is_closed_by_user(&self) -> bool {
        self.case.closed_reason.as_deref().is_some_and(|reason| {
            ![LEFT_CARE, CARE_LEAVER, IMPORT_UNDONE].contains(&reason)
                || self.stored.corrections.before(self.case.id.untyped(), "closedOn").is_some()
        })
    }

    /// Closes the case of an adult who is only in a return's header, once the return's episodes show that they have none.
    pub(super) fn settle_care_leaver(&mut self) {
        if self.case.status == CaseStatus::Open
            && FactSource::of(&self.case.source) == FactSource::Ssda903
            && self.context.refresh.has_episodes()
            && !self.child.opens_case
            && !self.child.may_have_episode_after(Table::Episodes, None)
            && self.stored.events.is_empty()
            && self.stored.corrections.is_untouched()
            && self.is_adult()
        {
            self.close(self.context.today, CARE_LEAVER, Rule::CareLeaver);
        }
    }

    fn is_adult(&self) -> bool {
        let age = self.case.date_of_birth.and_then(|born| self.context.today.years_since(born));
        age >= Some(ADULT_AGE)
    }

    fn reopen(&mut self) {
        self.case.status = CaseStatus::Open;
        self.case.closed_on = None;
        self.case.closed_reason = None;
        self.changes.counts.cases_reopened += 1;
        self.line(Rule::InCareAgain, Action::CaseReopened, None);
    }

    fn close(&mut self, day: NaiveDate, reason: &str, rule: Rule) {
        self.case.status = CaseStatus::Closed;
        self.case.closed_on = Some(day);
        self.case.closed_reason = Some(reason.to_owned());
        self.changes.counts.cases_closed += 1;
        self.line(rule, Action::CaseClosed, None);
    }
}

/// The day on which the child left care, by the episodes and lists alone.
fn left_on(sources: &[SourceState]) -> Option<NaiveDate> {
    by_sources(sources).left_on()
}

fn by_sources(sources: &[SourceState]) -> CareState {
    let mut evidence = Evidence::default();
    evidence.sources.extend(sources);
    evidence.by_sources().0
}

/// Whether the sources have the child, and do not end their time in care.
pub(super) fn is_in_care(sources: &[SourceState]) -> bool {
    !sources.is_empty() && left_on(sources).is_none()
}

/// The latest day up to which any source has data.
pub(super) fn known_to(sources: &[SourceState]) -> Option<NaiveDate> {
    sources.iter().map(|it| it.known_on).max()
}
