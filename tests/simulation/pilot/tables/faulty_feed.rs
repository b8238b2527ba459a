//! After the last week the feed goes wrong. No child may be hidden by that, and no one blamed.

use chrono::Days;
use permanence_api::demo::{Plan, Turn};
use serde_json::{Value, json};

use super::ByTables;
use crate::driver::server::text;
use crate::fault::Outcome;
use crate::invariants::claims::has_clause;
use crate::model::staff::Person::{Administrator, Head};
use crate::pilot::Problem;
use crate::pilot::case_system::Child;
use crate::pilot::feeds::Tables;
use crate::pilot::rows::{path_of, reasons};

impl ByTables<'_> {
    pub(super) async fn check_faulty_feed(&mut self) -> Outcome {
        let [dropped, moved, matched, reviewed] = [(); 4].map(|()| self.admit());
        let days = |count| self.pilot.today + Days::new(count);
        let [first, wrong, corrected, typed] = [14, 21, 28, 58].map(days);
        for child in [dropped, moved, matched, reviewed] {
            self.lives.children[child].take(Turn::Review, first);
        }
        self.lives.children[matched].take(Turn::Plan(Plan::Fostering), first);
        self.import(first, self.tables(first)).await?;

        self.lives.children[matched].take(Turn::LongTermMatch, wrong - Days::new(3));
        let mut tables = self.tables(wrong);
        self.drop_child(&mut tables, dropped);
        self.move_without_episode(&mut tables, moved, &json!(first));
        self.import(wrong, tables).await?;
        for is_wrong in [true, false] {
            for (child, list) in
                [(dropped, "questions"), (dropped, "not_in_files"), (moved, "questions")]
            {
                if self.reasons(list, child).await?.is_empty() == is_wrong {
                    let problem = if is_wrong { Problem::Hidden } else { Problem::Stays };
                    self.note(
                        problem,
                        list,
                        child,
                        if child == moved {
                            "a move without an episode"
                        } else {
                            "a child whom the tables drop"
                        },
                    );
                }
            }
            if is_wrong {
                self.import(corrected, self.tables(corrected)).await?;
            }
        }
        let mut asked = self.reasons("overdue", matched).await?;
        asked.extend(self.reasons("missing_data", matched).await?);
        if let Some(clause) = self.pilot.server.council.long_term_clause
            && !asked.iter().any(|it| has_clause(it, clause))
        {
            self.note(
                Problem::Hidden,
                clause,
                matched,
                "a long-term home that no panel has approved",
            );
        }

        // The feed has stopped, so the plan may be in the case system.
        self.pilot.server.move_to(typed);
        let path = format!("/cases/{}/care-events", self.pilot.system.children[reviewed].case_id);
        let review = json!({ "kind": "review", "startedOn": typed - Days::new(2) });
        self.pilot.server.post(Administrator, &path, review).send().await?;
        let overdue = self.reasons("overdue", reviewed).await?;
        if overdue
            .iter()
            .any(|it| it["matter"] == "permanence_plan" && it["certainty"] == "certain")
        {
            self.note(Problem::ClaimsTooMuch, "permanence_plan", reviewed, "after a typed review");
        }
        Ok(())
    }

    /// A child comes into care tomorrow. Returns their place among the children.
    fn admit(&mut self) -> usize {
        let place = self.lives.children.len();
        let mut child = Child::new(place, 9, &mut self.random);
        child.take(Turn::Enters, self.pilot.today + Days::new(1));
        self.lives.children.push(child);
        place
    }

    fn drop_child(&self, tables: &mut Tables, child: usize) {
        let reference = &self.lives.children[child].reference;
        let is_of_child =
            |row: &Value| row.as_object().is_some_and(|it| it.values().any(|it| it == reference));
        tables.values_mut().for_each(|rows| rows.retain(|row| !is_of_child(row)));
    }

    /// The table of placements has the child in a children's home, but their episode goes on.
    fn move_without_episode(&self, tables: &mut Tables, child: usize, on: &Value) {
        let reference = &self.lives.children[child].reference;
        let rows = tables.get_mut("cla_placement").expect("placements");
        let old = rows.iter_mut().find(|it| it["clap_cla_id"] == *reference).expect("a placement");
        let mut new = old.clone();
        old["clap_cla_placement_end_date"] = on.clone();
        new["clap_cla_placement_id"] = json!(format!("{reference}-{}", text(on)));
        new["clap_cla_placement_type"] = json!("K2");
        new["clap_cla_placement_start_date"] = on.clone();
        rows.push(new);
    }

    async fn reasons(&self, list: &str, child: usize) -> Outcome<Vec<Value>> {
        let rows = self.pilot.server.list(Head, &path_of(list)).await?;
        let own = rows.iter().filter(|it| it["reference"] == self.lives.children[child].reference);
        Ok(own.flat_map(reasons).cloned().collect())
    }

    fn note(&mut self, problem: Problem, code: &str, child: usize, example: &str) {
        let key = format!("{code} of {}", self.lives.children[child].reference);
        self.pilot.report.add(problem, code, &key, example);
    }
}
