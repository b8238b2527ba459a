//! Closes and reopens cases that were imported or are synced. Any other case is closed only by a user, and an import
//! reopens it only for a new time in care.
//!
//! A case is closed only if [`Evidence`] says that the child has left care, and no refused row may say otherwise.

use chrono::NaiveDate;
use permanence_cases::care_events::history::EPISODE;
use permanence_cases::closure::is_reopened;
use permanence_cases::facts::record::ListedFacts;
use permanence_cases::imported::{IMPORT_UNDONE, Imported, LEFT_CARE};
use permanence_cases::record::CaseStatus;
use permanence_core::care::{
    ADULT_AGE, CareHistory, CareState, Doubt, Episode, Evidence, SourceState, Teller,
};
use permanence_core::contract::fact;
use permanence_returns::Behind;
use permanence_returns::format::Table;
use permanence_returns::report::{Action, Rule};

use super::changes::Update;
use crate::report::of_doubt;

/// The reason for closing the case of an adult who is only in the header of the return.
const CARE_LEAVER: &str = "care_leaver";

/// What one source says about the child's last time in care.
#[derive(Debug, Clone, Copy)]
pub(super) struct Standing {
    pub(super) source: SourceState,
    /// Whether a refused row may say otherwise.
    has_refused_row: bool,
}

impl Standing {
    /// A time in care that goes on, and of which nothing else could be read.
    pub(super) const fn unread(known_on: NaiveDate) -> Self {
        let mut source = SourceState::new(CareState::InCare, known_on);
        source.since = Some(NaiveDate::MAX);
        Self { source, has_refused_row: true }
    }
}

