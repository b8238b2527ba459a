//! A sandbox to look at: it serves the screens, and has a council with England's proportions.

use std::collections::BTreeSet;
use std::fs;

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use crate::support::{Callers as _, Process, Sandbox, id, library, text};

#[tokio::test]
async fn the_sandbox_finds_the_screens_beside_the_program_and_a_server_has_none() {
    // A hard link needs the same disk as the program.
    let home = tempfile::tempdir_in(env!("CARGO_TARGET_TMPDIR")).unwrap();
    let (home, screens) = (home.path(), home.path().join("share/permanence/sandbox-screens"));
    fs::create_dir_all(screens.join("assets")).unwrap();
    fs::write(screens.join("index.html"), "<p>The screens").unwrap();
    fs::write(screens.join("assets/main.js"), "start()").unwrap();
    fs::create_dir(home.join("bin")).unwrap();
    fs::hard_link(library("permanence"), home.join("bin/permanence")).unwrap();
    fs::write(home.join("anytown.yaml"), "council: { code: anytown, name: Anytown, gss: E06000099 }\nedition: { id: '1', title: Policy }\n").unwrap();
    let mut command = std::process::Command::new(home.join("bin/permanence"));
    command.args(["sandbox", "--port", "0", "--children", "0", "--rulebook", "anytown.yaml"]);
    let printed = fs::File::create(home.join("printed")).unwrap();
    let sandbox = Sandbox::of(command.current_dir(home).env("TMPDIR", home).stdout(printed)).await;

    for path in ["/", "/signed-out", "/anytown", "/anytown/weekly-list?list=due_soon"] {
        let page = sandbox.ask(Method::GET, path).send().await.expect(200);
        assert_eq!(
            (page.text.as_str(), page.header("content-type")),
            ("<p>The screens", "text/html; charset=utf-8")
        );
        assert!(page.header("content-security-policy").contains("script-src 'self'"));
    }
    let script = sandbox.ask(Method::GET, "/assets/main.js").send().await.expect(200);
    assert!(script.header("content-type").starts_with("text/javascript"));
    for path in
        ["/assets/other.js", "/assets/%2e%2e%2f%2e%2e%2fprinted", "/derby/tasks", "/v1/nothing"]
    {
        sandbox.ask(Method::GET, path).send().await.expect(404);
    }
    sandbox.ask(Method::POST, "/").send().await.expect(404);
    let url = text(&sandbox.file["url"]);
    sandbox.stop();
    assert!(
        fs::read_to_string(home.join("printed")).unwrap().contains(&format!("Screens: {url}/\n"))
    );
    Process::start(home, &[]).get("/").await.expect(404);
}

#[tokio::test]
async fn without_screens_the_first_page_says_how_to_get_them() {
    let home = tempfile::tempdir().unwrap();
    let sandbox = Sandbox::start(home.path(), &["--children", "0"]).await;
    let page = sandbox.ask(Method::GET, "/").send().await.expect(200);
    assert!(page.text.contains("href=\"/docs/\"") && page.text.contains("./demo --screens"));
    sandbox.stop();
    let refused = Sandbox::command(home.path(), &["--screens", "nowhere"]).output().unwrap();
    assert!(String::from_utf8(refused.stderr).unwrap().contains("nowhere has no index.html"));
}

/// Returns the clauses of the overdue rows, after today's sitting has been held.
async fn look_at(arguments: &[&str]) -> BTreeSet<String> {
    let home = tempfile::tempdir().unwrap();
    let log = home.path().join("log");
    let mut command = Sandbox::command(home.path(), &[&["--england"], arguments].concat());
    let sandbox = Sandbox::of(command.stderr(fs::File::create(&log).unwrap())).await;
    assert_eq!(fs::read_to_string(log).unwrap(), "");
    let (head, administrator) =
        (sandbox.by(Role::HeadOfService), sandbox.by(Role::PanelAdministrator));

    let children = head.all("/overdue-children?list=tracker").await;
    let distinct =
        |name: &str| children.iter().map(|it| text(&it[name])).collect::<BTreeSet<_>>().len();
    assert_eq!([children.len(), distinct("team"), distinct("socialWorkerName")], [150, 3, 9]);
    let names: BTreeSet<_> =
        children.iter().map(|it| [text(&it["givenName"]), text(&it["familyName"])]).collect();
    assert_eq!(names.len(), 150);
    let of_manager = sandbox.by(Role::TeamManager).all("/overdue-children?list=tracker").await;
    assert!((40..60).contains(&of_manager.len()), "{}", of_manager.len());
    let case = head.get(&format!("/cases/{}", text(&children[0]["caseId"]))).ok().await;
    assert!(case["people"].to_string().contains("independent_reviewing_officer"), "{case}");
    let rows = head.all("/overdue-children").await;
    assert!((5..50).contains(&rows.len()), "{}", rows.len());
    // Only a list of last week can show what the week has brought.
    let page = head.get("/overdue-children?pageOne=true").send().await.expect(200);
    assert!(page.text.contains("Since 23 February"), "{}", page.text);

    let sittings = administrator.all("/sittings?heldFrom=2026-03-02&heldTo=2026-03-02").await;
    let bookings = administrator.all("/bookings").await;
    let sitting = sittings
        .iter()
        .find(|it| bookings.iter().any(|booking| booking["sittingId"] == it["id"]))
        .unwrap();
    let bookings: Vec<_> = bookings.iter().filter(|it| it["sittingId"] == sitting["id"]).collect();
    assert_eq!(bookings.len(), 4);
    let members = administrator.all("/members").await;
    let present = members.iter().filter(|it| it["panel"] == sitting["panel"]);
    let present: Vec<Value> = present
        .map(|it| json!({ "role": it["role"], "memberId": it["id"], "capacity": "member" }))
        .collect();
    administrator.attend(&id(sitting), &json!({ "present": present })).await;
    for booking in bookings {
        let view = administrator.get(&format!("/bookings/{}", id(booking))).ok().await;
        let checklist = view["checklist"].as_array().unwrap();
        assert!(
            checklist.iter().all(|it| it["required"] == false || it["counts"] == true),
            "{view}"
        );
        assert!(view["booking"]["status"] == "listed" && view["outcomes"] != json!([]), "{view}");
    }
    let reasons = rows
        .iter()
        .flat_map(|it| it["furtherReasons"].as_array().unwrap().iter().chain([&it["reason"]]));
    reasons.flat_map(|it| it["clauses"].as_array().unwrap()).map(text).collect()
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn the_large_council_has_rows_of_its_own_policy_and_a_sitting_today() {
    let clauses = look_at(&["--council", "derby"]).await;
    for prefix in ["ENG-", "DER-"] {
        assert!(clauses.iter().any(|it| it.starts_with(prefix)), "{clauses:?}");
    }
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn so_has_the_council_of_the_tutorial() {
    let home = tempfile::tempdir().unwrap();
    // The tutorial's papers need approvals.
    let blocks =
        include_str!("../../../../docs/rulebook.md").split("```yaml anytown.yaml\n").skip(1);
    let rulebook: String = blocks.map(|it| it.split_once("```").unwrap().0).collect();
    fs::write(home.path().join("anytown.yaml"), rulebook).unwrap();
    let clauses =
        look_at(&["--rulebook", home.path().join("anytown.yaml").to_str().unwrap()]).await;
    assert!(clauses.iter().any(|it| it.starts_with("ANY")), "{clauses:?}");
}
