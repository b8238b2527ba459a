//! The current source of each kind of a child's records, and its last day. After that day a missing record proves nothing.
//!
//! Other sources still add history and facts, but never make the records older or newer.
//!
//! SSD extracts and syncs are a feed. If it stops, it may only be broken, so staff take over when the council says that it has
//! ended. A return or a list may be a single import, so from those staff take over by entering a later episode or review.

use std::collections::BTreeMap;

use chrono::{DateTime, NaiveDate, Utc};
use permanence_core::care::{Account, Settled, Teller};
use permanence_core::contract::fact;
use permanence_core::contract::record::day;
use permanence_service::fact_sheet::local_day;

use super::accounts::Sources;
use super::states::AS_NEW;
use crate::care_history::history::{EPISODE, REVIEW};
use crate::care_history::kinds::CareEventKind;
use crate::care_history::record::CareEvent;
use crate::facts::child::Child;
use crate::imported::Imported;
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
pub struct Current {
    pub source: Source,
    /// Its last day; `None` if it is always up to date.
    pub to: Option<NaiveDate>,
}

/// A kind is `None` if no source has all of its records.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Completeness {
    pub episodes: Current,
    pub reviews: Option<Current>,
    pub plans: Option<Current>,
    /// Whether the episodes come from a feed that the council has not ended.
    pub is_fed: bool,
    /// The last day of the files or the sync from which staff have taken over.
    pub(super) delivered_to: Option<NaiveDate>,
    /// Whether the reviews of that source reach that day.
    pub(super) has_delivered_reviews: bool,
}

impl Current {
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
        let staff = Some(Current::STAFF);
        Self {
            episodes: Current::STAFF,
            reviews: staff,
            plans: staff,
            is_fed: false,
            delivered_to,
            has_delivered_reviews,
        }
    }
}

impl Child {
    /// A running sync comes before files.
    pub(super) fn completeness(
        &self,
        sources: &Sources,
        settled: &BTreeMap<String, Settled>,
        as_of: NaiveDate,
    ) -> Completeness {
        let listed = settled.get(fact::HAS_PERMANENCE_PLAN);
        let listed = listed.filter(|it| it.by == Teller::AnnexA || is_listed_without_plan(it));
        let listed_plans = listed.map(|it| Current::files(it.told.known_on));
        if let Some(imported) = &sources.synced {
            return self.completeness_of_sync(imported, &sources.accounts, listed_plans, as_of);
        }
        // A history that staff left at `X1` has a last day too, but the child is still theirs.
        let Some(import) = settled.get(fact::RECORDS_KNOWN_TO).filter(|it| it.by.is_import())
        else {
            return Completeness::of_staff(None, true);
        };
        let to = day(&import.told.value);
        let reviews_to = settled.get(REVIEWS_KNOWN_TO).and_then(|it| day(&it.told.value));
        let extracted = self.events_from(Teller::Ssd).filter(|it| it.kind == EPISODE);
        let ssd_to = extracted.filter_map(CareEvent::known_on).max();
        // A list of Annex A that is a little newer has not replaced the extracts.
        let is_of_ssd =
            ssd_to.is_some_and(|on| import.by == Teller::Ssd || on.checked_add_days(AS_NEW) >= to);
        let is_fed = is_of_ssd && !self.has_feed_ended(ssd_to);
        // The time of a change does not count: a correction or a merge also changes an imported event.
        let lists = self.listed.iter().filter(|it| it.source == import.by).map(|it| it.recorded_at);
        let brought_at = self.events_from(import.by).map(|it| it.created_at).chain(lists).max();
        // A child whom the feed had dropped may not be in care, so only an entry of staff takes them over.
        if (is_of_ssd && self.has_feed_ended(to) && self.absence().is_none())
            || (!is_fed && is_taken_over(self.events_from(Teller::Api), (to, brought_at), as_of))
        {
            return Completeness::of_staff(to, reviews_to >= to);
        }
        Completeness {
            episodes: Current { source: Source::Files, to },
            reviews: reviews_to.map(Current::files),
            plans: listed_plans,
            is_fed,
            ..Completeness::of_staff(None, true)
        }
    }

    /// Whether the council has ended its feed, and data of this day is not from after that.
    fn has_feed_ended(&self, known_to: Option<NaiveDate>) -> bool {
        known_to.is_some() && known_to <= self.coverage.feed_ends_on
    }

    /// A sync is current only for the kinds that it declares complete.
    fn completeness_of_sync(
        &self,
        imported: &Imported,
        accounts: &[Account],
        listed_plans: Option<Current>,
        as_of: NaiveDate,
    ) -> Completeness {
        // If no sync could tell whether the child is in care, nothing is known after the last episode began.
        let in_doubt_since = || {
            let episodes = self.events.iter().filter(|it| it.kind == EPISODE);
            let last = episodes.filter_map(|it| it.started_on).max();
            last.filter(|_| imported.running_syncs().any(|(_, sent)| !sent.unread.is_empty()))
        };
        let to = self.synced_on().or_else(in_doubt_since).map(|on| on.min(as_of));
        let entered = self.events_from(Teller::Api).filter(|it| it.source_key.is_none());
        let days = self.synced_on().zip(self.coverage.feed_ends_on);
        let was_dropped = days.is_some_and(|(last, end)| is_quiet(last, end));
        if self.has_feed_ended(self.synced_on())
            && (!was_dropped || is_taken_over(entered.clone(), (self.synced_on(), None), as_of))
        {
            return Completeness::of_staff(to, imported.is_complete(REVIEW));
        }
        let sync = Current { source: Source::Sync, to };
        let declared = |kind: &str| imported.is_complete(kind).then_some(sync);
        let other_reviews = || {
            let imports = accounts.iter().filter(|it| it.by.is_import());
            let to = imports.filter_map(|it| day(&it.facts.get(REVIEWS_KNOWN_TO)?.value)).max();
            let mut reviews = entered.clone().filter(|it| it.kind == REVIEW);
            let is_entered = reviews.any(|it| it.started_on > to);
            if is_entered { Some(Current::STAFF) } else { to.map(Current::files) }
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
        self.events_from(Teller::Api).map(|it| local_day(it.created_at)).min()
    }

    /// The days of the reviews that were not imported.
    pub(super) fn own_reviews(&self) -> impl Iterator<Item = NaiveDate> + Clone {
        let own = self.events.iter().filter(|it| it.kind == REVIEW && it.withdrawn_on.is_none());
        own.filter(|it| Teller::of(&it.source) == Teller::Api).filter_map(|it| it.started_on)
    }
}

/// Whether list 8 or an SSD extract gave this answer to whether the child has a plan, and it is no.
pub(super) fn is_listed_without_plan(answer: &Settled) -> bool {
    [Teller::AnnexA, Teller::Ssd].contains(&answer.by) && answer.told.value == false
}

/// Whether one of these episodes and reviews is dated after the last day of a source, and was stored after its records.
fn is_taken_over<'a>(
    mut events: impl Iterator<Item = &'a CareEvent>,
    (to, brought_at): (Option<NaiveDate>, Option<DateTime<Utc>>),
    as_of: NaiveDate,
) -> bool {
    events.any(|event| {
        [EPISODE, REVIEW].contains(&event.kind.as_str())
            && event.started_on.is_some_and(|on| Some(on) > to && on <= as_of)
            && Some(event.created_at) >= brought_at
    })
}
