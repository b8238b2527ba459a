//! A screen gets the parts of a copy in words, and its choices give the copy that it showed.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::for_programs;
use super::reading::{Council, OFFICER, assert_in_order, assert_none};
use crate::databases::TestDatabase;
use crate::support::text;

async fn entries(council: &Council) -> Vec<Value> {
    let choices = council.call(OFFICER, "GET /cases/<case>/export/choices", &Value::Null).await;
    choices.json()["entries"].as_array().unwrap().clone()
}

fn parts(entries: &[Value]) -> impl Iterator<Item = &Value> {
    entries.iter().flat_map(|it| it["parts"].as_array().unwrap())
}

fn part_with<'a>(entries: &'a [Value], words: &str) -> &'a Value {
    let has_words = |it: &&Value| it["text"].as_str().is_some_and(|text| text.contains(words));
    parts(entries).find(has_words).unwrap_or_else(|| panic!("no \"{words}\" in {entries:#?}"))
}

#[tokio::test]
async fn the_parts_of_a_copy_are_in_words_and_can_be_chosen() {
    let council = Council::after_the_story(&TestDatabase::sqlite()).await;
    for (day, note) in [
        ("2025-07-01", "Wren wants a dog. Jo has therapy. #deadbeef"),
        ("2025-08-01", "All is well."),
    ] {
        let body =
            json!({ "kind": "planning_meeting", "startedOn": day, "details": { "note": note } });
        council.call(Role::HeadOfService, "POST /cases/<case>/care-events", &body).await;
    }
    let entries = entries(&council).await;
    let words = entries.iter().chain(parts(&entries)).flat_map(|it| [&it["text"], &it["title"]]);
    let words = words.filter_map(Value::as_str).collect::<Vec<_>>().join("\n");
    assert_eq!(for_programs(&words), [""; 0]);
    assert_none(&words, &["[Others]", "[Record]", "[Restricted"]);

    // Each part that the page for staff marks can be chosen.
    let staff = council.page(OFFICER, "").await;
    let marked = staff.split('#').skip(1).filter_map(|it| it.get(..8));
    for id in marked.filter(|it| it.chars().all(|one| one.is_ascii_hexdigit()) && *it != "deadbeef")
    {
        assert!(parts(&entries).any(|it| it["id"] == id), "{id} in {staff}");
    }

    let note = part_with(&entries, "wants a dog");
    assert_eq!([&note["title"], &note["isMarked"]], [&json!("Note"), &json!(true)]);
    assert_eq!(note["sentences"], json!(["Wren wants a dog.", "Jo has therapy.", "#deadbeef"]));
    assert_eq!(part_with(&entries, "challenge")["isRestricted"], true);
    let meeting = text(&part_with(&entries, "All is well.")["within"][0]);
    let letter = text(&part_with(&entries, "Yours sincerely")["within"][1]);
    let note = text(&note["id"]);
    let query = format!("?leaveOut=marked&keep={note}&omit={note}.2&omit={meeting}&keep={letter}");
    let copy = council.page(OFFICER, &query).await;
    assert_in_order(&copy, &["Wren wants a dog. [left out: free text]", "Yours sincerely"]);
    assert_none(&copy, &["therapy", "1 August 2025", "challenge", "reasons were: Wren"]);
}

#[tokio::test]
async fn an_imported_list_is_in_the_readers_words() {
    let council = Council::after_the_story(&TestDatabase::sqlite()).await;
    let heading = "Child Unique ID,Date of Birth,Date Started to be Looked After,Date Ceased to be Looked After,\
        Reason Ceased to be Looked After,Child's Legal Status,Start Date of Current Legal Status,Placement Type,Date of Latest Statutory Review";
    let content = format!("{heading}\n4711,04/05/2017,02/05/2023,,,C2,01/06/2025,U6,15/04/2026\n");
    let file = json!({ "name": "list 8 2026-04-20.csv", "content": content });
    council.app.client("derby", Role::IntegrationClient).import_files([file]).await;
    let copy = council.page(OFFICER, "?leaveOut=marked").await;
    let list = copy.lines().find(|it| it.contains("A list of 20 April 2026")).expect(&copy);
    for words in [
        "you were in care: yes, from 2 May 2023",
        "legal status: care order, from 1 June 2025",
        "date of a placement order: none",
        "your last review: 15 April 2026",
    ] {
        assert!(list.contains(words), "{words} in {list}");
    }
    assert_none(list, &["holds from", "may be earlier", "known to", " on: "]);
}
