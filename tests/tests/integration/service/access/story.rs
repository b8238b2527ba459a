//! Makes the records of a story, with a marker in each text.

use std::collections::BTreeMap;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use permanence_api::auth::{Right, Role, reach};
use serde::Deserialize;
use serde_json::Value;

use super::judge::{EXCLUDED, KEEPER, Marker, Request, Who, World, right_of};
use crate::support::{Operation, Spec, pdf, wait_until};

/// A line of a story. In its texts, `<name>` is a value that an earlier step kept, and `<text>` is a new marker.
/// `<link>`, `<file>` and `<privileged file>` contain one.
#[derive(Deserialize, Default)]
#[serde(default, deny_unknown_fields)]
struct Step {
    /// The time from this step on.
    now: Option<String>,
    call: Option<String>,
    /// Distinguishes uses of one operation. The sweep repeats the last step with each label.
    label: Option<String>,
    /// The role of its sender, if the head of service may not do it.
    role: Option<Role>,
    /// The children for each of whom it is called; without any it is called once.
    of: String,
    /// Whether the person with access to R calls it, although it is not for R alone.
    keeper: bool,
    /// Values to set first.
    set: BTreeMap<String, String>,
    /// Free texts are added to it, except those that are null.
    body: Option<Value>,
    /// Values to keep from the response, by pointer. `kind=letter` selects from a list.
    keep: BTreeMap<String, String>,
}

/// Returns the requests that changed something, with their senders.
pub async fn tell(world: &mut World, spec: &Spec) -> Vec<(Who, Request)> {
    let file = format!("{}/data/markers/{}.jsonl", env!("CARGO_MANIFEST_DIR"), world.council);
    let (operations, mut told) = (spec.operations(), Vec::new());
    for line in std::fs::read_to_string(file).expect("the story").lines() {
        let step: Step = serde_json::from_str(line).expect(line);
        if let Some(now) = &step.now {
            world.at(now).await;
        }
        let once = step.of.is_empty().then_some(None);
        for child in step.of.chars().map(Some).chain(once) {
            for (name, text) in &step.set {
                let value = filled(world, child, text).expect(line);
                world.values.insert(key(child, name), value);
            }
            let Some(call) = &step.call else { continue };
            // With mail, the server completes or cancels the notices, and the test has added the staff with their addresses.
            let is_known = step.body.as_ref().is_some_and(|it| it["reference"] == EXCLUDED);
            if (step.label.as_deref() == Some("notice") || is_known) && !world.mail.is_empty() {
                continue;
            }
            let operation = operations.iter().find(|one| one.id == *call).expect(line);
            let mut request = request(world, operation, child).expect(line);
            request.key = Some(format!("step-{}", told.len()));
            request.label.clone_from(&step.label);
            if let Some(mut body) = step.body.clone() {
                let content = operation.said["requestBody"]["content"].as_object().expect(line);
                let schema = &content.values().next().expect(line)["schema"];
                let label = step.label.as_deref();
                Planter { world, spec, operation, label }.plant(child, "", schema, &mut body);
                request.body = Some(body);
            }
            let who = sender(operation, step.role, step.keeper || child == Some('R'));
            take(world, &step, who, &request).await;
            world.app.send_mail(world.council).await;
            told.extend((operation.method != "GET").then_some((who, request)));
        }
    }
    told
}

fn sender(operation: &Operation, role: Option<Role>, is_keeper: bool) -> Who {
    let right = right_of(operation).expect("a permission");
    let mut roles = role.into_iter().chain([Role::HeadOfService]).chain(Role::ALL.iter().copied());
    let role = roles.find(|role| reach(*role, right).council).expect("a role");
    (if is_keeper { KEEPER } else { role.as_str() }, role)
}

async fn take(world: &mut World, step: &Step, who: Who, request: &Request) {
    let name = &request.operation.id;
    // While the request would succeed, someone with the same role and without access tries it.
    if request.child == Some('R') && world.values.contains_key("R.accessId") {
        let (other, right) = ((who.1.as_str(), who.1), right_of(&request.operation));
        if right != Some(Right::AccessManage) {
            world.send(other, request).await;
        }
    }
    let kept = wait_until(60, async || {
        let (status, text) = world.send(who, request).await;
        assert!(status < 300, "{name} for {:?}: {text}", request.child);
        let response: Value = serde_json::from_str(&text).unwrap_or_default();
        let kept = |(name, pointer): (&String, &String)| {
            Some((key(request.child, name), found(&response, pointer)?))
        };
        let kept = step.keep.iter().map(kept).collect::<Option<Vec<_>>>();
        let missing = || format!("{name} has no {:?}: {text}", step.keep);
        // Only a read can be repeated.
        assert!(kept.is_some() || request.operation.method == "GET", "{}", missing());
        kept.ok_or_else(missing)
    })
    .await;
    world.values.extend(kept);
}

