//! After a move from SQLite to PostgreSQL, every role reads the same as before.

use std::collections::{BTreeMap, BTreeSet};

use permanence_api::auth::{Right, Role, reach};
use serde_json::{Value, json};

use super::judge::{World, right_of};
use super::{disposal, story, sweep};
use crate::databases::TestDatabase;
use crate::support::moving::moved;
use crate::support::{Answered, Process, Spec};

/// These list the reads, so each call changes them. `verify` and the comparison of rows cover their records.
const OF_READS: [&str; 3] = ["listAuditEvents", "listCaseReaders", "verifyAuditChain"];

/// A body without what reading itself changes: the id of the request, the number of reads, and the encryption of a cursor.
fn lasting(operation: &str, answer: &Answered) -> Value {
    let page = answer.text.split("Who has looked at this record").next();
    let mut body = serde_json::from_str(&answer.text).unwrap_or(json!(page));
    let remove =
        |value: &mut Value, name: &str| _ = value.as_object_mut().map(|it| it.remove(name));
    match operation {
        _ if answer.status >= 400 => {
            ["instance", "requestId"].iter().for_each(|it| remove(&mut body, it))
        }
        "exportCase" => {
            body["readers"].as_array_mut().unwrap().iter_mut().for_each(|it| remove(it, "reads"));
        }
        _ => {}
    }
    if let Some(cursor) = body.get_mut("nextCursor") {
        *cursor = json!(cursor.is_string());
    }
    body
}

/// The status, the `ETag` and the body of each read by each role.
async fn reads(world: &World, spec: &Spec) -> BTreeMap<String, Value> {
    let mut all = BTreeMap::new();
    for operation in spec.operations().iter().filter(|it| it.method == "GET") {
        let right = right_of(operation).filter(|it| *it != Right::PolicyRead);
        let Some(right) = right.filter(|_| !OF_READS.contains(&&*operation.id)) else { continue };
        let mut children = BTreeSet::new();
        let mut requests = sweep::variants(world, spec, operation);
        requests.retain(|it| !it.accept.contains("pdf") && children.insert(it.child));
        for role in Role::ALL.iter().filter(|it| !reach(**it, right).is_none()) {
            let token = world.app.mint(role.as_str(), &[world.council], &[*role], &["north"], 3600);
            for request in &requests {
                let answer = world.app.get(&request.address).token(&token).send().await;
                let body = lasting(&operation.id, &answer);
                let etag = answer.headers.get("etag").map(|it| it.to_str().unwrap().to_owned());
                let name = format!("{} as {}: {}", operation.id, role.as_str(), request.address);
                all.insert(name, json!([answer.status, etag, body]));
            }
        }
    }
    all
}

#[tokio::test]
#[ignore = "needs PostgreSQL and pdftotext: run ./test --release"]
async fn every_kind_of_record_reads_the_same() {
    let (source, spec) = (TestDatabase::sqlite(), Spec::of_this_build());
    let mut world = World::new(&source, "derby").await;
    story::tell(&mut world, &spec).await;
    disposal::dispose_of_r(&mut world, &spec).await;
    let emptied = "SELECT CAST(count(*) AS text) AS line FROM file_chunks WHERE council = ''";
    assert_ne!(source.lines(emptied).await, ["0"], "no paper was disposed of");
    let home = tempfile::tempdir().expect("a folder");
    let settings = [("PERMANENCE__DATABASE__URL", source.url())];
    let mut recovery = Process::command(home.path(), &["restore", "--record-only"], &settings);
    assert!(recovery.output().expect("it starts").status.success());

    let now = world.values["at"].clone();
    let head = |world: &World| world.app.client("derby", Role::HeadOfService);
    let create = async |world: &World| {
        let person = json!({ "reference": "new-1", "name": "Robin Example", "kind": "staff" });
        head(world).post("/people", person).key("before-the-move").created().await
    };
    let first = create(&world).await;
    // The first round does the work that is due.
    reads(&world, &spec).await;
    let before = reads(&world, &spec).await;
    let cursor = head(&world).get("/cases?limit=1").ok().await["nextCursor"].clone();
    let second = format!("/cases?limit=1&cursor={}", cursor.as_str().expect("a cursor"));
    let page = head(&world).get(&second).ok().await;
    let feed = |world: &World| world.app.client("derby", Role::IntegrationClient);
    let position = feed(&world).get("/events?since=0&limit=5").ok().await["nextCursor"].clone();
    let later = format!("/events?since=0&limit=5&cursor={}", position.as_str().expect("a cursor"));
    let events = feed(&world).get(&later).ok().await;

    // This closes the connections to the source.
    world.start_on(&TestDatabase::sqlite(), &now).await;
    let target = moved(&source, home.path(), &[]);
    world.start_on(&target, &now).await;
    let after = reads(&world, &spec).await;
    assert!(before.len() > 500 && before.keys().eq(after.keys()), "{}", before.len());
    let differing = before.iter().filter(|(name, it)| after[*name] != **it);
    let one_of_each: BTreeMap<_, _> = differing
        .map(|(name, it)| (name.split(' ').next(), format!("{name}\n{it}\n{}\n", after[name])))
        .collect();
    assert!(one_of_each.is_empty(), "{}", one_of_each.into_values().collect::<String>());
    assert_eq!(head(&world).get(&second).ok().await["items"], page["items"]);
    assert_eq!(feed(&world).get(&later).ok().await["items"], events["items"]);
    assert_eq!(create(&world).await, first);
}
