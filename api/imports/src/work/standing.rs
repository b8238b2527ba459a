//! Closes and reopens cases that were imported or are synced. Any other case is closed only by a user, and an import
//! reopens it only for a new time in care.
//!
//! A case is closed only if a source states that the child left care, and no source has the child in care on that day or later.

use chrono::{Months, NaiveDate};
use permanence_cases::care_events::history::EPISODE;
use permanence_cases::closure::is_reopened;
use permanence_cases::facts::record::ListedFacts;
use permanence_cases::imported::{IMPORT_UNDONE, Imported, LEFT_CARE};
use permanence_cases::record::CaseStatus;
use permanence_core::care::{ADULT_AGE, EndReason, Episode, EpisodeStart, LegalStatus, Teller};
use permanence_core::contract::fact;
use permanence_returns::format::Table;
use permanence_returns::report::{Action, Rule};
use permanence_returns::{Behind, left_care_on, never_ended};

use super::changes::Update;

/// The reason for closing the case of an adult who is only in the header of the return.
const CARE_LEAVER: &str = "care_leaver";

/// What one source says about the child's last time in care.
#[derive(Debug, Clone, Copy)]
pub(super) struct Standing {
    /// The first day of the time in care, if the records show it.
    since: Option<NaiveDate>,
    /// The first day of the latest episode.
    changed_on: Option<NaiveDate>,
    left_on: Option<NaiveDate>,
    known_on: NaiveDate,
    /// Whether a refused row may say otherwise.
    is_in_doubt: bool,
}

impl Standing {
    /// A time in care that goes on, and of which nothing else could be read.
    pub(super) const fn unread(today: NaiveDate) -> Self {
        let since = Some(NaiveDate::MAX);
        Self { since, changed_on: None, left_on: None, known_on: today, is_in_doubt: true }
    }
}

impl Update<'_> {
    /// The standing according to the episodes of a source, if it has any.
    pub(super) fn by_episodes(
        &self,
        source: Teller,
        episodes: &[Episode],
        behind: &Behind,
    ) -> Option<Standing> {
        let open = never_ended(episodes).filter(|_| !self.is_adult());
        let episodes = open.and_then(|at| episodes.get(..=at)).unwrap_or(episodes);
        let last = episodes.last()?;
        let goes_on = |one: &Episode, next: &Episode| match one.end {
            Some(end) => !end.ends_care(),
            None => next.start != Some(EpisodeStart::StartedCare),
        };
        let first = episodes.chunk_by(goes_on).next_back().and_then(<[Episode]>::first);
        let council = &self.context.refresh.after;
        let table = Table::Episodes.in_source(source).unwrap_or(Table::Episodes);
        let left_on = left_care_on(last).filter(|_| !is_between_breaks(last, self.context.today));
        let known_on = match (last.ended_on.filter(|_| left_on.is_none()), last.source.years.last())
        {
            (Some(ended_on), _) => ended_on.pred_opt().unwrap_or(ended_on),
            (None, Some(year)) => {
                behind.coverage(council).known_to.get(year).copied().unwrap_or(year.last_day())
            }
            (None, None) if source == Teller::Api => self.context.today,
            (None, None) => behind.known_on(
                table.name(),
                last.source.known_on.unwrap_or(last.started_on),
                council,
            ),
        };
        let is_in_doubt = self.child.may_have_episode_after(table, Some(last))
            || self.child.may_have_episode_after(Table::AnnexAList8, None);
        Some(Standing {
            since: first.map(|it| it.started_on),
            changed_on: Some(last.started_on),
            left_on,
            known_on: known_on.max(last.started_on),
            is_in_doubt,
        })
    }

    /// The standing according to a list.
    pub(super) fn by_list(&self, list: &ListedFacts, behind: &Behind) -> Option<Standing> {
        let fact = |name: &str| list.facts.iter().find(|fact| fact.name == name);
        let looked_after = fact(fact::LOOKED_AFTER)?;
        let since = looked_after.holds_from?;
        // A child who has short breaks is not counted as looked after, but has not left.
        let has_left = looked_after.value == false
            && fact(fact::SHORT_BREAKS_STARTED_ON).is_none_or(|it| it.value.is_null());
        Some(Standing {
            since: Some(since),
            changed_on: None,
            left_on: has_left.then_some(since),
            known_on: behind.known_on(&list.list, list.known_on, &self.context.refresh.after),
            is_in_doubt: self.child.may_have_episode_after(Table::AnnexAList8, None),
        })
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
        let is_news = |it: &Standing| {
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

/// Whether the child went home after a short break, and the series may go on. It ends after six months without a break.
fn is_between_breaks(last: &Episode, today: NaiveDate) -> bool {
    use EndReason::{HomePlanned, HomeUnplanned, OtherHome, OtherReason};
    last.legal_status == Some(LegalStatus::ShortBreaksEach)
        && matches!(last.end, Some(HomePlanned | HomeUnplanned | OtherHome | OtherReason))
        && last.ended_on.and_then(|end| end.checked_add_months(Months::new(6))) >= Some(today)
}

/// Whether no source ends the child's time in care.
pub(super) fn is_in_care(standings: &[Standing]) -> bool {
    !standings.is_empty() && leaving(standings).is_none()
}

/// The day on which the child left care, and whether a refused row puts it in doubt.
fn leaving(standings: &[Standing]) -> Option<(NaiveDate, bool)> {
    let latest = standings.iter().filter_map(|it| it.left_on).max()?;
    if standings.iter().any(|it| it.left_on.is_none() && it.known_on >= latest) {
        return None;
    }
    let first = standings.iter().find(|it| it.known_on >= latest || it.left_on == Some(latest))?;
    Some((first.left_on?, first.is_in_doubt))
}

/// The day of the newest source.
pub(super) fn known_to(standings: &[Standing]) -> Option<NaiveDate> {
    standings.iter().map(|it| it.known_on).max()
}
