//! Builds a child's history from the rows of one source. An SSD extract has episodes, legal statuses and placements in separate
//! tables, which are joined here into episodes like those of the SSDA903 return.
//!
//! How the sources are interpreted:
//! - The legal status of an episode is the one in force on its first day. If several are in force, a placement order
//!   counts, as in the return; otherwise the one that began last.
//! - The placement is the one that the episode names. If it names none, it is the one in progress on the first day.
//!   If it names one that is missing, it is never that of another episode, whose end may be missing too.
//! - A later status or placement begins no episode. If the open episode lacks it, the import warns.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_core::care::{
    Adoption, AdoptionDecision, CareHistory, Episode, LegalStatus, Placement, PlacementGroup,
    PreviousPermanence, Provider, Review, Stretch,
};

use super::format::Table;
use super::ledger::{Ledger, RowAt};
use super::merge::merged;
use super::records::Header;
use super::same_day;
use super::ssd::SsdPeriod;

/// The content of one row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum RowContent {
    Header(Header),
    /// An episode, with the name of its placement. Missing values are taken from the other tables.
    Episode(Episode, Option<String>),
    LegalStatus(Since<LegalStatus>),
    Placement(Option<String>, Since<Home>),
    Review(Review),
    AdoptionDecision(AdoptionDecision),
    Adoption(Adoption),
    PreviousPermanence(PreviousPermanence),
    NoPreviousPermanence,
    Missing(Stretch),
    SocialWorker(Stretch),
    LibertyOrder(Stretch),
    AsylumEnd(Option<NaiveDate>),
    Assessment(SsdPeriod),
    /// The id of a family.
    Family(String),
    /// The row only identifies the child, or has only facts.
    Nothing,
}

/// A value that applied from one day to another.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Since<T> {
    pub(super) from: NaiveDate,
    pub(super) to: Option<NaiveDate>,
    pub(super) what: T,
}

/// Where a child lived.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Home {
    pub(super) placement: Option<Placement>,
    pub(super) provider: Option<Provider>,
    pub(super) provision: Option<String>,
    pub(super) change: Option<String>,
}

impl<T> Since<T> {
    fn holds_on(&self, day: NaiveDate) -> bool {
        self.from <= day && self.to.is_none_or(|to| to > day)
    }
}

impl Since<Home> {
    /// Whether the child has moved here, by `day`, from the placement with which an episode began.
    fn follows(&self, first: Option<&Self>, started_on: NaiveDate, day: NaiveDate) -> bool {
        match first {
            None => self.from > started_on,
            Some(first) if !first.holds_on(day) => self.from >= first.from,
            // The end of the first may be missing. A holiday or a stay in hospital does not end it.
            Some(first) => {
                let group = self.what.placement.map(Placement::group);
                self.from > started_on.max(first.from) && group != Some(PlacementGroup::Temporary)
            }
        }
    }
}

/// The rows of one child in one source, by their content.
#[derive(Default)]
pub(super) struct SourceRows {
    pub(super) headers: Vec<(RowAt, Header)>,
    pub(super) episodes: Vec<(RowAt, Episode, Option<String>)>,
    statuses: Vec<Since<LegalStatus>>,
    homes: Vec<(Option<String>, Since<Home>)>,
    reviews: Vec<(RowAt, Review)>,
    decisions: Vec<(RowAt, AdoptionDecision)>,
    adoptions: Vec<(RowAt, Adoption)>,
    previous: Vec<(RowAt, PreviousPermanence)>,
    pub(super) no_previous: Vec<(RowAt, ())>,
    missing: Vec<(RowAt, Stretch)>,
    workers: Vec<(RowAt, Stretch)>,
    liberty: Vec<(RowAt, Stretch)>,
    pub(super) asylum: Vec<(RowAt, Option<NaiveDate>)>,
}

impl SourceRows {
    pub(super) fn add(&mut self, at: RowAt, part: RowContent) {
        match part {
            RowContent::Header(header) => self.headers.push((at, header)),
            RowContent::Episode(episode, home) => self.episodes.push((at, episode, home)),
            RowContent::LegalStatus(status) => self.statuses.push(status),
            RowContent::Placement(name, home) => self.homes.push((name, home)),
            RowContent::Review(review) => self.reviews.push((at, review)),
            RowContent::AdoptionDecision(decision) => self.decisions.push((at, decision)),
            RowContent::Adoption(adoption) => self.adoptions.push((at, adoption)),
            RowContent::PreviousPermanence(option) => self.previous.push((at, option)),
            RowContent::NoPreviousPermanence => self.no_previous.push((at, ())),
            RowContent::Missing(stretch) => self.missing.push((at, stretch)),
            RowContent::SocialWorker(stretch) => self.workers.push((at, stretch)),
            RowContent::LibertyOrder(stretch) => self.liberty.push((at, stretch)),
            RowContent::AsylumEnd(day) => self.asylum.push((at, day)),
            RowContent::Assessment(_) | RowContent::Family(_) | RowContent::Nothing => {}
        }
    }

