//! Reads tables of the Standard Safeguarding Dataset, which many councils extract from their case management system.
//!
//! Episodes, legal statuses and placements are separate tables in it; [`crate::parts`] builds episodes from them. The
//! tables do not state which period they cover, so a missing row proves nothing unless the sender declares them complete.

mod births;
mod ids;
mod periods;
mod permanence;
mod repeats;
mod steps;
mod wordings;

use chrono::{Months, NaiveDate};
use permanence_core::care::{Episode, PreviousPermanence, Review, Stretch};

pub(super) use births::{ESTIMATED_BIRTH, use_estimated_birth};
pub(super) use ids::{Cases, Id, Ids, PERSON_ID};
pub use periods::SsdPeriod;
pub(super) use periods::{assessment, family};
pub(super) use permanence::{DAYS as PERMANENCE, PLAN, care_plan, is_cut_plan, permanence};
pub(super) use repeats::Contents;
pub use repeats::LastExtract;
pub(super) use steps::{drop_earlier_step, open_last_step};
pub(super) use wordings::{Wording, Wordings};

use crate::annex_a::born;
use crate::format::Table;
use crate::list_facts::Facts;
use crate::parts::{Home, RowContent, Since};
use crate::records::{Cell, Cells, Row};
use crate::report::{Action, Rule};

pub(super) const ADMITTED: &str = "CLAE_ENTERED_CARE_DATE";
/// Maximum length of a name in a case, and of the id of a record.
pub(super) const MAX_LENGTH: usize = 200;
/// The published scripts write this into a field that they do not fill yet.
const PLACEHOLDER: &str = "SSD_PH";
/// Data warehouses write this for an unknown id.
const UNKNOWN: &str = "-1";
/// The published scripts leave out records that ended over six years ago. A month less allows for an inexact day of the extract.
const PERIOD: Months = Months::new(6 * 12 - 1);

/// The first day from which a complete extract of this day has every record. Its lack of an older one proves nothing.
#[must_use]
pub fn complete_from(drawn_on: NaiveDate) -> NaiveDate {
    drawn_on.checked_sub_months(PERIOD).unwrap_or(NaiveDate::MIN)
}

/// The column with the id of a row, for the tables whose rows become records.
pub(super) const fn id_column(table: Table) -> Option<&'static str> {
    Some(match table {
        Table::SsdClaEpisodes => "CLAE_CLA_EPISODE_ID",
        Table::SsdClaReviews => "CLAR_CLA_REVIEW_ID",
        Table::SsdPermanence => "PERM_TABLE_ID",
        Table::SsdClaPreviousPermanence => "LAPP_TABLE_ID",
        Table::SsdMissing => "MISS_TABLE_ID",
        _ => return None,
    })
}

/// The id that the case system has for a row. A row without a usable one is recognised by its date.
pub(super) fn row_id<'a>(table: Table, row: &Row<'a>) -> Option<&'a str> {
    let id = crate::cells::reference(filled(row.text(id_column(table)?))?);
    (id.len() <= MAX_LENGTH && !crate::cells::is_shortened(id)).then_some(id)
}

pub(super) fn filled(text: &str) -> Option<&str> {
    (!text.is_empty() && text != PLACEHOLDER && !crate::cells::is_broken(text)).then_some(text)
}

/// Reads a row of `ssd_person`, which identifies the child.
pub(super) fn person(cells: &mut Cells<'_>) -> Option<(RowContent, Facts)> {
    let mut facts = Facts::default();
    born(&mut facts, cells);
    Some((RowContent::Nothing, facts))
}

/// The first and the last day of a period. Returns `None` if the row was rejected because of them.
fn days(cells: &mut Cells<'_>, from: &str, to: &str) -> Option<(NaiveDate, Option<NaiveDate>)> {
    let first = cells.required_day(from, Rule::RowStartInvalid)?;
    Some((first, cells.end_of(to, first, Rule::RowEndInvalid, Rule::RowEndInvalid)?))
}

/// Reads a row of `ssd_cla_episodes`. An open episode also gives the day of the admission, because an extract has only the last
/// six years.
pub(super) fn episode(cells: &mut Cells<'_>) -> Option<(RowContent, Facts)> {
    let ended = "CLAE_CLA_EPISODE_CEASED_DATE";
    let (started_on, ended_on) = days(cells, "CLAE_CLA_EPISODE_START_DATE", ended)?;
    let start = cells.coded_in("CLAE_CLA_EPISODE_START_REASON", Rule::StartReasonInvalid);
    let end = cells.coded_in("CLAE_CLA_EPISODE_CEASED_REASON", Rule::EndReasonInvalid);
    let need = cells.code_of("CIN", "CLAE_CLA_PRIMARY_NEED_CODE", Rule::NeedInvalid);
    let episode = Episode {
        started_on,
        ended_on,
        start,
        legal_status: None,
        placement: None,
        provider: None,
        end: end.filter(|_| ended_on.is_some()),
        placement_change: None,
        need,
        provision: None,
        home: None,
        referral: cells.referral("CLAE_REFERRAL_ID"),
        source: cells.source(),
    };
    let mut facts = Facts::default();
    if ended_on.is_none()
        && let Cell::Value(admitted_on) = cells.day(ADMITTED)
        && admitted_on < started_on
    {
        facts.day("became_looked_after_on", admitted_on);
    }
    Some((RowContent::Episode(episode, placement_id(cells, "CLAE_CLA_PLACEMENT_ID")), facts))
}

