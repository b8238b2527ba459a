//! Builds one child's data from its rows, and marks rows as unused if they turn out not to belong to a case.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_core::care::FactSource;

use super::ImportReader;
use crate::allocation::Allocations;
use crate::child_names;
use crate::delivered::Piece;
use crate::format::Table;
use crate::merge::{self, Child};
use crate::references::{ChildRows, ReferencedRow};
use crate::report::{Action, Issue, Rule};
use crate::{annex_a, cells, checks, dated, dates, records, ssd};

/// From this age on, the return has young people who have left care in its header.
const CARE_LEAVER_AGE: u32 = 16;

impl ImportReader {
    pub(super) fn child(&mut self, mut whose: ChildRows<'_>) -> Child {
        self.drop_older_copies(&mut whose.rows);
        self.put_newest_first(&mut whose.rows);
        self.drop_older_versions(&mut whose.rows);
        ssd::use_estimated_birth(&mut whose.rows, &mut self.ledger);
        let last_step = ssd::open_last_step(&mut whose.rows, &self.ledger);
        let mut rows = Vec::with_capacity(whose.rows.len());
        let mut pieces = BTreeMap::new();
        let mut allocations = Allocations::default();
        let (mut names, mut unread) = ([None, None], BTreeSet::new());
        let (mut has_temporary_plan, mut plan_started_on) = (false, None);
        let mut row_ids: BTreeMap<Table, BTreeSet<String>> = BTreeMap::new();
        let ssd_ids = [ssd::PERSON_ID, "PERS_LEGACY_ID"].map(|column| {
            let ids = whose.rows.iter().filter_map(|it| ssd::filled(it.row.text(column)));
            ids.map(cells::reference).rfind(|id| cells::is_reference(id)).map(str::to_owned)
        });
        let [_, legacy] = &ssd_ids;
        let other_reference = legacy
            .clone()
            .filter(|id| cells::reference_key(id) != cells::reference_key(&whose.reference));
        let sections: BTreeSet<usize> = whose.rows.iter().map(|it| it.at.section).collect();
        for ReferencedRow { at, table, row } in whose.rows {
            let drawn_on = self.ages.get(at.section).and_then(|(_, named)| *named);
            pieces.insert(Piece { table, year: self.ledger.year(&at) }, drawn_on);
            let lines = self.ledger.issues.len();
            let record = records::read(table, &row, &at, &mut self.ledger);
            // Most involvements are those of other professionals.
            if self.ledger.issues.len() > lines && table != Table::SsdInvolvements {
                unread.insert(table);
            }
            if table == Table::SsdClaCarePlan {
                let own = (at.row, record.is_none() || ssd::is_cut_plan(row.text(ssd::PLAN)));
                let last = self.ledger.last_plans.entry(at.section).or_default();
                *last = own.max(*last);
                has_temporary_plan |= record.as_ref().is_some_and(|(_, it)| it.is_temporary_plan);
                plan_started_on =
                    plan_started_on.max(record.as_ref().and_then(|it| it.1.plan_started_on));
            }
            if let Some(id) = ssd::row_id(table, &row)
                && self.ledger.refused.last() != Some(&at)
            {
                row_ids.entry(table).or_default().insert(id.to_owned());
            }
            if let Some(record) = record {
                if self.holds.declared.store_names
                    && (table == Table::SsdPerson || names == [None, None])
                {
                    names = child_names::read(table, &row, &at, &mut self.ledger).unwrap_or(names);
                }
                allocations.add(table, &row, &at, &mut self.ledger);
                rows.push((at, record));
            }
        }
        let has = |table| pieces.contains_key(&Piece::of(table));
        if has(Table::SsdClaEpisodes) && !has(Table::SsdPerson) && self.ledger.has(Table::SsdPerson)
        {
            self.ledger.note_unlinked(Table::SsdPerson);
        }
        let mut places: Vec<_> = rows.iter().map(|(at, _)| (at.section, at.row)).collect();
        let mut child = merge::child(rows, &mut self.ledger);
        child.outdated = std::mem::take(&mut self.ledger.outdated);
        if !has(Table::SsdPermanence) && self.needs_permanence(&child) {
            self.ledger.note_unlinked(Table::SsdPermanence);
        }
        let taken_back = std::mem::take(&mut self.ledger.taken_back);
        places.retain(|place| !taken_back.contains(place));
        let opening = || pieces.keys().map(|it| it.table).filter(|table| table.opens_case());
        let is_only_named = opening().next().is_some()
            && opening().all(|table| table == Table::Header)
            && self.years.contains_key(&Table::Episodes);
        let age = child.history.date_of_birth.and_then(|born| self.ledger.today.years_since(born));
        child.is_care_leaver = is_only_named && age >= Some(CARE_LEAVER_AGE);
        child.is_unidentified = self.lacks_people
            && pieces.keys().all(|it| it.table.source() == FactSource::Ssd)
            && !pieces.is_empty();
        child.opens_case = opening().next().is_some()
            && !places.is_empty()
            && !child.is_care_leaver
            && !child.is_unidentified;
        let refused = self.ledger.refused.iter();
        let refused =
            refused.filter(|at| at.child.as_ref().is_none_or(|it| *it == whose.reference));
        child.doubts = refused.filter_map(|at| self.ledger.piece(at.section)).collect();
        child.reference = whose.reference;
        (child.other_reference, child.ssd_ids) = (other_reference, ssd_ids);
        child.identity = whose.identity;
        child.unchecked = whose.unchecked;
        child.places = places;
        child.pieces = pieces;
        (child.has_temporary_plan, child.plan_started_on) = (has_temporary_plan, plan_started_on);
        if let Some(ended_on) = last_step {
            ssd::drop_earlier_step(&mut child, ended_on);
        }
        (child.names, child.unread, child.row_ids) = (names, unread, row_ids);
        (child.allocations, child.officer) = allocations.latest();
        child.history.coverage = self.coverage.clone();
        self.ledger.issues.extend(checks::check(&child.reference, &child.history));
        let list = Some(Piece::of(Table::AnnexAList8));
        child.is_in_newest_list =
            sections.difference(&self.copies).any(|place| self.ledger.piece(*place) == list);
        self.count(&child, &sections);
        child
    }

