//! Compares a response of a released version with that of this version.

use serde_json::{Value, json};

use crate::support::text;

/// The operations that completed one kind of task. `completeTask` has replaced them.
const COMPLETIONS: [&str; 5] =
    ["completeAction", "issueLetter", "completeRecord", "completeDistribution", "completeNotice"];

/// The kind of task that a list had, if `listTasks` has replaced that list.
pub(super) fn kind_of_deleted_list(path: &str) -> Option<&'static str> {
    Some(match path.trim_end_matches("?limit=200") {
        "/actions" => "action",
        "/letters" => "letter",
        "/records" => "record",
        "/distribution" => "distribution",
        "/notices" => "notice",
        _ => return None,
    })
}

/// Writes `completeTask` where a response offered or refused one of the operations that it replaces.
/// A history or an audit event keeps the name of its operation.
pub(super) fn name_successors(path: &str, then: &mut Value, format: u32) {
    let rename = |name: &mut Value| {
        if COMPLETIONS.iter().any(|it| name == it) {
            *name = json!("completeTask");
        }
    };
    match then {
        Value::Array(items) => items.iter_mut().for_each(|it| name_successors(path, it, format)),
        Value::Object(members) => {
            for (name, value) in members {
                match (name.as_str(), value) {
                    ("operation", name) if path.starts_with("/tasks") => rename(name),
                    ("operations", Value::Array(names)) => {
                        // It was offered before the minutes were approved, and then refused.
                        names.retain(|it| format >= 19 || it != "completeDistribution");
                        names.iter_mut().for_each(rename);
                        names.dedup();
                    }
                    ("notOffered", Value::Array(refusals)) => {
                        refusals.iter_mut().for_each(|it| rename(&mut it["operation"]));
                        refusals.dedup();
                    }
                    (_, value) => name_successors(path, value, format),
                }
            }
        }
        _ => {}
    }
}

/// Takes out of the list of who can open a case what is different for chairs today, and names each entry.
/// The appointed chair has the panel's children and the weekly list, and the role alone no longer gives them.
pub(super) fn take_chairs_access(then: &mut Value, now: &mut Value) -> Vec<String> {
    let (Some(Value::Array(then)), Some(Value::Array(now))) =
        (then.get_mut("openTo"), now.get_mut("openTo"))
    else {
        return Vec::new();
    };
    let loses = then.extract_if(.., |it| it["post"] == "panel_chair" && it["basis"] == "role");
    let gains = now.extract_if(.., |it| it["post"] == "panel_chair" && it["person"] == "keeper");
    let named = |change: &str, entry: Value| format!("openTo {change} {}", text(&entry["basis"]));
    loses.map(|it| named("loses", it)).chain(gains.map(|it| named("gains", it))).collect()
}

/// Takes out of a list what the seal of this case changes: the case's version, its grants, and the task that proposed the seal.
pub(super) fn without_seal(path: &str, then: &mut Value, now: &mut Value, case: &str) {
    if let Some(grants) =
        now.get_mut("items").and_then(Value::as_array_mut).filter(|_| path == "/case-access")
    {
        grants.retain(|it| it["caseId"] != case);
    }
    let Some(items) = then.get_mut("items").and_then(Value::as_array_mut) else { return };
    let is_proposal = |it: &Value| it["caseId"] == case && it["code"] == "seal_adopted_case";
    items.retain(|it| path != "/tasks" || !is_proposal(&it["followUp"]));
    for item in items {
        let changed: &[&str] = match &*item {
            it if it["id"] == case => &["restricted", "etag", "version", "updatedAt"],
            it if is_proposal(it) => &["status", "operations", "etag", "version", "updatedAt"],
            _ => &[],
        };
        item.as_object_mut()
            .into_iter()
            .for_each(|it| it.retain(|name, _| !changed.contains(&name.as_str())));
    }
}

