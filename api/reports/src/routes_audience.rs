//! Determines from a request's permissions which children its report counts, and how exactly; see [`Audience`].

use permanence_http::Reply;
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::{Problem, ProblemCode};

use crate::audience::Audience;

/// Builds the caller's audience. Fails with 403 if they ask for a team of which they can read no case.
pub(crate) async fn audience(
    who: &Authz<scope::ReportsRead>,
    team: Option<&str>,
) -> Reply<Audience> {
    let reading = who.if_permitted::<scope::CasesRead>().await?.map(|it| it.caller());
    Audience::of(&who.context()?, reading.as_ref(), team).await?.ok_or_else(|| {
        let detail = "You can read no case of this team, so you cannot have its figures. Check the team's name, or ask for the whole council.";
        Problem::new(ProblemCode::Forbidden, detail)
    })
}
