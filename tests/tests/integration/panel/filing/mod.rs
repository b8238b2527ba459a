//! Minutes go from the draft to the chair, and with the decisions onto each child's file.

mod case_system;
mod chair;
mod complete_minutes;
mod councils;
mod decisions;
mod events;
mod item_forms;
mod job;
mod minutes;
mod out_of_date;

use permanence_api::auth::Role;
use permanence_api::plugins::Councils;
use serde_json::{Value, json};

use super::what_happened::{Booked, MATCH, Office};
use crate::databases::TestDatabase;
use crate::support::{Client, compiled, id, text};

const PANEL: &str = "permanence_panel";
const TRACKING: &str = "permanence_plan_tracking";
const NONE: [&str; 0] = [];

const ANYTOWN: &str = r"
format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
panels:
  permanence_panel:
    outcomes: [agreed, not_agreed, deferred]
";

/// The one key that makes [`ANYTOWN`] file its minutes.
const FILING: &str = "filing: [{ document: minutes }]";

fn anytown(more: &str) -> Councils {
    compiled("anytown", &format!("{ANYTOWN}{more}\n"))
}

/// A sitting on 25 March that has decided on Wren and then on Ash.
struct Heard {
    office: Office,
    wren: Booked,
    ash: Booked,
}

impl Heard {
    async fn at(council: &'static str) -> Self {
        Self::on(&TestDatabase::sqlite(), council).await
    }

    async fn on(database: &TestDatabase, council: &'static str) -> Self {
        Self::by(match council {
            "anytown" => Office::start(database, anytown(FILING), &[], council, PANEL).await,
            _ => Office::with(database, council, PANEL).await,
        })
        .await
    }

    /// Each council hears a request whose minutes it files. In Somerset that is a match, with the carer `C77` for Wren.
    async fn by(office: Office) -> Self {
        let (request, outcome) = match office.council {
            "bradford" => (MATCH, "approved"),
            "derby" => ("special_guardianship_support", "rejected"),
            "somerset" => (MATCH, "ratified"),
            _ => (TRACKING, "agreed"),
        };
        let mut carers = [None, None];
        if office.council == "somerset" {
            for (place, name) in ["Kit Fenwick", "Sam Moor"].into_iter().enumerate() {
                let reference = format!("C{}", 77 + place);
                let carer = json!({ "reference": reference, "name": name, "kind": "carer" });
                let path = format!("/external/lcs/people/L-{reference}");
                office.system().request(reqwest::Method::PUT, &path).json(&carer).success().await;
                carers[place] = Some([reference]);
            }
        }
        let wren = office.known("Wren", request, json!({ "carers": carers[0] })).await;
        let ash = office.known("Ash", request, json!({ "carers": carers[1] })).await;
        office.sit().await;
        for child in [&wren, &ash] {
            let more = if office.council == "somerset" { approved_carers() } else { timescale() };
            office.decide(child, outcome, more).await;
        }
        Self { office, wren, ash }
    }
}

impl Office {
    /// The case system's program.
    fn system(&self) -> Client {
        self.app.client(self.council, Role::IntegrationClient)
    }

    /// A booked child with all papers, whose id in the case system is `L-` and the name.
    async fn known(&self, name: &str, request: &str, mut more: Value) -> Booked {
        more["papers"] = Value::Null;
        let booked = self.booked(name, request, more).await;
        let ids = json!({ "externalRefs": [{ "system": "lcs", "id": format!("L-{name}") }] });
        self.system().edit(&format!("/cases/{}", booked.case), ids).await.expect(200);
        for entry in self.read(&booked.path).await["checklist"].as_array().expect("a checklist") {
            let paper = json!({ "document": entry["document"] });
            self.clerk().post(&format!("{}/papers", booked.path), paper).created().await;
        }
        booked
    }

    /// Starts the minutes or their next revision, and returns the path.
    async fn begin_minutes(&self) -> String {
        let path = format!("/sittings/{}/minutes", self.sitting);
        let reason = (!self.clerk().all(&path).await.is_empty()).then_some("A slip.");
        let draft = self.clerk().post(&path, json!({ "reason": reason })).created().await;
        format!("/minutes/{}", id(&draft))
    }

    async fn write(&self, minutes: &str, child: &Booked, words: &str) {
        let entries = json!({ "entries": [{ "bookingId": child.id, "discussion": words }] });
        self.clerk().patch(minutes, entries).ok().await;
    }

    async fn approve(&self, minutes: &str) -> Value {
        self.chair().post(&format!("{minutes}/approval"), json!({})).ok().await
    }

    /// Approves a revision with other words about one child, and returns its path.
    async fn revise(&self, child: &Booked, words: &str) -> String {
        let minutes = self.begin_minutes().await;
        self.write(&minutes, child, words).await;
        self.approve(&minutes).await;
        minutes
    }

    /// The chair withdraws the decision on a child.
    async fn withdraw(&self, child: &Booked) {
        let decision = text(&self.read(&child.path).await["booking"]["decisionId"]);
        let why = json!({ "reason": "It was about another child." });
        self.chair().post(&format!("/decisions/{decision}/withdrawal"), why).ok().await;
    }

    /// The head of service restricts a case, and keeps access to it.
    async fn restrict(&self, case: &str) {
        let body =
            json!({ "restricted": true, "reason": "A colleague's child.", "people": ["head"] });
        self.head().put(&format!("/cases/{case}/restriction"), body).success().await;
    }

    /// The open filing tasks that the administrator sees.
    async fn unfiled(&self) -> Vec<Value> {
        self.clerk().all("/tasks?filing=true").await
    }

    /// The one of them that files such a document on a child's own file.
    async fn to_file(&self, child: &Booked, document: &str) -> Value {
        let mut all = self.clerk().all(&format!("/tasks?filing=true&caseId={}", child.case)).await;
        all.retain(|it| it["filing"]["document"] == document && it["filing"]["on"] == "child");
        assert_eq!(all.len(), 1, "{document}: {all:?}");
        all.remove(0)
    }

    /// The administrator ticks off each open filing task.
    async fn file_all(&self) {
        for task in self.unfiled().await {
            self.clerk().complete(&task, json!({ "reference": "DOC-1" })).ok().await;
        }
    }

    /// The open tasks to write, approve or send the minutes, as the administrator's list has them.
    async fn steps(&self) -> Vec<Value> {
        let mut all = self.clerk().all("/tasks").await;
        all.retain(|it| {
            ["minutes", "approve_minutes"].iter().any(|code| it["followUp"]["code"] == *code)
        });
        all
    }

    /// The name under which a browser saves a page as PDF.
    async fn download_name(&self, path: &str) -> String {
        let request = self.clerk().get(path).header("accept", "application/pdf");
        let (headers, pdf) = request.download().await;
        assert!(pdf.starts_with(b"%PDF-"));
        let disposition = headers["content-disposition"].to_str().expect("text");
        disposition.split('"').nth(1).expect("a name").to_owned()
    }
}

fn timescale() -> Value {
    json!({ "timescale": "2026-06-30" })
}

/// What Somerset needs for a decision on a match.
fn approved_carers() -> Value {
    json!({ "timescale": "2026-06-30", "facts": { "carersApprovedLongTerm": true } })
}

fn path_of(task: &Value) -> String {
    text(&task["filing"]["path"])
}

/// Each task as the child's name and its code, in the order of the alphabet.
fn listed(tasks: &[Value]) -> Vec<String> {
    let line = |it: &Value| format!("{} {}", text(&it["givenName"]), text(&it["followUp"]["code"]));
    let mut all: Vec<String> = tasks.iter().map(line).collect();
    all.sort();
    all
}
