//! The records of a letter template and of an issued letter.

use chrono::{DateTime, Utc};
use permanence_core::Code;
use permanence_pages::Document;
use permanence_store::ids::{IssuedLetterId, TaskId, TemplateId};
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

/// The field of a letter's details with the digest of the issued text. Through it, the audit log proves what the letter said.
pub const ISSUED_DIGEST: &str = "issuedSha256";

/// A council's template for a letter. The audit log stores its JSON form.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct LetterTemplate {
    pub id: TemplateId,
    pub code: Code,
    /// Text, in Markdown with placeholders.
    pub text: String,
    /// Version, starting at 1; each change increments it. 0 for the template that applies without one of the council's own.
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

/// A letter as it was issued; it is never changed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IssuedLetter {
    pub id: IssuedLetterId,
    /// Id of the letter.
    pub follow_up_id: TaskId,
    pub content: Document,
    pub issued_at: DateTime<Utc>,
}

impl IssuedLetter {
    /// The digest of the content as it is stored.
    pub fn digest(&self) -> Result<String, serde_json::Error> {
        digest_of(&self.content)
    }
}

pub(crate) fn digest_of(content: &Document) -> Result<String, serde_json::Error> {
    Ok(hex::encode(Sha256::digest(serde_json::to_string(content)?)))
}
