//! A deadline, and the hearings that meet one.

use permanence_core::calendar::{Offset, Unit};
use permanence_core::condition::Condition;
use permanence_core::facts::FactType;
use permanence_core::rulebook::Step;
use permanence_core::vocabulary::Vocabulary;
use permanence_core::{Code, FactName};
use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::{Value, json};

use super::forms::{Either, Many};
use super::{Expansion, england};
use crate::build::yaml::Node;

/// A deadline: `within` or `before` with `of`, or `by` alone. It is met by anything on or before its day, and is not moved
/// for weekends or bank holidays.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(rename = "Deadline")]
pub(super) struct Due {
    /// It is due this long after `of`, such as `10 working_days`.
    within: Option<Offset>,
    /// It is due this long before `of`.
    before: Option<Offset>,
    /// The date to count from, such as `became_looked_after_on`. Nothing is due while there is none.
    of: Option<FactName>,
    /// It is due on this date, such as `second_statutory_review_on`. Until that review is held, its last lawful day counts.
    by: Option<FactName>,
    /// Each time that it is met, it is due again after this period.
    then_every: Option<Offset>,
    /// What meets it: a date, a list of dates such as `planning_meetings`, or a hearing. One of several is enough.
    met_by: Many<Either<FactName, Hearing>>,
    /// Whether it is also met by something before the day of `of`. Default: a single date is, a hearing or a list is not.
    earlier_counts: Option<bool>,
    /// Shows that the date to count from exists although it is not recorded. The finding is then `cannot_be_known`.
    started_when: Option<Condition>,
}

/// A panel's hearing of the child in the present period of care. It has `heard_at` or `agreed_at`.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct Hearing {
    /// This panel decided or recommended, and did not postpone.
    heard_at: Option<Code>,
    /// This panel gave a favourable outcome.
    agreed_at: Option<Code>,
    /// Only for these types of request.
    #[serde(default)]
    r#for: Many<Code>,
}

/// The parts of a rule that follow from a deadline.
pub(super) struct Deadline {
    /// Those of the mechanism `due_date`.
    pub parameters: Value,
    pub flag: Code,
    pub step: Option<Step>,
    pub settled_by: Vec<&'static str>,
    pub next_step: Option<String>,
    pub book_as: Vec<Code>,
}

pub(super) fn backwards(offset: Offset) -> Offset {
    Offset { amount: offset.amount.saturating_neg(), ..offset }
}

impl Due {
    pub fn anchor(&self) -> Option<&FactName> {
        self.of.as_ref().or(self.by.as_ref())
    }
}

