//! The crate `permanence-store` under the server's paths.

pub use permanence_store::{Conn, Document, Moment, Store, StoreError, Tx};
pub(crate) use permanence_store::{Location, bulk, columns, cursor_keys, keyed, prepared, schema};
pub use permanence_store::{conn, copies, error, idempotency, keyset, migrations, types};

pub mod ids {
    //! Record ids, with a separate type for each kind of record.

    use permanence_core::ids::Ids;
    pub use permanence_store::ids::*;

    /// The ids of the records that `core` defines.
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
        type External = crate::external::record::ExternalRef;
    }
}
