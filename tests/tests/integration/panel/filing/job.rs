//! The job of docs/integration.md files each document once.

use serde_json::{Value, json};

use super::case_system::CaseSystem;
use super::{
    FILING, Heard, MATCH, NONE, PANEL, TRACKING, anytown, approved_carers, listed, path_of,
};
use crate::databases::TestDatabase;
use crate::panel::what_happened::{Office, mend_word};
use crate::support::{id, text};

const WREN: &str = "child/L-Wren";
const ASH: &str = "child/L-Ash";

/// Runs the job, which has nothing to say and leaves staff nothing to file.
async fn run(system: &mut CaseSystem, office: &Office) {
    assert_eq!(system.run(office).await, (true, String::new()));
    assert_eq!(listed(&office.unfiled().await), NONE);
}

/// Each completed task has the reference of its own document.
async fn assert_references(system: &CaseSystem, office: &Office) {
    let done = office.clerk().all("/tasks?filing=true&status=completed").await;
    assert!(!done.is_empty());
    for task in done {
        let reference = text(&task["filing"]["reference"]);
        let place: usize = reference.trim_start_matches("DOC-").parse().expect("a number");
        assert_eq!(task["filing"]["documentId"], system.documents[place].id, "{task}");
    }
}

/// `files_decisions` says whether the council files decisions too.
async fn files_each_document_once(
    database: TestDatabase,
    council: &'static str,
    files_decisions: bool,
) {
    let Heard { office, wren, ash } = Heard::on(&database, council).await;
    let mut system = CaseSystem::new().await;
    office.on("03-26");
    office.approve_minutes().await;
    let path = path_of(&office.to_file(&wren, "minutes").await);
    system.run_until(&office, "minutes").await.crash().await;
    run(&mut system, &office).await;
    assert_eq!(system.uploads, system.documents.len() + 1, "only one was stored again");
    let (_, pdf) = office.clerk().get(&path).header("accept", "application/pdf").download().await;
    assert!(system.documents.iter().any(|it| it.file == WREN && it.pdf == pdf));

    office.on("03-27");
    office.revise(&ash, "Ash has a new school.").await;
    run(&mut system, &office).await;

    // The corrected reasons reach the minutes, which are corrected again before the job's next run.
    office.on("03-30");
    office.correct(&wren, mend_word).await;
    run(&mut system, &office).await;
    office.approve(&office.begin_minutes().await).await;
    system.run_until(&office, "revision-3").await.crash().await;
    office.revise(&wren, "Wren came to the panel.").await;
    run(&mut system, &office).await;

    let with_notes = |notes: &[&'static str], minutes: &[&'static str]| {
        [if files_decisions { notes } else { &[] }, minutes].concat()
    };
    let notes = ["decision-2026-03-25-CH-Wren", "decision-2026-03-25-CH-Wren-corrected"];
    let of_wren = [
        "minutes-2026-03-25-item-1-CH-Wren",
        "minutes-2026-03-25-item-1-CH-Wren-revision-3",
        "minutes-2026-03-25-item-1-CH-Wren-revision-4",
    ];
    assert_eq!(system.names(WREN), with_notes(&notes, &of_wren));
    let of_ash =
        ["minutes-2026-03-25-item-2-CH-Ash", "minutes-2026-03-25-item-2-CH-Ash-revision-2"];
    assert_eq!(system.names(ASH), with_notes(&["decision-2026-03-25-CH-Ash"], &of_ash));
    if council == "somerset" {
        assert_eq!(system.names("carers/L-C77"), [of_wren[0], of_wren[2]]);
        assert_eq!(system.names("carers/L-C78"), of_ash);
    }
    assert_references(&system, &office).await;

    let uploads = system.uploads;
    office.on("03-31");
    office.app.run_jobs().await.expect("the daily work");
    run(&mut system, &office).await;
    assert_eq!(system.uploads, uploads);
}

#[tokio::test]
#[ignore = "needs Python with requests: run ./test --all"]
async fn in_bradford() {
    files_each_document_once(TestDatabase::sqlite(), "bradford", true).await;
}

#[tokio::test]
#[ignore = "needs Python with requests: run ./test --all"]
async fn in_derby() {
    files_each_document_once(TestDatabase::sqlite(), "derby", true).await;
}

