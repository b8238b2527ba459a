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
use serde_json::{Value, json};

use crate::support::{Answered, TestApp, wait_until};

const DERBY: &str = "/v1/councils/derby";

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
struct User<'a> {
    app: &'a TestApp,
    token: String,
}

/// An import that has succeeded, with its report.
struct Done {
    import: Value,
    issues: Vec<Value>,
}

impl<'a> User<'a> {
    fn of(app: &'a TestApp, role: Role) -> Self {
        Self { app, token: app.token("derby", role) }
    }

    fn named(app: &'a TestApp, subject: &str, roles: &[Role], teams: &[&str]) -> Self {
        Self { app, token: app.mint(subject, &["derby"], roles, teams, 3600) }
    }

    /// The analyst, who has imported the returns.
    async fn analyst(app: &'a TestApp) -> Self {
        let analyst = Self::of(app, Role::DataAnalyst);
        analyst.import(json!({ "files": [returns()] })).await;
        analyst
    }

    async fn answer(&self, path: &str) -> Answered {
        self.app.get(&format!("{DERBY}/{path}")).token(&self.token).send().await
    }

    async fn get(&self, path: &str) -> Value {
        self.answer(path).await.expect(200).json()
    }

    async fn post(&self, path: &str, body: &Value) -> Answered {
        self.app.post(&format!("{DERBY}/{path}")).token(&self.token).json(body).send().await
    }

    async fn patch(&self, path: &str, body: Value) {
        let version = self.answer(path).await;
        let asked = self.app.patch(&format!("{DERBY}/{path}")).token(&self.token);
        asked.if_match(version.etag()).merge_patch(&body).send().await.expect(200);
    }

    /// These members of each item of a list, joined by spaces and sorted.
    async fn list(&self, path: &str, members: &[&str]) -> Vec<String> {
        let page = self.get(path).await;
        let mut lines = lines(page["items"].as_array().unwrap(), members);
        lines.sort();
        lines
    }

    async fn cases(&self) -> Vec<String> {
        self.list("cases", &["reference", "socialWorker", "team"]).await
    }

    /// The address of the case or person with this reference.
    async fn path(&self, list: &str, reference: &str) -> String {
        let page = self.get(list).await;
        let mut items = page["items"].as_array().unwrap().iter();
        let id = &items.find(|item| item["reference"] == reference).unwrap()["id"];
        format!("{list}/{}", id.as_str().unwrap())
    }

    async fn send(&self, mut body: Value) -> Answered {
        body["kind"] = json!("tables");
        self.post("imports", &body).await
    }

    async fn import(&self, body: Value) -> Done {
        self.follow(self.send(body).await).await
    }

    async fn follow(&self, accepted: Answered) -> Done {
        let path = format!("imports/{}", accepted.expect(202).json()["id"].as_str().unwrap());
        let import = self.succeeded(&path, "/status").await;
        let issues = self.get(&format!("{path}/issues?limit=200")).await["items"].take();
        let issues: Vec<Value> = serde_json::from_value(issues).unwrap();
        let unused = issues.iter().filter(|it| it["action"] == "row_not_used").count();
        let sections = import["result"]["sections"].as_array().unwrap().iter();
        let known = sections.filter(|it| !it["table"].is_null());
        assert_eq!(known.map(|it| it["rowsNotUsed"].as_u64().unwrap()).sum::<u64>(), unused as u64);
        Done { import, issues }
    }

    async fn undo(&self, done: &Done) -> Value {
        let path = format!("imports/{}", done.import["id"].as_str().unwrap());
        self.post(&format!("{path}/undo"), &json!({ "reason": "Wrong file." })).await.expect(202);
        self.succeeded(&path, "/undo/status").await["undo"].take()
    }

    async fn succeeded(&self, path: &str, status: &str) -> Value {
        let import = wait_until(120, async || {
            let import = self.get(path).await;
            match import.pointer(status).and_then(Value::as_str) {
                Some("succeeded" | "failed") => Ok(import),
                _ => Err(format!("it does not end: {import}")),
            }
        });
        let import = import.await;
        assert_eq!(import.pointer(status).unwrap(), "succeeded", "{import}");
        import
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
