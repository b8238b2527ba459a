//! Sends one message over SMTP. The calls block their thread.
//!
//! A failure is blamed on the server, the message or the address by the SMTP command that failed and its reply code.
//! The text of a reply is never interpreted.

use std::error::Error as _;
use std::io::ErrorKind;
use std::time::Duration;

use lettre::Address;
use lettre::transport::smtp::Error;
use lettre::transport::smtp::authentication::{Credentials, Mechanism};
use lettre::transport::smtp::client::{Certificate, SmtpConnection, TlsParameters};
use lettre::transport::smtp::commands::{Data, Mail, Rcpt};
use lettre::transport::smtp::extension::ClientId;
use permanence_service::config::MailTls;

use crate::webhooks::failure::find;

/// Reply codes to `RCPT TO` that are about the server, not the recipient: it is shutting down, or requires a sign-in.
const ABOUT_THE_SERVER: [u16; 2] = [421, 530];

/// Why a message was not accepted.
#[derive(Debug, Clone)]
pub(super) struct Failure {
    pub blame: Blame,
    /// The code of the problem, as the list of deliveries shows it.
    pub problem: &'static str,
    /// The code of the server's reply.
    pub status: Option<u16>,
    /// Details for the log. They omit the text of the server's reply, which may contain an address.
    pub detail: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Blame {
    /// No message can be sent now.
    Server,
    /// The server refuses this message for a reason of its own. It may accept others, such as those within the council.
    Relay,
    /// This message may be accepted later.
    Message,
    Address,
    /// The recipient is refused, and only the other messages can show whether the address or the relay is at fault.
    AddressOrRelay,
}

#[derive(Clone)]
pub(super) struct Server {
    pub host: String,
    pub port: u16,
    pub tls: MailTls,
    pub authority: Option<Certificate>,
    pub timeout: Duration,
    pub from: Address,
}

pub(super) type SignIn = (&'static [Mechanism], Credentials);

impl Server {
    /// Sends a message. With `None` it only checks that the server accepts the sender's address, both as sender and as recipient.
    pub(super) fn send(
        &self,
        sign_in: Option<&SignIn>,
        message: Option<(Address, Vec<u8>)>,
    ) -> Result<(), Failure> {
        let mut connection = self.connect()?;
        if let Some((mechanisms, credentials)) = sign_in {
            let signed_in = connection.auth(mechanisms, credentials);
            signed_in.map_err(|error| of_server(&error, "not_reached:sign_in"))?;
        }
        let sender = connection.command(Mail::new(Some(self.from.clone()), Vec::new()));
        sender.map_err(|error| of_server(&error, "not_reached:sender"))?;
        if let Some((to, content)) = message {
            connection
                .command(Rcpt::new(to, Vec::new()))
                .map_err(|error| of_message(&error, true))?;
            let accepted = connection.command(Data).and_then(|_| connection.message(&content));
            accepted.map_err(|error| of_message(&error, false))?;
        } else if let Err(error) = connection.command(Rcpt::new(self.from.clone(), Vec::new())) {
            return Err(of_message(&error, true));
        }
        connection.abort();
        Ok(())
    }

    fn connect(&self) -> Result<SmtpConnection, Failure> {
        let no_tls = |error: Error| of_server(&error, "not_reached:tls");
        let mut tls = TlsParameters::builder(self.host.clone());
        if let Some(authority) = &self.authority {
            tls = tls.add_root_certificate(authority.clone());
        }
        let tls = tls.build().map_err(no_tls)?;
        let name = ClientId::Domain(self.from.domain().to_owned());
        let from_the_start = (self.tls == MailTls::Implicit).then_some(&tls);
        let server = (self.host.as_str(), self.port);
        let mut connection =
            SmtpConnection::connect(server, Some(self.timeout), &name, from_the_start, None)
                .map_err(|error| of_server(&error, "not_reached:connection"))?;
        if self.tls == MailTls::Upgraded {
            connection.starttls(&tls, &name).map_err(no_tls)?;
        }
        Ok(connection)
    }
}

fn of_server(error: &Error, step: &'static str) -> Failure {
    let problem = match find::<rustls::Error>(error) {
        Some(rustls::Error::InvalidCertificate(_)) => "not_reached:certificate",
        Some(_) => "not_reached:tls",
        None if is_timeout(error) => "timeout",
        None => step,
    };
    Failure { blame: Blame::Server, problem, status: status(error), detail: describe_error(error) }
}

/// Classifies a failure at the recipient or at the content. A refusal of the content is usually about the sender's rights or quota.
fn of_message(error: &Error, is_recipient: bool) -> Failure {
    let (status, detail) = (status(error), describe_error(error));
    let (blame, problem) = match status {
        Some(code) if ABOUT_THE_SERVER.contains(&code) => (Blame::Server, "not_reached:sender"),
        Some(_) if is_recipient => (Blame::AddressOrRelay, "refused"),
        Some(_) => (Blame::Relay, "refused"),
        None if is_recipient => (Blame::Relay, of_server(error, "not_reached:no_response").problem),
        None if is_timeout(error) => (Blame::Message, "timeout"),
        None => (Blame::Message, "not_reached:no_response"),
    };
    Failure { blame, problem, status, detail }
}

fn status(error: &Error) -> Option<u16> {
    error.status().map(u16::from)
}

fn is_timeout(error: &Error) -> bool {
    let kind = find::<std::io::Error>(error).map(std::io::Error::kind);
    matches!(kind, Some(ErrorKind::TimedOut | ErrorKind::WouldBlock))
}

/// Describes an error for the log. Of a server's reply it keeps only the codes, such as `550 5.1.1`.
fn describe_error(error: &Error) -> String {
    let Some(code) = status(error) else {
        return if error.is_response() { "no valid reply".to_owned() } else { error.to_string() };
    };
    let words = error.source().map(ToString::to_string).unwrap_or_default();
    let is_code = |word: &&str| word.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    let enhanced = words.split_whitespace().next().filter(is_code);
    enhanced.map_or_else(|| code.to_string(), |enhanced| format!("{code} {enhanced}"))
}
