//! A member's own apologies. Permission: `panel.read`, with an appointment to the sitting's panel.

use std::sync::Arc;

use permanence_api_macros::{dto, op};
use permanence_core::identifier::owned_id;
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::{admits, once};
use permanence_http::{
    Created, Idempotency, Json, NoContent, Path, RemovalCondition, Reply, Routes,
};

use super::apologies;
use crate::offers::tasks::TaskOffers;
use crate::sittings::routes::SittingPath;
use crate::tasks::record::Task;
use crate::tasks::views::FollowUpView;

pub(super) fn configure(routes: &mut Routes) {
    routes.add(send_apologies).add(withdraw_apologies);
}

/// A member's apologies for one sitting.
#[dto(input)]
pub struct ApologiesCreation {
    /// A message for the administrator. It is kept with the task, and not in the attendance or the minutes. Name no child.
    #[rule(len(1, 2000))]
    #[schema(example = "I am in court that day.")]
    pub reason: Option<String>,
    /// The council's id for the person whom you propose as your substitute: their `reference` in `listPeople`.
    #[rule(len(1, 200))]
    #[schema(example = json!(null))]
    pub substitute_ref: Option<String>,
}

/// Send your apologies
///
/// For a member whose term includes the day of a coming sitting. The panel administrator gets the task `agree_apologies`, with
/// `details.apologies`. `completeTask` agrees: it records the apologies in the attendance, and lists the substitute, who then gets
/// the papers of this sitting only. `cancelFollowUp` refuses. You find the answer with `asked` of `listTasks`.
///
/// If your apologies are recorded without a substitute, send them again to propose one. Otherwise a second request returns 409.
#[op(post "/v1/councils/{council}/sittings/{sittingId}/apologies", tag = "Panel", also(409))]
async fn send_apologies(
    who: Authz<scope::PanelRead>,
    path: Path<SittingPath>,
    key: Idempotency,
    body: Json<ApologiesCreation>,
) -> Reply<Created<FollowUpView>> {
    let (context, body) = (who.context()?, body.0);
    let (council, today) = (context.caller.council.clone(), context.services.today());
    let offers = Arc::new(TaskOffers::unread(&context));
    let answer = move |task: &Task| {
        let view = FollowUpView::new(task, today).checked(task, None, &offers);
        let location = format!("/v1/councils/{council}/follow-ups/{}", task.id);
        Ok(Created::new(view, location, task.version))
    };
    let (once, created) = once(&key, &context.caller, answer);
    let (id, substitute) = (path.sitting_id.into(), body.substitute_ref.map(owned_id));
    created(apologies::send(&context, id, body.reason, substitute, once).await?)
}

/// Take back your apologies
///
/// Until the sitting begins, a member can take back their apologies, whether or not they are agreed. The apologies and the
/// substitute whom the member proposed leave the attendance at once, and the administrator then gets the task `check_attendance`.
/// `If-Match` is the version of the sitting.
#[op(delete "/v1/councils/{council}/sittings/{sittingId}/apologies", tag = "Panel", also(409))]
async fn withdraw_apologies(
    who: Authz<scope::PanelRead>,
    path: Path<SittingPath>,
    version: RemovalCondition,
) -> Reply<NoContent> {
    apologies::withdraw(&who.context()?, path.sitting_id.into(), admits(version.0)).await?;
    Ok(NoContent)
}
