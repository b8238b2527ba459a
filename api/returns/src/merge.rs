//! Merges the rows of several years into one history per child.
//!
//! An episode is in the return of every year in which it was open; it is identified by the child and its first day. The
//! later return wins, because it has more recent information. A difference from an earlier return is reported, unless
//! the episode was still open then and has now ended. If one file has two rows about the same event, the first row
//! wins, unless it is [an episode of no length](super::same_day).

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_core::care::{
    Adoption, AdoptionDecision, CareHistory, CollectionYear, EndReason, Episode, EpisodeStart,
    FactSource, Placement, PreviousPermanence, Review, Source, Stretch,
};

use super::allocation::Allocation;
use super::delivered::Piece;
use super::episodes::{drop_corrected, fill};
use super::format::Table;
use super::identity::Identity;
use super::ledger::{Ledger, RowAt};
use super::list_facts::{self, SourceFacts};
use super::parts::{RowContent, SourceRows};
use super::records::{Header, Record};
use super::report::{Action, Rule};
use super::ssd::SsdPeriod;

/// A child with everything that the files contain about it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Child {
    /// The longest spelling of the reference.
    pub reference: String,
    /// The child's other id in an SSD extract. It may be the reference that the returns use.
    pub other_reference: Option<String>,
    /// The child's `pers_person_id` and `pers_legacy_id`.
    pub ssd_ids: [Option<String>; 2],
    /// Whether only an SSD extract without a usable `ssd_person` has the child, so that the reference may be of the wrong kind.
    pub is_unidentified: bool,
    /// Whether a return names the child. No case is created for a child who is only in other tables.
    pub opens_case: bool,
    /// What tells the child from another one with the same reference.
    pub identity: Identity,
    /// Whether only the header has the child, at an age at which it also has those who have left care.
    pub(super) is_care_leaver: bool,
    /// Whether the child has a row in a list 8 that is not an older copy of another.
    pub(super) is_in_newest_list: bool,
    /// The sections and rows that were used.
    pub(super) places: Vec<(usize, u32)>,
    /// Rows with a date of birth that no other row confirms.
    pub(super) unchecked: Vec<((usize, u32), NaiveDate)>,
    /// The tables that have rows of the child, each with the day in its file's name.
    pub(super) pieces: BTreeMap<Piece, Option<NaiveDate>>,
    /// The tables in which a row of the child was refused.
    pub(super) doubts: BTreeSet<Piece>,
    /// The tables of an SSD extract in which a value of the child was not used.
    pub(super) unread: BTreeSet<Table>,
    /// The tables of an SSD extract with a change that the open episode lacks.
    pub outdated: BTreeSet<Table>,
    /// Whether a present care plan of the child has words that say nothing about permanence.
    pub(super) has_temporary_plan: bool,
    /// The start of the child's latest present care plan, even if it names no option.
    pub(super) plan_started_on: Option<NaiveDate>,
    /// The ids of the rows that replace their stored record, also if they give no new one, as a cancelled review does.
    pub(super) row_ids: BTreeMap<Table, BTreeSet<String>>,
    /// The completed assessments of an SSD extract.
    pub(super) assessments: Vec<SsdPeriod>,
    /// The ids of the child's families in an SSD extract.
    pub(super) families: BTreeSet<String>,
    pub(super) allocations: Vec<Allocation>,
    /// The latest involvement of a reviewing officer.
    pub(super) officer: Option<Allocation>,
    /// The given name and the family name, if the sender asked to store them.
    pub names: [Option<String>; 2],
    /// `male`, `female` or `not_known`, from the latest return.
    pub sex: Option<String>,
    pub history: CareHistory,
    /// The history according to each of the other sources.
    pub others: BTreeMap<FactSource, CareHistory>,
    /// Facts from the lists of other sources.
    pub facts: Vec<SourceFacts>,
}

impl Child {
    #[must_use]
    pub fn is_in(&self, source: FactSource) -> bool {
        self.pieces.keys().any(|piece| piece.table.source() == source)
    }

    /// The latest collection year whose header has the child.
    #[must_use]
    pub fn header_year(&self) -> Option<CollectionYear> {
        let headers = self.pieces.keys().filter(|piece| piece.table == Table::Header);
        headers.filter_map(|piece| piece.year).max()
    }

    /// Whether a refused row of this table may be a later episode than this one.
    #[must_use]
    pub fn may_have_episode_after(&self, table: Table, last: Option<&Episode>) -> bool {
        let year = last.and_then(|episode| episode.source.years.last().copied());
        self.doubts.iter().any(|piece| piece.table == table && piece.year >= year)
    }

    /// Whether a row of this table has the id of a stored record.
    pub(super) fn has_row(&self, table: Table, stored: &Source) -> bool {
        self.row_ids.get(&table).zip(stored.id.as_ref()).is_some_and(|(ids, id)| ids.contains(id))
    }

    #[must_use]
    pub fn history_of(&self, source: FactSource) -> Option<&CareHistory> {
        if source == FactSource::Ssda903 { Some(&self.history) } else { self.others.get(&source) }
    }