fn found(response: &Value, pointer: &str) -> Option<String> {
    let mut value = response;
    for part in pointer.split('/').skip(1) {
        value = match (value, part.split_once('=')) {
            (Value::Array(all), Some((name, wanted))) => {
                all.iter().find(|one| one[name] == wanted)?
            }
            (Value::String(path), _) => {
                return path.split('/').nth(part.parse().ok()?).map(str::to_owned);
            }
            _ => value.pointer(&format!("/{part}"))?,
        };
    }
    value.as_str().map(str::to_owned)
}

fn key(child: Option<char>, name: &str) -> String {
    child.map_or_else(|| name.to_owned(), |child| format!("{child}.{name}"))
}

/// Replaces each `<name>`; `None` if one has no value.
pub fn filled(world: &World, child: Option<char>, text: &str) -> Option<String> {
    let Some((before, rest)) = text.split_once('<') else { return Some(text.to_owned()) };
    let (name, after) = rest.split_once('>')?;
    let value = world.values.get(&key(child, name)).or_else(|| world.values.get(name))?;
    Some(format!("{before}{value}{}", filled(world, child, after)?))
}

/// The example of an operation, for the records of a child.
pub fn request(world: &World, operation: &Operation, child: Option<char>) -> Option<Request> {
    let path = operation.path.replace('{', "<").replace('}', ">");
    Some(Request {
        operation: operation.clone(),
        child,
        label: None,
        address: filled(world, child, &path)?,
        body: operation.body_example(),
        accept: "*/*".to_owned(),
        key: None,
    })
}

/// The details of a care event that are long only to accept a description, and are stored as codes.
const DESCRIBED: &str = "start legalStatus placement provider end placementChange need participation reversalReason option kind";

struct Planter<'a> {
    world: &'a mut World,
    spec: &'a Spec,
    operation: &'a Operation,
    label: Option<&'a str>,
}

impl Planter<'_> {
    fn plant(&mut self, child: Option<char>, name: &str, schema: &Value, value: &mut Value) {
        let schema = defined(self.spec, schema);
        match value {
            // One word with a digit would be a carer's id.
            Value::String(text) if text == "<text>" && name == "carers" => {
                *text = format!("Kit {}", self.marker(child.expect("a child"), name))
            }
            Value::String(text) if text == "<text>" => {
                *text = self.marker(child.expect("a child"), name)
            }
            Value::String(text) if text == "<link>" => {
                *text =
                    format!("https://example.org/{}", self.marker(child.expect("a child"), name))
            }
            Value::String(text) if text.ends_with("file>") => {
                let name = if text == "<privileged file>" { "privileged" } else { name };
                *text = STANDARD.encode(pdf(&self.marker(child.expect("a child"), name)));
            }
            Value::String(text) => *text = filled(self.world, child, text).expect(text),
            Value::Array(items) => {
                items.iter_mut().for_each(|item| self.plant(child, name, &schema["items"], item))
            }
            Value::Object(members) => {
                // A part of a sitting that names `<R.bookingId>` belongs to R.
                let child = child.or_else(|| members.get("bookingId")?.as_str()?.chars().nth(1));
                for (name, member) in schema["properties"].as_object().into_iter().flatten() {
                    let is_free =
                        member["maxLength"].as_u64() >= Some(200) && member["pattern"].is_null();
                    let is_described = schema["properties"]["reversalReason"].is_object()
                        && DESCRIBED.split(' ').any(|it| it == name);
                    if is_free && !is_described && child.is_some() {
                        members.entry(name).or_insert_with(|| "<text>".into());
                    }
                }
                let is_required = |name: &str| {
                    schema["required"].as_array().is_some_and(|all| all.contains(&name.into()))
                };
                members.retain(|name, member| !member.is_null() || is_required(name));
                for (name, member) in members {
                    self.plant(child, name, &schema["properties"][name], member);
                }
            }
            _ => {}
        }
    }

    fn marker(&mut self, child: char, member: &str) -> String {
        let needs = match right_of(self.operation) {
            _ if member == "privileged" => Some(Right::PrivilegedRead),
            Some(Right::LegalAdvice) => Some(Right::PrivilegedRead),
            Some(Right::ExceptionsWrite | Right::TrackersWrite) => Some(Right::ExceptionsRead),
            Some(Right::FormsWrite) => Some(Right::FormsRead),
            Some(right @ (Right::AccessManage | Right::RetentionManage)) => Some(right),
            _ => None,
        };
        let word = format!("Mark{child}{}", self.world.markers.len());
        let label = self.label.map(|it| format!(" ({it})")).unwrap_or_default();
        let origin = format!("`{member}` from {}{label}", self.operation.id);
        self.world.markers.insert(word.clone(), Marker { child, origin, needs });
        word
    }
}

/// A schema without its reference, and without the alternative of null.
pub fn defined<'a>(spec: &'a Spec, schema: &'a Value) -> &'a Value {
    let choices = ["oneOf", "anyOf"].into_iter().filter_map(|word| schema[word].as_array());
    spec.resolved(choices.flatten().find(|one| one["type"] != "null").unwrap_or(schema))
}
