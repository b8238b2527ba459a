//! Groups clauses into *matters*: subjects such as "the second review", for each of which the weekly list shows one reason. A
//! clause is a separate matter unless the rulebook joins it to another.

use super::{IfUnknown, Rule};
use crate::code::Code;
use crate::evaluation::Capability;
use crate::mechanism::Mechanism;

/// Maximum length of a code.
const MAX_CODE: usize = 80;

/// Gives a separate matter to each `due` and `requires` rule whose finding has the same code as another clause's.
pub(super) fn separate(rules: &mut [Rule]) {
    let own_matter = |rule: &Rule| {
        let is_short =
            rule.if_unknown == IfUnknown::Report && rule.also == [Capability::Exceptions];
        let flag = rule.flag().filter(|_| is_short && rule.matter.is_none())?;
        rules.iter().find(|other| other.flag() == Some(flag) && other.clauses != rule.clauses)?;
        let id = rule.clauses.first()?.as_str().to_lowercase().replace('-', "_");
        let start: String =
            flag.as_str().chars().take(MAX_CODE.saturating_sub(id.len() + 1)).collect();
        Code::new(format!("{start}_{id}")).ok()
    };
    let matters: Vec<Option<Code>> = rules.iter().map(own_matter).collect();
    for (rule, own) in rules.iter_mut().zip(matters) {
        rule.matter = rule.matter.take().or(own);
    }
}

impl Rule {
    /// The code of the finding of a deadline, a requirement or a closed list.
    pub fn flag(&self) -> Option<&Code> {
        match &self.rule {
            Mechanism::DueDate(it) => it.flag.as_ref(),
            Mechanism::MustBeRecorded(it) => it.flag.as_ref(),
            Mechanism::ClosedList(it) => Some(&it.error),
            Mechanism::LatePapers(it) => Some(&it.flag),
            _ => None,
        }
    }
}
