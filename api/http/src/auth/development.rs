//! The development key: signs tokens for local use, and is rejected outside development mode.

use std::fs;
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};

use aws_lc_rs::signature::Ed25519KeyPair;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use jsonwebtoken::jwk::Jwk;
use jsonwebtoken::{Algorithm, DecodingKey, EncodingKey, Header};
use permanence_store::private;
use serde_json::json;
use uuid::Uuid;

use super::DEVELOPMENT_ISSUER;
use super::Role;

/// An Ed25519 key that exists only on this machine.
pub struct DevelopmentKey {
    signing: EncodingKey,
    pub(super) verifying: DecodingKey,
}

/// The claims of a development token that is to be signed.
#[derive(Debug, Clone)]
pub struct Minted<'a> {
    pub subject: &'a str,
    pub councils: &'a [String],
    pub roles: &'a [Role],
    pub teams: &'a [String],
    /// Audience of the token: the audience of the service.
    pub audience: &'a str,
    /// Start of validity, in seconds since 1970.
    pub from: i64,
    /// End of validity, in seconds since 1970.
    pub until: i64,
}

impl DevelopmentKey {
    /// Reads the key from a file, or creates the file on first use with access for its owner only.
    pub fn open(path: &Path) -> Result<Self, String> {
        let fail = |what: &str, cause: &dyn std::fmt::Display| {
            format!("the development key {}: {what}: {cause}", path.display())
        };
        let pem = match fs::read(path) {
            Err(error) if error.kind() == ErrorKind::NotFound => {
                let pem = generate().map_err(|cause| fail("cannot be created", &cause))?;
                create_private(path, &pem).map_err(|cause| fail("cannot be written", &cause))?;
                // Another process may have been faster, and every process must use the same key.
                fs::read(path)
            }
            read => read,
        };
        let pem = pem.map_err(|cause| fail("cannot be read", &cause))?;
        Self::from_pem(&pem).map_err(|cause| fail("is not an Ed25519 key in PEM", &cause))
    }

    /// Creates a key that exists only as long as the process.
    pub fn ephemeral() -> Result<Self, String> {
        let pem = generate()?;
        Self::from_pem(&pem).map_err(|cause| cause.to_string())
    }

    fn from_pem(pem: &[u8]) -> Result<Self, jsonwebtoken::errors::Error> {
        super::install_crypto();
        let signing = EncodingKey::from_ed_pem(pem)?;
        let verifying =
            DecodingKey::from_jwk(&Jwk::from_encoding_key(&signing, Algorithm::EdDSA)?)?;
        Ok(Self { signing, verifying })
    }

    pub fn mint(&self, token: &Minted<'_>) -> Result<String, String> {
        let claims = json!({
            "iss": DEVELOPMENT_ISSUER,
            "aud": token.audience,
            "sub": token.subject,
            "iat": token.from,
            "nbf": token.from,
            "exp": token.until,
            "councils": token.councils,
            "roles": token.roles.iter().map(|role| role.as_str()).collect::<Vec<_>>(),
            "teams": token.teams,
        });
        jsonwebtoken::encode(&Header::new(Algorithm::EdDSA), &claims, &self.signing)
            .map_err(|cause| cause.to_string())
    }
}

impl std::fmt::Debug for DevelopmentKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("DevelopmentKey")
    }
}

fn generate() -> Result<Vec<u8>, String> {
    let random = aws_lc_rs::rand::SystemRandom::new();
    let document = Ed25519KeyPair::generate_pkcs8v1(&random).map_err(|cause| cause.to_string())?;
    let text = STANDARD.encode(document.as_ref());
    Ok(format!("-----BEGIN PRIVATE KEY-----\n{text}\n-----END PRIVATE KEY-----\n").into_bytes())
}

/// Creates the file with its whole content at once, so that no process reads a part of it. An existing file is kept.
fn create_private(path: &Path, pem: &[u8]) -> std::io::Result<()> {
    if let Some(folder) = path.parent().filter(|folder| !folder.as_os_str().is_empty()) {
        private::create_folder(folder)?;
    }
    let mut name = path.as_os_str().to_owned();
    name.push(format!(".{}", Uuid::now_v7()));
    let whole = PathBuf::from(name);
    let mut file = private::file().write(true).create_new(true).open(&whole)?;
    let created = file.write_all(pem).and_then(|()| file.sync_all()).and_then(|()| {
        match fs::hard_link(&whole, path) {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => Ok(()),
            // Some file systems have no links. Renaming is atomic too, but the last process wins.
            Err(_) => fs::rename(&whole, path),
            Ok(()) => Ok(()),
        }
    });
    // After renaming there is nothing to remove.
    let _ = fs::remove_file(&whole);
    created
}

#[cfg(test)]
mod tests {
    #![allow(clippy::expect_used)]
    use super::*;
    use std::sync::Barrier;

    #[test]
    fn processes_that_start_together_use_the_same_key() {
        let folder = tempfile::tempdir().expect("a folder");
        for round in 0..20 {
            let path = folder.path().join(format!("new/{round}/key.pem"));
            let together = Barrier::new(8);
            let token = || {
                together.wait();
                let key = DevelopmentKey::open(&path).expect("a key");
                let minted = Minted {
                    subject: "somebody",
                    councils: &[],
                    roles: &[],
                    teams: &[],
                    audience: "permanence",
                    from: 0,
                    until: 1,
                };
                key.mint(&minted).expect("a token")
            };
            let tokens: Vec<String> = std::thread::scope(|scope| {
                let threads: Vec<_> = (0..8).map(|_| scope.spawn(token)).collect();
                threads.into_iter().map(|thread| thread.join().expect("it ends")).collect()
            });
            // Signatures with Ed25519 are deterministic, so equal tokens have the same key.
            assert!(tokens.windows(2).all(|pair| pair.first() == pair.last()));
            let files = fs::read_dir(path.parent().expect("a folder")).expect("a folder");
            assert_eq!(files.count(), 1, "no temporary file is left");
        }
    }
}
