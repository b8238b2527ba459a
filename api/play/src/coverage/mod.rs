//! The result of `permanence coverage`: how each clause of a council is implemented, and which story proves it.

mod clauses;
mod links;
mod text;

use std::collections::BTreeMap;
use std::io::Write;

use permanence_core::coverage::coverage;
use serde_json::{Value, json};

use self::clauses::CouncilCoverage;
pub use self::text::Listing;
use crate::Failure;
use crate::stories::{Api, Book, Report};

/// The coverage of the latest edition of several councils.
pub struct Coverage {
    councils: Vec<CouncilCoverage>,
    /// The clauses that are not implemented, each with the reason.
    unmet: BTreeMap<String, String>,
}

impl Coverage {
    /// `reports` has one report for each book, or is empty if no story was run.
    #[must_use]
    pub fn new(api: &Api, books: &[Book], reports: Vec<Report>) -> Self {
        let mut reports = reports.into_iter();
        let councils = books.iter().filter_map(|book| {
            let report = reports.next();
            let policy = book.council.policy().editions().last()?;
            Some(CouncilCoverage {
                council: book.council.code().to_string(),
                edition: policy.rulebook.edition.id.clone(),
                clauses: coverage(policy),
                report,
            })
        });
        let councils: Vec<CouncilCoverage> = councils.collect();
        Self { unmet: links::unmet(api, &councils), councils }
    }

    #[must_use]
    pub fn clauses_not_implemented(&self) -> usize {
        self.unmet.len()
    }

    #[must_use]
    pub fn failed_stories(&self) -> usize {
        let outcomes = self.councils.iter().flat_map(CouncilCoverage::outcomes);
        outcomes.filter(|outcome| outcome.failure.is_some()).count()
    }

    #[must_use]
    pub fn to_json(&self) -> Value {
        let councils: Vec<Value> = self.councils.iter().map(CouncilCoverage::to_json).collect();
        json!({ "councils": councils, "unmet": self.unmet })
    }

    /// Writes the coverage as text.
    pub fn write(&self, listing: Listing, out: &mut impl Write) -> Result<(), Failure> {
        text::write(&self.councils, &self.unmet, listing, out)
    }
}
