//! The configured transport for mail: an SMTP server or a folder.

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use chrono::{DateTime, Utc};
use lettre::Address;
use lettre::message::Mailbox;
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::Certificate;
use permanence_core::CouncilCode;
use permanence_panel::mail::{Message, Sender};
use permanence_service::config::{ConfigError, Mail, MailRoute};
use permanence_store::ids::AuditEventId;
use permanence_store::private;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject as _;

use super::mime::Content;
use super::smtp::{Blame, Failure, Server, SignIn};
use super::{mime, token};

/// Sends the messages of one round of the mail worker. An OAuth token is fetched once, and kept for that round.
pub struct Mailer {
    settings: Mail,
    from: Mailbox,
    target: Target,
    sign_in: Option<SignIn>,
}

enum Target {
    Server(Server),
    Folder(PathBuf),
}

impl Mailer {
    /// Validates the addresses in the settings and reads `mail.ca_file`. It opens no connection.
    pub fn new(settings: &Mail) -> Result<Self, ConfigError> {
        let from = settings.from.parse::<Mailbox>().ok();
        let from = from.filter(|from| mime::address(from.email.as_ref()).is_some());
        let from = from.ok_or_else(|| ConfigError::Key {
            key: "mail.from".to_owned(),
            cause: "must be one address, such as `Permanence panel <panels@anytown.example>`"
                .into(),
        })?;
        if !settings.operator.is_empty() && mime::address(&settings.operator).is_none() {
            let cause = "must be one address, such as `operator@anytown.example`".to_owned();
            return Err(ConfigError::Key { key: "mail.operator".to_owned(), cause });
        }
        let target = match settings.route()? {
            MailRoute::Folder(folder) => Target::Folder(folder),
            MailRoute::Server { host, port, tls } => {
                let authority = authority(&settings.ca_file)
                    .map_err(|cause| ConfigError::Key { key: "mail.ca_file".to_owned(), cause })?;
                let timeout = Duration::from_secs(settings.timeout_seconds);
                let from = from.email.clone();
                Target::Server(Server { host, port, tls, authority, timeout, from })
            }
        };
        Ok(Self { settings: settings.clone(), from, target, sign_in: None })
    }

    pub(super) fn sender(&self) -> Sender {
        let link = self.settings.front_end.trim_end_matches('/').to_owned();
        Sender { link, address: self.from.email.to_string() }
    }

    /// Tests the settings by signing in and naming the sender, without sending a message.
    /// Returns the server's reply if it refuses mail to the sender's own address.
    pub async fn check(&mut self) -> Result<Option<String>, String> {
        match self.hand_over(String::new(), None).await {
            Ok(()) => Ok(None),
            Err(failure) if failure.blame == Blame::AddressOrRelay => Ok(Some(failure.detail)),
            Err(failure) if failure.detail.contains("CaUsedAsEndEntity") => Err(format!(
                "{} (the server's own certificate must have CA:FALSE, which `openssl req -x509` does not set by itself)",
                failure.problem
            )),
            Err(failure) => Err(format!("{} ({})", failure.problem, failure.detail)),
        }
    }

    pub(super) async fn send(
        &mut self,
        council: &CouncilCode,
        message: &Message,
        now: DateTime<Utc>,
    ) -> Result<(), Failure> {
        let id = mime::id_of(council, message);
        let Message { address, subject, text, invitation, .. } = message;
        let content = Content { address, subject, text, invitation: invitation.as_ref() };
        let composed = self.compose(id, &content, now)?;
        let kind = message.code.replace(|letter: char| !letter.is_ascii_alphanumeric(), "_");
        self.hand_over(format!("{council}-{kind}-{id}.eml"), Some(composed)).await
    }

    /// Sends a text to `mail.operator`. It uses no queue, because the database may be what has failed.
    pub async fn send_to_operator(
        &mut self,
        subject: &str,
        text: &str,
        now: DateTime<Utc>,
    ) -> Result<(), String> {
        let explain = |failure: Failure| format!("{} ({})", failure.problem, failure.detail);
        let content = Content { address: &self.settings.operator, subject, text, invitation: None };
        let id = AuditEventId::generate();
        let composed = self.compose(id, &content, now).map_err(explain)?;
        self.hand_over(format!("alerts-{id}.eml"), Some(composed)).await.map_err(explain)
    }

    fn compose(
        &self,
        id: AuditEventId,
        content: &Content<'_>,
        now: DateTime<Utc>,
    ) -> Result<(Address, Vec<u8>), Failure> {
        mime::compose(&self.from, id, content, now).ok_or_else(|| Failure {
            blame: Blame::Address,
            ..unusable("address_not_allowed", &"it is not one e-mail address")
        })
    }

    async fn hand_over(
        &mut self,
        file: String,
        message: Option<(Address, Vec<u8>)>,
    ) -> Result<(), Failure> {
        let done = match &self.target {
            Target::Folder(folder) => {
                let folder = folder.clone();
                tokio::task::spawn_blocking(move || {
                    let write = |(_, content): (_, Vec<u8>)| {
                        private::create_file(&folder.join(file))?.write_all(&content)
                    };
                    private::create_folder(&folder)
                        .and_then(|()| message.map_or(Ok(()), write))
                        .map_err(|cause| unusable("not_reached:connection", &cause))
                })
            }
            Target::Server(server) => {
                if self.sign_in.is_none() && !self.settings.user.is_empty() {
                    self.sign_in = Some(sign_in(&self.settings).await?);
                }
                let (server, sign_in) = (server.clone(), self.sign_in.clone());
                tokio::task::spawn_blocking(move || server.send(sign_in.as_ref(), message))
            }
        };
        done.await.map_err(|cause| unusable("not_reached:no_response", &cause))?
    }
}

async fn sign_in(settings: &Mail) -> Result<SignIn, Failure> {
    let user = settings.user.clone();
    if settings.token_url.is_empty() {
        let password = settings.password.0.clone();
        return Ok((&[Mechanism::Plain, Mechanism::Login], Credentials::new(user, password)));
    }
    let token =
        token::fetch(settings).await.map_err(|why| unusable("not_reached:sign_in", &why))?;
    Ok((&[Mechanism::Xoauth2], Credentials::new(user, token)))
}

fn unusable(problem: &'static str, cause: &impl ToString) -> Failure {
    Failure { blame: Blame::Server, problem, status: None, detail: cause.to_string() }
}

fn authority(file: &Path) -> Result<Option<Certificate>, String> {
    if file.as_os_str().is_empty() {
        return Ok(None);
    }
    let pem = std::fs::read(file).map_err(|cause| format!("the file cannot be read: {cause}"))?;
    let has_one = CertificateDer::from_pem_slice(&pem).is_ok();
    let found = Certificate::from_pem(&pem).ok().filter(|_| has_one);
    found.map(Some).ok_or_else(|| "the file has no certificate in the PEM format".to_owned())
}
