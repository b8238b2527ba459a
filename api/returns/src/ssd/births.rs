//! Reads an estimated date of birth. Liquidlogic's query puts it into the column that others use for an unborn child.

use crate::dates::{self, DateCell};
use crate::format::Table;
use crate::ledger::Ledger;
use crate::references::ReferencedRow;
use crate::report::{Action, Rule};

pub(crate) const ESTIMATED_BIRTH: &str = "PERS_EXPECTED_DOB";

/// Makes the estimate the date of birth of a child who has none, unless it is after the start of care.
pub(crate) fn use_estimated_birth(rows: &mut [ReferencedRow<'_>], ledger: &mut Ledger) {
    let episodes = rows.iter().filter(|it| it.table == Table::SsdClaEpisodes);
    let start = |it: &ReferencedRow<'_>| {
        dates::written(it.row.text("CLAE_CLA_EPISODE_START_DATE")).day(ledger.order(&it.at))
    };
    let Some(started_on) = episodes.filter_map(start).min() else { return };
    for ReferencedRow { at, row, .. } in rows.iter_mut().filter(|it| it.row.text("DOB").is_empty())
    {
        let text = row.text(ESTIMATED_BIRTH);
        let written = dates::written(text);
        if written == DateCell::Blank || written.is_placeholder() {
            continue;
        }
        let rule = match written.day(ledger.order(at)) {
            Some(day) if day <= started_on => {
                row.0.insert(0, ("DOB", text));
                continue;
            }
            Some(_) => Rule::StartBeforeBirth,
            None => Rule::BirthInvalid,
        };
        ledger.line(at, rule, Action::ValueNotUsed, Some(ESTIMATED_BIRTH));
    }
}
