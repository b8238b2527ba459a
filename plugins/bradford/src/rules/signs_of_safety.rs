//! The elements of Signs of Safety that are missing in the papers (BRA-PAPERWORK-03).
//!
//! An exception report with danger statements only: the other two elements are missing.
//! Each paper must have all three elements: an element that one of two papers does not have is missing.

use permanence_core::facts::FactValue;
use permanence_plugin::answering::give;
use permanence_plugin::reading::{entries, text, value};
use permanence_plugin::{ClauseAnswer, Context, Rule};

use crate::ask::{is_stored, papers, yes};

const ELEMENTS: [&str; 3] = ["child_involvement", "danger_statements", "safety_statements"];
const LISTS: [&str; 3] = ["elements", "contents", "signs_of_safety"];

/// Whether a list of elements, or a record of answers by element, contains one.
fn lists(list: &FactValue, element: &str) -> bool {
    match list {
        FactValue::List(marked) => marked.iter().any(|mark| text(mark) == Some(element)),
        FactValue::Record(answers) => answers.get(element).is_some_and(FactValue::is_yes),
        _ => false,
    }
}

/// Whether the question itself contains the element, without a paper.
fn stated(context: &Context<'_>, element: &str) -> bool {
    LISTS.iter().filter_map(|name| value(context, name)).any(|list| lists(list, element))
        || yes(context, element)
}

pub(super) fn answer(context: &Context<'_>, _: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    // Papers without information on their content are judged by the question's own facts.
    let papers: Vec<Vec<&FactValue>> = papers(context, entries(context, "documents"))
        .into_iter()
        .map(|paper| LISTS.iter().filter_map(|name| paper.member(name)).collect())
        .filter(|held: &Vec<&FactValue>| !held.is_empty())
        .collect();
    // For a stored booking, `contents` joins those of all its papers, and would hide what one of them lacks.
    let by_paper =
        is_stored(context) && context.facts().is_absent("elements") && !papers.is_empty();
    let shown = |element: &str| {
        let by_all = |held: &Vec<&FactValue>| held.iter().any(|list| lists(list, element));
        (!by_paper && stated(context, element)) || (!papers.is_empty() && papers.iter().all(by_all))
    };
    let missing: Vec<&str> = ELEMENTS.into_iter().filter(|element| !shown(element)).collect();
    give(&mut answer, "signs_of_safety_complete", missing.is_empty());
    give(&mut answer, "missing_elements", missing);
    answer
}
