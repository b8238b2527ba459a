//! Sends one delivery.

use std::cell::OnceCell;
use std::error::Error;
use std::time::Duration;

use chrono::{DateTime, Utc};
use reqwest::Client;
use reqwest::header::{CONTENT_TYPE, RETRY_AFTER};
use reqwest::redirect::Policy;

use super::addresses::{NotPublic, PublicOnly, check};
use super::record::Webhook;
use crate::config::Webhooks;

/// Media type of an event.
const EVENT: &str = "application/cloudevents+json";

/// Maximum value of `Retry-After` that is respected, in seconds.
const LONGEST_PAUSE: u32 = 86_400;

/// What became of an attempt.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Outcome {
    /// HTTP status of the response.
    pub status: Option<u16>,
    /// Code of the problem; `None` if the receiver accepted the delivery.
    pub problem: Option<&'static str>,
    /// Seconds for which the receiver wants no further attempt.
    pub retry_after: Option<u32>,
}

/// Sends deliveries. Redirects are not followed, and no proxy is used: both would bypass the check of the address.
pub(super) struct Sender {
    client: OnceCell<Client>,
    timeout: Duration,
    allow_private: bool,
}

impl Sender {
    pub(super) fn new(settings: &Webhooks) -> Self {
        Self {
            client: OnceCell::new(),
            timeout: Duration::from_secs(settings.timeout_seconds),
            allow_private: settings.allow_private_addresses,
        }
    }

    /// The client is created for the first delivery. If the machine has no CA certificates then, each attempt looks for them again.
    fn client(&self) -> reqwest::Result<&Client> {
        if let Some(client) = self.client.get() {
            return Ok(client);
        }
        let client = Client::builder()
            .timeout(self.timeout)
            .redirect(Policy::none())
            .no_proxy()
            .user_agent(concat!("permanence/", env!("CARGO_PKG_VERSION")));
        let client = match self.allow_private {
            true => client.build()?,
            false => client.dns_resolver(PublicOnly).build()?,
        };
        Ok(self.client.get_or_init(|| client))
    }

    /// Sends an event.
    pub(super) async fn send(
        &self,
        webhook: &Webhook,
        event_id: &str,
        body: String,
        now: DateTime<Utc>,
    ) -> Outcome {
        let failed = |problem| Outcome { problem: Some(problem), ..Outcome::default() };
        let Ok(url) = check(&webhook.url, self.allow_private) else {
            return failed("address_not_allowed");
        };
        let client = match self.client() {
            Ok(client) => client,
            Err(cause) => {
                tracing::error!(
                    error = &cause as &dyn Error,
                    "webhooks cannot be delivered; check that the package `ca-certificates` is installed"
                );
                return failed("not_reached");
            }
        };
        let timestamp = now.timestamp();
        let former = webhook.former.iter().filter(|(_, until)| *until > now);
        let secrets = std::iter::once(&webhook.secret).chain(former.map(|(secret, _)| secret));
        let signatures: Vec<String> =
            secrets.map(|secret| secret.sign(event_id, timestamp, &body)).collect();
        let request = client
            .post(url)
            .header(CONTENT_TYPE, EVENT)
            .header("webhook-id", event_id)
            .header("webhook-timestamp", timestamp)
            .header("webhook-signature", signatures.join(" "))
            .body(body);
        let response = match request.send().await {
            Ok(response) => response,
            Err(cause) if is_not_public(&cause) => return failed("address_not_allowed"),
            Err(cause) if cause.is_timeout() => return failed("timeout"),
            Err(_) => return failed("not_reached"),
        };
        let wait = response.headers().get(RETRY_AFTER).and_then(|value| value.to_str().ok());
        Outcome {
            status: Some(response.status().as_u16()),
            problem: (!response.status().is_success()).then_some("refused"),
            retry_after: wait.and_then(|text| seconds(text, now)),
        }
    }
}

/// Reads `Retry-After`: a number of seconds, or a date.
fn seconds(text: &str, now: DateTime<Utc>) -> Option<u32> {
    let from_date = || {
        let until = DateTime::parse_from_rfc2822(text).ok()?;
        u32::try_from((until.to_utc() - now).num_seconds().max(0)).ok()
    };
    text.parse().ok().or_else(from_date).map(|seconds: u32| seconds.min(LONGEST_PAUSE))
}

fn is_not_public(cause: &reqwest::Error) -> bool {
    let mut next: Option<&(dyn Error + 'static)> = Some(cause);
    while let Some(cause) = next {
        if cause.is::<NotPublic>() {
            return true;
        }
        next = cause.source();
    }
    false
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_receiver_can_ask_for_a_pause() {
        let now = DateTime::parse_from_rfc3339("2026-03-02T09:00:00Z").map(|now| now.to_utc());
        let now = now.unwrap_or_default();
        assert_eq!(seconds("120", now), Some(120));
        assert_eq!(seconds("Mon, 02 Mar 2026 09:01:00 GMT", now), Some(60));
        assert_eq!(seconds("Mon, 02 Mar 2026 08:00:00 GMT", now), Some(0));
        assert_eq!(seconds("9999999", now), Some(LONGEST_PAUSE));
        assert_eq!(seconds("soon", now), None);
    }
}
