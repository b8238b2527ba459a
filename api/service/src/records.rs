//! Type aliases for the records of `core` with the server's id types, and the name of each kind of record in the audit log.

use permanence_core::ids::Ids;
use permanence_core::{case, panel};
use permanence_store::ids::{
    AttendanceId, BookingId, CaseId, DecisionId, ItemId, PanelMemberId, PersonId, SittingId, TaskId,
};

use crate::external::record::ExternalRef;
use crate::{Audited, Subject, audited};

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RecordIds {}

impl Ids for RecordIds {
    type Case = CaseId;
    type Sitting = SittingId;
    type Booking = BookingId;
    type Item = ItemId;
    type Attendance = AttendanceId;
    type Member = PanelMemberId;
    type Person = PersonId;
    type Decision = DecisionId;
    type Task = TaskId;
    type External = ExternalRef;
}

pub type Case = case::Case<RecordIds>;
pub type Sitting = panel::Sitting<RecordIds>;
pub type Booking = panel::Booking<RecordIds>;
pub type Attendance = panel::Attendance<RecordIds>;
pub type Decision = panel::Decision<RecordIds>;
pub type UrgentDecision = panel::UrgentDecision<RecordIds>;
pub type Task = panel::Task<RecordIds>;

audited!(Case as CASE, id);
audited!(Sitting as SITTING);
audited!(Booking as BOOKING, case_id);
audited!(Decision as DECISION, case_id);

impl Audited for Task {
    fn subject(&self) -> Subject {
        Subject {
            kind: self.kind.as_str(),
            id: self.id.untyped(),
            version: self.version,
            case_id: self.case_id,
        }
    }
}
