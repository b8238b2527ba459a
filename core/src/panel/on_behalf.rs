//! Who recorded a decision or another step, and on behalf of which post if they do not hold it themselves.

use serde::{Deserialize, Serialize};

use crate::code::Code;

/// The user who recorded something, as they were at the time.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recorder {
    /// Id of the user.
    pub id: String,
    /// Role of the user.
    pub role: Option<String>,
    /// Name of the user, if the council has a record of them.
    pub name: Option<String>,
}

/// Something that a user recorded for the holder of a post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct OnBehalf {
    pub post: Code,
    pub recorded_by: Recorder,
    /// Whether it is the user's job to record for others.
    pub permitted: bool,
    /// Whether the person whom the request names for the post is the child's social worker.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub names_worker: bool,
}
