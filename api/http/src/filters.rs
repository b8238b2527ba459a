//! Query filters that name an entry of a council's policy.
//!
//! Unknown names are rejected, because an empty list would hide the mistake.

use std::slice::from_ref;
use std::str::FromStr;

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::rejection::with_choices;
use permanence_core::rulebook::{Policy, Rulebook};
use permanence_core::{ClauseId, Code, statute};
use permanence_host::plugins::Council;
use permanence_service::codes;

use crate::Reply;
use crate::problem::{FieldError, Problem, ProblemCode, RequestPart};

/// The edition named in a query, or the edition in force on a day.
pub fn edition<'a>(council: &'a Council, id: Option<&str>, day: NaiveDate) -> Reply<&'a Policy> {
    let found = codes::edition(council, id, day);
    if id.is_some() && found.is_err() {
        let message = "The council has no edition with this id.";
        return Err(Problem::bad_query("/edition", "unknown_edition", message));
    }
    Ok(found?)
}

const UNKNOWN_CODE: &str = "unknown_code";

/// The format of the values of a filter that [`Filters`] reads as a list. An empty value is ignored.
pub(crate) fn pattern(filter: &str) -> Option<&'static str> {
    match filter {
        "clause" => Some("^([A-Z][A-Z0-9]*-[A-Z0-9-]*)?$"),
        "code" | "form" | "outcome" | "requestType" | "responsibleRole" | "role" | "section" => {
            Some("^[a-z0-9_|]*$")
        }
        _ => None,
    }
}

/// Code lists that can name a responsible role or team.
const PEOPLE: &[&str] =
    &["roles", "panel_roles", "groups", "services_and_teams", "panels_and_meetings"];

/// Reads the filters of a query; [`Filters::check`] reports all errors together.
pub struct Filters<'a> {
    editions: Vec<&'a Policy>,
    faults: Vec<FieldError>,
}

impl<'a> Filters<'a> {
    /// For records, which can be older than the current edition: accepts the names of every edition.
    pub fn of_records(council: &'a Council) -> Self {
        Self { editions: council.policy().editions().iter().collect(), faults: Vec::new() }
    }

    /// For evaluations as of a date: accepts the names of the edition and the statutory rules in force on that date.
    pub fn as_of(council: &'a Council, on: NaiveDate) -> Self {
        let judging = council.policy().on(on);
        Self { editions: judging.into_iter().chain(statute::on(on)).collect(), faults: Vec::new() }
    }

    /// Codes without a closed list, such as findings and actions. Only their format is checked.
    pub fn any_codes(&mut self, name: &str, texts: &[String]) -> Vec<Code> {
        self.read(name, texts, UNKNOWN_CODE, "", |_, _| true)
    }

    /// Codes of a list such as `roles`. An open list accepts any code.
    pub fn codes(&mut self, name: &str, texts: &[String], list: &str) -> Vec<Code> {
        let list = Code::new(list).ok();
        let known = |policy: &Policy, code: &Code| {
            let vocabulary = policy.dictionary().vocabulary();
            list.as_ref()
                .and_then(|list| vocabulary.list(list))
                .is_none_or(|list| list.open || list.codes.contains_key(code))
        };
        let message = format!(
            "The council's code list {} does not contain this code.",
            list.as_ref().map(Code::as_str).unwrap_or_default()
        );
        let lists = self.editions.iter().filter(|_| !texts.is_empty());
        let lists = lists.filter_map(|it| it.dictionary().vocabulary().list(list.as_ref()?));
        let message = with_choices(&message, lists.flat_map(|it| it.codes.keys()));
        self.read(name, texts, UNKNOWN_CODE, &message, known)
    }

    /// Responsible roles and recipients, including the teams and groups that policies name instead.
    pub fn responsible(&mut self, name: &str, texts: &[String]) -> Vec<Code> {
        let message = "The council's policy has no role, team or group with this code.";
        self.read(name, texts, UNKNOWN_CODE, message, |policy, code| {
            let lists = policy.dictionary().vocabulary().lists();
            let listed =
                |name: &&str| lists.get(*name).is_some_and(|list| list.codes.contains_key(code));
            let rules = &policy.rulebook.rules;
            PEOPLE.iter().any(listed)
                || rules.iter().any(|rule| rule.responsible.as_ref() == Some(code))
        })
    }

    pub fn clauses(&mut self, name: &str, texts: &[String]) -> Vec<ClauseId> {
        let message = "The council's policy on that date has no clause with this id.";
        self.read(name, texts, "unknown_clause", message, |policy, id| policy.clause(id).is_some())
    }

    pub fn panel(&mut self, name: &str, text: Option<&String>) -> Option<Code> {
        let message = "The council has no panel with this code.";
        let texts = text.map(from_ref).unwrap_or_default();
        self.among(name, texts, message, |rulebook| {
            rulebook.panels.iter().map(|it| &it.code).collect()
        })
        .pop()
    }

    pub fn tracker(&mut self, name: &str, text: Option<&String>) -> Option<Code> {
        let message = "The council has no tracker with this code.";
        let texts = text.map(from_ref).unwrap_or_default();
        self.among(name, texts, message, |rulebook| {
            rulebook.trackers.iter().map(|it| &it.code).collect()
        })
        .pop()
    }

    pub fn sections(&mut self, name: &str, texts: &[String]) -> Vec<Code> {
        let message = "None of the council's trackers has a section with this code.";
        self.among(name, texts, message, |rulebook| {
            rulebook.trackers.iter().flat_map(|it| &it.sections).map(|it| &it.code).collect()
        })
    }

    pub fn forms(&mut self, name: &str, texts: &[String]) -> Vec<Code> {
        let message = "The council has no form with this code.";
        self.among(name, texts, message, |rulebook| {
            rulebook.forms.iter().map(|it| &it.code).collect()
        })
    }

    pub fn check(self) -> Reply<()> {
        if self.faults.is_empty() {
            return Ok(());
        }
        let detail = "A filter names something that this council does not have.";
        Err(Problem::new(ProblemCode::BadQuery, detail).with(self.faults))
    }

    /// Codes that a rulebook defines.
    fn among(
        &mut self,
        name: &str,
        texts: &[String],
        message: &str,
        all: fn(&Rulebook) -> Vec<&Code>,
    ) -> Vec<Code> {
        let message = with_choices(message, self.editions.iter().flat_map(|it| all(&it.rulebook)));
        self.read(name, texts, UNKNOWN_CODE, &message, |it, code| all(&it.rulebook).contains(&code))
    }

    fn read<T: FromStr>(
        &mut self,
        name: &str,
        texts: &[String],
        unknown: &str,
        message: &str,
        known: impl Fn(&Policy, &T) -> bool,
    ) -> Vec<T> {
        let mut read = Vec::with_capacity(texts.len());
        // An HTML form sends an empty value for a field that was left blank.
        for text in texts.iter().filter(|text| !text.is_empty()) {
            let fault = match text.parse::<T>() {
                Ok(value) if self.editions.iter().any(|policy| known(policy, &value)) => {
                    read.push(value);
                    continue;
                }
                Ok(_) => (unknown, message),
                Err(_) => ("bad_name", "This value does not have the format of a code or id."),
            };
            let fault = FieldError::at(RequestPart::Query, format!("/{name}"), fault.0, fault.1);
            if !self.faults.contains(&fault) {
                self.faults.push(fault);
            }
        }
        read
    }
}

/// Selects an edition.
#[dto(query)]
pub struct InEdition {
    /// Edition id; defaults to the edition in force today.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub edition: Option<String>,
}
