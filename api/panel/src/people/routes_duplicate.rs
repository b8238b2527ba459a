//! When a request is refused because another person has the same reference, adds a link to that person to the error.

use permanence_http::Reply;
use permanence_http::outcome::naming_duplicate;
use permanence_service::{CouncilContext, ServiceError};

use super::store::person_find_by_reference;

pub(super) async fn with_existing_person<T>(
    context: &CouncilContext,
    reference: Option<String>,
    outcome: Result<T, ServiceError>,
) -> Reply<T> {
    let other = match (&outcome, &reference) {
        (Err(ServiceError::AlreadyExists(_)), Some(reference)) => {
            context
                .read(async |conn, council| {
                    person_find_by_reference(conn, council, reference).await
                })
                .await?
        }
        _ => None,
    };
    outcome.map_err(|error| {
        let problem = naming_duplicate(error, "/reference", "Another person has this reference.");
        problem.naming(&context.caller, "people", other.map(|it| it.id))
    })
}
