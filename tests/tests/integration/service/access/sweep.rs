//! Calls every operation with each role.

use std::collections::BTreeSet;

use permanence_api::auth::{Right, Role, reach};
use serde_json::{Value, json};

use super::judge::{EXCLUDED, KEEPER, Request, Who, World, right_of};
use super::story::{defined, filled, request};
use crate::support::{Operation, Spec};

/// Without it `listTasks` has only the open tasks.
const EVERY_TASK: &str = "status=open&status=completed&status=cancelled";

/// Reads everything, repeats every change, and replays the story after access to R has ended.
pub async fn sweep(
    world: &mut World,
    spec: &Spec,
    told: &[(Who, Request)],
    untried: &BTreeSet<String>,
) {
    let mut requests = Vec::new();
    let has_children = world.values.contains_key("R.caseId");
    for operation in spec.operations() {
        let is_told = told.iter().any(|(_, one)| one.operation.id == operation.id);
        let is_read = operation.method == "GET"
            && right_of(&operation).is_some_and(|right| right != Right::PolicyRead);
        if has_children && !is_told && (is_read || untried.contains(&operation.id)) {
            // Formats and filters are tried with the first story.
            let is_wanted = |one: &Request| {
                untried.contains(&operation.id) || is_main_format(one) && !is_filtered(one)
            };
            requests.extend(variants(world, spec, &operation).into_iter().filter(is_wanted));
        }
    }
    requests.sort_by_key(|one| one.operation.method != "GET");
    for (place, (_, one)) in told.iter().enumerate() {
        let is_same = |(_, later): &(Who, Request)| {
            (&later.operation.id, later.child, &later.label)
                == (&one.operation.id, one.child, &one.label)
        };
        if untried.contains(&one.operation.id) && !told.iter().skip(place + 1).any(is_same) {
            if one.operation.method == "PATCH" {
                requests.push(Request { key: None, body: Some(json!({})), ..one.clone() });
            }
            requests.push(Request { key: None, ..one.clone() });
        }
    }
    let mut refused = BTreeSet::new();
    for one in &requests {
        for who in callers(one, untried.contains(&one.operation.id)) {
            // The permission is checked before the format and the query.
            let lacks = right_of(&one.operation).is_some_and(|right| reach(who.1, right).is_none());
            if !lacks || refused.insert((who, &one.operation.id)) {
                world.send(who, one).await;
            }
        }
    }
    if has_children {
        after_revocation(world, spec, told).await;
    }
}

/// Each role calls each operation in each format. For a filter, or in a later story, one role of each scope is enough.
fn callers(request: &Request, is_new: bool) -> Vec<Who> {
    let Some(right) = right_of(&request.operation) else { return everyone().take(1).collect() };
    let is_for_head = !reach(Role::HeadOfService, right).is_none();
    if is_for_head && (!is_new || is_filtered(request)) {
        let few = ["social_worker", "panel_member", "head_of_service"];
        return everyone().filter(|who| few.contains(&who.0)).collect();
    }
    everyone().take(if is_main_format(request) { usize::MAX } else { Role::ALL.len() }).collect()
}

/// Whether it is not for a PDF or a table that repeats another format.
fn is_main_format(request: &Request) -> bool {
    let formats = request.operation.said["responses"]["200"]["content"].as_object();
    formats.is_none_or(|all| all.keys().filter(is_distinct).count() == 1)
        || request.operation.id == "getSittingPack"
        || !matches!(request.accept.as_str(), "application/pdf" | "text/csv")
}

/// `text/plain` is only another name for a file.
fn is_distinct(format: &&String) -> bool {
    *format != "text/plain"
}

fn is_filtered(request: &Request) -> bool {
    let is_sent = |name: &str| {
        ['?', '&'].iter().any(|mark| request.address.contains(&format!("{mark}{name}=")))
    };
    let optional = parameters(&request.operation).filter(|one| one["required"] != true);
    // These add to a response.
    let mut filters = optional
        .filter_map(|one| one["name"].as_str())
        .filter(|name| !["part", "children"].contains(name));
    request.child.is_none() && !request.address.ends_with(EVERY_TASK) && filters.any(is_sent)
}

