//! A council brings its staff, allocations and facts from its own spreadsheets.

mod facts;
mod later;
mod mapping;
mod rights;
mod tracker;

use std::io::{Cursor, Write as _};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use crate::support::{Answered, Client, TestApp, id};

const EPISODES: &str = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,URN
001001,06/05/2025,S,C2,N1,U6,PR1,,,,
1002,14/04/2025,S,E1,N1,U6,PR1,,,,
1003,20/06/2025,S,C2,N1,U6,PR1,,,,
";

fn text(name: &str, content: &str) -> Value {
    json!({ "name": name, "content": content })
}

fn returns() -> Value {
    json!({ "name": "episodes.csv", "content": EPISODES, "collectionYear": "2025-26" })
}

/// A workbook with these sheets, whose rows are lines with `|` between the cells. A name in brackets is hidden.
fn workbook(sheets: &[(&str, &str)]) -> Value {
    const KIND: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let mut add = |name: &str, xml: String| {
        zip.start_file(name, zip::write::SimpleFileOptions::default()).unwrap();
        zip.write_all(xml.as_bytes()).unwrap();
    };
    let (mut names, mut links) = (String::new(), String::new());
    for (id, (name, rows)) in sheets.iter().enumerate() {
        let state = if name.starts_with('(') { "hidden" } else { "visible" };
        names += &format!(r#"<sheet name="{name}" state="{state}" r:id="s{id}"/>"#);
        links += &format!(
            r#"<Relationship Id="s{id}" Type="{KIND}/worksheet" Target="worksheets/{id}.xml"/>"#
        );
        let cell = |text: &str| match text.parse::<u32>() {
            Ok(number) => format!("<c><v>{number}</v></c>"),
            Err(_) => format!(r#"<c t="inlineStr"><is><t>{text}</t></is></c>"#),
        };
        let row =
            |row: &str| ["<row>", &String::from_iter(row.split('|').map(cell)), "</row>"].concat();
        let rows = String::from_iter(rows.lines().map(row));
        let xml = format!("<worksheet><sheetData>{rows}</sheetData></worksheet>");
        add(&format!("xl/worksheets/{id}.xml"), xml);
    }
    let main =
        format!(r#"<Relationship Id="w" Type="{KIND}/officeDocument" Target="xl/workbook.xml"/>"#);
    add("_rels/.rels", format!("<Relationships>{main}</Relationships>"));
    add("xl/workbook.xml", format!("<workbook><sheets>{names}</sheets></workbook>"));
    add("xl/_rels/workbook.xml.rels", format!("<Relationships>{links}</Relationships>"));
    let content = STANDARD.encode(zip.finish().unwrap().into_inner());
    json!({ "name": "tracker.xlsx", "content": content, "encoding": "base64" })
}

/// A caller with one token.
struct User(Client);

/// An import that has succeeded, with its report.
struct Done {
    import: Value,
    issues: Vec<Value>,
}

impl User {
    fn of(app: &TestApp, role: Role) -> Self {
        Self(app.client("derby", role))
    }

    fn named(app: &TestApp, subject: &str, roles: &[Role], teams: &[&str]) -> Self {
        Self(app.client_with("derby", &app.mint(subject, &["derby"], roles, teams, 3600)))
    }

    /// The analyst, who has imported the returns.
    async fn analyst(app: &TestApp) -> Self {
        let analyst = Self::of(app, Role::DataAnalyst);
        analyst.import(json!({ "files": [returns()] })).await;
        analyst
    }

    /// These members of each item of a list, joined by spaces and sorted.
    async fn list(&self, path: &str, members: &[&str]) -> Vec<String> {
        let page = self.0.get(path).ok().await;
        let mut lines = lines(page["items"].as_array().unwrap(), members);
        lines.sort();
        lines
    }

    async fn cases(&self) -> Vec<String> {
        self.list("/cases", &["reference", "socialWorker", "team"]).await
    }

    /// The address of the case or person with this reference.
    async fn path(&self, list: &str, reference: &str) -> String {
        let page = self.0.get(list).ok().await;
        let mut items = page["items"].as_array().unwrap().iter();
        let id = &items.find(|item| item["reference"] == reference).unwrap()["id"];
        format!("{list}/{}", id.as_str().unwrap())
    }

    async fn send(&self, mut body: Value) -> Answered {
        body["kind"] = json!("tables");
        self.0.post("/imports", &body).await
    }

    async fn import(&self, body: Value) -> Done {
        self.follow(self.send(body).await).await
    }

    async fn follow(&self, accepted: Answered) -> Done {
        let import = self.0.follow(&accepted.expect(202)).await;
        assert_eq!(import["status"], "succeeded", "{import}");
        let issues =
            self.0.get(&format!("/imports/{}/issues?limit=200", id(&import))).items().await;
        let unused = issues.iter().filter(|it| it["action"] == "row_not_used").count();
        let sections = import["result"]["sections"].as_array().unwrap().iter();
        let known = sections.filter(|it| !it["table"].is_null());
        assert_eq!(known.map(|it| it["rowsNotUsed"].as_u64().unwrap()).sum::<u64>(), unused as u64);
        Done { import, issues }
    }

    async fn undo(&self, done: &Done) -> Value {
        self.0.undo_import(&done.import, "Wrong file.").await["undo"].take()
    }
}

fn lines(items: &[Value], members: &[&str]) -> Vec<String> {
    let word = |value: &Value| match value {
        Value::String(text) => text.clone(),
        Value::Null => "-".to_owned(),
        other => other.to_string(),
    };
    let line = |item: &Value| Vec::from_iter(members.iter().map(|it| word(&item[it]))).join(" ");
    items.iter().map(line).collect()
}

impl Done {
    /// The errors and warnings.
    fn problems(&self) -> Vec<String> {
        let serious = self.issues.iter().filter(|issue| issue["severity"] != "notice").cloned();
        lines(&Vec::from_iter(serious), &["row", "column", "rule"])
    }

    /// Cases changed, records created and records changed.
    fn counts(&self) -> [u64; 3] {
        ["casesUpdated", "recordsCreated", "recordsChanged"]
            .map(|name| self.import["result"][name].as_u64().unwrap())
    }
}
