//! Keeps legally privileged text out of the audit log, whose readers may not have access to it. An event has a salted digest of
//! the text instead.
//!
//! Anyone who has the salt could confirm a guess of the text, so no response contains the member [`SEAL`].

use aws_lc_rs::digest::{SHA256, digest};
use aws_lc_rs::rand;
use permanence_store::StoreError;
use serde_json::Value;

/// The member of an event's document with the salt and the digest.
pub const SEAL: &str = "privilegedDigest";

/// Takes the privileged text out of a record's JSON form; `None` for a kind of record without such text.
pub fn take_privileged(kind: &str, record: &mut Value) -> Option<Value> {
    match kind {
        "legal_advice" => record.get_mut("advice").map(Value::take),
        "minutes" => {
            let items = record.pointer_mut("/content/items")?.as_array_mut()?.iter_mut();
            let texts = items.filter_map(Value::as_object_mut).flat_map(|item| {
                [item.get_mut("privileged").map(Value::take), item.shift_remove("earlierWordings")]
            });
            Some(texts.flatten().collect())
        }
        _ => None,
    }
}

/// Replaces the privileged text of a record by its digest.
pub(crate) fn seal(kind: &str, record: &mut Value) -> Result<(), StoreError> {
    if let Some(text) = take_privileged(kind, record)
        && let Some(members) = record.as_object_mut()
    {
        let mut salt = [0; 16];
        rand::fill(&mut salt).map_err(|_| StoreError::Corrupt("no random numbers for a salt"))?;
        members.insert(SEAL.to_owned(), salted(&hex::encode(salt), &text).into());
    }
    Ok(())
}

/// Whether the member [`SEAL`] was made from this result of [`take_privileged`].
#[must_use]
pub fn is_seal_of(seal: &str, text: &Value) -> bool {
    seal.split_once(':').is_some_and(|(salt, _)| salted(salt, text) == seal)
}

fn salted(salt: &str, text: &Value) -> String {
    format!("{salt}:{}", hex::encode(digest(&SHA256, format!("{salt}{text}").as_bytes())))
}
