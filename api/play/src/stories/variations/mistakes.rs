//! The variations of a story in which an entry is wrong and then corrected, or is made twice.

use chrono::Days;
use permanence_core::contract::record::day;
use permanence_http::auth::Role;
use permanence_http::openapi::{list, text};
use serde_json::{Map, Value, json};

use super::{BOOK, DECIDE, EVENT, administrator, person, send, send_successfully, with};
use crate::stories::stage::{Response, Stage};
use crate::stories::step::Call;

const TOO_EARLY: Days = Days::new(9);
const OTHER_OUTCOMES: [&str; 7] = [
    "deferred",
    "returned_for_further_work",
    "rejected",
    "not_agreed",
    "not_supported",
    "approved",
    "ratified",
];

/// The operations whose entries can be wrong.
pub(super) const CORRECTED: [&str; 4] = [EVENT, BOOK, "submitPaperwork", DECIDE];

/// The operations that are sent twice.
pub(super) const DOUBLED: [&str; 8] = [
    EVENT,
    BOOK,
    DECIDE,
    "submitForm",
    "submitPaperwork",
    "recordLegalAdvice",
    "recordAttendance",
    "completeTask",
];

/// Makes a wrong entry of the step's kind, and withdraws it. If the entry is a booking, returns its id.
pub(super) async fn withdraw_one(
    stage: &Stage,
    call: &Call,
    members: &Map<String, Value>,
) -> Result<Option<String>, String> {
    let id = call.operation.id.as_str();
    let tries: Vec<Value> = match id {
        EVENT if members.get("kind").is_some_and(|it| it != "episode") => vec![earlier(members)],
        DECIDE => {
            let others = OTHER_OUTCOMES
                .iter()
                .filter(|it| members.get("outcome").is_none_or(|own| own != **it));
            others.map(|it| json!({ "outcome": it })).collect()
        }
        BOOK | "submitPaperwork" => vec![json!({})],
        _ => Vec::new(),
    };
    for change in tries {
        let wrong = send(stage, &call.person, id, &with(members, &change)).await?;
        if !wrong.is_success() {
            continue;
        }
        send_successfully(stage, &administrator(), "listTasks", &Map::new()).await?;
        let own = wrong.json.get("id");
        let (by, operation, undo) = match id {
            EVENT => (
                administrator(),
                "updateCareEvent",
                json!({ "caseId": members.get("caseId"), "careEventId": own, "withdrawnOn": stage.today() }),
            ),
            DECIDE => {
                (person(Role::HeadOfService), "withdrawDecision", json!({ "decisionId": own }))
            }
            BOOK => (
                administrator(),
                "withdrawBooking",
                json!({ "bookingId": wrong.json.pointer("/booking/id") }),
            ),
            _ => {
                let newest = list(wrong.json.get("papers")).filter_map(|it| text(it, "id")).max();
                (administrator(), "withdrawPaper", json!({ "paperId": newest }))
            }
        };
        let reason = Map::from_iter([("reason".to_owned(), "Entered by mistake.".into())]);
        send_successfully(stage, &by, operation, &with(&reason, &undo)).await?;
        return Ok(text(&undo, "bookingId").map(str::to_owned));
    }
    Ok(None)
}

/// Gives a new care event a wrong day, and then the right one.
pub(super) async fn misdate(
    stage: &Stage,
    members: &Map<String, Value>,
    made: &Response,
) -> Result<(), String> {
    let right = json!({ "caseId": members.get("caseId"), "careEventId": made.json.get("id"), "startedOn": members.get("startedOn") });
    let (right, person) = (with(&Map::new(), &right), administrator());
    if send(stage, &person, "updateCareEvent", &with(&right, &earlier(members))).await?.is_success()
    {
        send_successfully(stage, &person, "listTasks", &Map::new()).await?;
        send_successfully(stage, &person, "updateCareEvent", &right).await?;
    }
    Ok(())
}

fn earlier(members: &Map<String, Value>) -> Value {
    json!({ "startedOn": members.get("startedOn").and_then(day).and_then(|it| it.checked_sub_days(TOO_EARLY)) })
}

/// Sends a step once more, which the server may refuse. Returns the id of the second record.
pub(super) async fn repeat(
    stage: &Stage,
    call: &Call,
    members: &Map<String, Value>,
) -> Result<Option<Value>, String> {
    match send(stage, &call.person, &call.operation.id, members).await? {
        failed if failed.status >= 500 => Err(format!("the second entry fails: {}", failed.text)),
        second => Ok(second.json.get("id").cloned()),
    }
}

/// Withdraws the duplicate of an episode if the server warns that the two overlap, as a user would.
pub(super) async fn withdraw_twin(
    stage: &Stage,
    call: &Call,
    episode: &Response,
    twin: &Value,
) -> Result<(), String> {
    if episode.text.contains("episodes_overlap") {
        let undo = json!({ "caseId": episode.json.get("caseId"), "careEventId": twin, "withdrawnOn": stage.today() });
        send_successfully(stage, &call.person, "updateCareEvent", &with(&Map::new(), &undo))
            .await?;
    }
    Ok(())
}