/// Gives a response of 1.4.0 today's words.
pub(super) fn reword(then: &mut Value) {
    const REWORDED: [(&str, &str); 3] = [
        (" Or set the day from which the council's own steps are tracked.", ""),
        (
            "Check the protections that the server has put back",
            "Check the restrictions and holds after a restore",
        ),
        (
            "No person or user is known by this id, or several have this name. It applies only to a token with exactly this subject. If that is wrong, revoke it and give the user id.",
            "No known user has this id, so the person may still see the case.",
        ),
    ];
    let text = REWORDED.iter().fold(then.to_string(), |text, (old, new)| text.replace(old, new));
    *then = serde_json::from_str(&text).unwrap();
    for grant in then.get_mut("access").and_then(Value::as_array_mut).into_iter().flatten() {
        // The warning on a grant has other words than that on an exclusion.
        for finding in grant["findings"].as_array_mut().into_iter().flatten() {
            finding.as_object_mut().unwrap().remove("message");
        }
    }
}

/// The differences in a weekly list of 1.4.0. That version left out the child whom the files had dropped, and gave a day to a stage
/// that counts from an undated plan.
pub(super) fn changed_list(then: &Value, mut now: Value, at: &str) -> Vec<String> {
    let rows = now["items"].as_array_mut().unwrap();
    let has_dropped = rows.extract_if(.., |it| it["reference"] == "5002").count() == 1;
    let mut found = Vec::new();
    changed(then, &now, at, &mut found);
    found.retain(|line| {
        let Some((place, values)) = line.split_once(": ") else { return true };
        let Some((then, now)) = values.split_once(" is now ") else { return true };
        let is_one_more = then.parse::<u32>().is_ok_and(|it| (it + 1).to_string() == now);
        let is_counted = is_one_more || now == r#"["DER-BOOKING-01","ENG-PLAN-01"]"#;
        let is_undated = (place.ends_with("/stageSince") && now == "null")
            || (place.ends_with("/message") && now.replace(" at the earliest", "") == then);
        !(is_undated || (has_dropped && is_counted && place.contains("/summary/")))
    });
    found
}

/// Finds members of a response of 1.4.0 that are missing or different in `now`. Additional members are allowed.
pub(super) fn changed(then: &Value, now: &Value, at: &str, found: &mut Vec<String>) {
    match (then, now) {
        (Value::Object(then), Value::Object(_)) => {
            for (name, value) in then {
                changed(value, &now[name], &format!("{at}/{name}"), found);
            }
        }
        (Value::Array(then), Value::Array(now)) if then.len() == now.len() => {
            for (place, (then, now)) in then.iter().zip(now).enumerate() {
                changed(then, now, &format!("{at}/{place}"), found);
            }
        }
        _ if then == now => {}
        _ => found.push(format!("{at}: {then} is now {now}")),
    }
}

/// The same for an earlier release, apart from what was corrected or added up to 1.4.0.
pub(super) fn lost(then: &Value, now: &Value, at: &str, found: &mut Vec<String>) {
    match (then, now) {
        (Value::Object(then), Value::Object(now)) => {
            // The policy may have been corrected since, so its findings may differ. The records may not.
            // A fact that was entered through the API is current, and no longer has the last day of the returns.
            let is_current = then.get("source").is_some_and(|source| source == "api");
            let is_computed = |name: &str| name == "findings" || (is_current && name == "knownOn");
            for (name, value) in then.iter().filter(|(name, _)| !is_computed(name)) {
                let at = format!("{at}/{name}");
                lost(value, now.get(name).unwrap_or(&Value::Null), &at, found);
            }
        }
        // A distribution offered the approval of minutes, which returned 404 there.
        (Value::Array(then), _)
            if at.starts_with("/distribution/") && then.contains(&json!("approveMinutes")) =>
        {
            let offered = then.iter().filter(|name| *name != "approveMinutes").cloned().collect();
            lost(&Value::Array(offered), now, at, found);
        }
        // Form libraries could not read this keyword. A sitting now gives the reason of the operation itself.
        _ if at.ends_with("/schema/$schema")
            || (then == "The sitting is held." && now.is_string()) => {}
        _ if is_reworded(then, now, at) => {}
        // A decided booking now takes papers.
        (Value::Array(then), Value::Array(now)) if at.ends_with("/notOffered") => {
            let others = |all: &[Value]| {
                all.iter().filter(|it| it["operation"] != "submitPaperwork").cloned().collect()
            };
            lost(&others(then), &others(now), &format!("{at}/others"), found);
        }
        // A record can offer further operations.
        (Value::Array(then), Value::Array(now)) if at.ends_with("/operations") => {
            let gone = then.iter().filter(|one| !now.contains(one));
            gone.for_each(|one| lost(one, &Value::Null, at, found));
        }
        // A form can offer more choices than before.
        (Value::Array(then), Value::Array(now))
            if at.ends_with("/oneOf") && now.len() > then.len() =>
        {
            let gone = then.iter().filter(|it| !now.contains(it));
            gone.for_each(|one| lost(one, &Value::Null, at, found));
        }
        // More facts follow from the records than before; those that were listed must still be there.
        (Value::Array(then), Value::Array(now)) if at.ends_with("/facts/items") => {
            // Derby worked out the start of a plan itself, which the timeline does now.
            for one in then.iter().filter(|it| it["name"] != "fosteringPlanCountsFrom") {
                let same = now.iter().find(|other| other["name"] == one["name"]);
                lost(one, same.unwrap_or(&Value::Null), &format!("{at}/{}", one["name"]), found);
            }
        }
        (Value::Array(then), Value::Array(now)) if then.len() == now.len() => {
            for (place, (then, now)) in then.iter().zip(now).enumerate() {
                lost(then, now, &format!("{at}/{place}"), found);
            }
        }
        _ if then == now => {}
        _ => found.push(format!("{at}: {then} is now {now}")),
    }
}

