//! A variation repeats a story with one ordinary disturbance, such as a cancelled sitting. The story must give the same results.

mod child;
mod days;
mod loosened;
mod mistakes;
mod relayed;
mod siblings;
mod sittings;

use std::collections::BTreeMap;

use clap::ValueEnum;
use permanence_http::auth::Role;
use permanence_http::openapi::{members, text};
use reqwest::Method;
use reqwest::header::{CONTENT_TYPE, IF_MATCH};
use serde_json::{Map, Value, json};

use self::child::{Hospital, Worker};
use self::siblings::Siblings;
use super::play::ask_for_largest_page;
use super::script::{Action, StoryStep};
use super::stage::{Response, Stage};
use super::step::{Call, Person, TEAM};

const ATTEND: &str = "recordAttendance";
const BOOK: &str = "createBooking";
const DECIDE: &str = "recordDecision";
const EVENT: &str = "createCareEvent";
const URGENT: &str = "recordUrgentDecision";

/// The reads whose query takes the case and the type of request.
const FILTERED: [&str; 2] = ["listTasks", "getNextFreeSitting"];

/// Whether a later step may edit the record that this step creates. A step edits the newest such record, so a duplicate has to
/// be sent before the story's own entry.
fn is_edited(call: &Call) -> bool {
    [EVENT, "submitForm"].contains(&call.operation.id.as_str())
        && call.members.get("kind").is_none_or(|it| it != "episode")
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Variation {
    /// The sitting moves, and a sibling is heard with the child
    Moved,
    /// A deputy attends
    Deputy,
    /// The sitting is cancelled
    Cancelled,
    /// The booking is deferred and comes back
    Deferred,
    /// The social worker changes
    NewWorker,
    /// An entry is wrong and then corrected
    Corrected,
    /// An entry is made twice
    Twice,
    /// The child spends a week in hospital
    Hospital,
    /// A sibling who is heard with the child lives elsewhere
    SiblingElsewhere,
    /// A day passes between steps
    DayPasses,
    /// The administrator enters the step of a post
    Administrator,
    /// A booking is made after the deadline for papers
    LateBooking,
}

impl Variation {
    #[must_use]
    pub fn all() -> &'static [Self] {
        Self::value_variants()
    }

    pub(super) const fn words(self) -> &'static str {
        match self {
            Self::Moved => "with a moved sitting and a sibling",
            Self::Deputy => "with a deputy",
            Self::Cancelled => "with a cancelled sitting",
            Self::Deferred => "with a deferred item",
            Self::NewWorker => "with a new social worker",
            Self::Corrected => "with corrected entries",
            Self::Twice => "with entries made twice",
            Self::Hospital => "with a week in hospital",
            Self::SiblingElsewhere => "with a sibling who lives elsewhere",
            Self::DayPasses => "with a day between steps",
            Self::Administrator => "with steps that the administrator enters",
            Self::LateBooking => "with a late booking",
        }
    }

    /// The operations before or after which the variation happens.
    const fn operations(self) -> &'static [&'static str] {
        match self {
            Self::Moved
            | Self::Cancelled
            | Self::Deferred
            | Self::SiblingElsewhere
            | Self::LateBooking => &[BOOK],
            Self::DayPasses => &days::LATER,
            Self::Administrator => &relayed::RELAYED,
            Self::Deputy => &[ATTEND],
            Self::NewWorker => &[EVENT, BOOK, DECIDE, URGENT],
            Self::Corrected => &mistakes::CORRECTED,
            Self::Twice => &mistakes::DOUBLED,
            Self::Hospital => &[EVENT],
        }
    }

    fn concerns(self, call: &Call) -> bool {
        self.operations().contains(&call.operation.id.as_str())
    }

    pub(super) fn fits(self, steps: &[StoryStep]) -> bool {
        steps.iter().any(|step| matches!(&step.action, Action::Call(call) if self.concerns(call)))
    }
}

/// One run's variation, with what it has added so far.
#[derive(Default)]
pub(super) struct VariationState {
    variation: Option<Variation>,
    siblings: Siblings,
    hospital: Hospital,
    worker: Worker,
    /// For each record that was entered twice, the id of its duplicate.
    twins: BTreeMap<String, Value>,
    /// Whether the variation has moved the clock by a day.
    is_delayed: bool,
}

impl VariationState {
    pub fn new(variation: Option<Variation>) -> Self {
        Self { variation, ..Self::default() }
    }

    pub fn has_siblings(&self) -> bool {
        matches!(self.variation, Some(Variation::Moved | Variation::SiblingElsewhere))
    }

    /// Removes the records that the variation added from a response.
    pub fn hide_in(&self, value: &mut Value) {
        self.siblings.hide_in(value);
    }

