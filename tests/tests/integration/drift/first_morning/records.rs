//! The records of one invented council, in the three forms in which a case system can send them.

use std::collections::BTreeMap;

use chrono::{Days, NaiveDate};
use permanence_api::demo::{InventOptions, InventedFile, like_england};
use serde_json::{Value, json};

type Row = BTreeMap<String, String>;

/// The children in care, in England's proportions, and their returns.
pub struct Records {
    pub children: Vec<Child>,
    /// Five years of SSDA903 returns, and lists 8 and 10 of Annex A.
    pub returns: Vec<Value>,
    pub extracted_on: NaiveDate,
}

/// A child's whole history, by the columns of the returns. Dates are in ISO form.
pub struct Child {
    pub reference: String,
    pub list_8: Row,
    pub episodes: Vec<Row>,
    pub reviews: Vec<String>,
    pub adoption: Option<Row>,
}

/// Each plan in the words of Annex A, with the box that is ticked in the SSD. The SSD has no box for a guardianship order.
const PLANS: [(&str, &str); 6] = [
    ("Long-term fostering", "LTFOST18"),
    ("Adoption", "ADOPTION"),
    ("SGO/CAO", "LTRELFR"),
    ("Return to family", "RETURNEV"),
    ("Long-term residential placement", "RESPLMT"),
    ("Supported living in the community", "SUPPLIV"),
];

const PLAN: &str = "What is the permanence plan for this child?";
const DECIDED: &str = "Date of Decision that Child Should be Placed for Adoption";
const REVERSED: &str = "Date of Decision that Child Should No Longer be Placed for Adoption";
const MATCHED: &str = "Date of Matching Child and Prospective Adopters";

impl Records {
    /// 120 children. The generator always plants 25 who drift, as among 560, so only every fifth of those is kept.
    pub fn invent(first_day: NaiveDate) -> Self {
        let wanted = InventOptions::new(140, first_day);
        let council = like_england(&wanted);
        let drifting = council.drifting.iter().enumerate();
        let left_out: Vec<&str> =
            drifting.filter(|(at, _)| at % 5 != 4).map(|(_, it)| it.0.as_str()).collect();
        let is_kept = |line: &&str| !left_out.iter().any(|reference| line.contains(reference));
        let returns = council.files.iter().map(|file| {
            let content: String = file.text.split_inclusive('\n').filter(is_kept).collect();
            json!({ "name": file.name, "content": content })
        });
        let whole = like_england(&InventOptions { years: 15, ..wanted }).files;
        let [episodes, reviews, adoptions] =
            ["episodes", "reviews", "list-10"].map(|table| rows(&whole, table));
        let in_care = rows(&council.files, "list-8").into_iter().filter(|row| {
            row["Date Ceased to be Looked After"].is_empty()
                && is_kept(&row["Child Unique ID"].as_str())
        });
        let children = in_care.map(|list_8| {
            let reference = list_8["Child Unique ID"].clone();
            let own =
                |row: &&Row| row.get("CHILD").or(row.get("Child Unique ID")) == Some(&reference);
            // An episode is in the return of each of its years, and the last one has its end.
            let by_start: BTreeMap<&String, &Row> =
                episodes.iter().filter(own).map(|row| (&row["DECOM"], row)).collect();
            Child {
                episodes: by_start.into_values().cloned().collect(),
                reviews: reviews.iter().filter(own).map(|row| row["REVIEW"].clone()).collect(),
                adoption: adoptions.iter().find(own).cloned(),
                reference,
                list_8,
            }
        });
        Self {
            children: children.collect(),
            returns: returns.collect(),
            extracted_on: first_day - Days::new(3),
        }
    }

    /// The body of `syncCases`.
    pub fn sync(&self) -> Value {
        let cases: Vec<Value> = self.children.iter().map(Child::synced).collect();
        json!({ "extractedOn": self.extracted_on, "completeKinds": ["review", "permanence_plan"], "cases": cases })
    }

    /// The files of an SSD extract.
    pub fn ssd(&self) -> Vec<Value> {
        let mut tables: BTreeMap<&str, Vec<Vec<(&str, String)>>> = BTreeMap::new();
        for (table, row) in self.children.iter().flat_map(Child::in_ssd) {
            tables.entry(table).or_default().push(row);
        }
        let file = |(table, rows): (&str, Vec<Vec<(&str, String)>>)| {
            let mut writer = csv::Writer::from_writer(Vec::new());
            writer.write_record(rows[0].iter().map(|cell| cell.0)).unwrap();
            for row in &rows {
                writer.write_record(row.iter().map(|cell| &cell.1)).unwrap();
            }
            let content = String::from_utf8(writer.into_inner().unwrap()).unwrap();
            json!({ "name": format!("{}/{table}.csv", self.extracted_on), "content": content })
        };
        tables.into_iter().map(file).collect()
    }
}

impl Child {
    /// The plan in the words of Annex A, and the day of the review that agreed it.
    pub fn plan(&self) -> Option<(&str, &str)> {
        let entered = &self.list_8["Date Started to be Looked After"];
        let agreed = self.reviews.iter().find(|on| *on >= entered).unwrap_or(entered);
        Some((self.list_8[PLAN].as_str(), agreed.as_str())).filter(|(plan, _)| !plan.is_empty())
    }

