//! The nginx configuration in the documentation works as it is printed there: a real nginx runs it in front of a server.

use std::net::{TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use permanence_api::auth::Role;
use permanence_api::config::Config;
use reqwest::multipart::{Form, Part};
use reqwest::{Certificate, Method, RequestBuilder};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::databases::TestDatabase;
use crate::support::{Answered, Asked, NOW, TestApp, councils};

const PAGE: &str = include_str!("../../../../docs/deployment.md");
const CASES: &str = "/permanence/v1/councils/derby/cases";

/// nginx with the configuration of the page, in front of a server with the configuration of the page.
struct Proxy {
    app: Option<TestApp>,
    nginx: Child,
    address: String,
    client: reqwest::Client,
    _folder: TempDir,
}

/// The first code block in this language in the section on the proxy.
fn block(language: &str) -> &'static str {
    let (_, section) = PAGE.split_once("\n## Reverse proxy\n").expect("the section");
    let (_, rest) = section.split_once(&format!("```{language}\n")).expect("a block");
    rest.split_once("```").expect("the end of the block").0
}

/// Replaces text that the configuration must contain.
fn replaced(configuration: &str, from: &str, to: &str) -> String {
    assert!(configuration.contains(from), "the configuration does not contain {from}");
    configuration.replace(from, to)
}

fn program() -> PathBuf {
    let folders = std::env::var_os("PATH").unwrap_or_default();
    let usual = [PathBuf::from("/usr/sbin"), PathBuf::from("/usr/local/sbin")];
    std::env::split_paths(&folders)
        .chain(usual)
        .map(|folder| folder.join("nginx"))
        .find(|program| program.exists())
        .expect("nginx is missing: install the Debian package nginx-light")
}

impl Proxy {
    async fn start() -> Self {
        let file = tempfile::NamedTempFile::new().expect("a file");
        std::fs::write(file.path(), block("toml")).expect("a file");
        let config =
            Config::load(Some(file.path()), std::iter::empty()).expect("the page is right");
        let keep_alive = config.server.keep_alive_seconds.to_string();
        let settings = [
            ("PERMANENCE__SERVER__PATH_PREFIX", config.server.path_prefix.as_str()),
            ("PERMANENCE__SERVER__KEEP_ALIVE_SECONDS", keep_alive.as_str()),
        ];
        let app = TestApp::with(TestDatabase::sqlite(), councils(), NOW, &settings).await;
        tokio::task::spawn_blocking(move || Self::in_front_of(app)).await.expect("nginx starts")
    }

    fn in_front_of(app: TestApp) -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let path = |name: &str| folder.path().join(name).display().to_string();
        let signed =
            rcgen::generate_simple_self_signed(["localhost".to_owned()]).expect("a certificate");
        std::fs::write(path("certificate.pem"), signed.cert.pem()).expect("a file");
        std::fs::write(path("key.pem"), signed.signing_key.serialize_pem()).expect("a file");
        std::fs::create_dir_all(path("front-end/assets")).expect("a folder");
        for name in ["front-end/index.html", "front-end/assets/index-1.js", "front-end.json"] {
            std::fs::write(path(name), name).expect("a file");
        }
        let upstream = app.address().trim_start_matches("http://");
        let mut written = block("nginx").to_owned();
        for (from, to) in [
            ("127.0.0.1:8080", upstream),
            ("/etc/ssl/permanence/", &path("")),
            ("/var/log/nginx/", &path("")),
            ("/usr/share/permanence/", &path("")),
            ("/etc/permanence/", &path("")),
            (
                "http {",
                &format!(
                    "http {{\n    client_body_temp_path {0};\n    proxy_temp_path {0};",
                    path("temp")
                ),
            ),
        ] {
            written = replaced(&written, from, to);
        }
        // Another process can take the free port before nginx does, so a few are tried.
        let (nginx, port) = (0..5)
            .find_map(|_| {
                let port = TcpListener::bind("127.0.0.1:0").ok()?.local_addr().ok()?.port();
                let listen = format!("listen 127.0.0.1:{port} ssl;");
                let configuration = path("nginx.conf");
                std::fs::write(&configuration, replaced(&written, "listen 443 ssl;", &listen))
                    .ok()?;
                started(&configuration, &path("nginx.pid"), &path("error.log"), port)
            })
            .unwrap_or_else(|| {
                panic!(
                    "nginx ends: {}",
                    std::fs::read_to_string(path("error.log")).unwrap_or_default()
                )
            });
        let certificate =
            Certificate::from_pem(signed.cert.pem().as_bytes()).expect("a certificate");
        let client = reqwest::Client::builder()
            .tls_certs_only([certificate])
            .redirect(reqwest::redirect::Policy::none())
            .build()
            .expect("a client");
        Self {
            app: Some(app),
            nginx,
            address: format!("https://localhost:{port}"),
            client,
            _folder: folder,
        }
    }

    fn token(&self, role: Role) -> String {
        self.app.as_ref().expect("the server runs").token("derby", role)
    }

    fn ask(&self, method: Method, path: &str) -> RequestBuilder {
        self.client.request(method, format!("{}{path}", self.address))
    }

    fn by(&self, role: Role, method: Method, path: &str) -> RequestBuilder {
        self.ask(method, path).bearer_auth(self.token(role))
    }
}

