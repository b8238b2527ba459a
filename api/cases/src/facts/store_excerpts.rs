//! The columns of forms, and of the records of panels and trackers, from which facts about a child follow.
//!
//! They are read for whole caseloads, so long and privileged texts are left out. Documents are not checked here: reading the
//! record itself reports a damaged one, and it must not stop the list of a whole council.

use std::sync::LazyLock;

use chrono::NaiveDate;
use diesel::backend::Backend;
use diesel::dsl::AssumeNotNull;
use diesel::{NullableExpressionMethods as _, Queryable, Selectable};
use permanence_store::ids::{AnyId, BookingId, CaseId, DecisionId};
use permanence_store::schema::sittings::{held_on, panel};
use permanence_store::{ColumnList, Document, Moment, schema};

/// Defines a struct for each table, with these columns, `case_id` and `updated_at`.
macro_rules! excerpts {
    ($($name:ident in $table:ident { $($column:ident: $type:ty,)+ })+) => {$(
        #[derive(Queryable)]
        pub(super) struct $name {
            pub case_id: CaseId,
            pub updated_at: Moment,
            $(pub $column: $type,)+
        }

        const _: () = {
            use schema::$table::*;
            impl<DB: Backend> Selectable<DB> for $name {
                type SelectExpression = ColumnList<(AssumeNotNull<case_id>, updated_at, $($column),+)>;

                fn construct_selection() -> Self::SelectExpression {
                    static TEXT: LazyLock<String> = LazyLock::new(|| {
                        ColumnList::text_of(&(case_id.assume_not_null(), updated_at, $($column),+))
                    });
                    ColumnList::new(&TEXT)
                }
            }
        };
    )+};
}

excerpts! {
    Form in form_submissions {
        form: String, content: Document, created_at: Moment, id: AnyId, repeats_id: Option<AnyId>, version: i64,
    }

    Booking in bookings {
        id: BookingId, request_type: String, status: String, booked_on: NaiveDate, facts: Document,
        panel: String, held_on: NaiveDate,
    }

    Decision in decisions {
        id: DecisionId, booking_id: Option<BookingId>, kind: String, recommends: bool,
        outcome: String, decided_by: String, decided_on: NaiveDate, timescale: Option<String>,
        details: Document, upgraded: bool,
    }

    Paper in paperwork {
        booking_id: BookingId, document: String, received_at: Moment, approvals: Document,
        contents: Document, details: Document,
    }

    Advice in legal_advice {
        booking_id: Option<BookingId>, given_by: String, given_on: NaiveDate, details: Document,
    }

    FollowUp in follow_ups {
        booking_id: Option<BookingId>, kind: String, code: String, due_on: Option<NaiveDate>,
        completed_on: Option<NaiveDate>, details: Document, status: String,
    }

    TrackerEntry in tracker_entries {
        tracker: String, section: Option<String>, joined_on: NaiveDate, added_by: Option<String>,
        left_on: Option<NaiveDate>, content: Document, feedback: Document, moves: Document,
        created_at: Moment,
    }

    Report in exception_reports {
        code: String, clauses: Document, as_of: NaiveDate, accepted_until: Option<NaiveDate>,
        status: String, signatures: Document, id: AnyId, sign_off: Document, withdrawal: Option<Document>,
    }
}
