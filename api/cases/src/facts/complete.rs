//! Finds out who keeps a child's episodes, reviews and plans up to date (staff, a sync or files), and up to which day.
//! After that day a missing record proves nothing.
//!
//! Other sources still add history and facts, but do not change that day.
//!
//! SSD extracts and syncs arrive regularly, and are called the *feed*. A feed that stops may only be broken, so staff
//! become the source only when the council declares that it has ended. A return or a list may be a one-off import, so
//! there staff become the source by entering a later episode or review.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::care::{Account, ChosenFact, FactSource, SettledFacts};
use permanence_core::contract::fact;
use permanence_service::fact_sheet::local_day;

use super::accounts::Sources;
use super::states::AS_NEW;
use crate::care_history::history::{EPISODE, REVIEW};
use crate::care_history::kinds::CareEventKind;
use crate::care_history::record::CareEvent;
use crate::facts::child::Child;
use crate::syncs::is_quiet;

pub(super) const REVIEWS_KNOWN_TO: &str = "reviews_known_to";

/// Who keeps a kind of record up to date.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Source {
    Staff,
    Sync,
    Files,
}

/// The current source of a kind of record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CurrentSource {
    pub source: Source,
    /// The last day that the source covers; `None` if it is always up to date.
    pub to: Option<NaiveDate>,
}

/// The current source of a child's episodes, reviews and plans. A field is `None` if no source has all such records.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Completeness {
    pub episodes: CurrentSource,
    pub reviews: Option<CurrentSource>,
    pub plans: Option<CurrentSource>,
    /// Whether the episodes come from a feed that the council has not ended.
    pub is_fed: bool,
    /// The last day of the files or the sync from which staff have taken over.
    pub(super) delivered_to: Option<NaiveDate>,
    /// Whether the imported or synced reviews are complete up to `delivered_to`.
    pub(super) has_delivered_reviews: bool,
}

impl CurrentSource {
    const STAFF: Self = Self { source: Source::Staff, to: None };

    const fn files(to: NaiveDate) -> Self {
        Self { source: Source::Files, to: Some(to) }
    }
}

impl Completeness {
    /// Whether staff keep the child's episodes and reviews here.
    pub fn is_kept_here(&self) -> bool {
        self.episodes.source == Source::Staff
    }

    const fn of_staff(delivered_to: Option<NaiveDate>, has_delivered_reviews: bool) -> Self {
        let staff = Some(CurrentSource::STAFF);
        Self {
            episodes: CurrentSource::STAFF,
            reviews: staff,
            plans: staff,
            is_fed: false,
            delivered_to,
            has_delivered_reviews,
        }
    }
}

impl Child {
    /// Works out the current sources. A running sync takes precedence over files.
    pub(super) fn completeness(
        &self,
        sources: &Sources,
        settled: &SettledFacts,
        as_of: NaiveDate,
    ) -> Completeness {
        let listed = settled.get(fact::HAS_PERMANENCE_PLAN);
        let listed = listed.filter(|it| it.by == FactSource::AnnexA || is_listed_without_plan(it));
        let listed_plans = listed.map(|it| CurrentSource::files(it.sourced.known_on));
        if sources.is_synced {
            return self.completeness_of_sync(&sources.accounts, listed_plans, as_of);
        }
        // Staff remain the source even if their last episode ends with `X1` (a new episode follows), which also sets
        // this fact.
        let Some(import) = settled.get(fact::RECORDS_KNOWN_TO).filter(|it| it.by.is_import())
        else {
            return Completeness::of_staff(None, true);
        };
        let to = import.sourced.value.day();
        let reviews_to = settled.get(REVIEWS_KNOWN_TO).and_then(|it| it.sourced.value.day());
        let extracted = self.events_from(FactSource::Ssd).filter(|it| it.kind == EPISODE);
        let ssd_to = extracted.filter_map(CareEvent::known_on).max();
        // A list of Annex A that is a little newer has not replaced the extracts.
        let is_of_ssd = ssd_to
            .is_some_and(|on| import.by == FactSource::Ssd || on.checked_add_days(AS_NEW) >= to);
        let is_fed = is_of_ssd && !self.has_feed_ended(ssd_to);
        // Use `created_at`, because a correction or a merge also changes the `updated_at` of an imported event.
        let lists = self.listed.iter().filter(|it| it.source == import.by).map(|it| it.recorded_at);
        let brought_at = self.events_from(import.by).map(|it| it.created_at).chain(lists).max();
        // A child who had disappeared from the feed may have left care, so staff become the source only by entering a
        // record.
        if (is_of_ssd && self.has_feed_ended(to) && self.absence().is_none())
            || (!is_fed && is_taken_over(self.events_from(FactSource::Api), to, brought_at, as_of))
        {
            return Completeness::of_staff(to, reviews_to >= to);
        }
        Completeness {
            episodes: CurrentSource { source: Source::Files, to },
            reviews: reviews_to.map(CurrentSource::files),
            plans: listed_plans,
            is_fed,
            ..Completeness::of_staff(None, true)
        }
    }

