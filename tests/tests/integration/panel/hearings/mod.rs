//! A sitting as it is run: item by item, with the people who come and go.

mod agenda;
mod corrections;
mod room;

use permanence_api::auth::Role::{PanelAdministrator, SocialWorker};
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Answered, Callers as _, Client, Day, TestApp, compiled, id, text};

const RULEBOOK: &str = r"
format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
panels:
  permanence_panel:
    chair: [head_of_service, service_manager]
    members: [service_manager, iro_manager]
    quorum: { at_least: 3 }
    outcomes: [agreed, not_agreed, deferred]
clauses:
  - id: ANY-MATCH-01
    says: The panel agrees a match only with the child's social worker.
    about: decision
    when: { all: [{ fact: request_type, is: permanent_fostering_match }, { fact: outcome, is: agreed }] }
    requires: { fact: present, has: social_worker }
    otherwise: refuse
";

const TRACKING: &str = "permanence_plan_tracking";
const MEMBERS: [(&str, &str); 3] = [
    ("Harper Vale", "head_of_service"),
    ("Sasha Moor", "service_manager"),
    ("Indy Fenn", "iro_manager"),
];

/// A sitting today with three members and three items, the last of which has two siblings.
struct Panel {
    day: Day,
    sitting: String,
    members: Vec<String>,
    cases: Vec<String>,
    bookings: Vec<String>,
}

impl Panel {
    async fn new(database: &TestDatabase) -> Self {
        let councils = compiled("anytown", RULEBOOK);
        let app = TestApp::with(database.clone(), councils, "2026-03-02T09:30:00Z", &[]).await;
        let day = Day { app, council: "anytown" };
        let clerk = day.by(PanelAdministrator);
        let mut members = Vec::new();
        for (name, role) in MEMBERS {
            let body = json!({ "name": name, "role": role, "personRef": format!("p-{role}"), "fromOn": "2026-01-01" });
            members.push(id(&clerk.post("/members", body).created().await));
        }
        clerk.person("test-social_worker", "Rowan Ashdown").create().await;
        let sitting = clerk.sitting("2026-03-02").id().await;
        let (mut cases, mut bookings) = (Vec::new(), Vec::<String>::new());
        for (place, name) in ["Ash", "Birch", "Wren", "Lark"].into_iter().enumerate() {
            let details = json!({ "givenName": name, "familyName": "Example", "socialWorker": "test-social_worker" });
            let case = day.by(SocialWorker).case(&format!("CH-{name}")).with(details).id().await;
            let with = json!({ "withBookingId": bookings.last().filter(|_| place == 3) });
            bookings.push(clerk.booking(&case, &sitting, TRACKING).with(with).id().await);
            cases.push(case);
        }
        Self { day, sitting, members, cases, bookings }
    }

    fn clerk(&self) -> Client {
        self.day.by(PanelAdministrator).any_version()
    }

    fn path(&self, item: usize, rest: &str) -> String {
        format!("/bookings/{}/{rest}", self.bookings[item])
    }

    async fn hearing(&self, item: usize) -> Value {
        self.clerk().get(&self.path(item, "hearing")).ok().await
    }

    /// Sends the form of an item with these members in the room, and further answers.
    async fn room(&self, item: usize, members: &[usize], mut body: Value) -> Answered {
        let etag = text(&self.hearing(item).await["etag"]);
        body["present"] = members.iter().map(|it| self.members[*it].clone()).collect();
        self.day.put(PanelAdministrator, &self.path(item, "attendance"), body).if_match(&etag).await
    }

    async fn decide(&self, item: usize, mut body: Value) -> Value {
        body["outcome"] = json!("agreed");
        body["rationale"] = json!("The plan is working.");
        body["onBehalfOf"] = self.hearing(item).await["chairName"].take();
        self.clerk().post(&self.path(item, "decision"), body).created().await
    }

    /// Starts the minutes, and returns their path.
    async fn minutes(&self) -> String {
        let path = format!("/sittings/{}/minutes", self.sitting);
        format!("/minutes/{}", id(&self.clerk().post(&path, json!({})).created().await))
    }

    async fn page(&self, path: &str) -> String {
        self.clerk().get(path).header("Accept", "text/html").await.expect(200).text
    }
}
