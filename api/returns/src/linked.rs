//! Holds back the rows of an SSD extract until all files are read. A row names a period of care or one of a child's two
//! ids, and other tables show which reference that means.
//!
//! The rows wait in a temporary file; only the ids that link them are in memory.

use std::borrow::Cow;
use std::collections::{HashMap, HashSet, VecDeque};
use std::io;
use std::path::Path;

use super::cells::{self, reference_key};
use super::dates;
use super::files::Budget;
use super::format::Table;
use super::intake::{Column, text_in};
use super::ledger::RowAt;
use super::spool::{Queue, StoredRow};
use super::ssd::{Cases, Contents, ESTIMATED_BIRTH, Id, Ids};

/// Columns that name a period of care.
const PERIODS: [&str; 4] = ["CLAE_CLA_ID", "CLAP_CLA_ID", "CLAR_CLA_ID", "PERM_CLA_ID"];

/// The rows that are held back, and the links between their ids.
#[derive(Default)]
pub(super) struct Linked {
    pub(super) ids: Ids,
    pub(super) contents: Contents,
    /// The key of a row is the id of its child, and its last cell is its period of care. Both can be empty.
    waiting: Queue,
    /// The person id for each period of care; `None` if rows of several children name it.
    periods: HashMap<String, Option<String>>,
    /// The child and the period of each row of `ssd_permanence`, which can have either id.
    permanence: Vec<(String, String)>,
}

/// The complete links, which show the child of each row that was held back.
pub(super) struct Links {
    ids: Ids,
    reference: Id,
    cases: Cases,
    periods: HashMap<String, Option<String>>,
    /// The person ids for the remaining rows of `ssd_permanence`.
    permanence: VecDeque<Option<String>>,
}

impl Linked {
    pub(super) fn hold(
        &mut self,
        at: &RowAt,
        table: Table,
        cells: &[(usize, Cow<'_, str>)],
        column: impl Fn(&usize) -> Option<Column>,
        budget: &mut Budget,
        scratch: &Path,
    ) -> io::Result<()> {
        let named = cells.iter().filter_map(|(place, text)| Some((column(place)?.name, &**text)));
        self.contents.add(table, named);
        let text = |names: &[&str]| cells::reference(text_in(names, cells, &column));
        let (child, period) = (text(&["CHILD"]), text(&PERIODS));
        let period = if cells::is_broken(period) { "" } else { period };
        if table == Table::SsdPerson && cells::is_reference(child) {
            let legacy = text(&["PERS_LEGACY_ID"]);
            // A person is found by either id.
            budget.link(child, legacy)?;
            budget.link(legacy, child)?;
            let born = Some(text(&["DOB"])).filter(|it| !it.is_empty());
            let born = born.unwrap_or_else(|| text(&[ESTIMATED_BIRTH]));
            self.ids.add_person(child, legacy, dates::written(born));
        } else if table == Table::SsdClaEpisodes && cells::is_reference(child) {
            self.ids.add_in_care(child);
        }
        if table == Table::SsdPermanence {
            budget.link(period, child)?;
        } else if !period.is_empty() && cells::is_reference(child) {
            if let Some(known) = self.periods.get_mut(period) {
                known.take_if(|known| reference_key(known) != reference_key(child));
            } else {
                budget.link(period, child)?;
                self.periods.insert(period.to_owned(), Some(child.to_owned()));
            }
        }
        let is_read =
            |place: &usize| column(place).is_some_and(|it| it.is_read() && it.name != "CHILD");
        let read = cells.iter().filter(|(place, _)| is_read(place));
        let cells = read.map(|(place, text)| (*place, &**text)).chain([(0, period)]).collect();
        let size = self
            .waiting
            .add(&StoredRow { key: child, section: at.section, number: at.row, cells }, scratch)?;
        if table == Table::SsdPermanence {
            self.permanence.push((child.to_owned(), period.to_owned()));
        }
        budget.wait(size)
    }

    /// The rows, and the links that give each of them this id of its child. It is `None` if `ssd_person` cannot be used.
    pub(super) fn finish(self, reference: Option<Id>, cases: Cases) -> (Queue, Links) {
        let Self { ids, waiting, mut periods, permanence, .. } = self;
        let usual = ids.used_in(permanence.iter().map(|(child, _)| child.as_str()));
        let people: HashSet<String> = match reference {
            Some(_) => HashSet::new(),
            None => periods.values().flatten().map(|id| reference_key(id)).collect(),
        };
        let settle = |(value, period): (String, String)| {
            // The row may have a legacy id. If it were given to another child, its own child's record would count as deleted.
            if reference.is_none() {
                let of_period = periods.get(&period).cloned().flatten();
                return of_period.or(people.contains(&reference_key(&value)).then_some(value));
            }
            let child =
                person_id(&ids, value, periods.get(&period).and_then(Option::as_ref), usual)?;
            if !period.is_empty() && !child.is_empty() {
                periods.entry(period).or_insert_with(|| Some(child.clone()));
            }
            Some(child)
        };
        let permanence = permanence.into_iter().map(settle).collect();
        let reference = reference.unwrap_or(Id::Person);
        (waiting, Links { ids, reference, cases, periods, permanence })
    }
}

impl Links {
    /// Takes the period from a row and returns its child: empty if the row names none, `None` if its id does not show
    /// which child it means. Call it once for each row, in their order.
    pub(super) fn child(&mut self, table: Table, row: &mut StoredRow<'_>) -> Option<String> {
        let (_, period) = row.cells.pop()?;
        let mut id = match table {
            Table::SsdPermanence => self.permanence.pop_front()??,
            _ => row.key.to_owned(),
        };
        if id.is_empty() {
            id = self.periods.get(period).cloned().unwrap_or(Some(id))?;
        }
        if self.reference == Id::Legacy && cells::is_reference(&id) {
            let legacy = self.ids.legacy(&id).map(str::to_owned);
            return legacy.or_else(|| self.ids.is_free(&id, self.cases).then_some(id));
        }
        Some(id)
    }
}

/// The person id for a value that may be either id. If it fits two people, the row's period of care decides, and
/// otherwise the id that the other rows have.
fn person_id(
    ids: &Ids,
    value: String,
    of_period: Option<&String>,
    usual: Option<Id>,
) -> Option<String> {
    let same = |one: &str, other: &str| reference_key(one) == reference_key(other);
    let Some(owner) = ids.owner(&value) else { return Some(value) };
    let id = match of_period {
        Some(person) if same(person, &value) => Id::Person,
        Some(person) if same(person, owner) => Id::Legacy,
        _ if !ids.is_person(&value) || same(owner, &value) => Id::Legacy,
        _ => usual?,
    };
    Some(if id == Id::Legacy { owner.to_owned() } else { value })
}
