//! Builds episodes from sources that store in several tables what the return has in one.
//!
//! How the sources are interpreted:
//! - The legal status of an episode is the one in force on its first day. If several are in force, a placement order
//!   counts, as in the return; otherwise the one that began last.
//! - The placement is the one that the episode names. If it names none, it is the one in progress on the first day.

use chrono::NaiveDate;
use permanence_core::care::{
    AdoptionDecision, CareHistory, Episode, LegalStatus, Placement, PreviousPermanence, Provider,
    Review, Stretch,
};

use super::ledger::{Ledger, RowAt};
use super::merge::merged;

/// The content of one row of such a source.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Part {
    /// An episode, with the name of its placement. Missing values are taken from the other tables.
    Episode(Episode, Option<String>),
    LegalStatus(Since<LegalStatus>),
    Placement(Option<String>, Since<Home>),
    Review(Review),
    AdoptionDecision(AdoptionDecision),
    PreviousPermanence(PreviousPermanence),
    Missing(Stretch),
    SocialWorker(Stretch),
    AsylumEnd(NaiveDate),
    /// The row only identifies the child.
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

pub(super) fn history(parts: Vec<(RowAt, Part)>, ledger: &mut Ledger) -> CareHistory {
    let mut history = CareHistory::default();
    let mut episodes = Vec::new();
    let mut statuses = Vec::new();
    let mut homes = Vec::new();
    let mut reviews = Vec::new();
    let mut decisions = Vec::new();
    let mut previous = Vec::new();
    let mut missing = Vec::new();
    let mut workers = Vec::new();
    for (at, part) in parts {
        match part {
            Part::Episode(episode, home) => episodes.push((at, episode, home)),
            Part::LegalStatus(status) => statuses.push(status),
            Part::Placement(name, home) => homes.push((name, home)),
            Part::Review(review) => reviews.push((at, review)),
            Part::AdoptionDecision(decision) => decisions.push((at, decision)),
            Part::PreviousPermanence(option) => previous.push((at, option)),
            Part::Missing(stretch) => missing.push((at, stretch)),
            Part::SocialWorker(stretch) => workers.push((at, stretch)),
            Part::AsylumEnd(day) => history.asylum_status_ends_on = Some(day),
            Part::Nothing => {}
        }
    }
    let whole = episodes.into_iter().map(|(at, mut episode, name)| {
        episode.legal_status =
            episode.legal_status.or_else(|| status_on(&statuses, episode.started_on));
        if let Some(home) = home_of(&homes, name.as_deref(), episode.started_on) {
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
    history.episodes = merged(whole, ledger);
    history.reviews = merged(reviews, ledger);
    history.adoption_decisions = merged(decisions, ledger);
    history.previous_permanence = merged(previous, ledger);
    history.missing = merged(missing, ledger);
    history.social_workers = merged(workers, ledger);
    history
}

fn status_on(statuses: &[Since<LegalStatus>], day: NaiveDate) -> Option<LegalStatus> {
    let in_force = statuses.iter().filter(|status| status.holds_on(day));
    let counts = in_force.max_by_key(|it| (it.what == LegalStatus::PlacementOrder, it.from));
    counts.map(|status| status.what)
}

fn home_of<'a>(
    homes: &'a [(Option<String>, Since<Home>)],
    name: Option<&str>,
    day: NaiveDate,
) -> Option<&'a Home> {
    let named = homes.iter().find(|(own, _)| name.is_some() && own.as_deref() == name);
    let on_day = || {
        let there = homes.iter().filter(|(_, home)| home.holds_on(day));
        there.max_by_key(|(_, home)| home.from)
    };
    named.or_else(on_day).map(|(_, home)| &home.what)
}
