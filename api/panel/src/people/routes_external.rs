//! People by their ids in other systems. Permissions: `panel.read` and `imports.write`.

use permanence_api_macros::op;
use permanence_http::auth::{Authz, scope};
use permanence_http::external::ExternalPath;
use permanence_http::{Json, Path, PutCondition, Reply, Routes, Tagged};

use super::external;
use super::routes::{PersonCreate, new_person};
use super::routes_duplicate::with_existing_person;
use super::views::{PersonView, shown};

pub fn configure(routes: &mut Routes) {
    routes.add(get_external_person).add(put_external_person);
}

/// Get a person by their id in another system
///
/// Returns the person who has this id in `externalRefs`.
#[op(get "/v1/councils/{council}/external/{system}/people/{externalId}", tag = "People")]
async fn get_external_person(
    who: Authz<scope::PanelRead>,
    path: Path<ExternalPath>,
) -> Reply<Tagged<PersonView>> {
    let context = who.context()?;
    let person = external::get(&context, &path.key()?).await?;
    Ok(shown(&context, &person))
}

/// Create or update a person by their id in another system
///
/// Updates the person who has this id in `externalRefs`. Otherwise the person with this `reference` gets the id, and if there
/// is none, they are created. Fields that are absent or null keep their value, and so does `kind` of a known person. The ids of
/// systems that `externalRefs` does not name stay. `leftOn` records that a person has left; to reverse this, name it in `clear`.
///
/// A new carer without a `reference` gets one from the system and the id, such as `lcs:C77`.
#[op(put "/v1/councils/{council}/external/{system}/people/{externalId}", tag = "People", also(409))]
async fn put_external_person(
    who: Authz<scope::ImportsWrite>,
    path: Path<ExternalPath>,
    version: PutCondition,
    body: Json<PersonCreate>,
) -> Reply<Tagged<PersonView>> {
    let (context, key) = (who.context()?, path.key()?);
    let (cleared, new) = (body.cleared()?, new_person(body.0)?);
    let reference = new.reference.clone();
    let person = external::put(&context, &key, version.admits(), new, &cleared).await;
    let person = with_existing_person(&context, reference, person).await?;
    Ok(shown(&context, &person))
}