/// The key that links an episode to its placement. A spreadsheet may have changed the number in only one of the tables.
fn placement_id(cells: &Cells<'_>, column: &str) -> Option<String> {
    filled(cells.text(column)).filter(|id| *id != UNKNOWN).map(crate::cells::reference_key)
}

/// Reads a row of `ssd_legal_status`. A legal status that does not affect whether a child is looked after is ignored.
pub(super) fn status(cells: &mut Cells<'_>) -> Option<RowContent> {
    let column = "LEGA_LEGAL_STATUS";
    let Some(what) = cells.legal_status(column) else {
        return cells.refuse(Rule::StatusNotOfCare, column);
    };
    let to = "LEGA_LEGAL_STATUS_END_DATE";
    let (from, to) = days(cells, "LEGA_LEGAL_STATUS_START_DATE", to)?;
    Some(RowContent::LegalStatus(Since { from, to, what }))
}

pub(super) fn placement(cells: &mut Cells<'_>) -> Option<RowContent> {
    let to = "CLAP_CLA_PLACEMENT_END_DATE";
    let (from, to) = days(cells, "CLAP_CLA_PLACEMENT_START_DATE", to)?;
    let change = "CLAP_CLA_PLACEMENT_CHANGE_REASON";
    let what = Home {
        placement: cells.coded_in("CLAP_CLA_PLACEMENT_TYPE", Rule::PlacementInvalid),
        provider: cells.coded_in("CLAP_CLA_PLACEMENT_PROVIDER", Rule::ProviderInvalid),
        provision: cells.named("CLAP_CLA_PLACEMENT_URN"),
        change: cells.code_of("REASON_PLACE_CHANGE", change, Rule::PlacementChangeInvalid),
    };
    let name = placement_id(cells, "CLAP_CLA_PLACEMENT_ID");
    Some(RowContent::Placement(name, Since { from, to, what }))
}

pub(super) fn review(cells: &mut Cells<'_>) -> Option<RowContent> {
    let (held, cancelled) = ("CLAR_CLA_REVIEW_DATE", "CLAR_CLA_REVIEW_CANCELLED");
    if is_yes(cells.text(cancelled)) {
        return cells.refuse(Rule::ReviewNotHeld, cancelled);
    }
    if !is_no(cells.text(cancelled)) {
        return cells.refuse(Rule::CancellationInvalid, cancelled);
    }
    let held_on = cells.given_day(held, Rule::ReviewNotHeld, Rule::ReviewInvalid)?;
    if cells.drawn_on().is_some_and(|drawn| held_on > drawn) {
        return cells.refuse(Rule::ReviewNotHeld, held);
    }
    let took_part = "CLAR_CLA_REVIEW_PARTICIPATION";
    Some(RowContent::Review(Review {
        held_on,
        participation: cells.code_of("REVIEW_CODE", took_part, Rule::ParticipationInvalid),
        source: cells.source(),
    }))
}

pub(super) fn previous_permanence(cells: &mut Cells<'_>) -> Option<RowContent> {
    let (option, ordered) =
        ("LAPP_PREVIOUS_PERMANENCE_OPTION", "LAPP_PREVIOUS_PERMANENCE_ORDER_DATE");
    let option = cells.code_of("PREV_PERM", option, Rule::PreviousPermanenceInvalid);
    let ordered = cells.partial_day(ordered, Rule::PreviousDateInvalid);
    let Some(option) = option.filter(|option| option != "Z1") else {
        return Some(RowContent::Nothing);
    };
    Some(RowContent::PreviousPermanence(PreviousPermanence {
        option,
        ordered,
        source: cells.source(),
    }))
}

pub(super) fn missing(cells: &mut Cells<'_>) -> Option<RowContent> {
    let to = "MISS_MISSING_EPISODE_END_DATE";
    let (started_on, ended_on) = days(cells, "MISS_MISSING_EPISODE_START_DATE", to)?;
    let column = "MISS_MISSING_EPISODE_TYPE";
    // The dataset has either the code or the word that begins with it.
    let kind = match cells.text(column).to_ascii_uppercase().as_str() {
        "" => None,
        "M" | "MISSING" => Some("M"),
        "A" | "AWAY" => Some("A"),
        _ => {
            cells.note(Rule::MissingKindInvalid, Action::ValueNotUsed, column);
            None
        }
    };
    Some(RowContent::Missing(Stretch {
        started_on,
        ended_on,
        kind: kind.map(str::to_owned),
        source: cells.source(),
    }))
}

fn is_yes(text: &str) -> bool {
    matches!(
        crate::cells::code(text).as_str(),
        "Y" | "YES" | "1" | "-1" | "TRUE" | "T" | "CANCELLED"
    )
}

fn is_no(text: &str) -> bool {
    let is_word =
        matches!(crate::cells::code(text).as_str(), "" | "N" | "NO" | "0" | "FALSE" | "F");
    text == PLACEHOLDER || (is_word && !crate::cells::is_broken(text))
}

#[cfg(test)]
mod tests;
