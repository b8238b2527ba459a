//! Reads the rows of SSDA903 files.

use chrono::NaiveDate;
use permanence_core::care::{
    Adoption, AdoptionDecision, EndReason, Episode, PreviousPermanence, Review, Stretch,
};
use sha2::{Digest as _, Sha256};

use super::{Cells, Header, Row};
use crate::report::{Action, Rule};
use crate::{cells, dates, plain};

impl Cells<'_> {
    pub(super) fn header(&mut self) -> Header {
        let birth = self.day("DOB");
        if birth.value().is_none() {
            self.note(Rule::BirthInvalid, Action::ValueNotUsed, "DOB");
        }
        let sex = self.code("SEX", Rule::SexInvalid, true);
        let sex = sex.as_deref().and_then(plain::sex).map(str::to_owned);
        Header { date_of_birth: birth.value(), sex }
    }

    pub(super) fn episode(&mut self) -> Option<Episode> {
        let started_on = self.required_day("DECOM", Rule::StartInvalid)?;
        // An unreadable end date is not a missing one: the child would look as if still in care today.
        let ended_on = self.end_of("DEC", started_on, Rule::EndInvalid, Rule::EndBeforeStart)?;
        self.episode_dates(started_on, ended_on);
        let start = self.coded(Rule::StartReasonInvalid, true);
        let legal_status = self.coded(Rule::LegalStatusInvalid, true);
        let need = self.code("CIN", Rule::NeedInvalid, true);
        let placement = self.coded(Rule::PlacementInvalid, true);
        let provider = self.coded(Rule::ProviderInvalid, false);
        let mut reason = self.coded(Rule::EndReasonInvalid, false);
        // The child has probably left care, so nothing may follow from an open episode.
        if ended_on.is_none() && reason.is_some_and(EndReason::ends_care) {
            return self.refuse(Rule::EndInvalid, "DEC");
        }
        let has_reason = !self.row.text("REC").is_empty();
        if has_reason != ended_on.is_some() {
            let action = if has_reason { Action::ValueNotUsed } else { Action::KeptAsItStands };
            self.note(Rule::EndHalf, action, "REC");
            reason = None;
        }
        let placement_change =
            self.code("REASON_PLACE_CHANGE", Rule::PlacementChangeInvalid, false);
        Some(Episode {
            started_on,
            ended_on,
            start,
            legal_status,
            placement,
            provider,
            end: reason,
            placement_change,
            need,
            // The placeholder for "not inspected" does not show whether two placements are the same.
            provision: self.named("URN").filter(|number| !cells::is_unknown_id(number)),
            home: home(self.row),
            referral: None,
            source: self.ledger.source(self.at),
        })
    }

    fn episode_dates(&mut self, started_on: NaiveDate, ended_on: Option<NaiveDate>) {
        let first_possible = NaiveDate::from_ymd_opt(1991, 10, 14).unwrap_or_default();
        if started_on < first_possible {
            self.note(Rule::StartTooOld, Action::KeptAsItStands, "DECOM");
        }
        if self.is_after_year(started_on) {
            self.note(Rule::StartAfterYear, Action::KeptAsItStands, "DECOM");
        }
        if ended_on.is_some_and(|end| self.is_after_year(end)) {
            self.note(Rule::EndAfterYear, Action::KeptAsItStands, "DEC");
        }
        if ended_on == Some(started_on) {
            self.note(Rule::ShorterThanADay, Action::KeptAsItStands, "DEC");
        }
    }

    pub(super) fn review(&mut self) -> Option<Review> {
        let held_on = self.required_day("REVIEW", Rule::ReviewInvalid)?;
        if self.ledger.is_booked(self.at, held_on) {
            return self.refuse(Rule::ReviewBooked, "REVIEW");
        }
        if self.is_after_year(held_on) {
            self.note(Rule::DateAfterYear, Action::KeptAsItStands, "REVIEW");
        }
        let participation = self.code("REVIEW_CODE", Rule::ParticipationInvalid, true);
        Some(Review { held_on, participation, source: self.ledger.source(self.at) })
    }

    pub(super) fn adoption(&mut self) -> Adoption {
        let by_former = self.code("FOSTER_CARE", Rule::FormerCarerInvalid, false);
        Adoption {
            decided_on: self.day_or_none("DATE_INT", Rule::AdoptionDecidedInvalid),
            matched_on: self.day_or_none("DATE_MATCH", Rule::AdoptionMatchedInvalid),
            by_former_foster_carer: by_former.map(|code| code == "1"),
            source: self.ledger.source(self.at),
        }
    }

    pub(super) fn adoption_decision(&mut self) -> Option<AdoptionDecision> {
        let decided_on = self.given_day("DATE_PLACED", Rule::PlacedMissing, Rule::PlacedInvalid)?;
        let (invalid, too_early) = (Rule::PlacedCeasedInvalid, Rule::CeasedBeforePlaced);
        let reversed_on = self.end_of("DATE_PLACED_CEASED", decided_on, invalid, too_early)?;
        let has_reason = !self.row.text("REASON_PLACED_CEASED").is_empty();
        if has_reason != reversed_on.is_some() {
            self.note(Rule::PlacedCeasedHalf, Action::KeptAsItStands, "REASON_PLACED_CEASED");
        }
        let reversal_reason = self.code("REASON_PLACED_CEASED", Rule::PlacedReasonInvalid, false);
        Some(AdoptionDecision {
            decided_on,
            reversed_on,
            reversal_reason,
            referral: None,
            source: self.ledger.source(self.at),
        })
    }

    pub(super) fn previous_permanence(&mut self) -> Option<PreviousPermanence> {
        let option = self.code("PREV_PERM", Rule::PreviousPermanenceInvalid, true);
        let date = dates::partial(self.row.text("DATE_PERM"), self.ledger.order(self.at));
        if date.is_err() {
            self.note(Rule::PreviousDateInvalid, Action::ValueNotUsed, "DATE_PERM");
        }
        if option.as_deref() == Some("Z1") {
            if date != Ok(None) || !self.row.text("LA_PERM").is_empty() {
                self.note(Rule::PreviousNone, Action::ValueNotUsed, "DATE_PERM");
            }
            return None;
        }
        let source = self.ledger.source(self.at);
        option.map(|option| PreviousPermanence { option, ordered: date.ok().flatten(), source })
    }

    pub(super) fn missing(&mut self) -> Option<Stretch> {
        let started_on =
            self.given_day("MIS_START", Rule::MissingStartBlank, Rule::MissingStartInvalid)?;
        let ended_on =
            self.end_of("MIS_END", started_on, Rule::MissingEndInvalid, Rule::MissingEndFirst)?;
        let kind = self.code("MISSING", Rule::MissingKindInvalid, true);
        Some(Stretch { started_on, ended_on, kind, source: self.ledger.source(self.at) })
    }

    pub(super) fn social_worker(&mut self) -> Option<Stretch> {
        let started_on = self.required_day("SW_DECOM", Rule::WorkerStartInvalid)?;
        let ended_on =
            self.end_of("SW_DEC", started_on, Rule::WorkerEndInvalid, Rule::WorkerEndFirst)?;
        let kind = self.code("SW_REASON", Rule::WorkerReasonInvalid, false);
        Some(Stretch { started_on, ended_on, kind, source: self.ledger.source(self.at) })
    }

    pub(super) fn liberty_order(&mut self) -> Option<Stretch> {
        let started_on = self.required_day("DOLO_START", Rule::LibertyStartInvalid)?;
        let ended_on =
            self.end_of("DOLO_END", started_on, Rule::LibertyEndInvalid, Rule::LibertyEndInvalid)?;
        Some(Stretch { started_on, ended_on, kind: None, source: self.ledger.source(self.at) })
    }
}

/// A hash of the placement's postcode with only 256 values: enough to distinguish two placements of one child, but not
/// to find out the address. The child's reference is included, so that it does not show either whether two children
/// live in the same place.
fn home(row: &Row<'_>) -> Option<String> {
    let letters = row.text("PL_POST").bytes().filter(u8::is_ascii_alphanumeric);
    let postcode: Vec<u8> = letters.map(|letter| letter.to_ascii_uppercase()).collect();
    if postcode.is_empty() || cells::is_broken(row.text("PL_POST")) {
        return None;
    }
    let mut hash = Sha256::new();
    hash.update(cells::reference_key(row.text("CHILD")));
    hash.update([0]);
    hash.update(&postcode);
    hash.finalize().first().map(|mark| format!("{mark:02x}"))
}
