//! The pack of a sitting, as a PDF reader shows it.

mod papers;
pub mod pdf;
mod readers;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::support::{Callers, Client, TestApp, text};

/// Runs each test on both databases.
macro_rules! with_poppler {
    ($(async fn $name:ident($database:ident: &TestDatabase $(,)?) $body:block)*) => {$(
        mod $name {
            use super::*;
            use crate::databases::TestDatabase;

            async fn promise($database: &TestDatabase) $body

            #[tokio::test]
            #[ignore = "needs pdftotext: run ./test --all"]
            async fn sqlite() {
                promise(&TestDatabase::sqlite()).await;
            }

            #[tokio::test]
            #[ignore = "needs PostgreSQL and pdftotext: run ./test --all"]
            async fn postgres() {
                promise(&TestDatabase::postgres()).await;
            }
        }
    )*};
}
pub(crate) use with_poppler;

/// The people of Derby, each with one role.
struct Derby<'a>(Box<dyn Fn(Role) -> Client + 'a>);

/// A child who is booked for a sitting.
struct Booked {
    case: String,
    booking: String,
}

impl Callers for Derby<'_> {
    fn by(&self, role: Role) -> Client {
        self.0(role)
    }
}

impl<'a> Derby<'a> {
    fn of(app: &'a TestApp) -> Self {
        Self(Box::new(|role| app.client("derby", role)))
    }

    async fn sitting(&self, day: &str) -> String {
        self.by(Role::PanelAdministrator).sitting(day).id().await
    }

    async fn child(&self, name: &str, sitting: &str) -> Booked {
        let child = json!({
            "reference": format!("CH-{name}"), "givenName": name, "familyName": "Example", "dateOfBirth": "2017-05-04"
        });
        let case =
            text(&self.post(Role::PanelAdministrator, "/cases", child).created().await["id"]);
        Booked { booking: self.book(&case, sitting).await, case }
    }

    async fn book(&self, case: &str, sitting: &str) -> String {
        let clerk = self.by(Role::PanelAdministrator);
        clerk.booking(case, sitting, "permanent_fostering_match").id().await
    }

    async fn submit(&self, child: &Booked, paper: Value) -> String {
        let path = format!("/bookings/{}/papers", child.booking);
        let booking = self.post(Role::PanelAdministrator, &path, paper).created().await;
        text(&booking["papers"].as_array().unwrap().last().unwrap()["id"])
    }

    async fn upload(&self, child: &Booked, document: &str, file: &[u8]) {
        let paper = self.submit(child, json!({ "document": document })).await;
        let body = json!({ "content": STANDARD.encode(file) });
        self.put(Role::PanelAdministrator, &format!("/papers/{paper}/file"), body)
            .if_match("*")
            .await
            .expect(200);
    }

    async fn pack(&self, role: Role, sitting: &str, media_type: &str) -> Vec<u8> {
        let request = self.get(role, &format!("/sittings/{sitting}/pack"));
        let (headers, content) = request.header("accept", media_type).download().await;
        assert_eq!(headers["content-type"], media_type);
        content
    }

    async fn pdf(&self, role: Role, sitting: &str) -> Vec<u8> {
        self.pack(role, sitting, "application/pdf").await
    }

    /// The name and the content of each file in the zip file.
    async fn zip(&self, role: Role, sitting: &str) -> Vec<(String, Vec<u8>)> {
        let bytes = self.pack(role, sitting, "application/zip").await;
        let mut zip = zip::ZipArchive::new(std::io::Cursor::new(bytes)).unwrap();
        let places = 0..zip.len();
        let file = |index| {
            let (mut file, mut content) = (zip.by_index(index).unwrap(), Vec::new());
            std::io::copy(&mut file, &mut content).unwrap();
            (file.name().unwrap().to_string(), content)
        };
        places.map(file).collect()
    }
}

/// The place of the one page after the contents that has this text.
#[track_caller]
fn page_with(pages: &[String], wanted: &str) -> usize {
    let found: Vec<usize> = (1..pages.len()).filter(|at| pages[*at].contains(wanted)).collect();
    assert_eq!(found.len(), 1, "{wanted}: {pages:#?}");
    found[0]
}
