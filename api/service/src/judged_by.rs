//! Identifies the edition and the plugin whose rules assessed a record. It is stored with the record.

use serde::{Deserialize, Serialize};

/// An edition of a policy and the plugin that provides it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct JudgedBy {
    pub edition: String,
    pub plugin_id: String,
    pub plugin_version: String,
    /// SHA-256 of the plugin file.
    pub plugin_digest: String,
}
