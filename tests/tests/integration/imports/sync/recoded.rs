//! A foster home needs its panel, also if the case system only overwrites the code of an old placement.

use super::pilot::Pilot;
use super::sources::{ALL, Source, tables};
use super::*;
use crate::databases::TestDatabase;

impl Pilot {
    /// The children with a row under this clause.
    async fn overdue_under(&self, clause: &str) -> Vec<&'static str> {
        let mut found = Vec::new();
        for child in ALL {
            let reasons = self.reasons("overdue", child).await;
            let is_under = |it: &Value| it["clauses"].as_array().unwrap().contains(&json!(clause));
            found.extend(reasons.iter().any(is_under).then_some(child));
        }
        found
    }

    /// Sends the SSD tables, in which these children's placements are long-term from their first day.
    async fn send_long_term(&self, day: &str, children: &[&str]) -> Value {
        let mut files = tables(Source::Ssd, &ALL);
        for (_, text) in &mut files {
            for child in children {
                let row = format!("c{child},2026-07-01,");
                *text = text.replace(&format!("{row}U6"), &format!("{row}U4"));
            }
        }
        self.send_tables(day, &files, true).await
    }
}

#[tokio::test]
async fn a_code_that_is_overwritten_after_the_first_day_lists_the_child() {
    for (council, clause) in [
        ("bradford", "BRA-ROUTE-03"),
        ("derby", "DER-ROUTE-04"),
        ("dudley", "DUD-DECISION-04"),
        ("somerset", "SOM-ROLE-02"),
    ] {
        let pilot = Pilot::on(&TestDatabase::sqlite(), council, "2026-09-07", &[]).await;
        pilot.send_long_term("2026-09-07", &["CH1"]).await;
        assert_eq!(pilot.overdue_under(clause).await, [""; 0], "{council}");
        for day in ["2026-09-14", "2026-09-15"] {
            pilot.send_long_term(day, &["CH0", "CH1"]).await;
            assert_eq!(pilot.overdue_under(clause).await, ["CH0"], "{council} on {day}");
        }
        // The code was a mistake.
        pilot.send_long_term("2026-09-16", &["CH1"]).await;
        assert_eq!(pilot.overdue_under(clause).await, [""; 0], "{council}");
    }
}
