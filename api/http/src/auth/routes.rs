//! The operation that describes the caller: their roles, permissions and teams, as the server reads them from the token.
//! Permission: `policy.read`, which every role has.

use std::sync::Arc;

use permanence_api_macros::{dto, op};
use permanence_service::access::teams::has_no_team_case;
use permanence_service::access::{Limits, of_chair};

use super::{Permitted, Principal, Reach, Right, Role, scope};
use crate::app::State;
use crate::{Json, Reply, Routes};

const LOG_TARGET: &str = "permanence_api::auth::routes";

pub fn configure(routes: &mut Routes) {
    routes.add(get_me);
}

/// Cases that a permission covers.
#[dto(code)]
pub enum Covered {
    /// All cases of the council.
    All,
    /// Cases allocated to the caller.
    Own,
    /// Cases of the caller's teams.
    Team,
    /// Cases on sittings of which the caller is a member or the chair.
    Sitting,
}

/// A permission of the caller.
#[dto]
pub struct HeldPermission {
    /// Permission, as under `security` in the API description.
    #[rule(len(1, 80))]
    #[schema(example = "cases.read")]
    pub permission: String,
    /// Cases that it covers. A case that any entry covers is included.
    #[rule(items(1, 4))]
    pub cases: Vec<Covered>,
}

/// A likely mistake in the caller's access.
#[dto]
pub struct CallerWarning {
    /// Its code. `teams_without_children`: the caller is a manager, and their teams give them no open case.
    /// `chair_not_appointed`: the caller has the role `panel_chair`, and is not appointed to chair a panel.
    #[rule(len(1, 80))]
    #[schema(example = "teams_without_children")]
    pub code: String,
    /// What is wrong.
    #[rule(len(1, 500))]
    #[schema(example = "Your token names no team.")]
    pub message: String,
    /// What to do.
    #[rule(len(1, 500))]
    #[schema(example = "Ask your administrator to give you your team at the identity provider.")]
    pub next_step: String,
}

/// The caller.
#[dto(from(who: &Principal, limits: &Limits, warnings: Vec<CallerWarning>))]
#[schema(as = CallerProfile)]
pub struct Me {
    /// Id of the caller at the identity provider; records name the caller by it.
    #[rule(len(1, 500))]
    #[schema(example = "sw-104")]
    pub subject: String,
    /// Codes of the councils to which the caller has access.
    #[rule(items(0, 500))]
    #[schema(example = json!(["anytown"]))]
    pub councils: Vec<String>,
    /// Roles.
    #[rule(items(1, 50))]
    #[schema(example = json!(["social_worker"]))]
    #[value(who.roles.iter().map(|role| role.as_str().to_owned()).collect())]
    pub roles: Vec<String>,
    /// Teams, as they are compared with the `team` of a case: those in the token, translated by the server's configuration.
    #[rule(items(0, 500))]
    #[schema(example = json!(["north"]))]
    pub teams: Vec<String>,
    /// Permissions that follow from the roles.
    #[rule(items(1, 100))]
    #[value(Right::ALL.iter().filter_map(|right| held(*right, limits.reach(who, *right))).collect())]
    pub permissions: Vec<HeldPermission>,
    /// Likely mistakes in the caller's access. Show them to the user.
    #[rule(items(0, 10))]
    #[value(warnings)]
    pub warnings: Vec<CallerWarning>,
}

/// Get the caller
///
/// Returns the caller's id, councils, roles, teams and permissions, as this server reads them from the access token. The API
/// description names the permission of every operation, so a client can hide what the caller may not do.
///
/// A team manager whose teams give them no open case gets the warning `teams_without_children`. The usual cause is that tokens
/// and cases spell the team differently. A chair without an appointment gets `chair_not_appointed`.
#[op(get "/v1/me", tag = "Councils")]
async fn get_me(who: Permitted<scope::PolicyRead>, state: State) -> Reply<Json<Me>> {
    // The rest of the response comes from the token, so it is sent even if the database fails.
    let is_warned = has_no_team_case(&state.services, &who).await.unwrap_or_else(|fault| {
        let error = &fault as &dyn std::error::Error;
        tracing::warn!(target: LOG_TARGET, error, "the teams of a caller were not checked");
        false
    });
    let mut warnings = Vec::from_iter(is_warned.then(|| teams_without_children(&who)));
    let limits = match of_chair(&state.services, &who).await {
        Ok(limits) => {
            let is_waiting = limits.chairing.as_ref().is_some_and(|it| !it.is_in_office());
            warnings.extend(is_waiting.then(chair_not_appointed));
            limits
        }
        Err(fault) => {
            let error = &fault as &dyn std::error::Error;
            tracing::warn!(target: LOG_TARGET, error, "the appointments of a caller were not checked");
            let mut closed = Limits::default();
            closed.chairing = who.roles.contains(&Role::PanelChair).then(Arc::default);
            closed
        }
    };
    Ok(Json(Me::new(&who, &limits, warnings)))
}

fn chair_not_appointed() -> CallerWarning {
    CallerWarning {
        code: "chair_not_appointed".to_owned(),
        message: "You are not appointed to chair a panel. So as a chair you have no weekly list, and only the sittings that you chaired or are listed to chair.".to_owned(),
        next_step: "If you chair a panel, ask the panel administrator to appoint you, with the user id with which you sign in.".to_owned(),
    }
}

fn teams_without_children(who: &Principal) -> CallerWarning {
    let (message, next_step) = match who.teams.is_empty() {
        true => (
            "Your token names no team.",
            "Ask your administrator to give you your team at the identity provider, and to check `teams_claim` in the server's configuration.",
        ),
        false => (
            "None of your teams has an open case that you can see.",
            "If you expect children, ask your administrator to compare your `teams` with the `team` of their cases. If the names differ, the administrator can translate them under `[auth.issuers.teams]` in the server's configuration.",
        ),
    };
    CallerWarning {
        code: "teams_without_children".to_owned(),
        message: message.to_owned(),
        next_step: next_step.to_owned(),
    }
}

fn held(right: Right, reach: Reach) -> Option<HeldPermission> {
    let cases = covered(reach);
    (!cases.is_empty()).then(|| HeldPermission { permission: right.as_str().to_owned(), cases })
}

fn covered(reach: Reach) -> Vec<Covered> {
    if reach.council {
        return vec![Covered::All];
    }
    let parts = [
        (reach.own, Covered::Own),
        (reach.teams, Covered::Team),
        (reach.sittings, Covered::Sitting),
    ];
    parts.into_iter().filter_map(|(covers, which)| covers.then_some(which)).collect()
}