    /// Some tools stack several extracts in one list 8. Of a child's rows about one time in care, the first then counts.
    fn put_newest_first(&self, rows: &mut [ReferencedRow<'_>]) {
        let in_one_list = |one: &ReferencedRow<'_>, next: &ReferencedRow<'_>| {
            one.table == Table::AnnexAList8 && one.at.section == next.at.section
        };
        for rows in rows.chunk_by_mut(in_one_list) {
            rows.sort_by_key(|ReferencedRow { at, row, .. }| {
                let mut days = annex_a::MOVING_DATES
                    .map(|it| Reverse(dates::written(row.text(it)).day(self.ledger.order(at))));
                days.sort_unstable();
                days
            });
        }
    }

    /// If the child's episodes are in two extracts of one year, the newer extract counts. Other rows are put in the order
    /// of their extracts, so that the newer value wins.
    fn drop_older_copies(&mut self, rows: &mut Vec<ReferencedRow<'_>>) {
        let age = |section: usize| self.ages.get(section).and_then(|(day, _)| *day);
        let latest = |named: &ReferencedRow<'_>| {
            let years =
                self.drafts.get(named.at.section)?.survey.years(self.ledger.order(&named.at));
            years.get(&self.ledger.year(&named.at)?)?.last
        };
        rows.sort_by_cached_key(|named| (age(named.at.section), latest(named)));
        let mut copies: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for named in rows.iter().filter(|named| named.table.is_like(Table::Episodes)) {
            let extract = (named.table.source(), self.ledger.year(&named.at));
            copies.entry(extract).or_default().insert(age(named.at.section));
        }
        // Extracts of other sources may cover different periods, unless they are complete.
        let complete = self.holds.declared.complete.then_some(FactSource::Ssd);
        copies.retain(|(source, year), days| {
            (year.is_some() || complete == Some(*source)) && days.len() > 1
        });
        let ledger = &mut self.ledger;
        rows.retain(|ReferencedRow { at, table, .. }| {
            let Some(days) = copies.get(&(table.source(), ledger.year(at))) else { return true };
            let is_newer = |(place, section): (usize, &crate::report::Section)| {
                section.read > 0
                    && ledger.piece(place) == ledger.piece(at.section)
                    && days.contains(&age(place))
                    && age(place) > age(at.section)
            };
            let is_older =
                days.contains(&age(at.section)) && ledger.sections.iter().enumerate().any(is_newer);
            if is_older {
                ledger.refuse(at, Rule::CopyOlder, None);
            }
            !is_older
        });
    }

