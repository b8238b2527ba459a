//! A field of a form such as `teamManagerSignature` is the signature of that role.

use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_core::code::camel;
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Map, Value};

use crate::posts::record::OnBehalf;
use crate::posts::service::Posts;

/// Refuses a new or changed signature for a post that the caller does not hold.
pub(super) async fn check_signatures(
    context: &CouncilContext,
    case: Option<&Case>,
    before: &Map<String, Value>,
    after: &Map<String, Value>,
) -> Result<(), ServiceError> {
    for post in Role::ALL.iter().filter_map(|role| Code::new(role.as_str()).ok()) {
        let field = camel(&format!("{post}_signature"));
        if after.get(&field).is_some_and(|it| !it.is_null() && before.get(&field) != Some(it)) {
            let note = Posts::of(context, context.services.today()).await?.on_behalf(&post, case);
            OnBehalf::check(note.as_slice(), &format!("/content/{field}"))?;
        }
    }
    Ok(())
}
