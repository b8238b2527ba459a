//! Turns the steps of a story into requests, as a client would make them.

use std::collections::BTreeSet;

use permanence_core::ClauseId;
use permanence_http::auth::Role;
use reqwest::header::{ACCEPT, CONTENT_TYPE, IF_MATCH};
use reqwest::{Method, Url};
use serde_json::{Map, Value};

use super::cited::{Citations, text_of_record};
use super::compare::plain;
use super::expect::{Checker, Exchange, Request};
use super::operations::Operation;
use super::records::{Records, TASK_SCHEMA};
use super::script::{Action, StoryStep};
use super::stage::{Response, Stage};
use super::step::{Call, TEAM, several};
use super::variations::{Variation, VariationState};
use super::{Outcome, chair, fair};

/// Sent if the person cannot read the version of a record; the server then says what is wrong.
const UNKNOWN_VERSION: &str = "\"unknown\"";

const TASK_KINDS: [&str; 5] = ["action", "letter", "record", "distribution", "notice"];
const TASK_STATUSES: [&str; 3] = ["open", "completed", "cancelled"];

/// How a story is played.
#[derive(Clone, Copy)]
pub(super) enum RunKind<'a> {
    Plain,
    /// The story's children have been in care before, with the facts of these clauses.
    Earlier(&'a [ClauseId]),
    Varied(Variation),
}

struct Player<'a> {
    stage: &'a Stage,
    records: Records,
    checker: Checker,
    transcript: Option<String>,
    run: RunKind<'a>,
    /// The children who have an episode.
    in_care: BTreeSet<String>,
    varied: VariationState,
}

/// Plays the steps until one fails.
pub(super) async fn play(
    stage: &Stage,
    steps: &[StoryStep],
    verbose: bool,
    run: RunKind<'_>,
    outcome: &mut Outcome,
) {
    let mut player = Player {
        stage,
        records: Records::new(stage.api),
        checker: Checker::default(),
        transcript: verbose.then(String::new),
        run,
        in_care: BTreeSet::new(),
        varied: VariationState::new(if let RunKind::Varied(variation) = run {
            Some(variation)
        } else {
            None
        }),
    };
    let mut panels = BTreeSet::new();
    for (place, step) in steps.iter().enumerate() {
        let mut played = player.step(step, steps.get(place..).unwrap_or_default()).await;
        if played.is_ok() && matches!(step.action, Action::Day(_)) {
            played = chair::appoint(stage, steps, run, &mut panels).await;
        }
        if let Err(cause) = played {
            outcome.failure = Some(format!("{}: {cause}", step.place));
            break;
        }
    }
    outcome.transcript = player.transcript.unwrap_or_default();
    outcome.claims = player.checker.claims;
    outcome.findings = player.checker.findings;
}

