//! Compares whole tables with the stored records before anything is written, to find those that must wait for a
//! confirmation: older ones, and those that take away an unusual share of the records, values or children.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::care::{CareHistory, CollectionYear, FactSource};

use super::complete::{OF_FACTS, first_replaced};
use super::families::{Families, Members, Openness};
use super::losses::Losses;
use super::missing_plans::{MissingPlans, PLANS, PlanDoubt, says_none};
use super::{Declared, Refresh};
use crate::dated::{self, Dated};
use crate::delivered::{Behind, Piece};
use crate::episodes::left_care_on;
use crate::format::Table;
use crate::intake::Refusal;
use crate::list_facts::{self, SourceFact};
use crate::merge::Child;
use crate::reader::ImportReader;
use crate::report::Rule;
use crate::ssd::LastExtract;

/// Whether a loss is more than corrections explain: at least two, and more than one in twenty.
#[must_use]
pub const fn is_unusual(lost: usize, of: usize) -> bool {
    lost >= 2 && lost * 20 > of
}

/// The result of the trial: which tables of an import wait for a confirmation, and what else only a look at all children
/// shows.
#[derive(Debug, Clone, Default)]
pub struct Holds {
    /// Tables that wait for a confirmation, with the reason.
    pub(crate) held: BTreeMap<Piece, Refusal>,
    /// Tables that have rows, but none that can be used.
    pub(crate) unusable: BTreeSet<Piece>,
    /// Tables with refused rows whose child is not known.
    pub(crate) faulty: BTreeSet<Piece>,
    pub(crate) declared: Declared,
    /// Why a complete extract cannot show a missing plan.
    pub(crate) plan_doubt: Option<PlanDoubt>,
    pub(crate) families: Arc<Families>,
    /// Whether a complete extract cannot show a missing assessment.
    pub(crate) are_assessments_cut: bool,
    /// Whether cases have the `pers_legacy_id` of an SSD extract as their reference, and another `pers_person_id`.
    pub has_legacy_references: bool,
    /// The extract that an SSD extract must not repeat for long.
    pub last_extract: Option<LastExtract>,
}

impl Holds {
    /// The id of the rule for which each table waits, by the table's name.
    #[must_use]
    pub fn held_tables(&self) -> BTreeMap<String, String> {
        self.held.iter().map(|(piece, it)| (piece.name(), it.rule.id().to_owned())).collect()
    }
}

impl From<Declared> for Holds {
    /// The start of a trial: nothing is held back yet.
    fn from(declared: Declared) -> Self {
        Self { declared, ..Self::default() }
    }
}

/// The comparison of an import with the stored records.
#[derive(Debug)]
pub struct Trial {
    refresh: Refresh,
    today: NaiveDate,
    tables: BTreeMap<Piece, Balance>,
    losses: BTreeMap<Piece, Losses>,
    /// The losses of reviewing officers. They are counted apart from those of social workers, who are in the same table.
    officers: Losses,
    plans: MissingPlans,
    members: Members,
    /// The day of the latest assessment of any child.
    assessed_on: Option<NaiveDate>,
}

/// What one table adds and takes away.
#[derive(Debug, Default)]
struct Balance {
    /// Stored records of the children in the files, and how many of them nothing would replace.
    stored: usize,
    lost: usize,
    /// The number of records in the files.
    new: usize,
    /// The latest date in the files.
    latest: Option<NaiveDate>,
    /// The number of children for whom the files have more dates than are stored.
    gains: usize,
    /// For each child for whom the files have fewer dates: the latest stored date, and whether a whole record is missing.
    losses: Vec<(NaiveDate, bool)>,
}

impl Trial {
    #[must_use]
    pub fn new(refresh: Refresh, today: NaiveDate) -> Self {
        Self {
            refresh,
            today,
            tables: BTreeMap::new(),
            losses: BTreeMap::new(),
            officers: Losses::default(),
            plans: MissingPlans::default(),
            members: Members::default(),
            assessed_on: None,
        }
    }

    /// Adds a child of the files to their families.
    pub fn add_member(&mut self, child: &Child, openness: Openness) {
        self.members.add(child, openness, self.today);
    }

