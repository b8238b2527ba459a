//! The settings for mail: the server, how to sign in, the sender, and where links lead.

use std::fmt;
use std::path::PathBuf;

use reqwest::Url;
use serde::{Deserialize, Deserializer};

use super::{ConfigError, bad, require};
use crate::outbound::is_loopback;

/// Sending of messages.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Mail {
    /// The mail server; empty if nothing is sent.
    pub url: String,
    /// The sender, with or without a name.
    pub from: String,
    /// Address of the front end, with which links begin.
    pub front_end: String,
    /// The address that gets the server's alerts; empty for none.
    pub operator: String,
    /// The account that signs in; empty for none.
    pub user: String,
    /// The password of the account, or the secret of `client_id`.
    pub password: Password,
    /// Where the OAuth client gets its token; empty to sign in with the password.
    pub token_url: String,
    pub client_id: String,
    /// File with more certificate authorities; empty for none.
    pub ca_file: PathBuf,
    /// Seconds for the mail server to answer.
    pub timeout_seconds: u64,
    /// Seconds between two checks for messages to send.
    pub look_every_seconds: u64,
}

/// A password. It is not printed, not even in an error about its type.
#[derive(Clone)]
pub struct Password(pub String);

impl fmt::Debug for Password {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Password")
    }
}

impl<'de> Deserialize<'de> for Password {
    fn deserialize<D: Deserializer<'de>>(reader: D) -> Result<Self, D::Error> {
        match toml::Value::deserialize(reader)? {
            toml::Value::String(text) => Ok(Self(text)),
            _ => Err(serde::de::Error::custom("must be a text in quotation marks")),
        }
    }
}

/// Where messages go.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MailRoute {
    Server {
        host: String,
        port: u16,
        tls: MailTls,
    },
    /// Each message becomes a file.
    Folder(PathBuf),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MailTls {
    /// STARTTLS; without it nothing is sent.
    Upgraded,
    /// TLS from the first byte.
    Implicit,
    None,
}

impl Mail {
    pub fn is_on(&self) -> bool {
        !self.url.is_empty()
    }

    pub fn route(&self) -> Result<MailRoute, ConfigError> {
        const FORM: &str = "must be `smtp://HOST:PORT` for STARTTLS, `smtps://HOST:PORT` for TLS from the start, or `smtp://HOST:PORT?tls=none`";
        let wrong = || bad("mail.url", FORM);
        let url = Url::parse(&self.url).map_err(|_| wrong())?;
        let cause = "must not contain a user or a password: set `mail.user` and `mail.password`";
        require(url.username().is_empty() && url.password().is_none(), "mail.url", cause)?;
        let (tls, usual_port) = match (url.scheme(), url.query()) {
            ("file", None) => {
                return url.to_file_path().map(MailRoute::Folder).map_err(|()| wrong());
            }
            ("smtp", None) => (MailTls::Upgraded, 587),
            ("smtp", Some("tls=none")) => (MailTls::None, 25),
            ("smtps", None) => (MailTls::Implicit, 465),
            _ => return Err(wrong()),
        };
        let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']).to_owned();
        let is_server = ["", "/"].contains(&url.path()) && url.fragment().is_none();
        require(is_server && !host.is_empty(), "mail.url", FORM)?;
        let is_safe = tls != MailTls::None || self.user.is_empty() || is_loopback(&url);
        let cause = "a password is never sent without TLS: remove `?tls=none`, or `mail.user`";
        require(is_safe, "mail.url", cause)?;
        Ok(MailRoute::Server { host, port: url.port().unwrap_or(usual_port), tls })
    }

