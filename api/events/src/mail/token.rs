//! The OAuth token with which an application signs in to Exchange Online.

use std::time::Duration;

use permanence_service::config::Mail;
use permanence_service::outbound::client_for;
use permanence_store::causes::with_causes;
use reqwest::Url;
use reqwest::header::CONTENT_TYPE;
use reqwest::redirect::Policy;
use serde::Deserialize;

const SCOPE: &str = "https://outlook.office365.com/.default";

#[derive(Default, Deserialize)]
struct TokenResponse {
    access_token: Option<String>,
    error: Option<String>,
}

/// Gets a token with the client's secret. The error is a text for the log.
pub(super) async fn fetch(settings: &Mail) -> Result<String, String> {
    // A form body is encoded like a URL's query, so a dummy URL does the encoding.
    let mut form = Url::parse("form:").map_err(|cause| cause.to_string())?;
    form.query_pairs_mut().extend_pairs([
        ("grant_type", "client_credentials"),
        ("client_id", settings.client_id.as_str()),
        ("client_secret", settings.password.0.as_str()),
        ("scope", SCOPE),
    ]);
    let failed = |cause: reqwest::Error| with_causes(&cause);
    let client = client_for(&settings.token_url)
        .timeout(Duration::from_secs(settings.timeout_seconds))
        .redirect(Policy::none());
    let request = client
        .build()
        .map_err(failed)?
        .post(&settings.token_url)
        .header(CONTENT_TYPE, "application/x-www-form-urlencoded")
        .body(form.query().unwrap_or_default().to_owned());
    let response = request.send().await.map_err(failed)?;
    let status = response.status().as_u16();
    let TokenResponse { access_token, error } = response.json().await.unwrap_or_default();
    access_token
        .ok_or_else(|| format!("`mail.token_url` answered {status} {}", error.unwrap_or_default()))
}
