//! The history of one invented child, built event by event. The result is consistent: each episode ends on the day the
//! next one begins, and its codes match the change.

use chrono::{Datelike, NaiveDate};
use permanence_core::care::{
    AdoptionDecision, EndReason, Episode, EpisodeStart, LegalStatus, Placement, PlacementGroup,
    Provider, Source,
};

use super::after;
use super::chance::Chance;

#[derive(Debug, Clone)]
pub(super) struct Life {
    pub(super) reference: String,
    pub(super) is_girl: bool,
    pub(super) born: NaiveDate,
    pub(super) episodes: Vec<Episode>,
    pub(super) reviews: Vec<NaiveDate>,
    pub(super) adoption_decisions: Vec<AdoptionDecision>,
    pub(super) matched_on: Option<NaiveDate>,
    /// The permanence plan, in the words of Annex A.
    pub(super) plan: Option<&'static str>,
    /// Whether the returns list the young person for three years after leaving care.
    pub(super) is_care_leaver: bool,
    pub(super) need: &'static str,
    pub(super) provisions: u64,
    /// The team and the worker, unless they are left to chance.
    pub(super) allocation: Option<(String, String)>,
    /// The family identifier in Annex A list 10, which siblings share.
    pub(super) family: Option<String>,
}

impl Life {
    pub(super) fn new(reference: String, born: NaiveDate, chance: &mut Chance) -> Self {
        Self {
            reference,
            is_girl: chance.once_in(2),
            born,
            episodes: Vec::new(),
            reviews: Vec::new(),
            adoption_decisions: Vec::new(),
            matched_on: None,
            plan: None,
            is_care_leaver: false,
            // Abuse or neglect is the category of need of about two children in three.
            need: chance.pick(&["N1", "N1", "N1", "N1", "N5", "N4", "N2", "N3"], "N1"),
            provisions: chance.between(1_000_000, 8_999_999),
            allocation: None,
            family: None,
        }
    }

    /// A time in care begins, without the plan and the match of an earlier one.
    pub(super) fn enters(
        &mut self,
        day: NaiveDate,
        status: LegalStatus,
        placement: Placement,
        chance: &mut Chance,
    ) {
        self.plan = None;
        self.matched_on = None;
        let provider = provider_of(placement, chance);
        self.open(day, EpisodeStart::StartedCare, status, placement, provider);
    }

    fn open(
        &mut self,
        day: NaiveDate,
        start: EpisodeStart,
        status: LegalStatus,
        placement: Placement,
        provider: Option<Provider>,
    ) {
        let stays = start.keeps_carer() && !matches!(start, EpisodeStart::StartedCare);
        if !stays {
            self.provisions += 1;
        }
        self.episodes.push(Episode {
            started_on: day,
            ended_on: None,
            start: Some(start),
            legal_status: Some(status),
            placement: Some(placement),
            provider,
            end: None,
            placement_change: None,
            need: Some(self.need.to_owned()),
            provision: needs_number(placement)
                .then(|| format!("SC{:06}", self.provisions % 1_000_000)),
            home: None,
            referral: None,
            source: Source::default(),
        });
    }

    fn last(&self) -> Option<(LegalStatus, Placement, Option<Provider>)> {
        let last = self.episodes.last()?;
        Some((last.legal_status?, last.placement?, last.provider))
    }

    /// Ends the open episode. Returns `false`, and changes nothing, if no episode can end on this day.
    fn close(&mut self, day: NaiveDate, reason: EndReason, change: Option<&str>) -> bool {
        match self.episodes.last_mut() {
            Some(last) if last.ended_on.is_none() && day > last.started_on => {
                last.ended_on = Some(day);
                last.end = Some(reason);
                last.placement_change = change.map(str::to_owned);
                true
            }
            _ => false,
        }
    }

