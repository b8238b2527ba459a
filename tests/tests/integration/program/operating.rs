//! What an operator relies on: a server that cannot be of use does not start, and addresses contain no personal data.

use std::process::Output;

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use permanence_api::auth::Role;
use serde_json::json;

use crate::on_both_servers;
use crate::support::Process;

async fn run(home: &std::path::Path, arguments: &[&str], settings: &[(&str, &str)]) -> Output {
    let mut command = Process::command(home, arguments, settings);
    let run = tokio::task::spawn_blocking(move || command.output());
    run.await.expect("the thread ends").expect("the program starts")
}

#[tokio::test]
async fn production_without_councils_or_identity_providers_does_not_start() {
    let home = tempfile::tempdir().expect("a folder");
    let production = ("PERMANENCE__MODE", "production");
    for (settings, key) in [
        (vec![production, ("PERMANENCE__PLUGINS__LIBRARIES", "[]")], "`plugins.libraries`"),
        (vec![production], "`auth.issuers`"),
    ] {
        let refused = run(home.path(), &["serve"], &settings).await;
        assert!(!refused.status.success());
        let complaint = String::from_utf8_lossy(&refused.stderr).into_owned();
        assert!(complaint.contains(key), "{complaint}");
    }
}

#[tokio::test]
async fn config_check_names_what_cannot_be_used() {
    let home = tempfile::tempdir().expect("a folder");
    let check = async || {
        let output = run(home.path(), &["config", "check"], &[]).await;
        (output.status.success(), String::from_utf8_lossy(&output.stdout).into_owned())
    };
    let (is_good, said) = check().await;
    assert!(!is_good && said.contains("failed  database:"), "{said}");
    assert!(said.contains("ok      plugins: derby"), "{said}");
    Process::start(home.path(), &[]).kill();
    let (is_good, said) = check().await;
    assert!(is_good && !said.contains("failed"), "{said}");
}

on_both_servers!(
    async fn the_address_of_the_next_page_does_not_contain_a_name(app: &TestApp) {
        let client = app.client("derby", Role::HeadOfService);
        for number in 0..3 {
            let body = json!({ "reference": number.to_string(), "familyName": "Exampleton" });
            client.post("/cases", &body).await.expect(201);
        }
        let first = "/v1/councils/derby/cases?sort=familyName&limit=1";
        let mut next = Some(first.to_owned());
        let mut found = Vec::new();
        while let Some(path) = next.take() {
            let page = client.get(&path).await.expect(200);
            let json = page.json();
            found.push(json["items"][0]["reference"].clone());
            if let Some(cursor) = json["nextCursor"].as_str() {
                let bytes = URL_SAFE_NO_PAD.decode(cursor).expect("base64");
                let readable = String::from_utf8_lossy(&bytes).to_lowercase();
                assert!(!readable.contains("exampleton"), "{readable}");
                let link = page.header("link").to_owned();
                next = link.strip_prefix('<').and_then(|l| l.split('>').next()).map(str::to_owned);
            }
        }
        assert_eq!(found.len(), 3, "{found:?}");
    }
);
