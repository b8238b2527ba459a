//! Reads the SSD's two optional tables: assessments and families. A child's stored row of each keeps periods, which rules read
//! as care events.

use chrono::NaiveDate;
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::cells::{is_reference, reference_key};
use crate::list_facts::SourceFact;
use crate::parts::RowContent;
use crate::records::{Cell, Cells};
use crate::report::Rule;
use crate::unread::find;

/// A completed assessment, or a time in one home with a sibling.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SsdPeriod {
    pub started_on: NaiveDate,
    pub ended_on: Option<NaiveDate>,
}

impl SsdPeriod {
    /// The name of the entry in which a stored row keeps its periods.
    pub const ENTRY: &str = "periods";

    /// The periods of a stored row, in order.
    #[must_use]
    pub fn all_of(row: &[SourceFact]) -> Vec<Self> {
        let entry = find(row, Self::ENTRY);
        entry.and_then(|it| Vec::<Self>::deserialize(&it.value).ok()).unwrap_or_default()
    }

    /// The entry with these periods, if there are any.
    pub(crate) fn entry(mut periods: Vec<Self>) -> Option<SourceFact> {
        periods.sort_unstable();
        periods.dedup();
        (!periods.is_empty()).then(|| SourceFact {
            name: Self::ENTRY.into(),
            value: json!(periods),
            may_be_earlier: false,
            holds_from: None,
            known_on: None,
        })
    }
}

/// Reads a row of `ssd_cin_assessments`. An assessment counts once it is authorised.
pub(crate) fn assessment(cells: &mut Cells<'_>) -> Option<RowContent> {
    let (started, authorised) = ("CINA_ASSESSMENT_START_DATE", "CINA_ASSESSMENT_AUTH_DATE");
    let ended_on = match cells.day(authorised) {
        Cell::Unusable => return cells.refuse(Rule::RowEndInvalid, authorised),
        Cell::Value(day) if cells.drawn_on().is_none_or(|drawn| day <= drawn) => day,
        Cell::Value(_) | Cell::Blank => return Some(RowContent::Nothing),
    };
    // A form that is typed up afterwards starts later than its own date.
    let started_on = cells.day_or_none(started, Rule::ListDateInvalid);
    let started_on = started_on.map_or(ended_on, |day| day.min(ended_on));
    Some(RowContent::Assessment(SsdPeriod { started_on, ended_on: Some(ended_on) }))
}

/// Reads a row of `ssd_family`. An id such as -1, 0 or "Unknown" is ignored: it would make siblings of strangers.
pub(crate) fn family(cells: &Cells<'_>) -> RowContent {
    let id = reference_key(cells.text("FAMI_FAMILY_ID"));
    let is_id = is_reference(&id) && id.contains(|c| ('1'..='9').contains(&c));
    if is_id { RowContent::Family(id) } else { RowContent::Nothing }
}