    pub(super) fn changes_status(&mut self, day: NaiveDate, status: LegalStatus) {
        let Some((_, placement, provider)) = self.last() else {
            return;
        };
        if self.close(day, EndReason::NextEpisode, None) {
            self.open(day, EpisodeStart::LegalStatus, status, placement, provider);
        }
    }

    pub(super) fn moves(&mut self, day: NaiveDate, placement: Placement, chance: &mut Chance) {
        self.moves_because("CARPL", day, placement, chance);
    }

    /// The carers ask for the placement to end, which also ends a match with them.
    pub(super) fn breaks_down(&mut self, day: NaiveDate, chance: &mut Chance) {
        self.matched_on = None;
        self.moves_because("CREQB", day, Placement::Foster, chance);
    }

    fn moves_because(
        &mut self,
        reason: &str,
        day: NaiveDate,
        placement: Placement,
        chance: &mut Chance,
    ) {
        let Some((status, _, _)) = self.last() else {
            return;
        };
        let provider = provider_of(placement, chance);
        if self.close(day, EndReason::NextEpisode, Some(reason)) {
            self.open(day, EpisodeStart::PlacementAndCarer, status, placement, provider);
        }
    }

    /// The type of placement changes, but the carer stays the same.
    pub(super) fn becomes(&mut self, day: NaiveDate, placement: Placement) {
        let Some((status, _, provider)) = self.last() else {
            return;
        };
        if self.close(day, EndReason::NextEpisode, Some("PLACE")) {
            self.open(day, EpisodeStart::PlacementSameCarer, status, placement, provider);
        }
    }

    /// The child spends a few days elsewhere and returns to the same carer.
    pub(super) fn stays_away(&mut self, day: NaiveDate, days: u64, away: Placement) {
        let Some((status, placement, provider)) = self.last() else {
            return;
        };
        let number = self.episodes.last().and_then(|last| last.provision.clone());
        if !self.close(day, EndReason::NextEpisode, Some("OTHER")) {
            return;
        }
        self.open(day, EpisodeStart::PlacementAndCarer, status, away, Some(Provider::Own));
        let back = after(day, days);
        if self.close(back, EndReason::NextEpisode, Some("OTHER")) {
            self.open(back, EpisodeStart::PlacementAndCarer, status, placement, provider);
            if let Some(last) = self.episodes.last_mut() {
                last.provision = number;
            }
        }
    }

    pub(super) fn leaves(&mut self, day: NaiveDate, reason: EndReason) {
        self.close(day, reason, None);
    }

    pub(super) fn decide_on_adoption(&mut self, day: NaiveDate, reversed_on: Option<NaiveDate>) {
        self.adoption_decisions.push(AdoptionDecision {
            decided_on: day,
            reversed_on,
            reversal_reason: reversed_on.map(|_| "RD3".to_owned()),
            referral: None,
            source: Source::default(),
        });
    }

    /// The latest decision of the latest time in care.
    pub(super) fn adoption_decision(&self) -> Option<&AdoptionDecision> {
        self.adoption_decisions.last().filter(|last| last.decided_on >= self.started_on())
    }

    pub(super) fn reverse_adoption_decision(&mut self, day: NaiveDate) {
        if self.adoption_decision().is_some_and(|last| last.reversed_on.is_none())
            && let Some(last) = self.adoption_decisions.pop()
        {
            self.decide_on_adoption(last.decided_on, Some(day));
        }
    }

    /// Records the statutory reviews: within 20 working days, then within three months, then every six months.
    pub(super) fn review_until(&mut self, day: NaiveDate, chance: &mut Chance) {
        let Some(first) = self.episodes.first() else {
            return;
        };
        let last_day = self.episodes.last().and_then(|last| last.ended_on).unwrap_or(day);
        let mut on = after(first.started_on, chance.between(18, 26));
        let mut held = 0_u32;
        while on <= last_day.min(day) {
            self.reviews.push(weekday(on));
            held += 1;
            on = after(
                on,
                if held == 1 { chance.between(75, 88) } else { chance.between(165, 180) },
            );
        }
    }