/// Starts nginx as one process, and waits until it accepts connections; `None` if it ends.
fn started(configuration: &str, pid: &str, errors: &str, port: u16) -> Option<(Child, u16)> {
    let mut nginx = Command::new(program())
        .args(["-c", configuration, "-e", errors, "-g"])
        .arg(format!("daemon off; master_process off; pid {pid};"))
        .stderr(Stdio::null())
        .spawn()
        .expect("nginx can be run");
    let begun = Instant::now();
    while begun.elapsed() < Duration::from_secs(20) {
        if nginx.try_wait().expect("its state").is_some() {
            return None;
        }
        if TcpStream::connect(("127.0.0.1", port)).is_ok() {
            return Some((nginx, port));
        }
        std::thread::sleep(Duration::from_millis(10));
    }
    let _ = nginx.kill();
    let _ = nginx.wait();
    panic!("nginx does not accept connections");
}

async fn send(request: RequestBuilder) -> Answered {
    Asked::new(request).await
}

impl Drop for Proxy {
    fn drop(&mut self) {
        let _ = self.nginx.kill();
        let _ = self.nginx.wait();
    }
}

#[tokio::test]
#[ignore = "needs nginx: run ./test --all"]
async fn a_record_can_be_created_read_compressed_and_changed() {
    let proxy = Proxy::start().await;
    let head = Role::HeadOfService;
    let create = || {
        let body = json!({ "reference": "CH-1" });
        proxy.by(head, Method::POST, CASES).header("idempotency-key", "one").json(&body)
    };
    let made = send(create()).await.expect(201);
    let location = made.header("location").to_owned();
    assert!(location.starts_with(&format!("{CASES}/")), "{location}");
    assert_eq!(send(create()).await.expect(201).header("location"), location);
    let twice = json!({ "reference": "CH-1" });
    let refused = send(proxy.by(head, Method::POST, CASES).json(&twice)).await;
    refused.problem(409, "already_exists");
    assert_eq!(refused.header("location"), location);

    let read = || proxy.by(head, Method::GET, &location).header("accept-encoding", "gzip");
    let compressed = send(read()).await.expect(200);
    assert_eq!(compressed.header("content-encoding"), "gzip");
    assert!(compressed.etag().starts_with("W/\"v1"), "{}", compressed.etag());
    send(read().header("if-none-match", compressed.etag())).await.expect(304);

    let change = |etag: &str| {
        let change = proxy.by(head, Method::PATCH, &location).header("if-match", etag);
        change.header("content-type", "application/merge-patch+json").body(r#"{"team": "north"}"#)
    };
    let changed = send(change(compressed.etag())).await.expect(200);
    assert_eq!(changed.json()["team"], "north");
    send(change(compressed.etag())).await.problem(412, "version_conflict");
}

#[tokio::test]
#[ignore = "needs nginx: run ./test --all"]
async fn the_next_page_and_the_documentation_are_found_under_the_prefix() {
    let proxy = Proxy::start().await;
    for reference in ["CH-1", "CH-2"] {
        let body = json!({ "reference": reference });
        send(proxy.by(Role::HeadOfService, Method::POST, CASES).json(&body)).await.expect(201);
    }
    let first = format!("{CASES}?limit=1");
    let first = send(proxy.by(Role::HeadOfService, Method::GET, &first)).await.expect(200);
    let next = first.header("link").split(['<', '>']).nth(1).expect("an address");
    let next = send(proxy.by(Role::HeadOfService, Method::GET, next)).await.expect(200);
    assert_eq!(next.json()["items"].as_array().map(Vec::len), Some(1));

    let moved = send(proxy.ask(Method::GET, "/permanence/docs")).await.expect(308);
    let page = moved.header("location").to_owned();
    assert!(send(proxy.ask(Method::GET, &page)).await.expect(200).text.contains("swagger-ui"));
    let script = send(proxy.ask(Method::GET, &format!("{page}swagger-initializer.js"))).await;
    let description = "/permanence/openapi.json";
    assert!(script.text.contains(&format!("\"{description}\"")), "{}", script.text);
    let description: Value = send(proxy.ask(Method::GET, description)).await.expect(200).json();
    assert_eq!(description["servers"][0]["url"], "/permanence");
}

#[tokio::test]
#[ignore = "needs nginx: run ./test --all"]
async fn large_uploads_long_tokens_and_request_ids_pass_through() {
    let proxy = Proxy::start().await;
    let rows = "1,01/02/2024,03/02/2024\n".repeat(200_000);
    let table = Part::text(format!("CHILD,DOLO_START,DOLO_END\n{rows}")).file_name("orders.csv");
    let form = Form::new().text("kind", "ssda903").text("dryRun", "true").part("files", table);
    let imports = "/permanence/v1/councils/derby/imports";
    let upload = proxy.by(Role::IntegrationClient, Method::POST, imports).multipart(form);
    let accepted = send(upload.header("x-request-id", "upload-1")).await.expect(202);
    assert!(accepted.header("location").starts_with(imports));
    assert_eq!(accepted.header("x-request-id"), "upload-1");

    let teams: Vec<String> = (0..200).map(|team| format!("{team:036}")).collect();
    let teams: Vec<&str> = teams.iter().map(String::as_str).collect();
    let app = proxy.app.as_ref().expect("the server runs");
    let token = app.mint("manager", &["derby"], &[Role::TeamManager], &teams, 600);
    assert!(token.len() > 10_000);
    let strange =
        proxy.ask(Method::GET, CASES).bearer_auth(token).header("x-request-id", "a \"b\"");
    let answer = send(strange).await.expect(200);
    assert_eq!(answer.header("x-request-id").len(), 32, "nginx replaces an id that is not safe");
}

#[tokio::test]
#[ignore = "needs nginx: run ./test --all"]
async fn a_stopped_server_is_reported_as_a_problem() {
    let mut proxy = Proxy::start().await;
    let token = proxy.token(Role::HeadOfService);
    let app = proxy.app.take();
    tokio::task::spawn_blocking(move || drop(app)).await.expect("the server stops");
    let answer = send(proxy.ask(Method::GET, CASES).bearer_auth(token)).await;
    answer.problem(503, "unavailable");
    assert_eq!(answer.header("retry-after"), "5");
}

#[tokio::test]
#[ignore = "needs nginx: run ./test --all"]
async fn the_screens_are_served_beside_the_api_under_a_strict_policy() {
    let proxy = Proxy::start().await;
    let page = ("front-end/index.html", "text/html", "no-cache");
    for (path, (file, kind, cache)) in [
        ("/", page),
        ("/signed-in?code=1", page),
        ("/derby/sittings/1/minutes", page),
        ("/config.json", ("front-end.json", "application/json", "no-cache")),
        ("/assets/index-1.js", ("front-end/assets/index-1.js", "/javascript", "max-age=31536000")),
    ] {
        let answer = send(proxy.ask(Method::GET, path)).await.expect(200);
        assert_eq!(answer.text, file);
        assert!(answer.header("content-type").ends_with(kind), "{path}");
        assert_eq!(answer.header("cache-control"), cache, "{path}");
        assert_eq!(answer.header("x-content-type-options"), "nosniff", "{path}");
        let policy = answer.header("content-security-policy");
        assert!(policy.starts_with("default-src 'none';") && !policy.contains("unsafe"), "{path}");
    }
    // A browser must not get the page in place of a script of an earlier version.
    send(proxy.ask(Method::GET, "/assets/index-0.js")).await.expect(404);
    send(proxy.ask(Method::GET, "/permanence/v1/nothing")).await.problem(404, "not_found");
}
