//! The audience of a request for a report.

use permanence_http::Reply;
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::{Problem, ProblemCode};

use crate::audience::Audience;

/// Refuses a caller who sees no case of the team.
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