impl Expansion<'_> {
    pub(super) fn deadline(&mut self, due: &Due, source: &Node) -> Option<Deadline> {
        let (within, before) =
            (self.positive(due.within, source), self.positive(due.before, source));
        let (anchor, offset) = match (within, before, &due.of, &due.by) {
            (Some(within), None, Some(of), None) => (of, within),
            (None, Some(before), Some(of), None) => (of, backwards(before)),
            (None, None, None, Some(by)) => (by, Offset { amount: 0, unit: Unit::CalendarDays }),
            _ => {
                return self.refuse(source, "due needs within and of, before and of, or by alone.");
            }
        };
        let (mut met_by, mut first_hearing) = (Vec::new(), None);
        for one in due.met_by.iter() {
            met_by.push(match one {
                Either::Word(fact) => fact.to_string(),
                Either::Map(hearing) => {
                    let (kind, panel) = match (&hearing.heard_at, &hearing.agreed_at) {
                        (Some(panel), None) => (HEARD, panel),
                        (None, Some(panel)) => (AGREED, panel),
                        _ => return self.refuse(source, "a hearing needs heard_at or agreed_at."),
                    };
                    first_hearing = first_hearing.or(Some((kind, panel, &hearing.r#for)));
                    self.hearings(kind, panel, &hearing.r#for, source)
                }
            });
        }
        let Some(first) = met_by.first() else {
            return self
                .refuse(source, "met_by names nothing, so the deadline could never be met.");
        };
        let flag = match first_hearing {
            Some((kind, panel, _)) => format!("not_{}_at_{panel}", kind.word),
            None => format!("{}_overdue", first.trim_end_matches("_on")),
        };
        let is_hearing = met_by.iter().any(|fact| {
            [HEARD, AGREED].iter().any(|it| fact.starts_with(&format!("{}_at_", it.word)))
        });
        // What happens again and again was about something else if it came earlier.
        let recurs = is_hearing || met_by.iter().any(|fact| self.is_list(fact));
        let then_every = self.positive(due.then_every, source);
        let mut from = vec![json!({ "fact": anchor, "offset": offset })];
        from.extend(due.by.as_ref().and_then(england::at_the_latest));
        let parameters = json!({
            "from": from,
            "started_when": due.started_when.clone().or_else(|| england::started_when(anchor)),
            "met_by": met_by,
            "since_start": !due.earlier_counts.unwrap_or(!recurs || within.is_none()),
            "then_every": then_every,
            "returns": { "due": "due_on", "status": "status", "non_working_day": "non_working_day" },
        });
        let is_step = !met_by.iter().all(|fact| england::is_imported(fact));
        let step = if then_every.is_some() { Step::Repeating } else { Step::Once };
        Some(Deadline {
            settled_by: is_step.then(|| self.tracking_day(source)).into_iter().collect(),
            parameters,
            flag: Code::new(flag.chars().take(80).collect::<String>()).ok()?,
            step: is_step.then_some(step),
            next_step: first_hearing.map(|(_, panel, _)| {
                format!("Book the child onto the {}.", panel.label().to_lowercase())
            }),
            book_as: first_hearing.map(|(.., types)| types.to_vec()).unwrap_or_default(),
        })
    }

    /// Defines a fact that is unknown for an imported child until the council says since when it records its steps here.
    fn tracking_day(&mut self, source: &Node) -> &'static str {
        const NAME: &str = "steps_of_import_tracked_from";
        if !self.draft.rulebook.derived.contains_key(NAME) {
            let imported = json!({ "fact": "records_known_to", "absent": false });
            let fact = json!({
                "means": "For an imported child, the day from which the council records its own steps here.",
                "first_of": [{ "when": imported, "fact": Step::TRACKED_FROM }],
            });
            let node = |value: Value| Node::from_json(value, &source.at);
            self.draft.define("derived", &node(json!(NAME)), &node(fact));
        }
        NAME
    }

    /// Whether a fact is a list. The rulebook may define it further down.
    fn is_list(&self, name: &str) -> bool {
        let is_list = |kind: &FactType| {
            matches!(
                kind,
                FactType::List(_)
                    | FactType::Dated { .. }
                    | FactType::Entries { .. }
                    | FactType::Keyed { .. }
            )
        };
        let mut own = self.files.iter().flat_map(|file| [file.get("facts"), file.get("derived")]);
        match own.find_map(|facts| facts?.get(name)) {
            Some(fact) => match fact.get("type") {
                Some(kind) => kind.typed().is_ok_and(|kind| is_list(&kind)),
                None => fact.get("all").or(fact.get("entries")).is_some(),
            },
            None => Vocabulary::shared().facts().get(name).is_some_and(|fact| is_list(&fact.kind)),
        }
    }

    /// Defines the fact with the days on which a panel heard the child, and returns its name.
    pub(super) fn hearings(
        &mut self,
        kind: Kind,
        panel: &Code,
        types: &[Code],
        source: &Node,
    ) -> String {
        let mut name = format!("{}_at_{panel}", kind.word);
        let mut only = json!({ "panel": panel, kind.member: kind.value, "outside_panel": false });
        let mut means = format!(
            "The days on which the {} {} the case",
            panel.label().to_lowercase(),
            kind.word
        );
        if !types.is_empty() {
            let words: Vec<&str> = types.iter().map(Code::as_str).collect();
            name = format!("{name}_for_{}", words.join("_or_"));
            means = format!("{means} for {}", words.join(" or ").replace('_', " "));
            super::clause::extend(&mut only, json!({ "request_type": types }));
        }
        if name.len() > MAX_NAME {
            name = format!("{}_at_panel_{}", kind.word, self.new_facts.len() + 1);
        }
        let fact = json!({ "type": { "list": "date" }, "means": format!("{means}.") });
        if self.implied_fact(&name, Node::from_json(fact, &source.at)) {
            for from in ["decision", "recommendation"] {
                let entry = json!({
                    "fact": name, "from": from, "where": only, "since": "became_looked_after_on", "take": "all", "member": "panel_date",
                });
                self.push("recorded", entry, source);
            }
        }
        name
    }

    /// A period whose direction its key gives.
    pub(super) fn positive(&mut self, offset: Option<Offset>, source: &Node) -> Option<Offset> {
        if let Some(offset) = offset.filter(|offset| offset.amount < 0) {
            let text = format!(
                "{offset}: write the period without a minus sign; its key says whether it is before or after."
            );
            self.draft.report.error(source.line_of(Some(&offset.to_string())), text);
            return Some(backwards(offset));
        }
        offset
    }

    pub(super) fn refuse<T>(&mut self, source: &Node, text: &str) -> Option<T> {
        self.draft.report.error(&source.at, text);
        None
    }
}

/// Maximum length of a fact's name.
const MAX_NAME: usize = 80;

/// Which of a panel's decisions count.
#[derive(Clone, Copy)]
pub(super) struct Kind {
    word: &'static str,
    member: &'static str,
    value: bool,
}

pub(super) const HEARD: Kind = Kind { word: "heard", member: "postponed", value: false };
pub(super) const AGREED: Kind = Kind { word: "agreed", member: "favourable", value: true };
