//! The page `/docs/` has every operation in a small group, its guides, and a search.

use std::collections::BTreeSet;
use std::process::Command;

use permanence_api::reference::REFERENCE;
use serde_json::{Value, json};

use super::{items, text};
use crate::databases::TestDatabase;
use crate::support::{Spec, TestApp};

const WHERE: &str = "see the groups in api/src/reference.rs";

async fn reference(app: &TestApp) -> Value {
    app.get("/docs/reference.json").ok().await
}

#[tokio::test]
async fn eleven_calls_come_first_and_every_operation_is_in_one_small_group() {
    let reference = reference(&TestApp::on(TestDatabase::sqlite()).await).await;
    let mut all: Vec<String> =
        Spec::of_this_build().operations().into_iter().map(|it| it.id).collect();
    for group in REFERENCE.groups.iter().chain([&REFERENCE.first]) {
        for id in group.operations.split_whitespace() {
            assert!(all.iter().any(|known| known == id), "{id} does not exist: {WHERE}");
        }
    }
    assert_eq!(items(&reference["groups"][0]["operations"]).count(), 11);
    let mut grouped = Vec::new();
    for group in items(&reference["groups"]).skip(1) {
        let (name, ids) = (text(&group["name"]), &group["operations"]);
        assert_ne!(name, "Other operations", "{ids} must be added to a group: {WHERE}");
        assert!(items(ids).count() <= 25, "{name} is full, so begin a new group: {WHERE}");
        grouped.extend(items(ids).map(text));
    }
    grouped.sort_unstable();
    all.sort();
    assert_eq!(grouped, all, "{WHERE}");
    for (name, guide) in reference["guides"].as_object().expect("guides") {
        assert!(text(guide).starts_with("# "), "{name} has no title for its link");
    }
    assert!(text(&reference["guides"]["integration"]).contains("putExternalCase"));
}

#[tokio::test]
async fn every_page_of_the_manual_is_served() {
    let reference = reference(&TestApp::on(TestDatabase::sqlite()).await).await;
    let files = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../docs")).expect("docs");
    let files = files.map(|it| it.expect("a file").file_name().into_string().expect("a name"));
    let pages: Vec<String> = files.filter_map(|it| Some(it.strip_suffix(".md")?.into())).collect();
    assert!(pages.len() > 20, "the pages were not read");
    for page in pages {
        assert!(reference["guides"][&page].is_string(), "add {page} to api/src/reference.rs");
    }
}

#[test]
fn the_introduction_names_only_operations_that_exist() {
    let spec = Spec::of_this_build();
    let ids: BTreeSet<String> = spec.operations().into_iter().map(|it| it.id).collect();
    let about = text(&spec.document()["info"]["description"]);
    let (_, names) = about.split_once("more than one name").expect("the list of names");
    let words = names.split('`').skip(1).step_by(2);
    let named: Vec<&str> = words.filter(|word| word.contains(char::is_uppercase)).collect();
    assert!(named.contains(&"approveSittingMinutes") && named.contains(&"submitPaperwork"));
    assert!(named.iter().all(|id| ids.contains(*id)), "{named:?}");
}

#[tokio::test]
#[ignore = "needs Node.js: run ./test --all"]
async fn the_search_covers_names_descriptions_parameters_and_members() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    // A phrase, an operation that it finds, and where: in the name, the description or the rest.
    let wanted = [
        ("URGENT-DECISIONS", "recordUrgentDecision", 0),
        ("minutes approve", "approveSittingMinutes", 0),
        ("outcome", "getBooking", 1),
        ("episode", "createCareEvent", 2),
        ("review", "createCareEvent", 2),
        ("updatedFromAt", "listCases", 2),
        ("signingKey", "createWebhook", 1),
        ("csv", "listTasks", 2),
        ("pdf", "getAgendaPage", 2),
    ];
    let program = format!(
        "const window = {{}};\n{}\nconst search = searchOf({}, {});\nconsole.log(JSON.stringify({}.map(search)));",
        app.get("/docs/swagger-initializer.js").send().await.expect(200).text,
        app.get("/openapi.json").send().await.expect(200).text,
        reference(&app).await["groups"],
        json!(wanted.iter().map(|one| one.0).chain(["xylophone"]).collect::<Vec<_>>()),
    );
    let folder = tempfile::tempdir().expect("a folder");
    let file = folder.path().join("search.js");
    std::fs::write(&file, program).expect("a file");
    let run = Command::new("node").arg(&file).output().expect("Node.js is installed");
    assert!(run.status.success(), "{}", String::from_utf8_lossy(&run.stderr));
    let found: Value = serde_json::from_slice(&run.stdout).expect("JSON");
    for (hits, (phrase, id, latest)) in items(&found).zip(wanted) {
        let level = items(hits).position(|hit| items(&hit["operations"]).any(|one| one == id));
        assert!(level.is_some_and(|level| level <= latest), "{phrase}: {hits}");
    }
    assert!(items(&found[wanted.len()]).all(|hit| hit["operations"] == json!([])));
}
