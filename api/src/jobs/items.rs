//! The due work of booked items: notices, papers to the chair, and removal from the list.

use chrono::NaiveDate;
use permanence_panel::bookings::record::BookingFilter;
use permanence_panel::bookings::settle::{Work, settle};
use permanence_service::{CouncilContext, ServiceError};

use super::Report;

/// The notice that sends the papers to the chair; the report counts it separately.
const PAPERS_TO_CHAIR: &str = "papers_to_chair";

pub(super) async fn run(
    context: &CouncilContext,
    as_of: NaiveDate,
    report: &mut Report,
) -> Result<(), ServiceError> {
    let done = settle(context, &BookingFilter::default(), as_of, Work::All).await?;
    report.removals += done.removals;
    report.left += done.left;
    let papers = done.notices.iter().filter(|code| **code == *PAPERS_TO_CHAIR).count();
    report.papers_sent += papers;
    report.notices += done.notices.len() - papers;
    Ok(())
}
