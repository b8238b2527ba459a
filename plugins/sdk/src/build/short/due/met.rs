//! Expands the key `met_by` of a short-format deadline: the dates, lists of dates and panel hearings that meet it.

use std::collections::BTreeSet;

use permanence_core::facts::FactType;
use permanence_core::rulebook::ProcessStep;
use permanence_core::vocabulary::{Supplier, Vocabulary};
use permanence_core::{Code, FactName};
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::json;

use super::hearings::{AGREED, HEARD, Hearings, Reach};
use super::{Due, Either, Expansion, Many, england};
use crate::build::yaml::Node;

/// Maximum length of a fact's name or a code.
pub(super) const MAX_NAME: usize = 80;

/// A panel's hearing of the child. It has `heard_at` or `agreed_at`. A decision outside panel counts once the panel has ratified it.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Hearing {
    /// This panel decided or recommended, and did not postpone.
    heard_at: Option<Code>,
    /// This panel gave a favourable outcome, and has not refused the same request since. A recommendation counts until it is decided.
    agreed_at: Option<Code>,
    /// Only for these types of request. A match that is named here ends with its carers.
    #[serde(default)]
    r#for: Many<Code>,
}

/// What the facts under `met_by` expand into.
pub(in crate::build::short) struct Met {
    pub facts: Vec<String>,
    /// For each fact under `met_by`, the name of the fact that has only the days that count.
    pub counting: Vec<String>,
    /// The hearings among the facts under `met_by`.
    pub hearings: Vec<Hearings>,
    /// Whether one of these facts is a recurring event, so that an earlier occurrence was about something else.
    pub recurs: bool,
    pub flag: Code,
    pub next_step: Option<String>,
    pub book_as: Vec<Code>,
}

