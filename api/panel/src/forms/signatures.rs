//! Checks the signatures on a submitted form.
//! A field named after a role, such as `teamManagerSignature`, is that role's signature, and only a holder of the role may fill it in.

use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_core::code::camel;
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Map, Value};

use crate::posts::record::check_posts;
use crate::posts::service::Posts;

/// Each post with the field for its signature.
fn fields() -> Vec<(Code, String)> {
    let posts = Role::ALL.iter().filter_map(|role| Code::new(role.as_str()).ok());
    posts.map(|post| (post.clone(), camel(&format!("{post}_signature")))).collect()
}

/// Removes the earlier signatures, except the caller's own, if a form's answers change.
/// A signature is only for the answers that were signed.
pub(super) async fn remove_outdated(
    context: &CouncilContext,
    case: Option<&Case>,
    before: &Map<String, Value>,
    after: &mut Map<String, Value>,
) -> Result<(), ServiceError> {
    let fields = fields();
    let is_answer = |name: &&String| fields.iter().all(|(_, field)| field != *name);
    if before.keys().chain(after.keys()).filter(is_answer).all(|it| before.get(it) == after.get(it))
    {
        return Ok(());
    }
    for (post, field) in fields {
        if before.contains_key(&field)
            && before.get(&field) == after.get(&field)
            && !Posts::of(context, context.services.today()).await?.holds(post.as_str(), case)
        {
            after.shift_remove(&field);
        }
    }
    Ok(())
}

/// Refuses a new or changed signature for a post that the caller does not hold.
pub(super) async fn check_signatures(
    context: &CouncilContext,
    case: Option<&Case>,
    before: &Map<String, Value>,
    after: &Map<String, Value>,
) -> Result<(), ServiceError> {
    for (post, field) in fields() {
        if after.get(&field).is_some_and(|it| !it.is_null() && before.get(&field) != Some(it)) {
            let note = Posts::of(context, context.services.today()).await?.on_behalf(&post, case);
            check_posts(note.as_slice(), &format!("/content/{field}"))?;
        }
    }
    Ok(())
}
