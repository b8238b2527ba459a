//! Composes an e-mail in MIME format: plain text, with a calendar invitation as an alternative part if there is one.

use chrono::{DateTime, Utc};
use lettre::Address;
use lettre::address::Envelope;
use lettre::message::header::{ContentType, HeaderName, HeaderValue};
use lettre::message::{Mailbox, MultiPart, SinglePart};
use permanence_core::CouncilCode;
use permanence_panel::mail::{Invitation, Message};
use permanence_store::ids::AuditEventId;
use sha2::{Digest as _, Sha256};

/// The id of a message, which is the same on every server and at every attempt.
pub(super) fn id_of(council: &CouncilCode, message: &Message) -> AuditEventId {
    let digest = Sha256::digest(format!("{council}/{}", message.key));
    let bytes = digest.first_chunk().copied().unwrap_or_default();
    uuid::Builder::from_custom_bytes(bytes).into_uuid().into()
}

/// Parses a text that must be exactly one ASCII e-mail address. Other characters would need a mail server with `SMTPUTF8`.
pub fn address(typed: &str) -> Option<Address> {
    let typed = typed.trim();
    typed.bytes().all(|byte| byte.is_ascii_graphic()).then(|| typed.parse().ok())?
}

/// What a message says, and to whom.
pub(super) struct Content<'a> {
    pub(super) address: &'a str,
    pub(super) subject: &'a str,
    pub(super) text: &'a str,
    pub(super) invitation: Option<&'a Invitation>,
}

/// Returns the recipient and the message with its headers, or `None` if the recipient's address is invalid.
pub(super) fn compose(
    from: &Mailbox,
    id: AuditEventId,
    message: &Content<'_>,
    now: DateTime<Utc>,
) -> Option<(Address, Vec<u8>)> {
    let to = address(message.address)?;
    let header = |name, value: &str| {
        HeaderValue::new(HeaderName::new_from_ascii_str(name), value.to_owned())
    };
    let headers = lettre::Message::builder()
        .envelope(Envelope::new(Some(from.email.clone()), vec![to.clone()]).ok()?)
        .from(from.clone())
        .to(Mailbox::new(None, to.clone()))
        .subject(one_line(message.subject))
        .date(now.into())
        .message_id(Some(format!("<{id}@{}>", from.email.domain())))
        .raw_header(header("Auto-Submitted", "auto-generated"))
        .raw_header(header("X-Auto-Response-Suppress", "OOF, AutoReply"));
    let lines: String = message.text.lines().map(|line| one_line(line) + "\n").collect();
    let text = SinglePart::plain(lines);
    let whole = match message.invitation {
        None => headers.singlepart(text),
        Some(invitation) => {
            let kind = format!("text/calendar; charset=utf-8; method={}", invitation.method);
            let calendar = SinglePart::builder()
                .content_type(ContentType::parse(&kind).ok()?)
                .body(invitation.text.clone());
            headers.multipart(MultiPart::alternative().singlepart(text).singlepart(calendar))
        }
    };
    Some((to, whole.ok()?.formatted()))
}

pub fn one_line(text: &str) -> String {
    text.replace(char::is_control, " ")
}
