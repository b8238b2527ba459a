//! A mock OpenID provider on loopback, with signing keys and with the faults that real providers have.

use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{SystemTime, UNIX_EPOCH};

use aws_lc_rs::encoding::AsDer;
use aws_lc_rs::rand::SystemRandom;
use aws_lc_rs::rsa::KeySize;
use aws_lc_rs::signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, Ed25519KeyPair};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use jsonwebtoken::jwk::{Jwk, PublicKeyUse};
use jsonwebtoken::{Algorithm, EncodingKey, Header};
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{NOW, TestApp, councils};

/// How the provider answers.
#[derive(Debug, Clone)]
pub enum Answers {
    /// With its keys.
    Keys(Value),
    /// By closing the connection.
    Nothing,
    /// Never: the connection stays open.
    Never,
    /// With this status and body, whatever is asked.
    With(u16, &'static str),
}

/// A mock OpenID provider. Its answers can be changed while it runs.
pub struct Provider {
    address: String,
    answers: Arc<Mutex<Answers>>,
    asked: Arc<AtomicUsize>,
}

/// A signing key of the provider.
pub struct SigningKey {
    /// Its id.
    pub id: &'static str,
    algorithm: Algorithm,
    key: EncodingKey,
}

impl Provider {
    /// A provider that publishes these keys.
    pub fn start(keys: &[&SigningKey]) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let address = format!("http://{}", listener.local_addr().expect("an address"));
        let answers = Arc::new(Mutex::new(Answers::Nothing));
        let provider = Self { address, answers, asked: Arc::default() };
        provider.publish(keys);
        let (answers, asked, own) =
            (provider.answers.clone(), provider.asked.clone(), provider.address.clone());
        std::thread::spawn(move || {
            let mut hanging = Vec::new();
            for stream in listener.incoming() {
                let Ok(stream) = stream else { return };
                let now = answers.lock().expect("nobody panicked").clone();
                hanging.extend(answer(stream, &now, &own, &asked));
            }
        });
        provider
    }

    /// Publishes exactly these keys.
    pub fn publish(&self, keys: &[&SigningKey]) {
        let keys: Vec<Jwk> = keys.iter().map(|key| key.public()).collect();
        self.answer(Answers::Keys(json!({ "keys": keys })));
    }

    /// Changes the answers from now on.
    pub fn answer(&self, answers: Answers) {
        *self.answers.lock().expect("nobody panicked") = answers;
    }

    /// Number of requests for the keys.
    pub fn asked(&self) -> usize {
        self.asked.load(Ordering::SeqCst)
    }

    /// Its address, which is also its name as an issuer.
    pub fn address(&self) -> &str {
        &self.address
    }

    /// The value of the configuration key `auth.issuers` that trusts this provider.
    pub fn issuers(&self) -> String {
        format!(
            "[{{issuer = \"{}\", algorithms = [\"RS256\", \"ES256\", \"EdDSA\"], tenant = \"t-1\", councils = [\"anytown\"], \
             subject_claim = \"oid\", teams_claim = \"groups\", \
             roles = {{\"Permanence.Officer\" = \"council_officer\", \"Permanence.Manager\" = \"team_manager\"}}}}]",
            self.address
        )
    }

    /// Starts a server that trusts this provider.
    pub async fn trusted(&self, settings: &[(&str, &str)]) -> TestApp {
        let issuers = self.issuers();
        let own = [("PERMANENCE__MODE", "development"), ("PERMANENCE__AUTH__ISSUERS", &issuers)];
        let settings = [&own, settings].concat();
        TestApp::with(TestDatabase::sqlite(), councils(), NOW, &settings).await
    }

    /// The claims of a good token.
    pub fn claims(&self) -> Value {
        json!({
            "iss": self.address, "aud": "permanence", "tid": "t-1", "oid": "person-1", "sub": "pairwise",
            "exp": now() + 600, "nbf": now() - 10, "roles": ["Permanence.Officer"],
        })
    }
}

/// Answers one request; a connection that is not answered is returned, so that it stays open.
fn answer(
    mut stream: TcpStream,
    answers: &Answers,
    own: &str,
    asked: &AtomicUsize,
) -> Option<TcpStream> {
    if matches!(answers, Answers::Never) {
        return Some(stream);
    }
    let mut request = [0; 2048];
    let read = stream.read(&mut request).unwrap_or_default();
    let request = String::from_utf8_lossy(&request[..read]).into_owned();
    let is_discovery = request.contains("/.well-known/openid-configuration");
    if !is_discovery {
        asked.fetch_add(1, Ordering::SeqCst);
    }
    let (status, body) = match answers {
        Answers::Nothing | Answers::Never => return None,
        Answers::With(status, body) => (*status, (*body).to_owned()),
        Answers::Keys(_) if is_discovery => {
            (200, json!({ "issuer": own, "jwks_uri": format!("{own}/keys") }).to_string())
        }
        Answers::Keys(keys) => (200, keys.to_string()),
    };
    let length = body.len();
    let head = format!("HTTP/1.1 {status} -\r\ncontent-length: {length}\r\nconnection: close");
    // The server may have stopped waiting.
    let _ = write!(stream, "{head}\r\n\r\n{body}");
    None
}

impl SigningKey {
    /// A new key.
    pub fn new(id: &'static str, algorithm: Algorithm) -> Self {
        let random = SystemRandom::new();
        let pem = |der: &[u8]| {
            format!(
                "-----BEGIN PRIVATE KEY-----\n{}\n-----END PRIVATE KEY-----\n",
                STANDARD.encode(der)
            )
            .into_bytes()
        };
        let key = match algorithm {
            Algorithm::RS256 => {
                let pair = aws_lc_rs::rsa::KeyPair::generate(KeySize::Rsa2048).expect("a key");
                let der: aws_lc_rs::encoding::Pkcs8V1Der<'_> = pair.as_der().expect("its form");
                EncodingKey::from_rsa_pem(&pem(der.as_ref()))
            }
            Algorithm::ES256 => {
                let pair = EcdsaKeyPair::generate_pkcs8(&ECDSA_P256_SHA256_FIXED_SIGNING, &random)
                    .expect("a key");
                EncodingKey::from_ec_pem(&pem(pair.as_ref()))
            }
            _ => EncodingKey::from_ed_pem(&pem(Ed25519KeyPair::generate_pkcs8v1(&random)
                .expect("a key")
                .as_ref())),
        };
        Self { id, algorithm, key: key.expect("a signing key") }
    }

    /// The public part, as providers publish it.
    pub fn public(&self) -> Jwk {
        let mut jwk = Jwk::from_encoding_key(&self.key, self.algorithm).expect("a public key");
        jwk.common.key_id = Some(self.id.to_owned());
        jwk.common.public_key_use = Some(PublicKeyUse::Signature);
        jwk
    }

    /// An access token with these claims.
    pub fn sign(&self, claims: &Value) -> String {
        self.sign_with(claims, |header| header.typ = Some("at+jwt".to_owned()))
    }

    /// A token with these claims and a header of the test's own.
    pub fn sign_with(&self, claims: &Value, change: impl FnOnce(&mut Header)) -> String {
        permanence_api::auth::install_crypto();
        let mut header = Header::new(self.algorithm);
        header.kid = Some(self.id.to_owned());
        change(&mut header);
        jsonwebtoken::encode(&header, claims, &self.key).expect("a token")
    }
}

/// The current time in seconds since 1970.
pub fn now() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).expect("after 1970").as_secs()
}
