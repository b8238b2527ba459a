//! Reads a child's team, social worker and reviewing officer from the tables that name them.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_core::care::CollectionYear;

use super::format::Table;
use super::ledger::{Ledger, RowAt};
use super::parts::RowContent;
use super::records::{Cells, Row};
use super::report::{Action, Rule};
use super::{cells, dates};

/// Columns that are stored if a list has them. Their absence is not reported.
pub(super) const OPTIONAL: [&str; 2] = ["ALLOCATED_TEAM", "ALLOCATED_WORKER"];
/// Maximum length of a team or worker in a case.
const MAX_LENGTH: usize = 200;
const PROFESSIONAL: &str = "INVO_PROFESSIONAL_ID";
/// Data warehouses write this for an unknown id.
const NO_ONE: &str = "-1";
const ROLE: &str = "INVO_PROFESSIONAL_ROLE_ID";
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
    /// The table's other open rows that name someone, latest first. They do not show who is allocated.
    pub also_open: Vec<Self>,
}

/// The key by which the rows of a table are sorted: the extract, then ended before open, then the first day.
type Rank = (Option<CollectionYear>, Option<NaiveDate>, bool, NaiveDate);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Post {
    Worker,
    /// The independent reviewing officer.
    Officer,
}

/// The allocations of one child for each post in each table.
#[derive(Default)]
pub(super) struct Allocations(BTreeMap<(Post, Table), Vec<(Rank, Allocation)>>);

impl Allocations {
    /// Adds a row that was accepted.
    pub(super) fn add(&mut self, table: Table, row: &Row<'_>, at: &RowAt, ledger: &mut Ledger) {
        let post = post(row.text(ROLE)).unwrap_or(Post::Worker);
        ledger.has_involved_worker |= table == Table::SsdInvolvements && post == Post::Worker;
        let [team, worker, from, to] = match table {
            Table::AnnexAList8 => {
                ["ALLOCATED_TEAM", "ALLOCATED_WORKER", "DATE_STARTED_TO_BE_LOOKED_AFTER", ""]
            }
            Table::SsdInvolvements if post == Post::Officer => {
                // A row without a person still counts, or a vacant post would keep its last holder.
                if matches!(row.text(PROFESSIONAL), "" | NO_ONE) {
                    return;
                }
                ["", PROFESSIONAL, INVOLVED_FROM, INVOLVED_TO]
            }
            Table::SsdInvolvements => {
                ["INVO_PROFESSIONAL_TEAM", PROFESSIONAL, INVOLVED_FROM, INVOLVED_TO]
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
        let on = drawn_on.filter(|_| table == Table::AnnexAList8).or(to).unwrap_or(from);
        let (has_ended, also_open) = (to.is_some(), Vec::new());
        let allocation = Allocation { table, year, on, has_ended, team, worker, also_open };
        self.0.entry((post, table)).or_default().push((rank, allocation));
    }

    /// The latest allocation of a social worker in each table, and the latest allocation of a reviewing officer.
    pub(super) fn latest(mut self) -> (Vec<Allocation>, Option<Allocation>) {
        let officer = self.0.remove(&(Post::Officer, Table::SsdInvolvements));
        (self.0.into_values().filter_map(latest).collect(), officer.and_then(latest))
    }
}

/// The latest of one table's rows for one post.
fn latest(mut rows: Vec<(Rank, Allocation)>) -> Option<Allocation> {
    rows.sort_by_key(|(rank, _)| Reverse(*rank));
    let ((year, drawn_on, ..), first) = rows.first().cloned()?;
    // The rows of list 8 are periods of care.
    if first.table == Table::AnnexAList8 {
        return Some(first);
    }
    rows.retain(|(rank, it)| {
        (rank.0, rank.1) == (year, drawn_on) && it.worker.as_deref().is_some_and(|id| id != NO_ONE)
    });
    let mut named = rows.into_iter().map(|(_, it)| it);
    Some(match named.next() {
        Some(open) if !open.has_ended => {
            Allocation { also_open: named.filter(|it| !it.has_ended).collect(), ..open }
        }
        // The child waits in a team for their next worker.
        Some(ended) if !first.has_ended => Allocation { team: first.team, ..ended },
        _ => first,
    })
}

/// The post of a row of `ssd_involvements`, if it is one that a case names.
fn post(role: &str) -> Option<Post> {
    let role = role.to_ascii_lowercase().replace(|c: char| !c.is_ascii_alphanumeric(), "");
    match role.as_str() {
        // Since version 1.4.5 the SSD has the codes `CW`, for case worker, and `IRO`.
        "cw" | "caseworker" | "allocatedworker" | "allocatedcaseworker" => Some(Post::Worker),
        // Mosaic has `ALLWKR`.
        "allwkr" | "allocatedsocialworker" | "socialworker" => Some(Post::Worker),
        "iro" | "allocatediro" | "reviewingofficer" => Some(Post::Officer),
        "independentreviewingofficer" | "independentreviewingofficeriro" => Some(Post::Officer),
        _ => None,
    }
}

/// Checks a row of `ssd_involvements`. It lists all professionals, and only the child's own worker and reviewing officer are read.
pub(super) fn involvement(cells: &mut Cells<'_>) -> Option<RowContent> {
    if post(cells.text(ROLE)).is_none() {
        return cells.refuse(Rule::RoleNotAllocated, ROLE);
    }
    let from = cells.required_day(INVOLVED_FROM, Rule::WorkerStartInvalid)?;
    cells.end_of(INVOLVED_TO, from, Rule::WorkerEndInvalid, Rule::WorkerEndFirst)?;
    Some(RowContent::Nothing)
}
