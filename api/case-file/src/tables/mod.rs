//! Lists the database table and the Rust type of each kind of record. Merges, redactions and verification all work from this list.
//!
//! Tests check that it has every table with a `case_id`, and every kind of audit event that has records.

pub(crate) mod store;

use permanence_cases::access::record::CaseAccess;
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::facts::record::{CaseFact, ListedFacts};
use permanence_cases::holds::record::Hold;
use permanence_cases::store::CaseRow;
use permanence_core::CouncilCode;
use permanence_drift::exception_reports::record::ExceptionReport;
use permanence_panel::bookings::store::BookingRow;
use permanence_panel::calendars::record::CalendarFeed;
use permanence_panel::decisions::store::DecisionRow;
use permanence_panel::forms::record::FormSubmission;
use permanence_panel::legal_advice::record::LegalAdvice;
use permanence_panel::letters::record::LetterTemplate;
use permanence_panel::members::record::PanelMember;
use permanence_panel::minutes::record::Minutes;
use permanence_panel::papers::record::Paper;
use permanence_panel::people::record::Person;
use permanence_panel::sittings::store::SittingRow;
use permanence_panel::tasks::store::TaskRow;
use permanence_panel::trackers::record::TrackerEntry;
use permanence_service::audit::kinds;
use permanence_service::{ServiceError, Unit};
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::{Conn, Row, StoreError, Tx};
use serde_json::Value;

use self::store::{
    AuditedImport, AuditedWebhook, RecordJson, TableReader, delete, load, reader, stored, typed,
};
use crate::redactions::record::Redaction;

/// Generates [`CaseFile`], [`Table`] and [`READERS`] from one list.
/// An entry is `Row in table(key) for [kinds]`, preceded by its field of `CaseFile` and its variant of `Table` if it has them.
macro_rules! tables {
    (
        of_case { $($field:ident, $own:ident: $own_row:ident in $own_table:ident $own_key:tt for $own_kinds:tt;)+ }
        around_case { $($near:ident: $near_row:ident in $near_table:ident for $near_kinds:tt;)+ }
        of_council { $($row:ident in $table:ident for $kinds:tt;)+ }
    ) => {
        /// All records of one case, also withdrawn ones.
        #[derive(Debug)]
        pub(crate) struct CaseFile {
            pub case_id: CaseId,
            $(pub $field: Vec<<$own_row as Row>::Record>,)+
        }

        /// The tables that a redaction can change, in the order in which rows are deleted.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub(crate) enum Table {
            // Issued letters and attendance rows have no audit events of their own.
            IssuedLetters,
            Attendance,
            $($own,)+
            $($near,)+
        }

        pub static READERS: &[TableReader] = &[
            $(reader!($own_row, $own_table $own_key, $own_kinds),)+
            $(reader!($near_row, $near_table(id), $near_kinds),)+
            $(reader!($row, $table(id), $kinds),)+
        ];

        impl CaseFile {
            pub(crate) async fn load(conn: &mut Conn, council: &CouncilCode, case_id: CaseId) -> Result<Self, StoreError> {
                Ok(Self { case_id, $($field: load!(conn, council, case_id, $own_row, $own_table $own_key),)+ })
            }

            /// Every record in its JSON form.
            pub(crate) fn documents(&self) -> Result<Vec<(Table, RecordJson)>, StoreError> {
                let mut all = Vec::new();
                $(for record in &self.$field {
                    all.push((Table::$own, stored(record)?));
                })+
                Ok(all)
            }
        }

        impl Table {
            /// Stores the edited JSON form of a record as its next version, with an event.
            pub(crate) async fn update(self, unit: &mut Unit<'_>, id: AnyId, document: &Value) -> Result<(), ServiceError> {
                match self {
                    Self::IssuedLetters => {
                        let content = typed(document.get("content").unwrap_or(&Value::Null))?;
                        Ok(store::letter_put_in_txn(unit.tx, unit.council, id, &content).await?)
                    }
                    Self::Attendance => Ok(store::attendance_put_in_txn(unit.tx, unit.council, &typed(document)?).await?),
                    $(Self::$own => store::update::<$own_row>(unit, document).await,)+
                    $(Self::$near => store::update::<$near_row>(unit, document).await,)+
                }
            }

            /// Deletes a record, and returns the number of deleted rows.
            /// Minutes and sittings are shared by children, and are never deleted.
            pub(crate) async fn delete(self, tx: &mut Tx, council: &CouncilCode, id: AnyId, document: &Value) -> Result<usize, StoreError> {
                Ok(match self {
                    Self::IssuedLetters => delete!(tx, council, id, document, issued_letters(id)),
                    Self::Attendance => delete!(tx, council, id, document, attendance(id)),
                    $(Self::$own => delete!(tx, council, id, document, $own_table $own_key),)+
                    Self::Minutes | Self::Sittings => 0,
                    Self::Cases => delete!(tx, council, id, document, cases(id)),
                    Self::CalendarFeeds => delete!(tx, council, id, document, calendar_feeds(id)),
                    Self::People => delete!(tx, council, id, document, people(id)),
                })
            }
        }
    };
}

// A table comes before those that it refers to.
tables! {
    of_case {
        tasks, Tasks: TaskRow in follow_ups(id) for [ACTION, LETTER, RECORD, DISTRIBUTION, NOTICE];
        decisions, Decisions: DecisionRow in decisions(id) for [DECISION];
        advice, LegalAdvice: LegalAdvice in legal_advice(id) for [LEGAL_ADVICE];
        papers, Papers: Paper in paperwork(id) for [PAPERWORK];
        forms, Forms: FormSubmission in form_submissions(id) for [FORM_SUBMISSION];
        bookings, Bookings: BookingRow in bookings(id) for [BOOKING];
        events, CareEvents: CareEvent in care_events(id) for [CARE_EVENT];
        facts, Facts: CaseFact in case_facts(case_id, name) for [CASE_FACT];
        lists, Lists: ListedFacts in source_facts(case_id, source, list) for [SOURCE_FACTS];
        entries, TrackerEntries: TrackerEntry in tracker_entries(id) for [TRACKER_ENTRY];
        reports, ExceptionReports: ExceptionReport in exception_reports(id) for [EXCEPTION_REPORT];
        access, Access: CaseAccess in case_access(id) for [CASE_ACCESS];
        holds, Holds: Hold in holds(id) for [HOLD];
    }
    around_case {
        Minutes: Minutes in minutes for [MINUTES];
        Sittings: SittingRow in sittings for [SITTING];
        Cases: CaseRow in cases for [CASE];
        CalendarFeeds: CalendarFeed in calendar_feeds for [CALENDAR_FEED];
        People: Person in people for [PERSON];
    }
    of_council {
        PanelMember in panel_members for [PANEL_MEMBER];
        LetterTemplate in letter_templates for [LETTER_TEMPLATE];
        AuditedWebhook in webhooks for [WEBHOOK];
        AuditedImport in imports for [IMPORT];
        Redaction in redactions for [REDACTION];
    }
}

/// The reader of the table that has the records of this kind.
pub fn reader_of(kind: &str) -> Option<&'static TableReader> {
    READERS.iter().find(|reader| reader.kinds.contains(&kind))
}

/// The readers of all tables, in the order of their kinds.
pub fn readers() -> impl Iterator<Item = &'static TableReader> {
    let of_first = |kind| READERS.iter().find(|reader| reader.kinds.first() == Some(&kind));
    kinds::KINDS.iter().map(|kind| kind.name).filter_map(of_first)
}
