//! Functions that only the public paths of released versions need.

use std::sync::Arc;

use permanence_cases::service::visible;
use permanence_host::plugins::Council;
use permanence_service::{Caller, ServiceError, Services};

use crate::exceptions::listing::exception_page;
use crate::exceptions::service::{DriftException, ExceptionCursor, ExceptionQuestion};

/// Like [`exception_page`], with the `details` of each case.
pub async fn exceptions(
    services: &Services,
    council: &Arc<Council>,
    caller: &Caller,
    question: ExceptionQuestion,
) -> Result<(Vec<DriftException>, Option<ExceptionCursor>), ServiceError> {
    let (mut page, next) = exception_page(services, council, caller, question).await?;
    for case in visible(services, caller, page.iter().map(|row| row.case.id).collect()).await? {
        for row in page.iter_mut().filter(|row| row.case.id == case.id) {
            row.case.details.clone_from(&case.details);
        }
    }
    Ok((page, next))
}
