//! Tables that stay the same for over five days are old data, and show no missed review.

use super::*;
use crate::on_both_databases;
use crate::support::Process;

const UNCHANGED: &str = "extract_unchanged";

/// With this many children in all. The further ones have left care, each in another week.
fn of_children(count: u64) -> Extract {
    let first: chrono::NaiveDate = "2022-01-03".parse().unwrap();
    (4..count).fold(extract().replace("2026-02-05", "2026-02-09"), |extract, child| {
        let [from, to] = [0, 3].map(|days| first + chrono::Days::new(child * 7 + days));
        extract
            .add("person", &format!("F{child},Linnet,Invented,F,2016-05-04"))
            .add("episodes", &format!("f{child},F{child},g{child},{from},S,{to},E4A"))
            .add("statuses", &format!("F{child},V2,{from},{to}"))
    })
}

/// The same rows in the opposite order, as a database may return them.
fn reversed(mut extract: Extract) -> Extract {
    for text in extract.0.values_mut() {
        let mut rows: Vec<&str> = text.split_inclusive('\n').collect();
        rows[1..].reverse();
        *text = rows.concat();
    }
    extract
}

impl Report {
    fn last_day(&self) -> String {
        text(&self.import["result"]["sections"][0]["lastDay"])
    }
}

on_both_databases!(
    async fn the_last_day_stops_after_five_unchanged_days(database: &TestDatabase) {
        let (council, same) = (Council::empty(database, &[]).await, of_children(100));
        council.complete(&same, 1).await;
        assert_eq!(council.complete(&same, 6).await.problems(), [""; 0]);
        let staff = json!({ "name": "staff.csv", "content": "User ID,Name\nsw-1,Sam Madeup\n" });
        council.send(vec![staff], &["confirm"]).await;

        // S4's first review is due by 9 March.
        for (day, extract) in [(7, reversed(same.clone())), (12, same.clone())] {
            let report = council.complete(&extract, day).await.expect([0, 0, 0]);
            assert_eq!(report.problems(), [UNCHANGED]);
            assert_eq!(report.last_day(), "2026-03-06");
        }
        assert_eq!(council.overdue("S4", 12).await, ["first_review_overdue cannot_be_known"]);

        let refreshed = same.clone().add("reviews", "r12,c1,2026-03-11,N,PN1");
        let report = council.complete(&refreshed, 13).await;
        assert_eq!(report.problems(), [""; 0]);
        assert_eq!(council.overdue("S4", 13).await, ["first_review_overdue certain"]);

        council.undo(&report).await;
        assert!(council.complete(&same, 14).await.has(UNCHANGED));
        assert_eq!(council.overdue("S4", 14).await, ["first_review_overdue cannot_be_known"]);
    }

    async fn a_confirmation_moves_the_day_until_it_is_undone(database: &TestDatabase) {
        let (council, same) = (Council::empty(database, &[]).await, of_children(100));
        council.complete(&same, 1).await;
        council.send(same.files(10), &["complete", "confirm", "dryRun"]).await;
        assert_eq!(council.complete(&same, 10).await.last_day(), "2026-03-01");

        let confirmed = council.send(same.files(10), &["complete", "confirm"]).await;
        assert_eq!(council.overdue("S4", 10).await, ["first_review_overdue certain"]);
        let next = council.complete(&same, 11).await;
        assert!(!confirmed.has(UNCHANGED) && !next.has(UNCHANGED));

        council.undo(&next).await;
        council.undo(&confirmed).await;
        assert_eq!(council.complete(&same, 12).await.last_day(), "2026-03-01");
    }

    async fn a_small_extract_can_stay_the_same(database: &TestDatabase) {
        let (council, same) = (Council::empty(database, &[]).await, of_children(99));
        council.complete(&same, 1).await;
        assert_eq!(council.complete(&same, 12).await.last_day(), "2026-03-12");
    }
);

#[tokio::test]
async fn the_command_ends_with_the_status_for_which_the_nightly_script_sends_mail() {
    let home = tempfile::tempdir().unwrap();
    let server = Process::start(home.path(), &[]);
    let token = server.token(Role::IntegrationClient);
    let night = |day: &str, extract: &Extract| {
        extract.write(&home.path().join(day));
        let arguments =
            ["import", "--council", "derby", "--url", server.url(), "--token", &token, day];
        let output = Process::command(home.path(), &arguments, &[]).output().unwrap();
        (output.status.code().unwrap(), String::from_utf8(output.stdout).unwrap())
    };
    let mut same = of_children(100);
    assert_eq!(night("2026-03-01", &same).0, 0);
    let (status, printed) = night("2026-03-07", &same);
    assert!(status == 3 && printed.contains(UNCHANGED), "{status} {printed}");

    same.0.insert("person", "pers_person_id,pers_sex,pers_dob\n".to_owned());
    let (status, printed) = night("2026-03-08", &same);
    assert!(status == 3 && printed.contains("people_absent"), "{status} {printed}");
}