    /// The life as the records had it on an earlier day; `None` if the child had not come into care.
    pub(super) fn known_on(mut self, day: NaiveDate) -> Option<Self> {
        self.episodes.retain(|it| it.started_on <= day);
        let last = self.episodes.last_mut()?;
        if last.ended_on.take_if(|end| *end > day).is_some() {
            (last.end, last.placement_change) = (None, None);
        }
        self.reviews.retain(|held| *held <= day);
        self.adoption_decisions.retain(|it| it.decided_on <= day);
        for decision in &mut self.adoption_decisions {
            if decision.reversed_on.take_if(|on| *on > day).is_some() {
                decision.reversal_reason = None;
            }
        }
        self.matched_on.take_if(|on| *on > day);
        Some(self)
    }

    /// The episodes of the latest time in care.
    fn time_in_care(&self) -> &[Episode] {
        let begins = |episode: &Episode| episode.start == Some(EpisodeStart::StartedCare);
        self.episodes.split_at(self.episodes.iter().rposition(begins).unwrap_or(0)).1
    }

    /// The last episode of the time in care that includes this day, if that has ended.
    pub(super) fn leaving_after(&self, day: NaiveDate) -> Option<&Episode> {
        let mut later = self.episodes.iter().filter(|episode| episode.ended_on >= Some(day));
        later.find(|episode| episode.end != Some(EndReason::NextEpisode))
    }

    pub(super) fn legal_status_since(&self) -> Option<NaiveDate> {
        let mut statuses =
            self.time_in_care().chunk_by(|one, next| one.legal_status == next.legal_status);
        Some(statuses.next_back()?.first()?.started_on)
    }

    fn first_day_of(&self, fits: impl Fn(&Episode) -> bool) -> Option<NaiveDate> {
        self.time_in_care().iter().find(|episode| fits(episode)).map(|episode| episode.started_on)
    }

    pub(super) fn started_on(&self) -> NaiveDate {
        self.time_in_care().first().map_or(self.born, |first| first.started_on)
    }

    pub(super) fn left_on(&self) -> Option<NaiveDate> {
        self.episodes.last()?.ended_on
    }

    /// The day of the move to the latest carer.
    pub(super) fn placed_on(&self) -> NaiveDate {
        let moved = self
            .time_in_care()
            .iter()
            .rfind(|episode| episode.start == Some(EpisodeStart::PlacementAndCarer));
        moved.map_or(self.started_on(), |episode| episode.started_on)
    }

    pub(super) fn placement_order_on(&self) -> Option<NaiveDate> {
        self.first_day_of(|episode| episode.legal_status == Some(LegalStatus::PlacementOrder))
    }

    pub(super) fn placed_for_adoption_on(&self) -> Option<NaiveDate> {
        self.first_day_of(|episode| episode.placement == Some(Placement::AdoptiveOrder))
    }

    pub(super) fn second_review(&self) -> Option<NaiveDate> {
        self.reviews.get(1).copied()
    }
}

/// This day, or the Friday before it if it is at a weekend.
fn weekday(day: NaiveDate) -> NaiveDate {
    let past_friday = day.weekday().num_days_from_monday().saturating_sub(4);
    super::before(day, u64::from(past_friday))
}

fn provider_of(placement: Placement, chance: &mut Chance) -> Option<Provider> {
    use Provider::{Own, Parents, Private, Voluntary};
    Some(match placement.group() {
        PlacementGroup::Parents => Parents,
        PlacementGroup::ConnectedPerson | PlacementGroup::Adoptive => Own,
        PlacementGroup::Foster => chance.pick(&[Own, Own, Own, Private, Private, Voluntary], Own),
        _ => chance.pick(&[Private, Private, Own, Voluntary], Private),
    })
}

fn needs_number(placement: Placement) -> bool {
    !matches!(
        placement.group(),
        PlacementGroup::Parents | PlacementGroup::ConnectedPerson | PlacementGroup::Temporary
    )
}
