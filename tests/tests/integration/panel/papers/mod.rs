//! The files and links of papers.

mod approvals;
mod following;
mod missing;
mod process;
mod unreadable;
mod uploads;

use std::io::{Cursor, Read as _};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use permanence_api::auth::Role;
use reqwest::Method;
use reqwest::multipart::{Form, Part};
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Answered, Callers, Client, NOW, TestApp, councils, id};

const DERBY: &str = "/v1/councils/derby";

const CLERK: Role = Role::PanelAdministrator;

const HEAD: Role = Role::HeadOfService;

/// Derby's panel, whose files may have 3,000,000 bytes.
struct Panel {
    app: TestApp,
}

fn form(name: &str, media_type: &str, content: &[u8]) -> Form {
    let part = Part::bytes(content.to_vec()).file_name(name.to_owned());
    Form::new().part("file", part.mime_str(media_type).expect("a type"))
}

/// A file of this size that begins and ends as a PDF file does, and in which no two pieces are the same.
fn large(size: usize) -> Vec<u8> {
    let mut file = b"%PDF-1.7\n".repeat(size / 9 + 1);
    file.truncate(size);
    for (number, piece) in file.chunks_mut(1 << 16).enumerate() {
        piece[piece.len() - 1] = (number % 251) as u8;
    }
    file[size - 7..size - 2].copy_from_slice(b"%%EOF");
    file
}

impl Callers for Panel {
    fn by(&self, role: Role) -> Client {
        self.app.client("derby", role).any_version()
    }
}

impl Panel {
    async fn at(database: &TestDatabase, now: &str) -> Self {
        let settings = [("PERMANENCE__SERVER__FILE_LIMIT", "3000000")];
        Self { app: TestApp::with(database.clone(), councils(), now, &settings).await }
    }

    /// The panel with its sittings of March and April.
    async fn on(database: &TestDatabase) -> (Self, Vec<String>) {
        let panel = Self::at(database, NOW).await;
        let days = json!({ "from": "2026-03-01", "to": "2026-04-30" });
        let made = panel.post(CLERK, "/sittings", days).created().await;
        (panel, made["made"].as_array().expect("sittings").iter().map(id).collect())
    }

    /// The clerk, without a version in the requests.
    fn clerk(&self) -> Client {
        self.app.client("derby", CLERK)
    }

    async fn book(&self, case: &str, sitting: &str, continues: Option<&str>) -> Value {
        let booking = self.by(CLERK).booking(case, sitting, "permanent_fostering_match");
        booking.set("continuesId", continues).request().created().await
    }

    /// A new case and its booking.
    async fn booked(&self, reference: &str, sitting: &str) -> (String, String) {
        let case = self.by(HEAD).case(reference).id().await;
        let booking = id(&self.book(&case, sitting, None).await["booking"]);
        (case, booking)
    }

    async fn paper(&self, booking: &str, document: &str) -> String {
        let (path, body) = (format!("/bookings/{booking}/papers"), json!({ "document": document }));
        let view = self.post(CLERK, &path, body).created().await;
        id(view["papers"].as_array().and_then(|all| all.last()).expect("a paper"))
    }

    async fn upload(&self, paper: &str, content: &[u8]) -> Answered {
        self.clerk()
            .put(&format!("/papers/{paper}/file"), json!({ "content": STANDARD.encode(content) }))
            .await
    }

    async fn upload_form(&self, paper: &str, form: Form) -> Answered {
        let request = self.by(CLERK).request(Method::PUT, &format!("/papers/{paper}/file"));
        request.raw(|it| it.multipart(form)).await
    }

    async fn bytes(&self, path: &str, accept: &str) -> Vec<u8> {
        self.get(HEAD, path).header("accept", accept).download().await.1
    }

    async fn file(&self, paper: &str) -> Vec<u8> {
        self.bytes(&format!("/papers/{paper}/file"), "*/*").await
    }

    /// The files of papers in the export of a case, with their names.
    async fn exported(&self, case: &str) -> Vec<(String, Vec<u8>)> {
        let zip = self.bytes(&format!("/cases/{case}/export"), "application/zip").await;
        let mut zip = zip::ZipArchive::new(Cursor::new(zip)).expect("a zip file");
        let mut all = Vec::new();
        for place in 0..zip.len() {
            let (mut entry, mut content) = (zip.by_index(place).expect("an entry"), Vec::new());
            entry.read_to_end(&mut content).expect("its content");
            let name = entry.enclosed_name().expect("a safe name").display().to_string();
            all.push((name, content));
        }
        let files = all.split_off(2);
        assert_eq!([all[0].0.as_str(), all[1].0.as_str()], ["records.json", "records.html"]);
        let records: Value = serde_json::from_slice(&all[0].1).expect("JSON");
        assert_eq!(records["records"][0]["id"], case);
        files
    }

    /// The number of stored pieces, and of open uploads.
    async fn stored(&self) -> (usize, usize) {
        let count = async |table: &str| {
            self.app
                .database()
                .lines(&format!("SELECT council AS line FROM {table} WHERE council <> ''"))
                .await
                .len()
        };
        (count("file_chunks").await, count("file_uploads").await)
    }
}
