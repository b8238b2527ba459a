//! Who can approve minutes: the chair of any session of their sitting.

use chrono::NaiveDate;
use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::SittingId;

use super::record::OnBehalf;
use super::service::Posts;
use crate::attendance::store::attendance_list_of_sitting;
use crate::sittings::store::sitting_get;

/// The note on an approval that the chair did not record themselves. Strict mode refuses one that would have a warning.
pub(crate) async fn for_chair(
    context: &CouncilContext,
    sitting: Option<SittingId>,
    on: NaiveDate,
    is_declared: bool,
) -> Result<Option<OnBehalf>, ServiceError> {
    let mut posts = Posts::of(context, on).await?;
    if let Some(id) = sitting {
        let read = context.read(async |conn, council| {
            let sitting = sitting_get(conn, council, id).await?;
            Ok((sitting, attendance_list_of_sitting(conn, council, id).await?))
        });
        let (sitting, attendance) = read.await?;
        posts = posts.sitting(&sitting.ok_or(ServiceError::NotFound)?, &attendance);
    }
    let note = Code::new(PANEL_CHAIR).ok().and_then(|post| match is_declared {
        true => Some(posts.declared(&post)),
        false => posts.on_behalf(&post, None),
    });
    OnBehalf::check(context, note.as_slice(), "")?;
    Ok(note)
}
