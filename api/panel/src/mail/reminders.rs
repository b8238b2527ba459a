//! Checks whether a reminder for papers is still needed.

use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;
use permanence_store::ids::BookingId;

use super::news::{News, Topic};
use crate::bookings::item::Item;

/// Leaves out the reminders for papers that have all arrived.
/// A reminder that the policy requires is still sent, and says that nothing is missing.
pub(super) async fn without_complete_papers<'a>(
    context: &CouncilContext,
    all: Vec<News<'a>>,
) -> Result<Vec<News<'a>>, ServiceError> {
    let mut kept = Vec::new();
    for one in all {
        let is_news = match one.if_papers_missing {
            None => true,
            Some(id) => match lacks_papers(context, id).await {
                // A case whose facts cannot be read must not hold back the messages about others.
                Err(ServiceError::Invalid(_) | ServiceError::Refused(_)) => true,
                other => other?,
            },
        };
        if is_news {
            kept.push(one);
        } else if one.completes.is_some() {
            kept.push(News { topic: Topic::PapersComplete, ..one });
        }
    }
    Ok(kept)
}

async fn lacks_papers(context: &CouncilContext, id: BookingId) -> Result<bool, ServiceError> {
    let item = Item::load(context, &CaseScope::all(), id).await?;
    let said = item.judge(context, context.services.today()).await?;
    let is_missing = said.checklist.iter().any(|it| it.required && it.received_at.is_none());
    Ok(is_missing && !said.papers_complete)
}
