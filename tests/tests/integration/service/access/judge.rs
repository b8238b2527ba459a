//! Sends requests, and compares each response with what its caller may know.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::LazyLock;

use permanence_api::auth::{Right, Role, reach};
use regex::Regex;
use serde_json::Value;

use crate::databases::TestDatabase;
use crate::support::{NOW, Operation, TestApp, councils};

/// The one person who is given access to R.
pub const KEEPER: &str = "keeper";

/// A head of service who is excluded from R and T, although he was given access to R.
pub const EXCLUDED: &str = "excluded";

/// A planted text or an id.
static MARKER: LazyLock<Regex> =
    LazyLock::new(|| Regex::new("Mark[RST][0-9]+|[0-9a-f]{8}-[0-9a-f-]{27}").expect("a pattern"));

/// A person with one role. People who are named after their role work in the team of R and S.
pub type Who = (&'static str, Role);

#[derive(Clone)]
pub struct Request {
    pub operation: Operation,
    /// The child whose records it names.
    pub child: Option<char>,
    /// The label of its step in a story.
    pub label: Option<String>,
    pub address: String,
    pub body: Option<Value>,
    pub accept: String,
    pub key: Option<String>,
}

/// A text or an id that belongs to a child.
#[derive(Clone)]
pub struct Marker {
    pub child: char,
    pub origin: String,
    /// The permission of its kind of record, if that is not one that every reader of the child has.
    pub needs: Option<Right>,
}

pub struct World {
    pub app: TestApp,
    pub council: &'static str,
    /// Values for paths and bodies: `sittingId`, or `R.caseId` for one child.
    pub values: BTreeMap<String, String>,
    pub markers: HashMap<String, Marker>,
    pub succeeded: BTreeSet<String>,
    /// People with access to R.
    pub admitted: BTreeSet<&'static str>,
    /// The settings for mail, if it is on.
    pub mail: Vec<(String, String)>,
    client: reqwest::Client,
    tokens: HashMap<Who, String>,
    /// Request id, child and whether it was refused, with a description of the request.
    events: BTreeMap<(String, char, bool), String>,
    faults: BTreeSet<String>,
}

pub fn right_of(operation: &Operation) -> Option<Right> {
    Right::ALL.iter().copied().find(|right| Some(right.as_str()) == operation.scope.as_deref())
}

async fn start(database: &TestDatabase, now: &str, mail: &[(String, String)]) -> TestApp {
    let mut settings = vec![("PERMANENCE__WEBHOOKS__ALLOW_PRIVATE_ADDRESSES", "true")];
    settings.extend(mail.iter().map(|(name, value)| (name.as_str(), value.as_str())));
    TestApp::with(database.clone(), councils(), now, &settings).await
}

impl World {
    pub async fn new(database: &TestDatabase, council: &'static str) -> Self {
        Self::with_mail(database, council, &[]).await
    }

    pub async fn with_mail(
        database: &TestDatabase,
        council: &'static str,
        settings: &[(&str, &str)],
    ) -> Self {
        let owned = |(name, value): &(&str, &str)| ((*name).to_owned(), (*value).to_owned());
        let mail: Vec<(String, String)> = settings.iter().map(owned).collect();
        Self {
            app: start(database, NOW, &mail).await,
            mail,
            council,
            values: BTreeMap::from([("council".to_owned(), council.to_owned())]),
            markers: HashMap::new(),
            succeeded: BTreeSet::new(),
            admitted: BTreeSet::from([KEEPER]),
            client: reqwest::Client::new(),
            tokens: HashMap::new(),
            events: BTreeMap::new(),
            faults: BTreeSet::new(),
        }
    }

    /// Goes on at a later time. The ids of all records so far become markers.
    pub async fn at(&mut self, now: &str) {
        for (child, event) in self.audit_log().await {
            let origin = format!("the id of a {}", event["subjectKind"]);
            let id = event["subjectId"].as_str().expect("an id").to_owned();
            self.markers.entry(id).or_insert(Marker { child, origin, needs: None });
        }
        self.start_on(&self.app.database().clone(), now).await;
    }

    pub async fn start_on(&mut self, database: &TestDatabase, now: &str) {
        self.app = start(database, now, &self.mail).await;
        self.tokens.clear();
        self.values.insert("at".to_owned(), now.to_owned());
        self.values.insert("server".to_owned(), self.app.address().to_owned());
    }

    /// What docs/permissions.md says. Of the people with a seat, only `panel_member` attends the sitting.
    pub fn covers(&self, (person, role): Who, right: Right, child: char) -> bool {
        // Bradford's policy names further readers of privileged text.
        let is_named = self.council == "bradford"
            && right == Right::PrivilegedRead
            && matches!(role, Role::SocialWorker | Role::TeamManager | Role::PanelAdministrator);
        let reach = reach(role, if is_named { Right::CasesRead } else { right });
        // No story appoints this user, and the role alone covers no child.
        let is_out_of_office = role == Role::PanelChair;
        let is_exempt = matches!(right, Right::AuditRead | Right::AccessManage);
        let is_own = reach.own && person == role.as_str() && child != 'T';
        !is_out_of_office
            && (person != EXCLUDED || child == 'S')
            && (is_exempt || child != 'R' || self.admitted.contains(person))
            && (reach.council || is_own || (reach.sittings && person == "panel_member"))
    }

    pub async fn send(&mut self, who: Who, request: &Request) -> (u16, String) {
        let operation = &request.operation;
        let mint = || self.app.mint(who.0, &[self.council], &[who.1], &["north"], 3600);
        let token = self.tokens.entry(who).or_insert_with(mint);
        let url = format!("{}{}", self.app.address(), request.address);
        let sent = self.client.request(operation.method.parse().expect("a method"), url);
        let mut sent = sent.bearer_auth(token).header("accept", &request.accept);
        let mut parameters = operation.said["parameters"].as_array().into_iter().flatten();
        // An optional `If-Match` is for a record that exists: one that the story has made.
        if parameters.any(|one| {
            one["name"] == "If-Match" && (one["required"] == true || request.key.is_none())
        }) {
            sent = sent.header("if-match", "*");
        }
        if let Some(key) = &request.key {
            sent = sent.header("idempotency-key", key);
        }
        if let Some(body) = &request.body {
            let kind = if operation.method == "PATCH" { "merge-patch+json" } else { "json" };
            sent =
                sent.header("content-type", format!("application/{kind}")).body(body.to_string());
        }
        let response = sent.send().await.expect("a response");
        let (mut status, headers) = (response.status().as_u16(), response.headers().clone());
        let text = text_of(&response.bytes().await.expect("a body"));
        if text.contains(r#""done":false"#) {
            status = 422;
        }
        let id = headers["x-request-id"].to_str().expect("text");
        self.judge(who, request, (id, status), &format!("{headers:?} {text}"));
        (status, text)
    }

    fn judge(&mut self, who: Who, request: &Request, (id, status): (&str, u16), text: &str) {
        let name = request.operation.id.as_str();
        let call = format!("{}: {name} as {} ({status})", self.council, who.0);
        if status >= 500 {
            self.faults.insert(format!("{call} failed"));
        }
        if status < 300 {
            self.succeeded.insert(name.to_owned());
            if name == "takeEmergencyAccess" && request.key.is_none() {
                self.admitted.insert(who.0);
            }
        }
        let own = right_of(&request.operation);
        if let Some((child, right)) = request.child.zip(own)
            && !self.covers(who, right, child)
            && !matches!(name, "createCase" | "searchCases" | "getExternalPerson")
        {
            // Without the permission the body is not read.
            let is_in_address = |(name, value): (&String, &String)| {
                name.starts_with(child) && request.address.contains(value)
            };
            if status != 403 || self.values.iter().any(is_in_address) {
                self.events.insert((id.to_owned(), child, true), call.clone());
            }
            if status < 300 && !request.address.contains('?') {
                self.faults.insert(format!("{call} worked on {child}"));
            }
        }
        let right = match own {
            Some(Right::PolicyRead) => Right::ExceptionsRead,
            Some(Right::ReportsRead | Right::ExceptionsCount) => Right::CasesRead,
            other => other.unwrap_or(Right::PanelRead),
        };
        // The address of a calendar gives the access of the person who made it.
        let who = if own.is_none() { ("head_of_service", Role::HeadOfService) } else { who };
        let asked = format!("{} {}", request.address, request.body.clone().unwrap_or_default());
        let words: BTreeSet<&str> = MARKER.find_iter(text).map(|word| word.as_str()).collect();
        for (word, marker) in words.into_iter().filter_map(|word| self.markers.get_key_value(word))
        {
            let (Marker { child, origin, needs }, is_id) = (marker, word.len() == 36);
            let is_echo = asked.contains(word.as_str());
            // Other systems get the id of a case that becomes restricted, so that they can hide their copy.
            let is_notice = right == Right::EventsRead && self.values.get("R.caseId") == Some(word);
            let may_know = self.covers(who, right, *child)
                && needs.is_none_or(|needs| self.covers(who, needs, *child))
                && (is_id || !matches!(right, Right::AuditRead | Right::EventsRead));
            // Those who manage access get the task to give it, with the child's reference.
            let is_to_grant = name == "listTasks"
                && text.contains("give_case_access")
                && self.covers(who, Right::AccessManage, *child)
                && [
                    "`reference` from createCase",
                    r#"the id of a "action""#,
                    r#"the id of a "case""#,
                ]
                .contains(&origin.as_str());
            if !may_know && !is_echo && !is_notice && !is_to_grant {
                self.faults.insert(format!("{call} shows {origin} of {child}"));
            }
            if !(is_id
                && (is_echo || status == 409 || own.is_none_or(|own| own == Right::AuditRead)))
            {
                self.events.insert((id.to_owned(), *child, false), call.clone());
            }
        }
    }

    /// The events of each child, as an auditor finds them.
    async fn audit_log(&self) -> Vec<(char, Value)> {
        let (auditor, mut events) = (self.app.client(self.council, Role::Auditor), Vec::new());
        for child in ['R', 'S', 'T'] {
            let Some(case) = self.values.get(&format!("{child}.caseId")) else { continue };
            let all = auditor.all(&format!("/audit-events?limit=200&caseId={case}")).await;
            events.extend(all.into_iter().map(|one| (child, one)));
        }
        events
    }

    pub async fn faults(mut self) -> BTreeSet<String> {
        for (child, event) in self.audit_log().await {
            let id = event["requestId"].as_str().unwrap_or_default().to_owned();
            self.events.remove(&(id, child, event["subjectKind"] == "refused_attempt"));
        }
        for ((_, child, is_refusal), call) in self.events {
            let what = if is_refusal { "refusal" } else { "disclosure" };
            self.faults.insert(format!("{call}: the {what} is not in the log of {child}"));
        }
        self.faults
    }
}

fn text_of(bytes: &[u8]) -> String {
    if bytes.starts_with(b"PK\x03\x04") {
        let mut zip = zip::ZipArchive::new(std::io::Cursor::new(bytes)).expect("a zip file");
        let places = 0..zip.len();
        let text = |place| {
            let (mut file, mut content) = (zip.by_index(place).expect("a file"), Vec::new());
            std::io::copy(&mut file, &mut content).expect("its content");
            format!("{:?} {}\n", file.name(), text_of(&content))
        };
        return places.map(text).collect();
    }
    if !bytes.starts_with(b"%PDF") {
        return String::from_utf8_lossy(bytes).into_owned();
    }
    let file = tempfile::NamedTempFile::new().expect("a file");
    std::fs::write(&file, bytes).expect("the file is written");
    let read = std::process::Command::new("pdftotext").arg(file.path()).arg("-").output();
    let text = read.expect("pdftotext is installed: run .ci/tools").stdout;
    assert!(!text.is_empty(), "the PDF has no text");
    String::from_utf8_lossy(&text).into_owned()
}