    /// Adds a child of the files, with its stored history from one source.
    pub fn add(&mut self, child: &Child, source: FactSource, stored: &CareHistory) {
        let Some(new) = child.history_of(source) else { return };
        for piece in self.refresh.deliveries.keys().filter(|it| it.table.source() == source) {
            let (mut had, has) = (dated::of(stored, *piece), dated::of(new, *piece));
            let episodes = Piece { table: Table::Episodes, ..*piece };
            let mut is_shown = child.pieces.contains_key(&episodes);
            if piece.year.is_none() {
                let is_complete = self.refresh.is_complete(piece.table, child);
                let first = first_replaced(&has, is_complete);
                had.retain(|it| self.refresh.replaces(piece.table, child, first, it));
                is_shown = is_complete || !had.is_empty();
            }
            if has.is_empty() && !is_shown {
                continue;
            }
            let [before, now] = [&had, &has].map(|records| days(records, *piece, self.today));
            let balance = self.tables.entry(*piece).or_default();
            balance.new += has.len();
            balance.stored += had.len();
            balance.latest = balance.latest.max(now.iter().max().copied());
            balance.gains += usize::from(now.len() > before.len());
            if !child.doubts.contains(piece) {
                balance.lost += had.len().saturating_sub(has.len());
                let latest = before.iter().max().filter(|_| now.len() < before.len());
                balance.losses.extend(latest.map(|day| (*day, has.len() < had.len())));
            }
        }
        if let (FactSource::Ssd, Some(old), Some(new)) =
            (source, stored.episodes.last(), new.episodes.last())
        {
            if old.legal_status.is_some() {
                self.add_value(child, Table::SsdLegalStatus, new.legal_status.is_some());
            }
            if old.placement.is_some() {
                self.add_value(child, Table::SsdClaPlacement, new.placement.is_some());
            }
        }
    }

    /// Adds a child whose stored worker is from `ssd_involvements`.
    pub fn add_worker(&mut self, child: &Child) {
        let table = Table::SsdInvolvements;
        self.add_value(child, table, child.allocations.iter().any(|it| it.table == table));
    }

    /// Adds a child whose stored reviewing officer is from `ssd_involvements`.
    pub fn add_officer(&mut self, child: &Child) {
        if self.can_lose_value(child, Table::SsdInvolvements) {
            self.officers.value(child.officer.is_some());
        }
    }

    /// Adds a child who has a stored value from a table of an SSD extract.
    fn add_value(&mut self, child: &Child, table: Table, has_value: bool) {
        if self.can_lose_value(child, table) {
            self.losses.entry(Piece::of(table)).or_default().value(has_value);
        }
    }

    /// Whether the loss of a value would count for this child. It is normal for values to end when a child leaves care.
    fn can_lose_value(&self, child: &Child, table: Table) -> bool {
        let last = child.history_of(FactSource::Ssd).and_then(|it| it.episodes.last());
        self.refresh.proves_absence(table, child) && last.and_then(left_care_on).is_none()
    }

    /// Adds the episodes of a child whose case is open.
    pub fn add_open(
        &mut self,
        child: &Child,
        source: FactSource,
        stored: &CareHistory,
        behind: &Behind,
    ) {
        let Some(new) = child.history_of(source) else { return };
        let episodes = Table::Episodes.in_source(source);
        for piece in child.pieces.keys().filter(|it| Some(it.table) == episodes) {
            let known_to = behind.last_day(*piece, &self.refresh.earlier);
            self.losses.entry(*piece).or_default().episodes(*piece, [stored, new], known_to);
        }
    }

    /// Adds a child's rows in lists. `stored` returns the stored row of a list, with the last day for which it is known.
    pub fn add_lists<'a>(
        &mut self,
        child: &Child,
        is_open: bool,
        stored: impl Fn(&str) -> Option<(NaiveDate, &'a [SourceFact])>,
    ) {
        for row in &child.facts {
            let Some(table) = Table::named(row.list) else { continue };
            let losses = self.losses.entry(Piece { table, year: None }).or_default();
            losses.row(row, stored(row.list), is_open);
        }
        let facts = |table: Table| stored(table.name()).map(|it| it.1).unwrap_or_default();
        self.plans.add(&self.refresh, child, facts(PLANS));
        for table in OF_FACTS {
            if list_facts::has_facts(facts(table)) && !says_none(facts(table)) {
                self.add_value(child, table, child.facts.iter().any(|it| it.list == table.name()));
            }
        }
        for table in Table::OF_PERIODS {
            if facts(table).iter().any(|it| !it.value.is_null()) {
                self.add_value(child, table, child.has_value_in(table));
            }
        }
        let assessed_on = child.assessments.iter().filter_map(|it| it.ended_on).max();
        self.assessed_on = self.assessed_on.max(assessed_on);
    }

