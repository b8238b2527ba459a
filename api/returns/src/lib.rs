//! Reads the returns and lists that councils keep on looked-after children into one care history per child.
//!
//! The crate reads the given files and uses a folder for temporary files; it has no other inputs or side effects. A
//! table is identified by its columns, several collection years are merged into one history, and every row is either
//! used or reported as an issue ([`report`]).
//!
//! The sources are:
//! - the SSDA903 return, which each council sends to the Department for Education for each collection year;
//! - the lists of Annex A, which Ofsted asks for at an inspection;
//! - extracts of the Standard Safeguarding Dataset (SSD);
//! - the JSON of the department's API for children's social care (CSC).
//!
//! How the returns are interpreted:
//! - `DATE_PLACED` is the day of the decision to place for adoption, not of the placement.
//! - A child is identified by the reference that the council uses in its returns, stored as text.
//! - Postcodes, ethnicity, pupil numbers, health and care-leaver tables are not stored, because no permanence rule
//!   needs them.

mod allocation;
mod annex_a;
mod cells;
mod checks;
mod child_names;
mod complete;
mod csc;
mod dated;
mod dates;
mod delivered;
mod described;
mod drawn;
mod episodes;
mod files;
pub mod format;
mod heading;
mod identity;
mod intake;
mod ledger;
mod linked;
mod list_facts;
mod merge;
mod names;
mod onto;
mod parts;
pub mod plain;
mod plans;
mod reader;
mod records;
mod references;
mod refresh;
pub mod report;
mod same_day;
mod spool;
mod ssd;
mod survey;
mod table;
mod unread;
mod years;

use std::collections::BTreeMap;
use std::io;

use chrono::NaiveDate;
use permanence_core::care::{Coverage, FactSource};

pub use allocation::Allocation;
pub use cells::reference_key;
pub use checks::check as check_history;
pub use delivered::Behind;
pub use files::{Content, Conversion, Isolation, SourceFile, convert_workbook, isolate_workbooks};
pub use identity::Identity;
pub use list_facts::{SourceFact, SourceFacts, reconcile};
pub use merge::Child;
pub use onto::{Years, onto};
pub use plans::{PlanReading, PlanText};
pub use reader::{Batch, Context, ImportReader, open, open_mapped};
pub use refresh::{
    Declared, Holds, IN_CARE, LastRow, Merging, Openness, PlanDoubt, Refresh, SsdPlan, Trial,
    carry_history, is_majority, is_many, is_unusual,
};
pub use ssd::complete_from as ssd_complete_from;
pub use ssd::{LastExtract, SsdPeriod};
pub use years::YearFrom;

use report::{Issue, Section};

/// The combined content of several files, all in memory.
#[derive(Debug, Clone, Default)]
pub struct Reading {
    pub children: BTreeMap<String, Child>,
    /// The years and days that the files cover.
    pub coverage: Coverage,
    pub sections: Vec<Section>,
    /// The collection years of each table that was read.
    pub years: Years,
    /// Everything that was not used or was changed, in the order of files and rows.
    pub issues: Vec<Issue>,
}

/// Reads the files of one import together, on the day `today` and without earlier imports.
///
/// # Errors
/// If the disk of this machine fails. Faults in the files are reported as issues.
pub fn read(files: &[SourceFile<'_>], today: NaiveDate) -> io::Result<Reading> {
    let mut reader = open(
        files,
        &Context { today, earlier: &Coverage::default(), scratch: &std::env::temp_dir() },
    )?;
    let mut reading = Reading::default();
    while let Some(batch) = reader.next_batch()? {
        reading.issues.extend(batch.issues);
        for mut child in batch.children {
            for source in FactSource::ALL {
                let lists = child.facts.iter_mut().filter(|list| list.by == source);
                reconcile(lists.map(|list| (list.list, &mut list.facts)).collect());
            }
            if child.opens_case {
                reading.children.insert(child.reference.clone(), child);
            } else {
                reading.issues.extend(reader.refuse(&child));
            }
        }
    }
    let place = |issue: &Issue| {
        let place = files.iter().position(|file| issue.file.starts_with(file.name));
        (place, issue.table, issue.row)
    };
    reading.issues.sort_by_key(place);
    reading.coverage = reader.coverage().clone();
    reading.years = reader.years().clone();
    reading.sections = reader.sections().to_vec();
    Ok(reading)
}

#[cfg(test)]
mod tests;
