//! The records of `core` with the server's ids, and their names in the audit trail.

use permanence_core::ids::Ids;
use permanence_core::{case, panel};
use permanence_store::ids::{
    AttendanceId, BookingId, CaseId, DecisionId, FollowUpId, ItemId, PanelMemberId, PersonId,
    SittingId,
};

use crate::external::record::ExternalRef;
use crate::{Audited, Subject};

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
    type FollowUp = FollowUpId;
    type External = ExternalRef;
}

pub type Case = case::Case<RecordIds>;
pub type Sitting = panel::Sitting<RecordIds>;
pub type Booking = panel::Booking<RecordIds>;
pub type Attendance = panel::Attendance<RecordIds>;
pub type Decision = panel::Decision<RecordIds>;
pub type FollowUp = panel::FollowUp<RecordIds>;

impl Audited for Case {
    fn subject(&self) -> Subject {
        Subject {
            kind: "case",
            id: self.id.untyped(),
            version: self.version,
            case_id: Some(self.id),
        }
    }
}

impl Audited for Sitting {
    fn subject(&self) -> Subject {
        Subject { kind: "sitting", id: self.id.untyped(), version: self.version, case_id: None }
    }
}

impl Audited for Booking {
    fn subject(&self) -> Subject {
        Subject {
            kind: "booking",
            id: self.id.untyped(),
            version: self.version,
            case_id: Some(self.case_id),
        }
    }
}

impl Audited for Decision {
    fn subject(&self) -> Subject {
        Subject {
            kind: "decision",
            id: self.id.untyped(),
            version: self.version,
            case_id: Some(self.case_id),
        }
    }
}

impl Audited for FollowUp {
    fn subject(&self) -> Subject {
        Subject {
            kind: self.kind.as_str(),
            id: self.id.untyped(),
            version: self.version,
            case_id: self.case_id,
        }
    }
}
