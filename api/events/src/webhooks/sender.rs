//! Sends one signed event to a webhook over HTTP, directly or through the configured proxy, and reports the outcome.

use std::cell::RefCell;
use std::collections::HashMap;
use std::error::Error;
use std::time::Duration;

use chrono::{DateTime, Utc};
use permanence_service::config::Webhooks;
use permanence_store::causes::with_causes;
use reqwest::header::{CONTENT_TYPE, RETRY_AFTER};
use reqwest::redirect::Policy;
use reqwest::{Client, Proxy, Url};

use super::addresses::{Resolver, Unusable, check, is_trusted};
use super::failure;
use super::record::{PLAIN_JSON, Webhook};

const LOG_TARGET: &str = "permanence_api::events::webhooks::sender";

/// Media type of an event.
pub(crate) const EVENT: &str = "application/cloudevents+json";

/// Maximum value of `Retry-After` that is respected, in seconds.
pub const MAX_PAUSE: u32 = 86_400;

/// Maximum time to resolve a name that the proxy resolves too.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(2);

/// What became of an attempt.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Outcome {
    /// Status of the response.
    pub status: Option<u16>,
    /// Code of the problem; `None` if the receiver accepted the delivery.
    pub problem: Option<&'static str>,
    /// Seconds for which the receiver wants no further attempt.
    pub retry_after: Option<u32>,
}

/// The way to a receiver.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Route {
    /// Directly, to public addresses only.
    Public,
    /// Directly, to any address.
    Trusted,
    Proxy,
}

/// Sends deliveries. Redirects are not followed, and the proxy of the environment is not used: both would bypass the check of
/// the address.
pub(super) struct Sender {
    settings: Webhooks,
    clients: RefCell<HashMap<Route, Client>>,
}

impl Sender {
    pub(super) fn new(settings: &Webhooks) -> Self {
        Self { settings: settings.clone(), clients: RefCell::default() }
    }

    /// Returns the HTTP client for a route, creating it on first use.
    /// If that fails for lack of CA certificates, the next attempt tries again.
    fn client(&self, route: Route) -> reqwest::Result<Client> {
        if let Some(client) = self.clients.borrow().get(&route) {
            return Ok(client.clone());
        }
        let client = Client::builder()
            .timeout(Duration::from_secs(self.settings.timeout_seconds))
            .redirect(Policy::none())
            .no_proxy()
            .user_agent(concat!("permanence/", env!("CARGO_PKG_VERSION")));
        let client = match route {
            Route::Proxy => client.proxy(Proxy::all(&self.settings.proxy)?),
            _ => client.dns_resolver(Resolver { allow_private: route == Route::Trusted }),
        };
        let client = client.build()?;
        self.clients.borrow_mut().insert(route, client.clone());
        Ok(client)
    }

    /// Chooses the route to a URL. Returns `None` if its address is not allowed.
    async fn route_to(&self, url: &Url) -> Option<Route> {
        let is_trusted = is_trusted(url, &self.settings);
        if !self.settings.uses_proxy(url) {
            return Some(if is_trusted { Route::Trusted } else { Route::Public });
        }
        // Behind a proxy this machine may not know public names, so only a name that is known to be private is refused.
        if let Some(name) = url.domain().filter(|_| !is_trusted) {
            let lookup = Resolver { allow_private: false }.addresses(name);
            if let Ok(Err(Unusable::NotPublic)) = tokio::time::timeout(LOOKUP_TIMEOUT, lookup).await
            {
                return None;
            }
        }
        Some(Route::Proxy)
    }

    pub(super) async fn send(
        &self,
        webhook: &Webhook,
        event_id: &str,
        body: String,
        now: DateTime<Utc>,
    ) -> Outcome {
        let failed = |problem: &'static str, cause: &str| {
            tracing::warn!(target: LOG_TARGET, webhook = %webhook.id, problem, cause, "webhook not delivered");
            Outcome { problem: Some(problem), ..Outcome::default() }
        };
        let url = match check(&webhook.url, &self.settings) {
            Ok(url) => url,
            Err((_, cause)) => return failed("address_not_allowed", cause),
        };
        let Some(route) = self.route_to(&url).await else {
            return failed("address_not_allowed", &Unusable::NotPublic.to_string());
        };
        let client = match self.client(route) {
            Ok(client) => client,
            Err(cause) => {
                tracing::error!(target: LOG_TARGET,
                    error = &cause as &dyn Error,
                    "webhooks cannot be delivered; check that the package `ca-certificates` is installed"
                );
                return failed("not_reached:certificate", "no HTTP client can be created");
            }
        };
        let timestamp = now.timestamp();
        let former = webhook.former.iter().filter(|(_, until)| *until > now);
        let secrets = std::iter::once(&webhook.secret).chain(former.map(|(secret, _)| secret));
        let signatures: Vec<String> =
            secrets.map(|secret| secret.sign(event_id, timestamp, &body)).collect();
        let media_type = if webhook.url.ends_with(PLAIN_JSON) { "application/json" } else { EVENT };
        let request = client
            .post(url)
            .header(CONTENT_TYPE, media_type)
            .header("webhook-id", event_id)
            .header("webhook-timestamp", timestamp)
            .header("webhook-signature", signatures.join(" "))
            .body(body);
        let response = match request.send().await {
            Ok(response) => response,
            Err(cause) => {
                let problem = failure::problem(&cause, route == Route::Proxy);
                // The path and the query of the address can contain a key.
                return failed(problem, &with_causes(&cause.without_url()));
            }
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
pub fn seconds(text: &str, now: DateTime<Utc>) -> Option<u32> {
    let from_date = || {
        let until = DateTime::parse_from_rfc2822(text).ok()?;
        u32::try_from((until.to_utc() - now).num_seconds().max(0)).ok()
    };
    text.parse().ok().or_else(from_date).map(|seconds: u32| seconds.min(MAX_PAUSE))
}
