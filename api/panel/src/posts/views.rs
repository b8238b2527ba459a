//! What was recorded on behalf of a post, as the API returns it.

use permanence_api_macros::dto;
use permanence_core::Finding;
use permanence_core::panel::Recorder;
use permanence_http::Reply;
use permanence_http::auth::{Authz, Right, Scope};

use super::privilege::Privilege;
use super::record::OnBehalf;
use super::record::post_warning;

/// The user who recorded a decision.
#[dto]
pub struct RecorderView {
    /// Id of the user, by the `sub` claim of their token.
    #[rule(len(1, 500))]
    #[schema(example = "pa-7")]
    pub id: String,
    /// Role of the user.
    #[rule(len(1, 80))]
    #[schema(example = "panel_administrator")]
    pub role: Option<String>,
    /// Name of the user, if the council has a record of them.
    #[rule(len(1, 200))]
    #[schema(example = "Ellis Marlow")]
    pub name: Option<String>,
}

impl From<Recorder> for RecorderView {
    fn from(recorder: Recorder) -> Self {
        Self { id: recorder.id, role: recorder.role, name: recorder.name }
    }
}

/// Something that a user recorded on behalf of a post.
#[dto(from(note: &OnBehalf))]
pub struct OnBehalfView {
    /// The post, a code of the list `roles`.
    #[rule(len(1, 80))]
    #[schema(example = "team_manager")]
    pub post: String,
    /// The user who recorded it.
    #[value(note.recorded_by.clone().into())]
    pub recorded_by: RecorderView,
    /// The warning `post_not_held` on a record from before version 2.0, which refuses such a request; otherwise null.
    #[value(post_warning(note))]
    pub finding: Option<Finding>,
}

impl OnBehalfView {
    /// The views of these notes.
    pub fn all<'a>(notes: impl IntoIterator<Item = &'a OnBehalf>) -> Vec<Self> {
        notes.into_iter().map(Self::from).collect()
    }
}

/// What the caller of a request may read of privileged text.
pub async fn privilege<S: Scope>(who: &Authz<S>) -> Reply<Privilege> {
    let is_held = !who.principal().reach(Right::PrivilegedRead).is_none();
    let permitted = is_held.then(|| who.scope_of(Right::PrivilegedRead));
    let reach = who.principal().reach(Right::CasesRead);
    let readable = who.limits().scope(who.principal(), reach, Right::PrivilegedRead);
    Ok(Privilege::of(&who.context()?, permitted, readable).await?)
}
