//! An HTTP client of the API, for the invented staff and for the commands that call a running server.

use std::path::PathBuf;
use std::time::Duration;

use permanence_http::openapi::{list, text};
use permanence_store::causes::with_causes;
use reqwest::header::IF_MATCH;
use reqwest::multipart::{Form, Part};
use reqwest::{Client, Method, RequestBuilder, Response};
use serde_json::Value;

use crate::Failure;

const REQUEST_TIMEOUT: Duration = Duration::from_secs(300);
const UPLOAD_TIMEOUT: Duration = Duration::from_secs(12 * 3600);
/// Interval between two requests for the progress of an import.
const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// The address of a server, with one user's access token.
#[derive(Debug, Clone)]
pub struct Remote {
    client: Client,
    address: String,
    token: String,
}

#[derive(Debug, Clone)]
pub struct FileToSend {
    pub name: String,
    pub content: Content,
    /// Collection year, if the files do not show it.
    pub year: Option<String>,
}

#[derive(Debug, Clone)]
pub enum Content {
    Bytes(Vec<u8>),
    /// A file on this machine, read while it is being sent.
    File(PathBuf),
}

/// The server refused a request with a status from 400 to 499, for example because of a council's policy.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
pub(crate) struct Refused(pub String);

/// Turns a refusal into `None`. Any other failure stays an error.
pub(crate) fn unless_refused<T>(result: Result<T, Failure>) -> Result<Option<T>, Failure> {
    match result {
        Err(failure) if failure.is::<Refused>() => Ok(None),
        other => other.map(Some),
    }
}

impl Remote {
    pub fn new(address: &str, token: String) -> Result<Self, Failure> {
        let client = permanence_service::outbound::client_for(address).timeout(REQUEST_TIMEOUT);
        // Without TLS no certificates are needed, and a minimal machine has none.
        let client =
            if address.starts_with("http://") { client.tls_certs_only([]) } else { client };
        let client = client.build()?;
        Ok(Self { client, address: address.trim_end_matches('/').to_owned(), token })
    }

    /// The same server for another user.
    pub(crate) fn with_token(&self, token: String) -> Self {
        Self { token, ..self.clone() }
    }

    fn request(&self, method: Method, path: &str) -> RequestBuilder {
        self.client.request(method, format!("{}{path}", self.address)).bearer_auth(&self.token)
    }

    /// Sends a GET request and returns the JSON response.
    pub async fn get(&self, path: &str) -> Result<Value, Failure> {
        json_of(self.request(Method::GET, path).send().await?).await
    }

    /// Sends a POST request and returns the JSON response.
    pub async fn post(&self, path: &str, body: &Value) -> Result<Value, Failure> {
        json_of(self.request(Method::POST, path).json(body).send().await.map_err(not_sent)?).await
    }

    /// Sends a request with a body. It changes a record whatever its version is. Returns the JSON response.
    pub(crate) async fn change(
        &self,
        method: Method,
        path: &str,
        body: &Value,
    ) -> Result<Value, Failure> {
        json_of(self.request(method, path).header(IF_MATCH, "*").json(body).send().await?).await
    }

    /// Creates a record with a PUT request. Without `If-Match`, the server refuses to replace an existing record.
    pub(crate) async fn put_new(&self, path: &str, body: &Value) -> Result<Value, Failure> {
        json_of(self.request(Method::PUT, path).json(body).send().await?).await
    }

    /// Sends the file of a paper.
    pub(crate) async fn upload(&self, path: &str, content: Vec<u8>) -> Result<Value, Failure> {
        let form = Form::new().part("file", Part::bytes(content));
        json_of(self.request(Method::PUT, path).multipart(form).send().await?).await
    }

    /// Imports files and returns the import when it has ended. `progress` receives the number of processed children and the total.
    ///
    /// `members` are further fields of the form. Send only switches that are on, because an older server does not know them all.
    pub async fn import(
        &self,
        council: &str,
        members: &[(&'static str, String)],
        files: &[FileToSend],
        mut progress: impl FnMut(u64, u64),
    ) -> Result<Value, Failure> {
        let mut form = Form::new().text("kind", "ssda903");
        for (name, value) in members {
            form = form.text(*name, value.clone());
        }
        for file in files {
            if let Some(year) = &file.year {
                form = form.text("collectionYear", year.clone());
            }
            let part = match &file.content {
                Content::Bytes(bytes) => Part::bytes(bytes.clone()),
                Content::File(path) => Part::file(path)
                    .await
                    .map_err(|cause| format!("{} cannot be read: {cause}", path.display()))?,
            };
            form = form.part("files", part.file_name(file.name.clone()));
        }
        let path = format!("/v1/councils/{council}/imports");
        let request = self.request(Method::POST, &path).multipart(form);
        let mut import =
            json_of(request.timeout(UPLOAD_TIMEOUT).send().await.map_err(not_sent)?).await?;
        let id = text(&import, "id").ok_or("the response contains no import id")?.to_owned();
        loop {
            let count = |name: &str| {
                import.pointer(&format!("/progress/{name}")).and_then(Value::as_u64).unwrap_or(0)
            };
            progress(count("childrenDone"), count("children"));
            match text(&import, "status") {
                Some("succeeded") => return Ok(import),
                Some("failed") => {
                    return Err(text(&import, "problem").unwrap_or("The import failed.").into());
                }
                _ => tokio::time::sleep(POLL_INTERVAL).await,
            }
            import = self.get(&format!("{path}/{id}")).await?;
        }
    }

    /// Returns every item of a list, page by page.
    pub(crate) async fn list(&self, path: &str) -> Result<Vec<Value>, Failure> {
        let mut items = Vec::new();
        self.each(path, "limit=200", |item| items.push(item)).await?;
        Ok(items)
    }

    /// Calls `item` for every item of a list, page by page; `query` contains the filters.
    pub async fn each(
        &self,
        path: &str,
        query: &str,
        mut item: impl FnMut(Value),
    ) -> Result<(), Failure> {
        let mut next = format!("{path}?{query}");
        loop {
            let mut page = self.get(&next).await?;
            if let Some(Value::Array(items)) = page.get_mut("items").map(Value::take) {
                items.into_iter().for_each(&mut item);
            }
            match text(&page, "nextCursor") {
                Some(cursor) => next = format!("{path}?{query}&cursor={cursor}"),
                None => return Ok(()),
            }
        }
    }
}

/// Says what to type if no server accepts the connection.
fn not_sent(cause: reqwest::Error) -> Failure {
    if !cause.is_connect() {
        return cause.into();
    }
    let hint = "name the server with --url or PERMANENCE_URL, or start one with `permanence serve`";
    format!("{}; {hint}", with_causes(&cause)).into()
}

/// The body of a successful response; otherwise an error with the detail of the problem and its errors.
async fn json_of(response: Response) -> Result<Value, Failure> {
    let status = response.status();
    let body: Value = response.json().await.unwrap_or_default();
    if status.is_success() {
        return Ok(body);
    }
    let detail = text(&body, "detail").unwrap_or("no reason given");
    let mut report = format!("the server returned status {}: {detail}", status.as_u16());
    for error in list(body.get("errors")) {
        let [pointer, message] = ["pointer", "message"].map(|name| text(error, name).unwrap_or(""));
        match message == detail {
            true if pointer.is_empty() => {}
            true => report.push_str(&format!(" (at {pointer})")),
            false => report.push_str(&format!("\n  {pointer}: {message}")),
        }
    }
    Err(if status.is_client_error() { Refused(report).into() } else { report.into() })
}
