//! Encrypts the secrets in the database with a key that is kept outside it.
//!
//! An encrypted secret is the text `sealed:` and hexadecimal digits. It can be decrypted only for the record that it belongs to.

use std::path::Path;

use permanence_store::StoreError;
use permanence_store::idempotency::FirstAnswer;

use crate::config::{ConfigError, Secrets};
use crate::cursor_keys::CursorKey;

/// The beginning of an encrypted secret.
pub const SEALED: &str = "sealed:";

const UNREADABLE: &str = "a secret is encrypted with a key that is not in `secrets.key_file`";

/// The keys of `secrets.key_file`. The first one encrypts, and all decrypt. Without any, secrets stay plain.
#[derive(Debug, Default)]
pub struct SecretKeys(Vec<CursorKey>);

#[must_use]
pub fn is_sealed(stored: &str) -> bool {
    stored.starts_with(SEALED)
}

/// Identifies the response that is stored under an idempotency key, as the `record` for which its secret is encrypted.
#[must_use]
pub fn response_record(council: &str, caller: &str, operation: &str, key: &str) -> String {
    format!("response\n{council}\n{caller}\n{operation}\n{key}")
}

impl SecretKeys {
    /// Reads the file: a key on each line, except empty lines and those that begin with `#`.
    pub fn load(settings: &Secrets) -> Result<Self, ConfigError> {
        let path: &Path = &settings.key_file;
        if path.as_os_str().is_empty() {
            return Ok(Self::default());
        }
        let bad = |cause: String| ConfigError::Key {
            key: "secrets.key_file".to_owned(),
            cause: format!("{} {cause}", path.display()),
        };
        let text = std::fs::read_to_string(path)
            .map_err(|cause| bad(format!("cannot be read: {cause}")))?;
        let mut keys = Vec::new();
        for (number, line) in (1_u32..).zip(text.lines().map(str::trim)) {
            if line.is_empty() || line.starts_with('#') {
                continue;
            }
            keys.push(hex::decode(line).ok().and_then(|key| CursorKey::new(&key).ok()).ok_or_else(|| {
                bad(format!(
                    "has no key on line {number}; a key is 64 hexadecimal digits, as `openssl rand -hex 32` prints them"
                ))
            })?);
        }
        if keys.is_empty() { Err(bad("contains no key".to_owned())) } else { Ok(Self(keys)) }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Encrypts a secret for storing in this record. Without keys it is returned unchanged.
    pub fn seal(&self, record: &str, secret: &str) -> Result<String, StoreError> {
        let Some(key) = self.0.first() else { return Ok(secret.to_owned()) };
        let sealed = key.seal(record, secret.as_bytes().to_vec());
        let sealed = sealed.ok_or(StoreError::Corrupt("a secret cannot be encrypted"))?;
        Ok(format!("{SEALED}{}", hex::encode(sealed)))
    }

    /// Decrypts a stored secret of this record.
    pub fn open(&self, record: &str, stored: &str) -> Result<String, StoreError> {
        match is_sealed(stored) {
            true => open_with(&self.0, record, stored).ok_or(StoreError::Corrupt(UNREADABLE)),
            false => Ok(stored.to_owned()),
        }
    }

    /// Whether a stored secret is encrypted with the current key, or is plain if there are no keys.
    #[must_use]
    pub fn is_current(&self, record: &str, stored: &str) -> bool {
        match self.0.get(..1) {
            Some(first) => open_with(first, record, stored).is_some(),
            None => !is_sealed(stored),
        }
    }
}

/// Replaces the parts of a response that can contain a secret.
pub(crate) fn convert_response(
    answer: FirstAnswer,
    convert: impl Fn(&str) -> Result<String, StoreError>,
) -> Result<FirstAnswer, StoreError> {
    let location = answer.location.as_deref().map(&convert).transpose()?;
    Ok(FirstAnswer { body: convert(&answer.body)?, location, ..answer })
}

fn open_with(keys: &[CursorKey], record: &str, stored: &str) -> Option<String> {
    let sealed = hex::decode(stored.strip_prefix(SEALED)?).ok()?;
    String::from_utf8(keys.iter().find_map(|key| key.open(record, &sealed))?).ok()
}
