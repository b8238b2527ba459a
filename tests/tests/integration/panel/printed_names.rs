//! A name in any script does not keep a sitting's papers from being printed.

use permanence_api::auth::Role;
use serde_json::json;

use super::{book, booking};
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

on_both_databases!(
    async fn an_agenda_is_printed_and_warns_only_of_characters_without_a_font(
        database: &TestDatabase,
    ) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sitting = day.make_sittings("2026-03-01", "2026-03-31").await[0].1.clone();
        let path = day.path(&format!("/sittings/{sitting}/agenda/page"));
        for (reference, name, warning) in [("CH-1", "ننھی چڑیا ሰላም ✓", ""), ("CH-2", "小鸟", "2")]
        {
            let child = json!({ "reference": reference, "givenName": name, "socialWorker": "test-social_worker", "team": "north" });
            let child = day.post(Role::HeadOfService, "/cases", &child).created().await;
            book(&day, &booking(&id(&child), &sitting, "permanent_fostering_match")).await;

            let asked = day.get(Role::PanelChair, &path);
            let pdf = asked.header("accept", "application/pdf").send().await.expect(200);

            assert!(pdf.text.starts_with("%PDF-"));
            assert_eq!(pdf.header("unprintable-characters"), warning, "{reference}");
        }
    }
);