    fn synced(&self) -> Value {
        let or_null = |text: &String| if text.is_empty() { Value::Null } else { json!(text) };
        let mut events: Vec<Value> = Vec::new();
        for row in &self.episodes {
            let details = json!({
                "start": row["RNE"], "legalStatus": row["LS"], "placement": row["PLACE"], "provider": or_null(&row["PLACE_PROVIDER"]),
                "end": or_null(&row["REC"]), "placementChange": or_null(&row["REASON_PLACE_CHANGE"])
            });
            events.push(json!({ "kind": "episode", "startedOn": row["DECOM"], "endedOn": or_null(&row["DEC"]), "details": details }));
        }
        events.extend(self.reviews.iter().map(|on| json!({ "kind": "review", "startedOn": on })));
        events.extend(self.plan().map(|(words, on)| {
            json!({ "kind": "permanence_plan", "startedOn": on, "details": { "option": words } })
        }));
        events.extend(self.adoption.iter().map(|row| {
            json!({
                "kind": "placed_for_adoption", "startedOn": row[DECIDED], "endedOn": or_null(&row[REVERSED]),
                "details": { "matchedOn": or_null(&row[MATCHED]) }
            })
        }));
        for (number, event) in events.iter_mut().enumerate() {
            event["id"] = json!(number.to_string());
        }
        json!({
            "id": self.reference, "reference": self.reference, "dateOfBirth": self.list_8["Date of Birth"],
            "team": self.list_8["Allocated Team"], "careEvents": events
        })
    }

    /// The child's rows, each with its table.
    fn in_ssd(&self) -> Vec<(&'static str, Vec<(&'static str, String)>)> {
        let mut all = Vec::new();
        let mut add = |table, cells: &[(&'static str, &str)]| {
            all.push((
                table,
                cells.iter().map(|(name, value)| (*name, (*value).to_owned())).collect(),
            ));
        };
        let id = self.reference.as_str();
        let period = |on: &str| {
            let starts = self.episodes.iter().filter(|it| it["RNE"] == "S" && *it["DECOM"] <= *on);
            format!("{id}-{}", starts.count())
        };
        add(
            "ssd_person",
            &[
                ("pers_person_id", id),
                ("pers_sex", "F"),
                ("pers_dob", &self.list_8["Date of Birth"]),
            ],
        );
        for row in &self.episodes {
            let (from, to) = (row["DECOM"].as_str(), row["DEC"].as_str());
            let (key, period) = (format!("{id}-{from}"), period(from));
            add(
                "ssd_cla_episodes",
                &[
                    ("clae_cla_episode_id", &key),
                    ("clae_person_id", id),
                    ("clae_cla_id", &period),
                    ("clae_cla_placement_id", &key),
                    ("clae_cla_episode_start_date", from),
                    ("clae_cla_episode_start_reason", &row["RNE"]),
                    ("clae_cla_episode_ceased_date", to),
                    ("clae_cla_episode_ceased_reason", &row["REC"]),
                ],
            );
            add(
                "ssd_legal_status",
                &[
                    ("lega_person_id", id),
                    ("lega_legal_status", &row["LS"]),
                    ("lega_legal_status_start_date", from),
                    ("lega_legal_status_end_date", to),
                ],
            );
            add(
                "ssd_cla_placement",
                &[
                    ("clap_cla_placement_id", &key),
                    ("clap_cla_id", &period),
                    ("clap_cla_placement_type", &row["PLACE"]),
                    ("clap_cla_placement_start_date", from),
                    ("clap_cla_placement_end_date", to),
                    ("clap_cla_placement_provider", &row["PLACE_PROVIDER"]),
                    ("clap_cla_placement_change_reason", &row["REASON_PLACE_CHANGE"]),
                ],
            );
        }
        for on in &self.reviews {
            add(
                "ssd_cla_reviews",
                &[
                    ("clar_cla_review_id", &format!("{id}-{on}")),
                    ("clar_cla_id", &period(on)),
                    ("clar_cla_review_date", on),
                    ("clar_cla_review_cancelled", "N"),
                ],
            );
        }
        if let Some((words, on)) = self.plan() {
            let ticked = PLANS.iter().find(|it| it.0 == words).unwrap().1;
            add(
                "ssd_cla_care_plan",
                &[
                    ("lacp_person_id", id),
                    ("lacp_cla_care_plan_start_date", on),
                    ("lacp_cla_care_plan_end_date", ""),
                    ("lacp_cla_care_plan_json", &json!({ ticked: "Y" }).to_string()),
                ],
            );
        }
        if let Some(row) = &self.adoption {
            add(
                "ssd_permanence",
                &[
                    ("perm_table_id", id),
                    ("perm_person_id", id),
                    ("perm_adm_decision_date", &row[DECIDED]),
                    ("perm_placement_order_date", &row["Date of Placement Order"]),
                    ("perm_matched_date", &row[MATCHED]),
                    ("perm_placed_for_adoption_date", &row["Date Placed for Adoption"]),
                    ("perm_decision_reversed_date", &row[REVERSED]),
                ],
            );
        }
        all
    }
}

/// The rows of all files of a table, the earliest year first.
fn rows(files: &[InventedFile], table: &str) -> Vec<Row> {
    let of_file = |file: &InventedFile| -> Vec<Row> {
        csv::Reader::from_reader(file.text.as_bytes()).deserialize().map(Result::unwrap).collect()
    };
    let mut rows: Vec<Row> =
        files.iter().filter(|it| it.name.contains(table)).flat_map(of_file).collect();
    for cell in rows.iter_mut().flat_map(Row::values_mut) {
        if let Ok(day) = NaiveDate::parse_from_str(cell, "%d/%m/%Y") {
            *cell = day.to_string();
        }
    }
    rows
}
