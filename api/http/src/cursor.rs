//! Cursors for lists, valid only for the same query and caller.
//!
//! A cursor travels in addresses, which proxies log, and its position can contain a child's name or date of birth. So it is
//! encrypted. Lists outside a council contain no personal data and have no key.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use permanence_service::cursor_keys::CursorKey;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::problem::{FieldError, Problem, ProblemCode, RequestPart};

#[derive(Serialize, Deserialize)]
struct CursorContent<K> {
    /// Fingerprint of the query.
    q: String,
    /// The last key of the previous page.
    k: K,
}

pub(crate) fn encode<K: Serialize>(
    secret: Option<&CursorKey>,
    fingerprint: &str,
    key: &K,
) -> Result<String, Problem> {
    let bytes = match secret {
        Some(secret) => {
            let position = serde_json::to_vec(key).map_err(Problem::internal)?;
            let sealed = secret.seal(fingerprint, position);
            sealed.ok_or_else(|| Problem::internal("a cursor cannot be encrypted"))?
        }
        None => serde_json::to_vec(&CursorContent { q: fingerprint.to_owned(), k: key })
            .map_err(Problem::internal)?,
    };
    Ok(URL_SAFE_NO_PAD.encode(bytes))
}

/// Decodes a cursor; rejects cursors issued for another list, query or caller.
pub(crate) fn decode<K: DeserializeOwned>(
    secret: Option<&CursorKey>,
    fingerprint: &str,
    cursor: &str,
) -> Result<K, Problem> {
    let position = |bytes: Vec<u8>| {
        let sealed = secret.and_then(|secret| secret.open(fingerprint, &bytes));
        if let Some(position) = sealed {
            return serde_json::from_slice(&position).ok();
        }
        // A cursor that is not encrypted is accepted too, because clients may have stored one from an earlier release.
        let inside: CursorContent<K> = serde_json::from_slice(&bytes).ok()?;
        (inside.q == fingerprint).then_some(inside.k)
    };
    URL_SAFE_NO_PAD.decode(cursor).ok().and_then(position).ok_or_else(|| {
        let message = "This cursor was not issued for this query.";
        let error = FieldError::at(RequestPart::Query, "/cursor", "bad_cursor", message);
        Problem::new(ProblemCode::BadCursor, "Start again without a cursor.").with([error])
    })
}

/// Identifies a query by its path, filters and caller.
pub(crate) fn fingerprint(path: &str, query: &str, caller: &str) -> String {
    let mut filters: Vec<(String, String)> = form_urlencoded::parse(query.as_bytes())
        .into_owned()
        .filter(|(name, _)| name != "cursor" && name != "limit")
        .collect();
    filters.sort();
    let mut hash = Sha256::new();
    for part in [path, caller]
        .into_iter()
        .chain(filters.iter().flat_map(|(name, value)| [name.as_str(), value]))
    {
        hash.update((part.len() as u64).to_be_bytes());
        hash.update(part.as_bytes());
    }
    let digest: [u8; 32] = hash.finalize().into();
    URL_SAFE_NO_PAD.encode(digest.get(..9).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn a_cursor_is_valid_only_for_its_own_query() {
        let secret = CursorKey::new(&[7; 32]).unwrap();
        for secret in [Some(&secret), None] {
            let mine = fingerprint("/v1/x", "status=open&limit=5", "me");
            let cursor = encode(secret, &mine, &(3, "a")).unwrap();
            let position = decode::<(i32, String)>(secret, &mine, &cursor);
            assert_eq!(position.unwrap(), (3, "a".to_owned()));
            for other in [
                fingerprint("/v1/x", "status=closed", "me"),
                fingerprint("/v1/y", "status=open", "me"),
                fingerprint("/v1/x", "status=open", "you"),
            ] {
                assert!(decode::<(i32, String)>(secret, &other, &cursor).is_err());
            }
            assert!(decode::<(i32, String)>(secret, &mine, "nonsense").is_err());
            assert!(decode::<(i32, i32)>(secret, &mine, &cursor).is_err());
        }
    }

    #[test]
    fn a_cursor_does_not_reveal_its_position() {
        let secret = CursorKey::new(&[7; 32]).unwrap();
        let query = fingerprint("/v1/x", "", "me");
        let cursor = encode(Some(&secret), &query, &("Example", 3)).unwrap();
        let bytes = URL_SAFE_NO_PAD.decode(&cursor).unwrap();
        assert!(!bytes.windows(7).any(|part| part == b"Example"));
        let other = CursorKey::new(&[8; 32]).unwrap();
        assert!(decode::<(String, i32)>(Some(&other), &query, &cursor).is_err());
    }

    #[test]
    fn a_cursor_from_before_encryption_is_still_valid() {
        let secret = CursorKey::new(&[7; 32]).unwrap();
        let query = fingerprint("/v1/x", "", "me");
        let cursor = encode(None, &query, &3).unwrap();
        assert_eq!(decode::<i32>(Some(&secret), &query, &cursor).unwrap(), 3);
    }

    #[test]
    fn limit_and_cursor_do_not_change_the_fingerprint() {
        assert_eq!(fingerprint("/x", "a=1&limit=5", "me"), fingerprint("/x", "cursor=z&a=1", "me"));
    }
}