impl Update<'_> {
    /// The standing according to the episodes of a source, if it has any. An episode that begins later counts as begun.
    pub(super) fn by_episodes(
        &self,
        source: Teller,
        episodes: &[Episode],
        behind: &Behind,
    ) -> Option<Standing> {
        let last = episodes.last()?;
        let date_of_birth = self.case.date_of_birth.or_else(|| self.child.date_of_birth());
        let history =
            CareHistory { date_of_birth, episodes: episodes.to_vec(), ..Default::default() };
        let (as_of, council) =
            (self.context.today.max(last.started_on), &self.context.refresh.after);
        let table = Table::Episodes.in_source(source).unwrap_or(Table::Episodes);
        let data_to = match last.source.years.last() {
            Some(year) => behind.coverage(council).known_to(*year),
            None if source == Teller::Api => self.context.today,
            None => {
                let written = last.source.known_on.unwrap_or(last.started_on);
                behind.known_on(table.name(), written, council)
            }
        };
        let mut source = SourceState::of_history(&history, as_of, data_to);
        // Episodes that break off show nothing after their end.
        let breaks_off = source.state != CareState::InCare && source.state.left_on().is_none();
        let ended_on = last.ended_on.filter(|_| breaks_off).and_then(|day| day.pred_opt());
        source.known_on = ended_on.unwrap_or(data_to).max(last.started_on);
        let has_refused_row = self.child.may_have_episode_after(table, Some(last))
            || self.child.may_have_episode_after(Table::AnnexAList8, None);
        Some(Standing { source, has_refused_row })
    }

    /// The standing according to a list.
    pub(super) fn by_list(&self, list: &ListedFacts, behind: &Behind) -> Option<Standing> {
        let mut source = list.care(NaiveDate::MAX)?;
        if source.state.doubt().is_none() {
            source.known_on =
                behind.known_on(&list.list, list.known_on, &self.context.refresh.after);
        } else if self.is_adult() {
            source.state = CareState::Left(source.known_on);
        }
        let has_refused_row = self.child.may_have_episode_after(Table::AnnexAList8, None);
        Some(Standing { source, has_refused_row })
    }

    /// Reports an end of care that does not fit the legal status. The checks of the return find the other doubts.
    pub(super) fn report_doubt(&mut self, standings: &[Standing]) {
        let doubt = evidence(standings).by_sources().0.doubt();
        if let Some(doubt @ (Doubt::EndDoesNotFit | Doubt::BreakUnderOrder)) = doubt {
            self.changes.lines.push(of_doubt(&self.child.reference, doubt));
        }
    }

    /// Whether the sources have news of a child in care whose case is closed: a time in care that began after the closure or was
    /// not known, a new episode since the closure, or that they take back an end.
    pub(super) fn is_back(&self, standings: &[Standing], imported: &Imported) -> bool {
        let episodes = self.stored.events.iter().filter(|it| it.kind == EPISODE);
        let episodes =
            episodes.map(|it| it.ended_on.and_then(|on| on.pred_opt()).max(it.started_on));
        let facts = self.stored.lists.iter().flat_map(|list| &list.facts);
        let listed = facts.filter(|it| it.name == fact::LOOKED_AFTER).map(|it| it.holds_from);
        // A user may close a case before the source has reported that the child is back.
        let known = episodes.chain(listed).max().flatten();
        let closed_on = self.case.closed_on;
        let is_news = |Standing { source: it, .. }: &Standing| {
            (it.since > closed_on && it.since <= Some(self.context.today))
                || (it.changed_on >= closed_on && it.changed_on > known)
                || (it.since > known && (known.is_some() || Some(it.known_on) >= closed_on))
                || imported.open_in_source == Some(false)
        };
        self.case.status == CaseStatus::Closed
            && leaving(standings).is_none_or(|(day, _)| day > self.context.today)
            && standings.iter().any(is_news)
    }

    /// Closes or reopens the case. The standings are in the order of precedence of their sources.
    pub fn settle(&mut self, standings: &[Standing], imported: &mut Imported) {
        let left = leaving(standings).filter(|(day, _)| *day <= self.context.today);
        let reason = self.case.closed_reason.as_deref().unwrap_or_default();
        let by_user = self.is_closed_by_user();
        let is_back = self.is_back(standings, imported);
        let was_in_care = imported.open_in_source.take() == Some(true);
        imported.has_refused_row = matches!(left, Some((_, true)));
        match (self.case.status, left) {
            // The user who reopened the case knows more than the files.
            (CaseStatus::Open, Some((day, _))) if !was_in_care && is_reopened(&self.case, day) => {
                imported.open_in_source = Some(false);
                self.line(Rule::CorrectionKept, Action::ValueNotUsed, Some("status"));
            }
            // The source agrees with the user, so its next value applies.
            (CaseStatus::Open, None) if was_in_care => imported.open_in_source = Some(true),
            (CaseStatus::Closed, Some(_)) if by_user => imported.open_in_source = Some(false),
            (CaseStatus::Open, None | Some((_, true))) => {}
            // The rows of a merged duplicate are not used, and may have the child in care.
            (CaseStatus::Open, Some(_))
                if !self.stored.of_duplicates.is_empty() && !self.is_adult() => {}
            // The refused row may be a return to care.
            (CaseStatus::Closed, Some((_, true))) if reason == LEFT_CARE && !self.is_adult() => {
                self.reopen()
            }
            (CaseStatus::Closed, Some((day, _))) if reason == LEFT_CARE => {
                self.case.closed_on = Some(day)
            }
            (_, Some((day, _))) => self.close(day, LEFT_CARE, Rule::LeftCare),
            (CaseStatus::Closed, None) if standings.is_empty() && reason != IMPORT_UNDONE => {}
            (CaseStatus::Closed, None) if by_user && !is_back => {
                imported.open_in_source = Some(true);
                self.line(Rule::CorrectionKept, Action::ValueNotUsed, Some("status"));
            }
            (CaseStatus::Closed, None) if standings.is_empty() && !self.child.opens_case => {}
            (CaseStatus::Closed, None) => self.reopen(),
        }
    }

    pub(super) fn is_closed_by_user(&self) -> bool {
        self.case.closed_reason.as_deref().is_some_and(|reason| {
            ![LEFT_CARE, CARE_LEAVER, IMPORT_UNDONE].contains(&reason)
                || self.stored.corrections.before(self.case.id.untyped(), "closedOn").is_some()
        })
    }

    /// Closes the case that a header alone opened for an adult, when the episodes turn out to have none of theirs.
    pub(super) fn settle_care_leaver(&mut self) {
        if self.case.status == CaseStatus::Open
            && Teller::of(&self.case.source) == Teller::Ssda903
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

fn evidence(standings: &[Standing]) -> Evidence {
    let mut evidence = Evidence::default();
    evidence.sources.extend(standings.iter().map(|it| it.source));
    evidence
}

/// Whether the sources have the child, and do not end their time in care.
pub(super) fn is_in_care(standings: &[Standing]) -> bool {
    !standings.is_empty() && leaving(standings).is_none()
}

/// The day on which the child left care, and whether a refused row puts it in doubt.
fn leaving(standings: &[Standing]) -> Option<(NaiveDate, bool)> {
    let evidence = evidence(standings);
    let (state, source) = evidence.by_sources();
    let standing = standings.iter().find(|it| Some(&it.source) == source)?;
    Some((state.left_on()?, standing.has_refused_row))
}

/// The day of the newest source.
pub(super) fn known_to(standings: &[Standing]) -> Option<NaiveDate> {
    standings.iter().map(|it| it.source.known_on).max()
}