    pub(super) fn history(self, ledger: &mut Ledger) -> CareHistory {
        let named: BTreeSet<String> = self.episodes.iter().filter_map(|it| it.2.clone()).collect();
        let has_ids = self.homes.iter().any(|(id, _)| id.is_some());
        let (mut unlinked, mut outdated) = (BTreeSet::new(), BTreeSet::new());
        let episodes = same_day::combined(self.episodes, ledger);
        let whole = episodes.into_iter().map(|(at, mut episode, name)| {
            episode.legal_status =
                episode.legal_status.or_else(|| status_on(&self.statuses, episode.started_on));
            let by_id = self.homes.iter().find(|(id, _)| name.is_some() && *id == name);
            let is_free = |id: &String| name.is_none() || !named.contains(id);
            let free = self.homes.iter().filter(|(id, _)| id.as_ref().is_none_or(is_free));
            let first = by_id.map(|it| &it.1).or_else(|| home_on(free.clone(), episode.started_on));
            let home = first.map(|it| &it.what);
            if ledger.table(&at) == Some(Table::SsdClaEpisodes) {
                let lasts = episode.ended_on != Some(episode.started_on);
                let lacks_home = match name {
                    Some(_) => by_id.is_none() && (has_ids || home.is_none()),
                    None => lasts && home.is_none() && ledger.has(Table::SsdClaPlacement),
                };
                let lacks_status =
                    lasts && episode.legal_status.is_none() && ledger.has(Table::SsdLegalStatus);
                unlinked.extend(lacks_home.then_some(Table::SsdClaPlacement));
                unlinked.extend(lacks_status.then_some(Table::SsdLegalStatus));
                if episode.ended_on.is_none() {
                    let day = ledger.drawn_on(&at).unwrap_or(ledger.today).max(episode.started_on);
                    let statuses = episode.legal_status.zip(status_on(&self.statuses, day));
                    let has_changed = statuses.is_some_and(|(first, present)| first != present);
                    let mut present = free.map(|(_, home)| home).filter(|it| it.holds_on(day));
                    let has_moved = present.any(|it| it.follows(first, episode.started_on, day));
                    outdated.extend(has_changed.then_some(Table::SsdLegalStatus));
                    outdated.extend(has_moved.then_some(Table::SsdClaPlacement));
                }
            }
            if let Some(home) = home {
                episode.placement = episode.placement.or(home.placement);
                episode.provider = episode.provider.or(home.provider);
                episode.provision = episode.provision.or_else(|| home.provision.clone());
                // The reason for a change of placement is recorded with the placement that ends.
                let ends = episode.ended_on.is_some();
                let change = home.change.clone().filter(|_| ends);
                episode.placement_change = episode.placement_change.or(change);
            }
            (at, episode)
        });
        let whole = whole.collect();
        unlinked.into_iter().for_each(|table| ledger.note_unlinked(table));
        ledger.outdated.append(&mut outdated);
        CareHistory {
            episodes: merged(whole, ledger),
            reviews: merged(self.reviews, ledger),
            adoption_decisions: merged(self.decisions, ledger),
            adoptions: merged(self.adoptions, ledger),
            previous_permanence: merged(self.previous, ledger),
            missing: merged(self.missing, ledger),
            social_workers: merged(self.workers, ledger),
            liberty_orders: merged(self.liberty, ledger),
            asylum_status_ends_on: self.asylum.last().and_then(|(_, day)| *day),
            ..CareHistory::default()
        }
    }
}

fn status_on(statuses: &[Since<LegalStatus>], day: NaiveDate) -> Option<LegalStatus> {
    let in_force = statuses.iter().filter(|status| status.holds_on(day));
    let counts = in_force.max_by_key(|it| (it.what == LegalStatus::PlacementOrder, it.from));
    counts.map(|status| status.what)
}

fn home_on<'a>(
    homes: impl Iterator<Item = &'a (Option<String>, Since<Home>)>,
    day: NaiveDate,
) -> Option<&'a Since<Home>> {
    let there = homes.map(|(_, home)| home).filter(|home| home.holds_on(day));
    there.max_by_key(|home| home.from)
}