impl Expansion<'_> {
    pub(super) fn met_by(&mut self, due: &Due, anchor: &FactName, source: &Node) -> Option<Met> {
        let (mut facts, mut recurs, mut first) = (Vec::new(), false, None);
        let (mut counting, mut heard) = (Vec::new(), Vec::new());
        for one in due.met_by.iter() {
            match one {
                Either::Word(fact) => {
                    self.check_meets(fact, anchor, source);
                    recurs |= self.recurs(fact.as_str());
                    let is_bound = due.per.is_none()
                        && due.earlier_counts.is_none()
                        && self.is_single_date(fact);
                    let name = if is_bound {
                        self.of_this_care(fact, anchor, source)
                    } else {
                        fact.to_string()
                    };
                    let hearings = self.hearings_named(&name);
                    counting.push(self.counting(&name, hearings.as_ref(), due, anchor, source));
                    heard.extend(hearings);
                    facts.push(name);
                    let flag = format!("{}_overdue", fact.as_str().trim_end_matches("_on"));
                    first = first.or(Some((flag, None, Vec::new())));
                }
                Either::Map(Hearing { heard_at, agreed_at, r#for: types }) => {
                    let (kind, panel) = match (heard_at, agreed_at) {
                        (Some(panel), None) => (HEARD, panel),
                        (None, Some(panel)) => (AGREED, panel),
                        _ => return self.refuse(source, "a hearing needs heard_at or agreed_at."),
                    };
                    self.check_hearing(panel, kind == AGREED, types, source);
                    recurs = true;
                    let reach =
                        if due.earlier_counts == Some(true) { Reach::Ever } else { Reach::InCare };
                    let hearings = Hearings { kind, panel: panel.clone(), types: types.to_vec() };
                    let name = self.hearings(&hearings, reach, source);
                    counting.push(self.counting(&name, Some(&hearings), due, anchor, source));
                    heard.push(hearings);
                    facts.push(name);
                    let flag = format!("not_{kind}_at_{panel}");
                    first = first.or(Some((
                        flag,
                        Some(self.booking_step(panel, types)),
                        types.to_vec(),
                    )));
                }
            }
        }
        let Some((flag, next_step, book_as)) = first else {
            return self
                .refuse(source, "met_by names nothing, so the deadline could never be met.");
        };
        let next_step = next_step.or_else(|| match due.met_by.first()? {
            Either::Word(fact) if *fact == *"planning_meetings" => {
                Some("Hold a planning meeting.".to_owned())
            }
            Either::Word(fact) if *fact == *"reviews" => Some("Hold the review.".to_owned()),
            _ => None,
        });
        let flag = Code::new(flag.chars().take(MAX_NAME).collect::<String>()).ok()?;
        Some(Met { facts, counting, hearings: heard, recurs, flag, next_step, book_as })
    }

    /// The next step for a child whom this panel has not heard.
    fn booking_step(&self, panel: &Code, types: &[Code]) -> String {
        let mut files = self.files.iter();
        let name = files.find_map(|it| it.get("panels")?.get(panel.as_str())?.get("name")?.word());
        let known = Vocabulary::shared().with_lists(&self.draft.rulebook.codes);
        let request = types.first().map(|it| format!(", as \"{}\"", known.label(it)));
        format!(
            "Book the child onto the {}{}.",
            name.unwrap_or(&panel.label().to_lowercase()),
            request.unwrap_or_default()
        )
    }

    fn check_meets(&mut self, fact: &FactName, anchor: &FactName, source: &Node) {
        let text = match england::instead_of(fact) {
            _ if fact == anchor => {
                format!("{fact} both starts and meets this deadline, so it is never missed.")
            }
            Some(other) => {
                format!("{fact} cannot show whether this deadline was met. Write {other}.")
            }
            None => return,
        };
        self.draft
            .report
            .error(source.get("met_by").unwrap_or(source).line_of(Some(fact.as_str())), text);
    }

    /// The rulebook's own entry for a fact. It may be further down in the file.
    pub(in crate::build::short) fn own_fact(&self, name: &str) -> Option<&Node> {
        let mut own = self.files.iter().flat_map(|file| [file.get("facts"), file.get("derived")]);
        own.find_map(|facts| facts?.get(name))
    }

    /// The rulebook's own entry for a fact that staff enter by hand.
    pub(in crate::build::short) fn entered_fact(&self, name: &str) -> Option<&Node> {
        self.own_fact(name).filter(|fact| fact.get("type").is_some())
    }

    /// The type of a fact that is not derived.
    pub(in crate::build::short) fn type_of(&self, name: &str) -> Option<FactType> {
        match self.own_fact(name) {
            Some(fact) => fact.get("type")?.typed().ok(),
            None => Vocabulary::shared().facts().get(name).map(|fact| fact.kind.clone()),
        }
    }

    /// The facts that a derived fact of the rulebook is worked out from; for any other, that fact.
    pub(in crate::build::short) fn sources(&self, name: &str) -> Vec<FactName> {
        const NAMING: [&str; 8] =
            ["of", "count", "entries", "date", "earliest", "latest", "first_of", "fact"];
        let (mut left, mut seen, mut sources) = (vec![name], BTreeSet::from(["as_of"]), Vec::new());
        while let Some(name) = left.pop() {
            match self.own_fact(name).filter(|it| it.get("type").is_none()) {
                _ if !seen.insert(name) => {}
                Some(derived) => {
                    let nodes = derived.all().into_iter();
                    let named = nodes.flat_map(|it| NAMING.map(|key| it.get(key))).flatten();
                    let names = named.flat_map(|it| it.items().iter().chain([it]));
                    left.extend(names.filter_map(Node::word));
                }
                None => sources.extend(FactName::new(name).ok()),
            }
        }
        sources
    }

    /// Whether imports show a fact. A clause that is met by any other fact is a step of the council's own process.
    pub(in crate::build::short) fn is_imported(&self, name: &str) -> bool {
        self.sources(name).iter().all(|source| {
            let supplier = Vocabulary::shared().supplier(source.as_str());
            matches!(
                supplier,
                Some(Supplier::Case | Supplier::CareHistory | Supplier::AdoptionList)
            )
        })
    }

    /// Whether a fact shows the council's own work, and not the child's history or progress.
    pub(in crate::build::short) fn is_own_step(&self, name: &str) -> bool {
        let is_own = |source: &FactName| {
            !self.is_imported(source.as_str()) && !ProcessStep::is_progress(source.as_str())
        };
        self.sources(name).iter().any(is_own)
    }

    pub(in crate::build::short) fn recurs(&self, name: &str) -> bool {
        let is_derived_by =
            |key: &&str| self.own_fact(name).is_some_and(|fact| fact.get(key).is_some());
        ["last_", "heard_at_", "agreed_at_"].iter().any(|start| name.starts_with(start))
            || ["all", "entries", "last"].iter().any(is_derived_by)
            || self.type_of(name).is_some_and(|kind| {
                matches!(
                    kind,
                    FactType::List(_)
                        | FactType::Dated { .. }
                        | FactType::Entries { .. }
                        | FactType::Keyed { .. }
                )
            })
    }

    /// Whether a date can be left over from an earlier period of care.
    pub(in crate::build::short) fn is_single_date(&self, fact: &FactName) -> bool {
        let has_scope = self.own_fact(fact.as_str()).is_some_and(|entry| {
            entry.get("scope").is_some()
                || entry.get("per").is_some_and(|per| per.word() != Some("time_in_care"))
        });
        !has_scope
            && !self.is_imported(fact.as_str())
            && self.type_of(fact.as_str()) == Some(FactType::Date)
    }

    /// Defines a copy of a date that is none if the date is from before the deadline's period of care, and returns its name.
    fn of_this_care(&mut self, fact: &FactName, anchor: &FactName, source: &Node) -> String {
        const BEGAN: &str = "became_looked_after_on";
        let given = [fact.as_str(), anchor.as_str(), BEGAN]
            .map(|it| json!({ "fact": it, "absent": false }));
        let is_older = [
            json!({ "fact": fact, "before": BEGAN }),
            json!({ "fact": anchor, "on_or_after": BEGAN }),
        ];
        let is_left_over = json!({ "all": ([&given[..], &is_older[..]].concat()) });
        let derived = json!({
            "means": format!("The fact {fact}, unless it is from before this period of care."),
            "first_of": [{ "when": { "not": is_left_over }, "fact": fact }],
        });
        let start: String = fact.as_str().chars().take(MAX_NAME - 20).collect();
        let numbered = (2..).map(|number| format!("{start}_in_this_care_{number}"));
        let mut names = std::iter::once(format!("{start}_in_this_care")).chain(numbered);
        let is_free = |name: &String| !self.draft.rulebook.derived.contains_key(name.as_str());
        let name = names.find(is_free).unwrap_or_default();
        self.derive(&name, derived, &source.at);
        name
    }
}
