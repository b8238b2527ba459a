//! People type answers into the workbook's sheet "Missing data by child". This imports those answers as a table of facts, so
//! that the rules can use them.

use permanence_cases::facts::child::child_of;
use permanence_core::rulebook::Policy;
use permanence_drift::weekly::lists::{ListKind, Weekly};
use permanence_drift::weekly::service::References;
use permanence_pages::Cell;
use permanence_service::CouncilContext;

use super::Problem;
use super::typed::{Field, Key, TypedValues};
use super::work::import_table;
use crate::cli::Failure;

/// The name under which the table appears among the problems.
const TABLE: &str = "answers of --since.csv";

/// Drops the answers for which the files now have a value. `lists` computes the lists without any answer.
pub(super) async fn drop_superseded(
    context: &CouncilContext,
    typed: &mut TypedValues,
    references: &References,
    policy: &Policy,
    as_of: chrono::NaiveDate,
    lists: impl AsyncFnOnce() -> Result<Weekly, Failure>,
) -> Result<(), Failure> {
    let mut known: Vec<(String, String)> = Vec::new();
    for (reference, fact, _) in typed.answers() {
        let Some((id, (name, _))) =
            references.id(reference).zip(policy.dictionary().by_wire_name(fact))
        else {
            continue;
        };
        if child_of(context, id)
            .await?
            .facts(policy.dictionary(), as_of)?
            .get(name.as_str())
            .is_some()
        {
            known.push((reference.to_owned(), fact.to_owned()));
        }
    }
    if known.is_empty() {
        return Ok(());
    }
    // The value in the files can be too old, or only a bound. The list then still asks for the fact, and the answer stays.
    let lists = lists().await?;
    for (reference, fact) in known {
        let asking = lists.lacking(ListKind::MissingData, &fact);
        if asking.iter().all(|it| it.child.case.reference != reference) {
            let why = "The files now have their own value, which replaces it.";
            typed.drop_value((reference, Field::Answer(fact)), why, false);
        }
    }
    Ok(())
}

/// Imports the answers for the children in the files, and drops those that are refused. Returns the warnings.
pub(super) async fn import(
    context: &CouncilContext,
    typed: &mut TypedValues,
    references: &References,
) -> Result<Vec<Problem>, Failure> {
    let answers = typed.answers().filter(|it| references.id(it.0).is_some());
    let (keys, rows): (Vec<Key>, Vec<Vec<Cell>>) = answers
        .map(|(reference, fact, value)| {
            let row = [reference, fact, value].map(|it| Cell::Value(it.to_owned())).to_vec();
            ((reference.to_owned(), Field::Answer(fact.to_owned())), row)
        })
        .unzip();
    if keys.is_empty() {
        return Ok(Vec::new());
    }
    let table = permanence_pages::csv(&["reference", "fact", "value"], rows);
    let mut problems = import_table(context, TABLE, table).await?;
    problems.retain(|Problem { issue, .. }| {
        // The heading is line 1.
        let key = issue.line.and_then(|it| keys.get(usize::try_from(it - 2).ok()?));
        let refused = key.filter(|_| issue.severity == "error");
        refused.inspect(|it| typed.drop_value((*it).clone(), &issue.message, true)).is_none()
    });
    Ok(problems)
}
