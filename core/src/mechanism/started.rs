//! Handles a time limit that is known to have started although its first day is not recorded. Such a limit gets a finding that
//! cannot be known, so that it is not overlooked.

use super::Context;
use crate::code::{Code, FactName};
use crate::condition::Condition;
use crate::evaluation::{Effect, Finding};
use crate::facts::FactValue;
use crate::rulebook::Rule;

/// The fact that should give the first day of the time limit: a fact that is a plain yes or, if the condition shows that the
/// limit has started, the first fact without a day. A future day or a plain no means that the limit has not started.
pub(super) fn undated<'a>(
    context: &Context<'_>,
    anchors: impl IntoIterator<Item = &'a FactName>,
    started_when: Option<&Condition>,
) -> Option<&'a FactName> {
    let (mut absent, mut none) = (None, None);
    for anchor in anchors {
        match context.facts().get(anchor.as_str()) {
            Some(FactValue::Boolean(true)) => return Some(anchor),
            Some(FactValue::None) => none = none.or(Some(anchor)),
            Some(_) => {}
            None => absent = absent.or(Some(anchor)),
        }
    }
    absent.or(none).filter(|_| started_when.is_some_and(|started| started.holds(context)))
}

/// A finding that cannot be known, because the first day of the clock is missing.
pub(super) fn finding(
    context: &Context<'_>,
    rule: &Rule,
    flag: &Code,
    start: &FactName,
) -> Finding {
    let mut finding = context.labelled(rule, flag, Effect::Flag);
    finding.lacks([start.clone()]);
    finding
}
