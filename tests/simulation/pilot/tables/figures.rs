//! What a pilot with SSD tables has asked of its staff.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use crate::driver::server::{items, text};
use crate::fault::Outcome;
use crate::invariants::claims::blames_for_no_copy;
use crate::model::staff::Person::Head;
use crate::pilot::rows::{path_of, reasons};
use crate::pilot::{Pilot, Problem, Report};

/// The lists of children for whom something is late, missing or doubtful.
const CALLS_FOR_ACTION: [&str; 3] = ["overdue", "missing_data", "questions"];

#[derive(Default)]
pub struct Figures {
    pub report: Report,
    /// The changes that staff have made on the server, by request.
    pub(super) entries: BTreeMap<String, usize>,
    pub(super) new_plans: usize,
    /// For each Monday: the children in care, those on one of [`CALLS_FOR_ACTION`], and those who have waited longest.
    mondays: Vec<[usize; 3]>,
    /// The children whom a certain row has had, by its clause, code and step.
    certain: BTreeMap<String, BTreeSet<String>>,
}

impl Figures {
    pub(super) async fn read_lists(&mut self, pilot: &mut Pilot) -> Outcome {
        let mut listed = BTreeSet::new();
        for list in CALLS_FOR_ACTION {
            for child in pilot.server.list(Head, &path_of(list)).await? {
                let reference = text(&child["reference"]);
                listed.insert(reference.to_owned());
                for reason in reasons(&child).filter(|it| it["certainty"] == "certain") {
                    let (step, code) = (&reason["step"], text(&reason["code"]));
                    if blames_for_no_copy(reason) {
                        let key = format!("{code} of {reference}");
                        pilot.report.add(Problem::ClaimsTooMuch, code, &key, &reason["message"]);
                    }
                    let clause = items(&reason["clauses"]).first().map(text).unwrap_or_default();
                    let rest =
                        [&reason["code"], &step["kind"], &step["forms"][0]["code"]].map(text);
                    let name = format!("{clause} {}", rest.join(" "));
                    self.certain.entry(name).or_default().insert(reference.to_owned());
                }
            }
        }
        let in_care = pilot.system.children.iter().filter(|it| it.is_in_care()).count();
        let waiting = pilot.server.list(Head, &path_of("waiting_longest")).await?.len();
        self.mondays.push([in_care, listed.len(), waiting]);
        Ok(())
    }
}

impl fmt::Display for Figures {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(out, "{}", self.report)?;
        writeln!(out, "  children with a new plan: {}", self.new_plans)?;
        let [in_care, listed, waiting] = self.mondays.first().copied().unwrap_or_default();
        writeln!(
            out,
            "  first morning: {listed} of {in_care} children are listed, and {waiting} have waited longest"
        )?;
        writeln!(
            out,
            "  listed each Monday: {:?}",
            Vec::from_iter(self.mondays.iter().map(|it| it[1]))
        )?;
        writeln!(out, "  entries by staff: {}", self.entries.values().sum::<usize>())?;
        for (request, count) in &self.entries {
            writeln!(out, "    {count:4} {request}")?;
        }
        writeln!(out, "  children with a certain row:")?;
        for (name, children) in &self.certain {
            writeln!(out, "    {:4} {}", children.len(), name.trim_end())?;
        }
        let (rows, failures) = self.report.rows_and_failures();
        writeln!(out, "  rows whose step does not work: {failures} of {rows}")?;
        let too_certain = self.report.count(Problem::ClaimsTooMuch);
        write!(out, "  certain about what only the case system can know: {too_certain}")
    }
}
