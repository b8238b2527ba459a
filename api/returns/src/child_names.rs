//! Reads a child's name from `ssd_person`, or from columns that a council has added to Annex A list 8.

use crate::format::Table;
use crate::ledger::{Ledger, RowAt};
use crate::records::Row;
use crate::report::{Action, Rule};
use crate::ssd::{MAX_LENGTH, filled};

const OF_SSD: [&str; 2] = ["PERS_FORENAME", "PERS_SURNAME"];
const OF_LIST: [&str; 2] = ["FIRST_NAME", "SURNAME"];
const WHOLE: &str = "CHILD_NAME";

pub(super) fn is_name(table: Option<Table>, column: &str) -> bool {
    match table {
        Some(Table::SsdPerson) => OF_SSD.contains(&column),
        Some(Table::AnnexAList8) => column == WHOLE || OF_LIST.contains(&column),
        _ => false,
    }
}

/// The given name and the family name, if the row has one of them. A whole name is "Wren Example" or "Example, Wren".
pub(super) fn read(
    table: Table,
    row: &Row<'_>,
    at: &RowAt,
    ledger: &mut Ledger,
) -> Option<[Option<String>; 2]> {
    let mut text = |column: &str| {
        let name = filled(row.text(column))?;
        if name.chars().count() > MAX_LENGTH {
            ledger.line(at, Rule::NameInvalid, Action::ValueNotUsed, Some(column));
            return None;
        }
        Some(name)
    };
    let names = match table {
        Table::SsdPerson => OF_SSD.map(text),
        Table::AnnexAList8 => match OF_LIST.map(&mut text) {
            [None, None] => split(text(WHOLE)?),
            names => names,
        },
        _ => return None,
    };
    (names != [None, None]).then(|| names.map(|it| it.map(str::to_owned)))
}

fn split(name: &str) -> [Option<&str>; 2] {
    let parts = name.split_once(',').map(|(family, given)| (given, family));
    let (given, family) = parts.or_else(|| name.rsplit_once(' ')).unwrap_or((name, ""));
    [given, family].map(|it| Some(it.trim()).filter(|it| !it.is_empty()))
}