/// Whether it is a text for people that is worded differently now, or the form of an action, which needs no code any more.
fn is_reworded(then: &Value, now: &Value, at: &str) -> bool {
    let (Some(then), Some(now)) = (then.as_str(), now.as_str()) else { return false };
    let ratify = "Bring the urgent decision to the panel for ratification";
    (at.starts_with("/tasks") && at.ends_with("/title") && !now.is_empty())
        || (then == "The booking is no longer on its sitting." && now.starts_with("The booking is"))
        || then.replace("Ratify urgent decision", ratify) == now
        || then.replace("Childs ", "Child's ") == now
        || then.replace("Use deferBooking.", "Defer the booking instead.") == now
        || (at.ends_with("/properties/actions/items/required/0") && now == "description")
        || at.ends_with("/properties/actions/items/properties/action/description")
}

/// A timeline gave the status `panel` to what the release itself listed as a recommendation.
pub(super) fn mark_recommendations(answers: &mut Value) {
    let listed = answers["/decisions?kind=recommendation"]["items"].as_array().cloned();
    let answers = answers.as_object_mut().unwrap().iter_mut();
    for (_, timeline) in answers.filter(|(path, _)| path.contains("/timeline")) {
        for entry in timeline["items"].as_array_mut().unwrap() {
            if listed.iter().flatten().any(|it| it["id"] == entry["subjectId"]) {
                entry["status"] = json!("recommendation");
            }
        }
    }
}

/// A history without what its undone merge had of the other child.
pub(super) fn without_other_child(history: &mut Vec<Value>) {
    let undo = history.iter().find(|it| it["operation"] == "undoCaseMerge");
    let undone_at = undo.and_then(|it| it["seq"].as_i64());
    let is_undone = |it: &Value| {
        it["seq"].as_i64() <= undone_at
            && (it["operation"] == "mergeCases" || it["operation"] == "undoCaseMerge")
    };
    history.retain(|it| !is_undone(it) || it["subjectKind"] == "case");
    history.iter_mut().filter(|it| is_undone(it)).for_each(|it| it["differences"] = json!([]));
}

/// Takes out of a list what the server has done since the upgrade. Returns the list's name and the code of each such entry.
pub(super) fn take_later_work(path: &str, then: &Value, now: &mut Value) -> Vec<String> {
    let (Some(then), Some(now)) =
        (then["items"].as_array(), now.get_mut("items").and_then(Value::as_array_mut))
    else {
        return Vec::new();
    };
    let (list, key, code) = match path.trim_end_matches("?limit=200").rsplit_once('/') {
        Some((_, "history")) => ("history", "/seq", "/operation"),
        Some(("", "tasks")) => ("tasks", "/followUp/id", "/followUp/code"),
        Some(("", list @ ("actions" | "records"))) => (list, "/id", "/code"),
        _ => return Vec::new(),
    };
    let value = |entry: &Value, at: &str| entry.pointer(at).cloned().expect(at);
    let is_new = |it: &mut Value| then.iter().all(|old| value(old, key) != value(it, key));
    now.extract_if(.., is_new).map(|it| format!("{list} {}", text(&value(&it, code)))).collect()
}
