//! Stores legal advice on a case, with or without a booking.
//!
//! Table `legal_advice`. The text is legally privileged; the services control access to it.

use diesel::{ExpressionMethods as _, QueryDsl as _, SelectableHelper as _};
use permanence_core::CouncilCode;
use permanence_store::ids::{BookingId, CaseId, LegalAdviceId};
use permanence_store::schema::legal_advice;
use permanence_store::{Conn, StoreError, load, page_by_id, row};

use super::record::LegalAdvice;

row! {
    LegalAdvice in legal_advice {
        key { id }
        fields {
            case_id, booking_id, given_by, given_on, advice, details, version, created_at,
            updated_at,
        }
    }
    create legal_advice_create_in_txn;
    update legal_advice_update_in_txn;
    list legal_advice_list_of_case(case_id: CaseId);
    list legal_advice_list_of_booking(booking_id: BookingId);
}

/// Returns a page of the legal advice on a booking, oldest first.
pub async fn legal_advice_page_of_booking(
    conn: &mut Conn,
    council: &CouncilCode,
    booking_id: BookingId,
    after: Option<LegalAdviceId>,
    limit: i64,
) -> Result<Vec<LegalAdvice>, StoreError> {
    load!(
        conn,
        page_by_id!(legal_advice, LegalAdvice, council, after, limit)
            .filter(legal_advice::booking_id.eq(booking_id))
    )
}