#[tokio::test]
#[ignore = "needs Python with requests: run ./test --all"]
async fn in_somerset() {
    files_each_document_once(TestDatabase::sqlite(), "somerset", false).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL, and Python with requests: run ./test --all"]
async fn in_bradford_on_postgres() {
    files_each_document_once(TestDatabase::postgres(), "bradford", true).await;
}

#[tokio::test]
#[ignore = "needs Python with requests: run ./test --all"]
async fn a_decision_that_is_corrected_during_a_run_or_after_a_crash_is_filed_with_its_new_words() {
    let Heard { office, wren, ash } = Heard::at("derby").await;
    let mut system = CaseSystem::new().await;
    system.run_until(&office, "CH-Wren").await.crash().await;
    office.correct(&wren, mend_word).await;
    let waiting = system.run_until(&office, "CH-Ash").await;
    office.correct(&ash, mend_word).await;

    let (is_ok, printed) = system.resume(waiting).await;
    let task = id(&office.to_file(&ash, "decision").await);
    assert_eq!((is_ok, printed), (false, format!("{task} failed: HTTPError 412\n")));
    run(&mut system, &office).await;
    for (file, name) in [(WREN, "Wren"), (ASH, "Ash")] {
        let first = format!("decision-2026-03-25-CH-{name}");
        assert_eq!(system.names(file), [first.clone(), format!("{first}-corrected")]);
    }
    assert_references(&system, &office).await;
}

#[tokio::test]
#[ignore = "needs Python with requests: run ./test --all"]
async fn it_leaves_to_staff_what_has_no_document_or_no_known_file() {
    let office = Office::open("somerset").await;
    let carer = json!({ "reference": "C77", "name": "Kit Fenwick", "kind": "carer",
        "externalRefs": [{ "system": "lcs", "id": "L-C77" }] });
    office.clerk().post("/people", carer).created().await;
    let carers = json!({ "carers": ["C77", "Sam Fenwick"] });
    let wren = office.known("Wren", MATCH, carers).await;
    office.sit().await;
    office.decide(&wren, "ratified", approved_carers()).await;
    let mut system = CaseSystem::new().await;
    let left = async |why: &str| -> String {
        let line = |it: &Value| format!("{} is left to staff: {why}\n", id(it));
        office.unfiled().await.iter().map(line).collect()
    };

    // The chair approves minutes that are kept in another system.
    let filters = format!("caseId={}&kind=record&code=minutes", wren.case);
    let record = id(&office.clerk().tasks(&filters).await[0]);
    office.chair().post(&format!("/records/{record}/approval"), json!({})).ok().await;
    assert_eq!(office.unfiled().await.len(), 2);
    assert_eq!(system.run(&office).await, (true, left("the server has no document to file").await));

    office.approve_minutes().await;
    assert_eq!(system.run(&office).await, (true, left("a file was not found").await));
    assert_eq!(listed(&office.unfiled().await), ["Wren add_minutes_to_carer_file"]);
    assert_eq!((system.names(WREN).len(), system.documents.len()), (1, 1));
}

#[tokio::test]
#[ignore = "needs Python with requests: run ./test --all"]
async fn it_reads_every_page_and_goes_on_after_a_failure() {
    const CHILDREN: usize = 51;
    let office =
        Office::start(&TestDatabase::sqlite(), anytown(FILING), &[], "anytown", PANEL).await;
    for number in 0..CHILDREN {
        let ids = json!([{ "system": "lcs", "id": format!("L-{number}") }]);
        let case = office.worker().case(&format!("CH-{number}")).set("externalRefs", ids);
        office.book(&case.set("team", "north").id().await, TRACKING, json!({})).await;
    }
    office.sit().await;
    office.approve_minutes().await;
    assert!(office.read("/tasks?filing=true").await["nextCursor"].is_string());
    let mut system = CaseSystem::new().await;

    system.locked = Some("child/L-3");
    let (is_ok, printed) = system.run(&office).await;
    let left = office.unfiled().await;
    assert_eq!((left.len(), &left[0]["reference"]), (1, &json!("CH-3")));
    assert_eq!((is_ok, printed), (false, format!("{} failed: HTTPError 500\n", id(&left[0]))));

    system.locked = None;
    run(&mut system, &office).await;
    assert_eq!((system.documents.len(), system.uploads), (CHILDREN, CHILDREN + 1));
}
