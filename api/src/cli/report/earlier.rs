//! Reads from an earlier report which children it named.

use std::io::Cursor;
use std::path::Path;

use calamine::{DataType as _, Reader as _, Xlsx};
use permanence_drift::weekly::page::Named;
use permanence_pages::overview_data;

use super::sheets::{ABOUT, AS_OF, NAMED};
use crate::cli::{Failure, hints};

pub(super) fn read(path: &Path) -> Result<Named, Failure> {
    let bytes = std::fs::read(path).map_err(|cause| {
        let why = hints::if_missing(&cause, "leave out --since for a first report");
        format!("--since: {} cannot be read: {why}", path.display())
    })?;
    let named = of_page(&bytes).or_else(|| of_workbook(&bytes));
    Ok(named.ok_or("--since: the file is not a report as .html or .xlsx that has the children who wait longest")?)
}

fn of_page(bytes: &[u8]) -> Option<Named> {
    serde_json::from_str(&overview_data(std::str::from_utf8(bytes).ok()?)?).ok()
}

fn of_workbook(bytes: &[u8]) -> Option<Named> {
    let mut workbook = Xlsx::new(Cursor::new(bytes)).ok()?;
    let about = workbook.worksheet_range(ABOUT).ok()?;
    let as_of = about.rows().find(|row| row.first().is_some_and(|name| name == AS_OF))?;
    let mut named = Named { on: as_of.get(1)?.as_date()?, references: [].into() };
    for name in NAMED {
        let sheet = workbook.worksheet_range(name).ok()?;
        named.references.extend(sheet.rows().skip(1).filter_map(|row| row.first()?.as_string()));
    }
    Some(named)
}