    /// If two SSD extracts have a row with the same id, that of the newer one counts.
    fn drop_older_versions<'a>(&mut self, rows: &mut Vec<ReferencedRow<'a>>) {
        let age =
            |named: &ReferencedRow<'a>| self.ages.get(named.at.section).and_then(|(day, _)| *day);
        let key =
            |named: &ReferencedRow<'a>| Some((named.table, ssd::row_id(named.table, &named.row)?));
        // The rows are in the order of their extracts, so the newest is collected last.
        let mut newest = BTreeMap::new();
        newest.extend(rows.iter().filter_map(|it| Some((key(it)?, age(it)))));
        let ledger = &mut self.ledger;
        rows.retain(|named| {
            let day = key(named).and_then(|key| newest.get(&key));
            let is_older = day.is_some_and(|day| *day > age(named));
            if is_older {
                ledger.refuse(&named.at, Rule::CopyOlder, None);
            }
            !is_older
        });
    }

    /// Excludes a child who has no time in care in the files and no case. Returns the issues for its rows.
    pub fn refuse(&mut self, child: &Child) -> Vec<Issue> {
        let has_episodes = child.pieces.contains_key(&Piece::of(Table::SsdClaEpisodes));
        self.take_back(child, &child.places, |source| match source {
            _ if child.is_unidentified && has_episodes => Rule::ChildNotLinked,
            // Data extracts contain children who were never looked after.
            FactSource::Ssd | FactSource::CscApi => Rule::ChildNotInCare,
            _ if child.is_care_leaver => Rule::ChildNotInCare,
            _ => Rule::ChildUnknown,
        })
    }

    /// Excludes a child for this reason. Returns the issues for its rows.
    pub fn refuse_for(&mut self, child: &Child, rule: Rule) -> Vec<Issue> {
        self.take_back(child, &child.places, |_| rule)
    }

    /// Excludes the rows whose date of birth no file could confirm, if the child's case has another one.
    pub fn check_births(&mut self, child: &mut Child, births: &BTreeSet<NaiveDate>) -> Vec<Issue> {
        let rows = std::mem::take(&mut child.unchecked).into_iter();
        let others = rows.filter(|(_, born)| !births.is_empty() && !births.contains(born));
        let others: Vec<_> =
            others.map(|(place, _)| place).filter(|place| child.places.contains(place)).collect();
        for (place, row) in &others {
            let Some(section) = self.ledger.sections.get(*place) else { continue };
            let origin = (section.table, Some(&section.file), Some(*row));
            dated::retain(&mut child.history, |it| {
                (Some(it.kind), it.source.file.as_ref(), it.source.row) != origin
            });
            if section.table == Some(Table::Uasc) {
                child.history.asylum_status_ends_on = None;
            }
            child.allocations.retain(|it| Some(it.table) != section.table);
            child.doubts.extend(self.ledger.piece(*place));
        }
        self.take_back(child, &others, |_| Rule::ChildOther)
    }

    fn take_back(
        &mut self,
        child: &Child,
        places: &[(usize, u32)],
        rule: impl Fn(FactSource) -> Rule,
    ) -> Vec<Issue> {
        let mut issues = Vec::new();
        for (place, row) in places {
            let Some(section) = self.ledger.sections.get_mut(*place) else { continue };
            section.used = section.used.saturating_sub(1);
            section.not_used += 1;
            let rule = rule(section.table.map_or(FactSource::Ssda903, Table::source));
            let issue = Issue::of_row(&section.file, section.table, *row, rule, Action::RowNotUsed);
            let column = (rule == Rule::ChildOther).then(|| "DOB".to_owned());
            issues.push(Issue { child: Some(child.reference.clone()), column, ..issue });
            if matches!(rule, Rule::ChildUnknown | Rule::ChildOther) {
                self.ledger.faulty.insert(*place);
            }
        }
        issues
    }
}