    /// Only commands that send check these settings, so that a backup does not need the password.
    pub fn check(&self, is_development: bool) -> Result<(), ConfigError> {
        require(self.timeout_seconds > 0, "mail.timeout_seconds", "must be at least 1")?;
        require(self.look_every_seconds > 0, "mail.look_every_seconds", "must be at least 1")?;
        if !self.is_on() {
            return Ok(());
        }
        let is_folder = matches!(self.route()?, MailRoute::Folder(_));
        let cause = "a folder is only for development mode, because its messages count as sent";
        require(is_development || !is_folder, "mail.url", cause)?;
        require(!self.from.is_empty(), "mail.from", "must be set if `mail.url` is")?;
        let is_front_end = Url::parse(&self.front_end).is_ok_and(|url| {
            let is_plain = url.query().is_none() && url.password().is_none();
            ["https", "http"].contains(&url.scheme()) && is_plain
        });
        let is_one_word = !self.front_end.contains(char::is_whitespace);
        let cause = "must be the address of your front end, without a query, such as `https://panels.example.org`";
        require(is_front_end && is_one_word, "mail.front_end", cause)?;
        let is_paired = self.user.is_empty() == self.password.0.is_empty();
        require(
            is_paired,
            "mail.password",
            "set both `mail.user` and `mail.password`, or neither",
        )?;
        let is_paired = self.token_url.is_empty() == self.client_id.is_empty();
        let cause = "set both `mail.token_url` and `mail.client_id`, or neither";
        require(is_paired, "mail.client_id", cause)?;
        if self.token_url.is_empty() {
            return Ok(());
        }
        require(!self.user.is_empty(), "mail.user", "must name the mailbox that sends")?;
        let is_safe = Url::parse(&self.token_url).is_ok_and(|url| {
            url.scheme() == "https" || url.scheme() == "http" && is_loopback(&url)
        });
        require(is_safe, "mail.token_url", "must be an https:// URL")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::Config;

    fn load(more: &[(&str, &str)]) -> Result<Config, String> {
        let usual = [
            ("url", "smtp://mail.example"),
            ("from", "panels@anytown.example"),
            ("front_end", "https://panels.example"),
            ("user", "panels"),
            ("password", "secret"),
        ];
        let keys: std::collections::BTreeMap<_, _> = usual.iter().chain(more).copied().collect();
        let variables = keys
            .into_iter()
            .map(|(key, value)| (format!("PERMANENCE__MAIL__{key}"), value.to_owned()));
        let checked = |config: Config| config.mail.check(false).map(|()| config);
        Config::load(None, variables).and_then(checked).map_err(|error| error.to_string())
    }

    #[test]
    fn the_address_decides_on_tls_and_the_port() {
        for (url, host, port, tls) in [
            ("smtp://mail.example", "mail.example", 587, MailTls::Upgraded),
            ("smtps://mail.example/", "mail.example", 465, MailTls::Implicit),
            ("smtp://[::1]:2525?tls=none", "::1", 2525, MailTls::None),
        ] {
            let config = load(&[("url", url)]).expect("it is valid");
            let wanted = MailRoute::Server { host: host.to_owned(), port, tls };
            assert_eq!(config.mail.route().ok(), Some(wanted));
            assert!(!format!("{:?}", config.mail).contains("secret"));
        }
    }

    #[test]
    fn a_mistake_is_refused_with_its_key_and_without_the_password() {
        for (key, value) in [
            ("url", "mail.example:25"),
            ("url", "smtp://me:secret@mail.example"),
            ("url", "smtp://mail.example?tls=none"),
            ("url", "smtp://mail.example?tls=maybe"),
            ("url", "file:///var/mail"),
            ("from", ""),
            ("front_end", "panels.example"),
            ("password", ""),
            ("client_id", "one"),
        ] {
            let error = load(&[(key, value)]).err().unwrap_or_default();
            assert!(error.contains(&format!("key `mail.{key}`")), "{value}: {error}");
            assert!(!error.contains("secret"), "{error}");
        }
        let plain = load(&[("client_id", "one"), ("token_url", "http://login.example/token")]);
        assert!(plain.err().unwrap_or_default().contains("key `mail.token_url`"));
    }
}