    /// The source of the child's case: the return, unless only another source names the child.
    #[must_use]
    pub fn source(&self) -> FactSource {
        let is_returned = self.history.date_of_birth.is_some() || !self.history.episodes.is_empty();
        let others = self.others.keys().copied();
        let mut others = others.chain(self.facts.iter().map(|list| list.by));
        match is_returned {
            true => FactSource::Ssda903,
            false => others.next().unwrap_or(FactSource::Ssda903),
        }
    }

    /// The date of birth for a new case: from the return, or else from a list.
    #[must_use]
    pub fn date_of_birth(&self) -> Option<NaiveDate> {
        let mut facts = self.facts.iter().flat_map(|list| &list.facts);
        let listed = facts.find(|fact| fact.name == "date_of_birth");
        let listed = listed.and_then(|fact| fact.value.as_str()?.parse().ok());
        self.history.date_of_birth.or(listed)
    }
}

pub(super) type Rows = Vec<(RowAt, Record)>;

/// A record that several returns may contain.
pub(super) trait Repeated: Clone + PartialEq {
    /// Two records with the same key are about the same event.
    type Key: Ord;

    fn key(&self) -> Self::Key;
    fn source(&self) -> &Source;
    fn source_mut(&mut self) -> &mut Source;
    /// Columns in which an earlier return differs from this later one.
    fn differs_from(&self, earlier: &Self) -> Vec<&'static str>;
}

macro_rules! repeated {
    ($kind:ty, $key:ty, |$me:ident| $key_of:expr, |$later:ident, $earlier:ident| [$($column:literal: $differs:expr),* $(,)?]) => {
        impl Repeated for $kind {
            type Key = $key;
            fn key(&self) -> Self::Key {
                let $me = self;
                $key_of
            }
            fn source(&self) -> &Source {
                &self.source
            }
            fn source_mut(&mut self) -> &mut Source {
                &mut self.source
            }
            fn differs_from(&self, earlier: &Self) -> Vec<&'static str> {
                let ($later, $earlier) = (self, earlier);
                let mut columns = Vec::new();
                $(if $differs { columns.push($column); })*
                columns
            }
        }
    };
}

/// Whether a value of the earlier return is different now. A value that was still empty then does not count as a
/// difference.
fn changed<T: PartialEq>(later: &Option<T>, earlier: &Option<T>) -> bool {
    earlier.is_some() && later != earlier
}

/// In April 2024 the department replaced `H5` and `P2`, so an open episode continues under another code.
fn is_recoded(later: &Episode, earlier: &Episode) -> bool {
    use Placement::{IndependentLiving, SemiIndependent};
    let is_old = |it: &Episode| matches!(it.placement, Some(SemiIndependent | IndependentLiving));
    earlier.ended_on.is_none() && is_old(earlier) && later.placement.is_some() && !is_old(later)
}

repeated!(Episode, chrono::NaiveDate, |me| me.started_on, |later, earlier| [
    "DEC": changed(&later.ended_on, &earlier.ended_on),
    "REC": earlier.ended_on.is_some() && changed(&later.end, &earlier.end),
    "RNE": changed(&later.start, &earlier.start),
    "LS": changed(&later.legal_status, &earlier.legal_status),
    "PLACE": changed(&later.placement, &earlier.placement) && !is_recoded(later, earlier),
    // Since 2025-26 some placements need no provider, so a missing one is not a contradiction.
    "PLACE_PROVIDER": later.provider.is_some() && changed(&later.provider, &earlier.provider),
]);
repeated!(Review, chrono::NaiveDate, |me| me.held_on, |later, earlier| [
    "REVIEW_CODE": changed(&later.participation, &earlier.participation),
]);
repeated!(AdoptionDecision, chrono::NaiveDate, |me| me.decided_on, |later, earlier| [
    "DATE_PLACED_CEASED": changed(&later.reversed_on, &earlier.reversed_on),
]);
repeated!(Adoption, Option<chrono::NaiveDate>, |me| me.decided_on, |later, earlier| [
    "DATE_MATCH": changed(&later.matched_on, &earlier.matched_on),
]);
repeated!(PreviousPermanence, String, |me| me.option.clone(), |later, earlier| [
    "DATE_PERM": changed(&later.ordered, &earlier.ordered),
]);
// Three tables contain periods; the ledger knows the name of their end column.
repeated!(Stretch, chrono::NaiveDate, |me| me.started_on, |later, earlier| [
    "": changed(&later.ended_on, &earlier.ended_on),
]);