impl Player<'_> {
    async fn step(&mut self, step: &StoryStep, ahead: &[StoryStep]) -> Result<(), String> {
        match &step.action {
            Action::Day(moment) => self.stage.move_to(*moment),
            Action::With(values) => {
                for (name, value) in self.records.fill_members(values)? {
                    self.records.name_value(&name, value);
                }
            }
            Action::Call(call) => {
                let call = &self.varied.adapt(self.stage, call, ahead).await?;
                let called = self.call(call, &step.place).await;
                called.map_err(|cause| format!("{}: {cause}", call.label))?;
            }
        }
        Ok(())
    }

    async fn call(&mut self, call: &Call, place: &str) -> Result<(), String> {
        let operation = call.operation;
        if operation.returns == TASK_SCHEMA || self.records.fill_members(&call.members).is_err() {
            self.list_tasks(call).await?;
        }
        let mut members = self.completed(call)?;
        self.varied.before(self.stage, call, &mut members).await?;
        if let Some(policy) = self.stage.policy() {
            fair::facts(operation, &members, policy)?;
        }
        let mut url = self.stage.url(&operation.path, &members);
        let mut body = Map::new();
        for (name, value) in members.iter().filter(|(name, _)| !operation.in_path.contains(name)) {
            if operation.in_body.contains(name) {
                body.insert(name.clone(), value.clone());
            } else {
                for one in several(Some(value)) {
                    url.query_pairs_mut().append_pair(name, &plain(&one));
                }
            }
        }
        let (path, query) = (url.path().to_owned(), url.query().unwrap_or_default().to_owned());
        if !members.contains_key("limit") {
            ask_for_largest_page(&mut url, operation);
        }
        let body = operation.sends.as_ref().map(|media| (media, Value::Object(body).to_string()));
        let sent = body.as_ref().map(|(_, text)| text.clone()).unwrap_or_default();
        let mut request = self.stage.request(&call.person, operation.method.clone(), url)?;
        if let Some((media, text)) = body {
            request = request.header(CONTENT_TYPE, media.as_str()).body(text);
        }
        if operation.returns_html {
            request = request.header(ACCEPT, "text/html");
        }
        if let Some(version) = self.version(call, &members).await? {
            request = request.header(IF_MATCH, version);
        }
        let mut response = Response::to(request).await?;
        if let Some(transcript) = &mut self.transcript {
            let (label, status, text) = (&call.label, response.status, &response.text);
            transcript.push_str(&format!("{place}: {label} {query}{sent}\n  {status} {text}\n"));
        }
        if response.is_success() {
            self.varied.after(self.stage, call, &members, &response).await?;
            self.varied.hide_in(&mut response.json);
        }
        self.records.learn(operation, &response, call.name.as_deref());
        let mut ids = members.values().filter_map(Value::as_str);
        let child = ids.find_map(|id| self.records.child_of(id)).map(str::to_owned);
        if let RunKind::Earlier(clauses) = self.run
            && let Some(id) = child.as_ref().filter(|_| response.status == 201)
            && members.get("kind").is_some_and(|kind| kind == "episode")
            && self.in_care.insert(id.clone())
        {
            let born = self.records.member(id, "dateOfBirth").and_then(|day| day.parse().ok());
            super::earlier::add(self.stage, &call.person, &members, born, clauses).await?;
        }
        // A report counts the siblings too.
        if self.varied.has_siblings() && operation.id == "getReport" {
            return Ok(());
        }
        let child = child.or_else(|| text_of_record(&response.json, "caseId").map(str::to_owned));
        let (label, person) = (call.label.clone(), call.person.clone());
        let request = Request { label, operation, person, path, query, child };
        let exchange = Exchange { request, citations: Citations::of(&response.json), response };
        self.checker.check(call, &exchange, &self.records, self.stage.is_in_latest_edition())
    }

    /// The fields to send for a step. Each `$name` is replaced, and ids that the step leaves out are those of the newest records.
    fn completed(&self, call: &Call) -> Result<Map<String, Value>, String> {
        let operation = call.operation;
        let mut members = self.records.fill_members(&call.members)?;
        for name in operation.in_path.iter().chain(&operation.ids_in_body) {
            if !members.contains_key(name) {
                let id = self.records.latest(name).ok_or_else(|| match name.ends_with("Id") {
                    true => format!("`{name}` is missing, and the story has seen no such record"),
                    false => format!("`{name}` is missing"),
                })?;
                members.insert(name.clone(), id.into());
            }
        }
        if operation.returns == "CaseView" && operation.method != Method::PATCH {
            let own = call.person.role == Role::SocialWorker;
            let worker = if own { self.stage.subject(&call.person) } else { self.stage.worker() };
            let team = if own { call.person.team.as_str() } else { TEAM };
            for (name, value) in [("socialWorker", worker.as_str()), ("team", team)] {
                if operation.in_body.iter().any(|it| it == name) && !members.contains_key(name) {
                    members.insert(name.to_owned(), value.into());
                }
            }
        }
        Ok(members)
    }

    /// Reads the tasks that the person sees, open or not, so that the step can name one by its code.
    async fn list_tasks(&mut self, call: &Call) -> Result<(), String> {
        let list = self.stage.api.operations.get("listTasks").ok_or("an operation is missing")?;
        // Each kind has a page of its own, so that many notices do not push an action out.
        for kind in TASK_KINDS {
            let mut url = self.stage.url(&list.path, &Map::new());
            url.query_pairs_mut()
                .append_pair("kind", kind)
                .extend_pairs(TASK_STATUSES.map(|status| ("status", status)));
            ask_for_largest_page(&mut url, list);
            let mut response =
                Response::to(self.stage.request(&call.person, Method::GET, url)?).await?;
            self.varied.hide_in(&mut response.json);
            self.records.learn(list, &response, None);
        }
        Ok(())
    }

    /// The value for `If-Match`: the person reads the record first, or takes the version that a response showed.
    async fn version(
        &self,
        call: &Call,
        members: &Map<String, Value>,
    ) -> Result<Option<String>, String> {
        let Some(is_required) = call.operation.if_match else { return Ok(None) };
        let version = match self.stage.api.record_of(call.operation) {
            Some(path) => {
                let url = self.stage.url(path, members);
                Response::to(self.stage.request(&call.person, Method::GET, url)?).await?.etag
            }
            None => {
                let id = call.operation.in_path.last().and_then(|id| members.get(id)?.as_str());
                id.and_then(|id| self.records.member(id, "etag")).map(str::to_owned)
            }
        };
        Ok(version.or_else(|| is_required.then(|| UNKNOWN_VERSION.to_owned())))
    }
}

/// Asks for the largest page of a list.
pub(super) fn ask_for_largest_page(url: &mut Url, operation: &Operation) {
    if let Some(limit) = operation.max_limit {
        url.query_pairs_mut().append_pair("limit", &limit.to_string());
    }
}