    /// Whether the council has ended its feed on or after `known_to`, the last day of some data.
    fn has_feed_ended(&self, known_to: Option<NaiveDate>) -> bool {
        known_to.is_some() && known_to <= self.coverage.feed_ends_on
    }

    /// The current sources of a synced child. The sync is the source only of the kinds of event that it declares
    /// complete.
    fn completeness_of_sync(
        &self,
        accounts: &[Account],
        listed_plans: Option<CurrentSource>,
        as_of: NaiveDate,
    ) -> Completeness {
        let imported = self.imported();
        // If no sync could tell whether the child is in care, nothing is known after the last episode began.
        let in_doubt_since = || {
            let episodes = self.events.iter().filter(|it| it.kind == EPISODE);
            let last = episodes.filter_map(|it| it.started_on).max();
            last.filter(|_| imported.running_syncs().any(|(_, sent)| !sent.unread.is_empty()))
        };
        let to = self.synced_on().or_else(in_doubt_since).map(|on| on.min(as_of));
        let entered = self.events_from(FactSource::Api).filter(|it| it.source_key.is_none());
        let days = self.synced_on().zip(self.coverage.feed_ends_on);
        let was_dropped = days.is_some_and(|(last, end)| is_quiet(last, end));
        if self.has_feed_ended(self.synced_on())
            && (!was_dropped || is_taken_over(entered.clone(), self.synced_on(), None, as_of))
        {
            return Completeness::of_staff(to, imported.is_complete(REVIEW));
        }
        let sync = CurrentSource { source: Source::Sync, to };
        let declared = |kind: &str| imported.is_complete(kind).then_some(sync);
        let other_reviews = || {
            let imports = accounts.iter().filter(|it| it.by.is_import());
            let to = imports.filter_map(|it| it.facts.get(REVIEWS_KNOWN_TO)?.value.day()).max();
            let mut reviews = entered.clone().filter(|it| it.kind == REVIEW);
            let is_entered = reviews.any(|it| it.started_on > to);
            if is_entered { Some(CurrentSource::STAFF) } else { to.map(CurrentSource::files) }
        };
        Completeness {
            episodes: sync,
            reviews: declared(REVIEW).or_else(other_reviews),
            plans: declared(CareEventKind::PermanencePlan.as_str()).or(listed_plans),
            is_fed: true,
            ..Completeness::of_staff(None, true)
        }
    }

    /// The day on which a user or a system first stored a care event.
    pub(super) fn first_stored_on(&self) -> Option<NaiveDate> {
        self.events_from(FactSource::Api).map(|it| local_day(it.created_at)).min()
    }

    /// The days of the reviews that were not imported.
    pub(super) fn own_reviews(&self) -> impl Iterator<Item = NaiveDate> + Clone {
        let own = self.events.iter().filter(|it| it.kind == REVIEW && it.withdrawn_on.is_none());
        own.filter(|it| FactSource::of(&it.source) == FactSource::Api)
            .filter_map(|it| it.started_on)
    }
}

/// Whether `answer`, a value of `has_permanence_plan`, is a "no" from Annex A list 8 or an SSD extract.
pub(super) fn is_listed_without_plan(answer: &ChosenFact) -> bool {
    [FactSource::AnnexA, FactSource::Ssd].contains(&answer.by) && answer.sourced.value == false
}

/// Whether staff have taken over from an import: one of `events` is an episode or review dated after the import's last
/// day `to`, and was stored no earlier than the import (`brought_at`).
fn is_taken_over<'a>(
    mut events: impl Iterator<Item = &'a CareEvent>,
    to: Option<NaiveDate>,
    brought_at: Option<DateTime<Utc>>,
    as_of: NaiveDate,
) -> bool {
    events.any(|event| {
        [EPISODE, REVIEW].contains(&event.kind.as_str())
            && event.started_on.is_some_and(|on| Some(on) > to && on <= as_of)
            && Some(event.created_at) >= brought_at
    })
}