/// Merges the rows of one child into a history. Rows must be in the order of files and lines.
pub(super) fn child(mut rows: Rows, ledger: &mut Ledger) -> Child {
    // The sort is stable: rows of the same year stay in the order of files. Rows of an unknown year come first, so that
    // a row of any known year wins.
    rows.sort_by_key(|(at, _)| ledger.year(at));
    let (mut returned, mut lists) = (SourceRows::default(), Vec::new());
    let mut others: BTreeMap<FactSource, SourceRows> = BTreeMap::new();
    let (mut assessments, mut families) = (Vec::new(), BTreeSet::new());
    for (at, (mut part, facts)) in rows {
        match &part {
            RowContent::Assessment(period) => assessments.push(*period),
            RowContent::Family(id) => families.extend([id.clone()]),
            _ => {}
        }
        if !facts.known.is_empty() {
            lists.push((at.clone(), facts));
        }
        match ledger.table(&at).map(Table::source) {
            Some(FactSource::Ssda903) => {
                if let RowContent::Episode(new, _) = &mut part
                    && (new.legal_status.is_none()
                        || new.placement.is_none()
                        || new.start.is_none())
                {
                    let before = returned.episodes.iter().rev();
                    let earlier = before.skip_while(|(own, ..)| own.section == at.section);
                    earlier.for_each(|(_, earlier, _)| fill(new, earlier));
                }
                returned.add(at, part);
            }
            // An Annex A list gives only facts, and no history.
            Some(FactSource::AnnexA) | None => {}
            Some(source) => others.entry(source).or_default().add(at, part),
        }
    }
    let Header { date_of_birth, sex } = merged_header(&returned.headers, ledger);
    repeats(&returned.no_previous, ledger);
    repeats(&returned.asylum, ledger);
    let mut history = CareHistory { date_of_birth, ..returned.history(ledger) };
    drop_corrected(&mut history.episodes);
    let others: BTreeMap<FactSource, CareHistory> =
        others.into_iter().map(|(by, parts)| (by, parts.history(ledger))).collect();
    // The day of the admission adds something only if the extract is cut off after it.
    let episodes = others.get(&FactSource::Ssd).into_iter().flat_map(|it| &it.episodes);
    if episodes.clone().any(|it| {
        it.start == Some(EpisodeStart::StartedCare) || it.end.is_some_and(EndReason::ends_care)
    }) {
        lists.retain(|(at, _)| ledger.table(at) != Some(Table::SsdClaEpisodes));
    }
    let facts = list_facts::together(lists, ledger);
    Child { assessments, families, sex, history, others, facts, ..Child::default() }
}

pub(super) fn merged<T: Repeated>(rows: Vec<(RowAt, T)>, ledger: &mut Ledger) -> Vec<T> {
    let mut kept: BTreeMap<T::Key, (RowAt, T)> = BTreeMap::new();
    for (at, mut record) in rows {
        let key = record.key();
        let Some((kept_at, before)) = kept.get_mut(&key) else {
            kept.insert(key, (at, record));
            continue;
        };
        let differs = record.differs_from(before);
        if kept_at.section == at.section {
            let rule = if same_but_for_source(&record, before) {
                Rule::RowRepeated
            } else {
                Rule::RowContradicted
            };
            ledger.take_back(&at, rule);
            // The row may be the child's return to care.
            let has_other_end = ledger
                .table(&at)
                .is_some_and(|it| Table::Episodes.in_source(it.source()) == Some(it))
                && differs.contains(&"DEC");
            ledger.refused.extend(has_other_end.then_some(at));
            continue;
        }
        for column in differs {
            let column = if column.is_empty() { ledger.end_column(&at) } else { column };
            ledger.line(&at, Rule::SourcesDiffer, Action::LaterValueKept, Some(column));
        }
        add_years(record.source_mut(), &before.source().years);
        *kept_at = at;
        *before = record;
    }
    kept.into_values().map(|(_, record)| record).collect()
}

fn same_but_for_source<T: Repeated>(one: &T, other: &T) -> bool {
    let mut copy = one.clone();
    *copy.source_mut() = other.source().clone();
    copy == *other
}

pub(super) fn add_years(source: &mut Source, years: &[CollectionYear]) {
    source.years.extend_from_slice(years);
    source.years.sort_unstable();
    source.years.dedup();
}

/// For tables with one row per child and file: excludes all but the first row of each file.
fn repeats<T>(rows: &[(RowAt, T)], ledger: &mut Ledger) {
    let mut seen = Vec::new();
    for (at, _) in rows {
        if seen.contains(&at.section) {
            ledger.take_back(at, Rule::RowRepeated);
        } else {
            seen.push(at.section);
        }
    }
}

fn merged_header(rows: &[(RowAt, Header)], ledger: &mut Ledger) -> Header {
    let (mut date_of_birth, mut sex) = (None, None);
    let mut seen: Vec<(usize, &Header)> = Vec::new();
    for (at, header) in rows {
        if let Some((_, first)) = seen.iter().find(|(section, _)| *section == at.section) {
            let rule = if *first == header { Rule::RowRepeated } else { Rule::RowContradicted };
            ledger.take_back(at, rule);
            continue;
        }
        if changed(&header.date_of_birth, &date_of_birth) && header.date_of_birth.is_some() {
            ledger.line(at, Rule::BirthDiffers, Action::LaterValueKept, Some("DOB"));
        }
        date_of_birth = header.date_of_birth.or(date_of_birth);
        sex = header.sex.as_ref().or(sex);
        seen.push((at.section, header));
    }
    Header { date_of_birth, sex: sex.cloned() }
}