    /// Adapts a step's day, person and expectations to the variation. `ahead` is this step and all later ones.
    pub async fn adapt(
        &mut self,
        stage: &Stage,
        call: &Call,
        ahead: &[StoryStep],
    ) -> Result<Call, String> {
        let mut taken = call.clone();
        match self.variation.filter(|it| it.concerns(call) && !call.expects_failure()) {
            Some(Variation::DayPasses) => self.is_delayed |= days::pass(stage, ahead).await?,
            Some(Variation::Administrator) if relayed::is_of_holder(call) => {
                relayed::name_holder(stage, call, &mut taken.members).await?;
                taken.person = administrator();
            }
            _ => {}
        }
        if self.is_delayed {
            taken.says.retain(|it| !it.to_string().contains(|it: char| it.is_ascii_digit()));
            taken = taken.without(days::is_dated);
        }
        Ok(match self.variation {
            Some(Variation::Administrator) => taken.without(|name, _| name == "onBehalf"),
            _ => taken,
        })
    }

    /// Runs before a step, and can change the step's fields.
    pub async fn before(
        &mut self,
        stage: &Stage,
        call: &Call,
        members: &mut Map<String, Value>,
    ) -> Result<(), String> {
        self.hospital.admit(stage).await?;
        self.hospital.redirect(members);
        self.worker.redirect(stage, call, members);
        match self.variation.filter(|it| it.concerns(call) && !call.expects_failure()) {
            Some(Variation::Deputy) => sittings::send_deputy(stage, members).await,
            Some(Variation::Corrected) => {
                if let Some(id) = mistakes::withdraw_one(stage, call, members).await? {
                    self.siblings.hide(id);
                }
                Ok(())
            }
            Some(Variation::LateBooking) => {
                if let Some(id) = days::book_late(stage, call, members).await? {
                    self.siblings.hide(id);
                }
                Ok(())
            }
            Some(Variation::Twice) if is_edited(call) => {
                mistakes::repeat(stage, call, members).await.map(drop)
            }
            _ => Ok(()),
        }
    }

    /// Runs after a step that has succeeded.
    pub async fn after(
        &mut self,
        stage: &Stage,
        call: &Call,
        sent: &Map<String, Value>,
        response: &Response,
    ) -> Result<(), String> {
        if self.has_siblings() {
            self.siblings
                .repeat(stage, call, sent, response, self.variation == Some(Variation::Moved))
                .await?;
        }
        let (id, own) = (call.operation.id.as_str(), text(&response.json, "id"));
        if let Some(twin) = own.and_then(|it| self.twins.get(it)) {
            mistakes::withdraw_twin(stage, call, response, twin).await?;
        }
        match self.variation.filter(|it| it.concerns(call)) {
            Some(Variation::Moved) => sittings::move_sitting(stage, response).await?,
            Some(Variation::Cancelled) => sittings::cancel(stage, response).await?,
            Some(Variation::Deferred) => sittings::defer(stage, response).await?,
            Some(Variation::NewWorker) => self.worker.change(stage).await?,
            Some(Variation::Corrected) if id == EVENT => {
                mistakes::misdate(stage, sent, response).await?
            }
            Some(Variation::Twice) if !is_edited(call) => {
                let twin = mistakes::repeat(stage, call, sent).await?;
                self.twins.extend(own.map(str::to_owned).zip(twin));
            }
            Some(Variation::Hospital) => self.hospital.note(sent, response),
            _ => {}
        }
        Ok(())
    }
}

/// The members of `given`, and those of `more` that are not null.
fn with(given: &Map<String, Value>, more: &Value) -> Map<String, Value> {
    let more = members(Some(more)).filter(|(_, it)| !it.is_null());
    given.iter().chain(more).map(|(name, it)| (name.clone(), it.clone())).collect()
}

fn person(role: Role) -> Person {
    Person { role, subject: role.as_str().to_owned(), team: TEAM.to_owned() }
}

pub(super) fn administrator() -> Person {
    person(Role::PanelAdministrator)
}

/// Sends a request that has to succeed.
async fn send_successfully(
    stage: &Stage,
    person: &Person,
    operation: &str,
    members: &Map<String, Value>,
) -> Result<Response, String> {
    let response = send(stage, person, operation, members).await?;
    if response.is_success() {
        Ok(response)
    } else {
        Err(format!("{operation} is refused: {}", response.text))
    }
}

pub(super) async fn send(
    stage: &Stage,
    person: &Person,
    operation: &str,
    members: &Map<String, Value>,
) -> Result<Response, String> {
    let operation = stage.api.operations.get(operation).ok_or("an operation is missing")?;
    let mut url = stage.url(&operation.path, members);
    ask_for_largest_page(&mut url, operation);
    for name in
        ["caseId", "requestType"].into_iter().filter(|_| FILTERED.contains(&operation.id.as_str()))
    {
        if let Some(value) = members
            .get(name)
            .and_then(Value::as_str)
            .filter(|_| operation.members().any(|it| it == name))
        {
            url.query_pairs_mut().append_pair(name, value);
        }
    }
    let mut request = stage.request(person, operation.method.clone(), url)?;
    if let Some(media) = &operation.sends {
        let mut body = members.clone();
        body.retain(|name, _| operation.in_body.contains(name));
        request = request.header(CONTENT_TYPE, media.as_str()).body(json!(body).to_string());
    }
    if operation.method != Method::GET && operation.if_match == Some(true) {
        request = request.header(IF_MATCH, "*");
    }
    Response::to(request).await
}
