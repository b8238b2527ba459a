//! Files that a case system writes into a folder are imported automatically, once, with a report next to them.

use std::path::{Path, PathBuf};

use permanence_api::auth::Role;
use serde_json::json;

use crate::databases::TestDatabase;
use crate::support::{NOW, TestApp, councils, id, wait_until};

const EPISODES: &str = "CHILD,DECOM,RNE,LS,PLACE,DEC,REC\n731,05/05/2025,S,C2,U6,,\n";
const REVIEWS: &str = "CHILD,REVIEW,REVIEW_CODE\n731,02/06/2025,PN1\n9945,02/06/2025,PN1\n";

async fn report(folder: &Path) -> (PathBuf, String) {
    wait_until(60, async || {
        let done = std::fs::read_dir(folder.join("imported"));
        let reports = done.into_iter().flatten().map(|entry| entry.unwrap().path());
        for import in reports {
            if let Ok(text) = std::fs::read_to_string(import.join("report.txt")) {
                return Ok((import, text));
            }
        }
        Err("no report was written".to_owned())
    })
    .await
}

#[tokio::test]
async fn a_folder_is_imported_with_a_report() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path();
    std::fs::create_dir(path.join("2025-26")).unwrap();
    std::fs::write(path.join("2025-26/episodes.csv"), EPISODES).unwrap();
    std::fs::write(path.join("2025-26/reviews.csv"), REVIEWS).unwrap();
    std::fs::write(path.join("header.csv.part"), "CHILD,SE").unwrap();
    let folders = format!(r#"[{{ council = "derby", path = "{}" }}]"#, path.display());
    let settings = [
        ("PERMANENCE__IMPORTS__FOLDERS", folders.as_str()),
        ("PERMANENCE__IMPORTS__LOOK_EVERY_SECONDS", "1"),
    ];
    let database = TestDatabase::sqlite();
    let app = TestApp::with(database, councils(), NOW, &settings).await;

    let (import, text) = report(path).await;
    assert!(text.contains("succeeded"), "{text}");
    let reviews = "2025-26/reviews.csv: reviews of 2025-26 (from its dates), 2 rows read, 1 used";
    assert!(text.contains(reviews), "{text}");
    assert!(text.contains("2025-26/reviews.csv row 3"), "{text}");
    let mut kept: Vec<_> = import.read_dir().unwrap().map(|it| it.unwrap().file_name()).collect();
    kept.sort();
    assert_eq!(kept, [".expires", "report.txt"]);
    assert!(path.join("header.csv.part").exists());
    assert!(!path.join("2025-26/episodes.csv").exists());

    let client = app.client("derby", Role::HeadOfService);
    let cases = client.get("/cases").ok().await;
    assert_eq!(cases["items"][0]["reference"], json!("731"));
    assert_eq!(cases["items"].as_array().unwrap().len(), 1);

    // Without its only review the extract is held back, until a file beside it confirms it.
    let mut done = import;
    for (confirms, withdrawn) in [(false, "0 withdrawn"), (true, "1 withdrawn")] {
        std::fs::remove_dir_all(&done).unwrap();
        std::fs::create_dir(path.join("2025-26")).unwrap();
        if confirms {
            std::fs::write(path.join("confirm.txt"), "").unwrap();
        }
        std::fs::write(path.join("2025-26/episodes.csv"), EPISODES).unwrap();
        std::fs::write(path.join("2025-26/reviews.csv"), "CHILD,REVIEW,REVIEW_CODE\n").unwrap();
        let (import, text) = report(path).await;
        assert!(text.contains(withdrawn), "{text}");
        assert!(!path.join("confirm.txt").exists());
        done = import;
    }
}

#[tokio::test]
async fn a_hold_keeps_the_imported_files_until_it_ends() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path();
    let folders = format!(r#"[{{ council = "derby", path = "{}" }}]"#, path.display());
    let settings = [
        ("PERMANENCE__IMPORTS__FOLDERS", folders.as_str()),
        ("PERMANENCE__IMPORTS__LOOK_EVERY_SECONDS", "1"),
    ];
    let app = TestApp::with(TestDatabase::sqlite(), councils(), NOW, &settings).await;
    let officer = app.client("derby", Role::DataProtectionOfficer).any_version();
    let reason = json!({ "reason": "An inquiry." });
    let hold = id(&officer.post("/holds", &reason).created().await);
    std::fs::write(path.join("episodes.csv"), EPISODES).unwrap();
    let file = report(path).await.0.join("episodes.csv");
    assert!(file.exists());
    let note = file.with_file_name("note.txt");
    std::fs::write(&note, "Added by the operator.").unwrap();

    officer.post(&format!("/holds/{hold}/release"), &reason).ok().await;
    wait_until(60, async || (!file.exists()).then_some(()).ok_or("it is still there".to_owned()))
        .await;
    assert!(note.exists() && file.with_file_name("report.txt").exists());
}
