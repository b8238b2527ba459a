//! The same eight children from each of the four sources.

use super::pilot::{Pilot, held, list_8, plan, stay, with};
use super::*;

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Source {
    Return,
    AnnexA,
    Ssd,
    Sync,
}

pub(super) const SOURCES: [Source; 4] = [Source::Return, Source::AnnexA, Source::Ssd, Source::Sync];

pub(super) const ALL: [&str; 8] = ["CH0", "CH1", "CH2", "CH3", "CH4", "CH5", "CH6", "CH7"];

const EPISODES: &str = "clae_cla_episode_id,clae_person_id,clae_cla_id,clae_cla_episode_start_date,\
    clae_cla_episode_start_reason,clae_cla_episode_ceased_date,clae_cla_episode_ceased_reason";
const STATUSES: &str =
    "lega_person_id,lega_legal_status,lega_legal_status_start_date,lega_legal_status_end_date";
const PLACEMENTS: &str = "clap_cla_placement_id,clap_cla_id,clap_cla_placement_start_date,\
    clap_cla_placement_type,clap_cla_placement_end_date";
const REVIEWS: &str = "clar_cla_review_id,clar_cla_id,clar_cla_review_date,\
    clar_cla_review_cancelled,clar_cla_review_participation";

pub(super) type Tables = Vec<(&'static str, String)>;

/// The files of children who came into care on 1 July 2026, and whose second review is due by 20 October.
pub(super) fn tables(from: Source, children: &[&str]) -> Tables {
    let rows = |row: &str| children.iter().map(|it| row.replace('@', it)).collect::<Vec<_>>();
    let table = |name, heading, row| (name, format!("{heading}\n{}\n", rows(row).join("\n")));
    match from {
        Source::Return => vec![
            table("header.csv", "CHILD,SEX,DOB", "@,F,2018-06-11"),
            table(
                "episodes.csv",
                "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC",
                "@,2026-07-01,S,C2,N1,U6,PR1,,",
            ),
            table("reviews.csv", "CHILD,REVIEW,REVIEW_CODE", "@,2026-07-20,PN1"),
        ],
        Source::AnnexA => {
            let row = "@,2018-06-11,2026-07-01,C2,2026-07-01,U6,2026-07-01,2026-07-20,,,";
            vec![("list 8.csv", list_8(&rows(row)))]
        }
        Source::Ssd => vec![
            table("person.csv", "pers_person_id,pers_sex,pers_dob", "@,F,2018-06-11"),
            table("episodes.csv", EPISODES, "e@,@,c@,2026-07-01,S,,"),
            table("statuses.csv", STATUSES, "@,C2,2026-07-01,"),
            table("placements.csv", PLACEMENTS, "p@,c@,2026-07-01,U6,"),
            table("reviews.csv", REVIEWS, "r@,c@,2026-07-20,N,PN1"),
        ],
        Source::Sync => Vec::new(),
    }
}

impl Pilot {
    /// Moves to a day, on which a source has these children. Returns the import of files.
    pub async fn arrive(&self, day: &str, from: Source, children: &[&str]) -> Value {
        if from != Source::Sync {
            let mut files = tables(from, children);
            // A return is only as new as its records show.
            if let [_, _, (_, reviews)] = &mut files[..] {
                reviews.extend(["CH7,", day, ",PN1\n"]);
            }
            return self.send_tables(day, &files, from == Source::Ssd).await;
        }
        self.move_to(day);
        let events =
            [stay("2026-07-01", "S C2 U6"), held("2026-07-20"), plan("2026-07-20", "return_home")];
        self.sync(&children.iter().map(|it| with(it, &events)).collect::<Vec<_>>()).await
    }

    pub async fn send_tables(&self, day: &str, tables: &Tables, is_complete: bool) -> Value {
        self.move_to(day);
        let is_return = tables.iter().any(|(name, _)| *name == "header.csv");
        let file = |(name, text): &(&str, String)| json!({ "name": format!("{day}/{name}"), "content": text, "collectionYear": is_return.then_some("2026-27") });
        let files: Vec<Value> = tables.iter().map(file).collect();
        let body = json!({ "kind": "ssd", "complete": is_complete, "files": files });
        let import = self.by(Role::IntegrationClient).import(&body).await;
        assert_eq!(import["status"], "succeeded", "{import}");
        import
    }

    /// The references on a list.
    pub async fn on_list(&self, list: &str) -> Vec<String> {
        let rows =
            self.by(Role::HeadOfService).all(&format!("/overdue-children?list={list}")).await;
        let mut names: Vec<String> =
            rows.iter().map(|it| it["reference"].as_str().unwrap().to_owned()).collect();
        names.sort_unstable();
        names
    }

    /// The due dates of the child's overdue matters.
    pub async fn missed(&self, reference: &str) -> Vec<String> {
        let reasons = self.reasons("overdue", reference).await;
        reasons.iter().filter_map(|it| it["dueOn"].as_str().map(str::to_owned)).collect()
    }
}
