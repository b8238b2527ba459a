//! Decides which of a council's own steps a report checks. If the files record a step for no child, its absence does not
//! show that it was missed.

use std::collections::BTreeSet;
use std::io::{Write as _, stderr};

use chrono::NaiveDate;
use permanence_core::FactName;
use permanence_drift::findings::service::caseload;
use permanence_returns::format::Table;
use permanence_returns::report::Section;
use permanence_service::{CouncilContext, ServiceError};

use crate::cli::Failure;

/// Number of cases read at a time.
const BATCH_SIZE: i64 = 200;

/// Tracks the steps that the imported tables show, from the given day or else from the configured one.
pub(super) async fn track(
    context: &CouncilContext,
    from: Option<NaiveDate>,
    tables: &[Section],
    as_of: NaiveDate,
) -> Result<(), Failure> {
    let has_steps =
        |it: &Section| matches!(it.table, Some(Table::Decisions | Table::Facts)) && it.used > 0;
    match from {
        Some(day) if tables.iter().any(has_steps) => context.council.track_steps_from(day),
        Some(_) => writeln!(
            stderr(),
            "--steps-tracked-from has no effect: no file has the council's own steps."
        )?,
        None => {}
    }
    if context.council.has_tracking_day() {
        context.council.track_only(facts_on_record(context, as_of).await?);
    }
    Ok(())
}

/// The facts that have a value for any child with an open case.
async fn facts_on_record(
    context: &CouncilContext,
    as_of: NaiveDate,
) -> Result<BTreeSet<FactName>, ServiceError> {
    let dictionary = context.policy(as_of)?.dictionary();
    let (mut names, mut after) = (BTreeSet::new(), None);
    loop {
        let children = caseload(&context.services, &context.caller, after, BATCH_SIZE).await?;
        let Some(last) = children.last() else { return Ok(names) };
        after = Some(last.case.id);
        for child in &children {
            let facts = child.facts(dictionary, as_of)?;
            let with_value = facts.iter().filter(|(_, value)| value.is_answered());
            names.extend(with_value.map(|(name, _)| name.clone()));
        }
    }
}
