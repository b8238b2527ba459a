//! Notifies the responsible role about overdue follow-ups, once for each due date.

use chrono::NaiveDate;
use permanence_panel::follow_ups::overdue::notify;
use permanence_panel::follow_ups::record::FollowUpFilter;
use permanence_service::{CouncilContext, ServiceError};

use super::Report;

pub(super) async fn run(
    context: &CouncilContext,
    as_of: NaiveDate,
    report: &mut Report,
) -> Result<(), ServiceError> {
    report.overdue += notify(context, &FollowUpFilter::default(), as_of).await?;
    Ok(())
}
