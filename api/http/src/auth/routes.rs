//! The caller, as this service sees the token. Permission: `policy.read`, which every role has.

use permanence_api_macros::{dto, op};

use super::{Permitted, Principal, Reach, Right, scope};
use crate::{Json, Reply, Routes};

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
    /// Cases on sittings of which the caller is a member.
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

/// The caller.
#[dto(from(who: &Principal))]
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
    /// Teams, by the council's own names.
    #[rule(items(0, 500))]
    #[schema(example = json!(["north"]))]
    pub teams: Vec<String>,
    /// Permissions that follow from the roles.
    #[rule(items(1, 100))]
    #[value(Right::ALL.iter().filter_map(|right| held(who, *right)).collect())]
    pub permissions: Vec<HeldPermission>,
}

/// Get the caller
///
/// Returns the caller's id, councils, roles, teams and permissions, as this server reads them from the access token. The API
/// description names the permission of every operation, so a client can hide what the caller may not do.
#[op(get "/v1/me", tag = "Councils")]
async fn get_me(who: Permitted<scope::PolicyRead>) -> Reply<Json<Me>> {
    Ok(Json(Me::from(&*who)))
}

fn held(who: &Principal, right: Right) -> Option<HeldPermission> {
    let cases = covered(who.reach(right));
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