    /// The result, after the reader's last batch.
    ///
    /// `first` has the [held tables](Holds::held_tables) of an interrupted attempt. These stay, because the records now have a
    /// part of the files.
    #[must_use]
    pub fn holds(self, reader: &ImportReader, first: Option<&BTreeMap<String, String>>) -> Holds {
        let (unusable, faulty) = (reader.unusable(), reader.faulty());
        let judged = self.refresh.deliveries.keys();
        let judged = judged.filter(|piece| !self.refresh.confirmed && !unusable.contains(piece));
        let reason = |piece: Piece| {
            let Some(first) = first else { return self.reason(piece) };
            let id = first.get(&piece.name())?.as_str();
            let rule = Rule::ALL.iter().copied().find(|it| it.id() == id);
            self.reason(piece).filter(|it| it.rule.id() == id).or(rule.map(Refusal::from))
        };
        let held = judged.filter_map(|piece| Some((*piece, reason(*piece)?))).collect();
        let plan_doubt = self.plans.doubt(&self.refresh, reader);
        Holds {
            held,
            unusable,
            faulty,
            plan_doubt,
            families: Arc::new(self.members.families()),
            are_assessments_cut: self.refresh.lacks_recent_assessments(self.assessed_on),
            ..self.refresh.declared.into()
        }
    }

    fn reason(&self, piece: Piece) -> Option<Refusal> {
        let is_beside =
            |other: &Piece| *other == piece || (piece.year.is_some() && other.year == piece.year);
        let named = self.refresh.deliveries.get(&piece).and_then(|it| it.drawn_on);
        let stored = |piece: Piece| self.refresh.earlier.tables.get(&piece.name());
        let stored = stored(piece).or_else(|| stored(Piece { table: Table::Episodes, ..piece }));
        let stored = stored.and_then(|it| it.drawn_on);
        if named.is_some() && named < stored {
            return Some(Rule::ExtractOlder.into());
        }
        let is_complete = self.refresh.declared.complete && piece.table.source() == FactSource::Ssd;
        let to = self.refresh.deliveries.get(&piece).map(|it| it.to);
        let seems_newer = (stored.is_some() && named > stored)
            || (is_complete && to >= piece.last_day(&self.refresh.earlier));
        let beside = self.tables.iter().filter(|(other, it)| is_beside(other) && it.new > 0);
        let beside: Vec<&Balance> = beside.map(|(_, balance)| balance).collect();
        if ends_earlier(&beside, seems_newer) {
            return Some(Rule::ExtractOlder.into());
        }
        let officers = (&Piece::of(Table::SsdInvolvements), &self.officers);
        let mut losses = self.losses.iter().chain([officers]).filter(|(other, _)| is_beside(other));
        if let Some(refusal) = losses.find_map(|(other, losses)| losses.reason(other.table)) {
            return Some(refusal);
        }
        let own = self.tables.get(&piece)?;
        if own.new > 0 && ends_earlier(&[own], true) {
            return Some(Rule::ExtractOlder.into());
        }
        // An empty table of reviews in a complete extract would make the reviews of all children overdue.
        if is_complete && piece.table == Table::SsdClaReviews && own.new + own.lost == 0 {
            return Some(Rule::TableEmpty.into());
        }
        // Missing episodes and decisions are kept child by child, unless the extract is complete.
        let is_kept = [Table::Episodes, Table::PlacedForAdoption].map(|it| piece.table.is_like(it));
        let removes_many =
            (is_complete || !is_kept.contains(&true)) && is_unusual(own.lost, own.stored);
        (removes_many || (own.new == 0 && own.lost > 0)).then_some(Rule::RemovesMany.into())
    }
}

/// Whether the files lack what happened after their own latest date, for more children than they bring news about.
/// If something else shows that they are newer, one missing record and any number of missing ends are corrections.
fn ends_earlier(tables: &[&Balance], seem_newer: bool) -> bool {
    let latest = tables.iter().filter_map(|it| it.latest).max();
    let losses = tables.iter().flat_map(|it| &it.losses);
    let later = losses
        .filter(|(day, is_record)| Some(*day) > latest && (*is_record || !seem_newer))
        .count();
    later > usize::from(seem_newer) && later > tables.iter().map(|it| it.gains).sum()
}

/// The past dates of these records that are in the year of the table.
fn days(records: &[Dated<'_>], piece: Piece, today: NaiveDate) -> Vec<NaiveDate> {
    let days = records.iter().flat_map(|it| [it.from, it.to]).flatten();
    let is_within = |day| piece.year.is_none_or(|year| CollectionYear::holding(day) == year);
    days.filter(|day| *day <= today && is_within(*day)).collect()
}