/// One person for each role, and then those with other access.
fn everyone() -> impl Iterator<Item = Who> {
    let others = [
        ("without-a-seat", Role::PanelMember),
        (KEEPER, Role::HeadOfService),
        (EXCLUDED, Role::HeadOfService),
    ];
    Role::ALL.iter().map(|role| (role.as_str(), *role)).chain(others)
}

async fn after_revocation(world: &mut World, spec: &Spec, told: &[(Who, Request)]) {
    let revoke = request(world, &spec.operation("revokeCaseAccess"), Some('R')).expect("an access");
    assert_eq!(world.send((KEEPER, Role::HeadOfService), &revoke).await.0, 200);
    world.admitted.clear();
    // A key lasts for a day, so these are replays.
    world.at(crate::support::NOW).await;
    for (who, one) in told {
        if parameters(&one.operation).any(|parameter| parameter["name"] == "Idempotency-Key") {
            world.send(*who, one).await;
        }
    }
    let mut take =
        request(world, &spec.operation("takeEmergencyAccess"), Some('R')).expect("a path");
    take.body =
        Some(json!({ "reference": world.values["R.reference"], "reason": "Missing tonight." }));
    for who in everyone().filter(|who| who.0 != KEEPER) {
        world.send(who, &take).await;
    }
}

fn parameters(operation: &Operation) -> impl Iterator<Item = &Value> {
    operation.said["parameters"].as_array().into_iter().flatten()
}

/// An operation for each child, in each format, and with each value of a parameter that selects what it returns.
pub fn variants(world: &World, spec: &Spec, operation: &Operation) -> Vec<Request> {
    let (mut required, mut queries) = (Vec::new(), vec![None]);
    let every_task = Some(EVERY_TASK.to_owned());
    if operation.id == "listTasks" {
        queries.insert(0, every_task.clone());
        queries.push(Some(format!("{EVERY_TASK}&caseId=<caseId>")));
    }
    for parameter in parameters(operation).filter(|one| one["in"] == "query") {
        let name = parameter["name"].as_str().expect("a name");
        let schema = defined(spec, &parameter["schema"]);
        let codes = schema["enum"].as_array().into_iter().flatten().filter_map(Value::as_str);
        queries.extend(codes.map(|code| Some(format!("{name}={code}"))));
        match name {
            _ if parameter["required"] == true => required.push(format!("{name}=<{name}>")),
            _ if schema["type"] == "boolean" => queries.push(Some(format!("{name}=true"))),
            "caseId" => queries.push(Some("caseId=<caseId>".to_owned())),
            _ => {}
        }
    }
    let formats = operation.said["responses"]["200"]["content"].as_object();
    let formats = formats.map_or_else(
        || vec!["*/*".to_owned()],
        |all| all.keys().filter(is_distinct).cloned().collect(),
    );
    let (mut all, mut addresses) = (Vec::new(), BTreeSet::new());
    for child in [None, Some('R'), Some('S'), Some('T')] {
        let Some(plain) = request(world, operation, child) else { continue };
        for query in &queries {
            let whole: Vec<&str> = required.iter().chain(query).map(String::as_str).collect();
            let Some(whole) = filled(world, child, &whole.join("&")) else { continue };
            let address = format!("{}?{whole}", plain.address).trim_end_matches('?').to_owned();
            if addresses.insert(address.clone()) {
                // A filter returns a part of the list, which CSV has shown as a whole.
                let is_whole = query.is_none() || *query == every_task;
                let formats = formats.iter().filter(|format| is_whole || *format != "text/csv");
                all.extend(formats.map(|format| Request {
                    address: address.clone(),
                    accept: format.clone(),
                    ..plain.clone()
                }));
            }
        }
    }
    all
}
