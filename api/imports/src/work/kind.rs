//! Turns a carer's case into a child's case if a source sends a child under its reference, so that the child appears on the lists.

use permanence_cases::facts::kind::{began_as_minor, is_of_care};
use permanence_cases::record::CaseKind;
use permanence_returns::report::{Action, Rule};

use super::changes::CaseUpdate;

impl CaseUpdate<'_> {
    pub(super) fn keep_child_listed(&mut self) {
        if self.case.kind != Some(CaseKind::Carer) {
            return;
        }
        let (id, changes) = (self.case.id, &*self.changes);
        let mut events = changes.new_events.iter().chain(&changes.changed_events);
        let is_child = began_as_minor(&self.case)
            || events.any(|it| it.case_id == id && is_of_care(it))
            || changes.listed.iter().any(|it| it.case_id == id);
        if is_child {
            self.case.kind = Some(CaseKind::Child);
            self.line(Rule::CarerIsChild, Action::KeptAsItStands, None);
        }
    }
}
