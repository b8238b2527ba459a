//! Reads a child's team and social worker from the tables that name them.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_core::care::CollectionYear;

use super::format::Table;
use super::ledger::{Ledger, RowAt};
use super::parts::Part;
use super::records::{Cells, Row};
use super::report::{Action, Rule};
use super::{cells, dates};

/// Columns that are stored if a list has them, and that are not missed otherwise.
pub(super) const OPTIONAL: [&str; 2] = ["ALLOCATED_TEAM", "ALLOCATED_WORKER"];
/// Maximum length of a team or worker in a case.
const MAX_LENGTH: usize = 200;
const INVOLVED_FROM: &str = "INVO_INVOLVEMENT_START_DATE";
const INVOLVED_TO: &str = "INVO_INVOLVEMENT_END_DATE";

/// Who is responsible for a child according to one table.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Allocation {
    pub table: Table,
    /// The collection year, for a table of the return.
    pub year: Option<CollectionYear>,
    /// The day of the list, or the day on which the allocation began or ended.
    pub on: NaiveDate,
    /// Whether the worker is no longer allocated.
    pub has_ended: bool,
    pub team: Option<String>,
    pub worker: Option<String>,
}

/// The order of the rows of a table: by extract, then open after ended, then by first day.
type Rank = (Option<CollectionYear>, Option<NaiveDate>, bool, NaiveDate);

/// The latest allocation of one child in each table.
#[derive(Default)]
pub(super) struct Allocations(BTreeMap<Table, (Rank, Allocation)>);

impl Allocations {
    /// Adds a row that was accepted.
    pub(super) fn add(&mut self, table: Table, row: &Row<'_>, at: &RowAt, ledger: &mut Ledger) {
        let [team, worker, from, to] = match table {
            Table::AnnexAList8 => {
                ["ALLOCATED_TEAM", "ALLOCATED_WORKER", "DATE_STARTED_TO_BE_LOOKED_AFTER", ""]
            }
            Table::SsdInvolvements => {
                ["INVO_PROFESSIONAL_TEAM", "INVO_PROFESSIONAL_ID", INVOLVED_FROM, INVOLVED_TO]
            }
            Table::SocialWorkers => ["", "SW_ID", "SW_DECOM", "SW_DEC"],
            Table::CscWorkers => ["", "WORKER_ID", "START_DATE", "END_DATE"],
            _ => return,
        };
        let [from, to] =
            [from, to].map(|name| dates::written(row.text(name)).day(ledger.order(at)));
        let Some(from) = from.filter(|from| *from <= ledger.today) else { return };
        let to = to.filter(|to| (from..=ledger.today).contains(to));
        let [team, worker] = [team, worker].map(|column| {
            let text = row.text(column);
            if text.chars().count() > MAX_LENGTH || text.chars().any(char::is_control) {
                ledger.line(at, Rule::AllocationInvalid, Action::ValueNotUsed, Some(column));
                return None;
            }
            (!text.is_empty() && !cells::is_broken(text)).then(|| text.to_owned())
        });
        let (year, drawn_on) = (ledger.year(at), ledger.drawn_on(at));
        let rank = (year, drawn_on, to.is_none(), from);
        if self.0.get(&table).is_none_or(|(best, _)| *best < rank) {
            let on = drawn_on.filter(|_| table == Table::AnnexAList8).or(to).unwrap_or(from);
            let has_ended = to.is_some();
            self.0.insert(table, (rank, Allocation { table, year, on, has_ended, team, worker }));
        }
    }

    pub(super) fn latest(self) -> Vec<Allocation> {
        self.0.into_values().map(|(_, allocation)| allocation).collect()
    }
}

/// Checks a row of `ssd_involvements`. It lists all professionals, and only the child's own worker may see the case.
pub(super) fn involvement(cells: &mut Cells<'_>) -> Option<Part> {
    let column = "INVO_PROFESSIONAL_ROLE_ID";
    let role = cells.text(column).to_ascii_lowercase().replace([' ', '_'], "");
    // Since version 1.4.5 the SSD has the code `CW`, for case worker.
    let own = [
        "cw",
        "caseworker",
        "allocatedworker",
        "allocatedcaseworker",
        "allocatedsocialworker",
        "socialworker",
    ];
    if !own.contains(&role.as_str()) {
        return cells.refuse(Rule::RoleNotAllocated, column);
    }
    let from = cells.required_day(INVOLVED_FROM, Rule::WorkerStartInvalid)?;
    cells.end_of(INVOLVED_TO, from, Rule::WorkerEndInvalid, Rule::WorkerEndFirst)?;
    Some(Part::Nothing)
}
