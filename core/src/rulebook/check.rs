//! Validates a rulebook before it is used: all errors are reported together, in words that an officer understands.

use std::collections::BTreeSet;

use super::{ClauseKind, PolicyDocument, Rulebook, held, recorded};
use crate::code::{Code, FactName};
use crate::facts::Dictionary;

/// An error in a rulebook.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{place}: {text}")]
pub struct Problem {
    /// Edition and entry.
    pub place: String,
    /// What is wrong with it.
    pub text: String,
}

pub(super) fn editions(document: &PolicyDocument) -> Vec<Problem> {
    let mut problems = Vec::new();
    let mut add = |place: &str, text: &str| {
        problems.push(Problem { place: place.to_owned(), text: text.to_owned() });
    };
    if document.editions.is_empty() {
        add("editions", "a policy needs at least one edition");
    }
    for pair in document.editions.windows(2) {
        let [earlier, later] = pair else { continue };
        let place = format!("edition {}", later.edition.id);
        if earlier.edition.id == later.edition.id {
            add(&place, "two editions have this id");
        }
        match (earlier.edition.effective_to, later.edition.effective_from) {
            (_, None) => add(&place, "every edition but the first needs effective_from"),
            (Some(to), Some(from)) if from <= to => {
                add(&place, "it starts before the edition before it ends")
            }
            (Some(to), Some(from)) if to.succ_opt() != Some(from) => {
                add(&place, "there is a gap between it and the edition before it");
            }
            (None, Some(from))
                if earlier.edition.effective_from.is_some_and(|start| start >= from) =>
            {
                add(&place, "editions must be in the order of their first days");
            }
            _ => {}
        }
    }
    for rulebook in &document.editions {
        if let (Some(from), Some(to)) =
            (rulebook.edition.effective_from, rulebook.edition.effective_to)
            && to < from
        {
            add(&format!("edition {}", rulebook.edition.id), "it ends before it starts");
        }
    }
    problems
}

/// Adds the derived facts to the dictionary. The server reads the facts of records and letters without them.
pub(super) fn derived(rulebook: &Rulebook, dictionary: &mut Dictionary) -> Vec<Problem> {
    let mut found = crate::derived::define(&rulebook.derived, dictionary);
    let recorded = rulebook.recorded.iter().flat_map(|it| it.fact.iter().chain(&it.since));
    let named = recorded.chain(rulebook.letters.iter().flat_map(|it| it.names.values()));
    for name in named.filter(|name| rulebook.derived.contains_key(*name)) {
        let text = "only rules can read it, but recorded or a letter names it";
        found.push((format!("derived {name}"), text.to_owned()));
    }
    let edition = &rulebook.edition.id;
    let problem = |(place, text)| Problem { place: format!("edition {edition}, {place}"), text };
    found.into_iter().map(problem).collect()
}

pub(super) fn rulebook(rulebook: &Rulebook, dictionary: &Dictionary) -> Vec<Problem> {
    let mut problems = Vec::new();
    let edition = &rulebook.edition.id;
    let mut add = |place: String, text: String| {
        problems.push(Problem { place: format!("edition {edition}, {place}"), text });
    };
    let mut seen = BTreeSet::new();
    let mut named = held::Named::new();
    for clause in &rulebook.clauses {
        let mut add = |text: String| add(format!("clause {}", clause.id), text);
        if !seen.insert(&clause.id) {
            add("duplicate id".into());
        }
        if clause.capability().is_none() && clause.kind == ClauseKind::Rule {
            add(format!("the topic {} belongs to no capability: name one", clause.topic));
        }
        if !clause.held_in.is_empty() && clause.kind != ClauseKind::Data {
            add("only a clause of kind data can have held_in".into());
        }
        for held in &clause.held_in {
            for text in held::problems(held, clause, rulebook, dictionary, &mut named) {
                add(text);
            }
        }
    }
    let cited = |id: &crate::ClauseId| rulebook.clauses.iter().find(|clause| clause.id == *id);
    for (place, clauses) in entries(rulebook) {
        for id in clauses {
            if cited(id).is_none() {
                add(place.clone(), format!("it cites {id}, which is not a clause of this edition"));
            }
        }
    }
    for (place, text) in schemas(rulebook) {
        add(place, text);
    }
    for panel in &rulebook.panels {
        for text in panel.calendar_problems() {
            add(format!("panel {}", panel.code), text);
        }
        if let Some(text) = panel.recommends.as_ref().and_then(|it| it.problem()) {
            add(format!("panel {}", panel.code), text.to_owned());
        }
    }
    for letter in &rulebook.letters {
        for text in letter.problems(rulebook, dictionary) {
            add(format!("letter {}", letter.code), text);
        }
    }
    for role in unknown_holders(rulebook, dictionary) {
        add("holders".to_owned(), format!("{role} is not in the code list roles"));
    }
    for duty in &rulebook.duties {
        for text in duty.problems(rulebook, dictionary) {
            add(format!("duty {}", duty.code), text);
        }
    }
    for (index, entry) in rulebook.recorded.iter().enumerate() {
        for text in recorded::problems(entry, rulebook, dictionary) {
            add(format!("recorded {}", index + 1), text);
        }
    }
    for (index, rule) in rulebook.rules.iter().enumerate() {
        let number = index + 1;
        let Some(first) = rule.clauses.first() else {
            let text = "a rule must name the clauses that it implements";
            add(format!("rule {number}"), text.into());
            continue;
        };
        let mut add = |text: String| add(format!("rule {number} ({first})"), text);
        for id in &rule.clauses {
            match cited(id).map(|clause| clause.kind) {
                None => add(format!("it cites {id}, which is not a clause of this edition")),
                Some(ClauseKind::Rule) => {}
                Some(_) => add(format!("it cites {id}, which is not of kind rule")),
            }
        }
        for code in &rule.book_as {
            if !rulebook.panels.iter().any(|panel| panel.request_types.contains(code)) {
                add(format!("book_as names {code}, which no panel hears"));
            }
        }
        let mut facts: BTreeSet<FactName> = BTreeSet::new();
        rule.named_facts(&mut facts);
        if let Some(each) = &rule.for_each {
            facts = &facts - &each.members(dictionary);
            each.problems(rule, dictionary).into_iter().for_each(&mut add);
        }
        for fact in facts {
            if fact != "as_of" && dictionary.get(fact.as_str()).is_none() {
                add(format!("it reads the fact {fact}, which no dictionary defines"));
            }
        }
        rule.occasion_problem(dictionary).into_iter().for_each(&mut add);
        let of_mechanism = rule.rule.works().problems(rulebook).into_iter();
        of_mechanism.chain(rule.result_problems()).chain(rule.step_problem()).for_each(add);
    }
    problems
}

/// The panels, forms, letters, trackers, reports and posts with the clauses that they cite.
fn entries(rulebook: &Rulebook) -> Vec<(String, &[crate::ClauseId])> {
    let mut all: Vec<(String, &[crate::ClauseId])> = Vec::new();
    for panel in &rulebook.panels {
        let place = format!("panel {}", panel.code);
        all.push((place.clone(), &panel.clauses));
        all.extend(panel.recommends.iter().map(|it| (place.clone(), it.clauses.as_slice())));
        for session in &panel.sessions {
            all.push((place.clone(), &session.clauses));
        }
    }
    for form in &rulebook.forms {
        all.push((format!("form {}", form.code), &form.clauses));
    }
    for letter in &rulebook.letters {
        all.push((format!("letter {}", letter.code), &letter.clauses));
    }
    for tracker in &rulebook.trackers {
        all.push((format!("tracker {}", tracker.code), &tracker.clauses));
        for section in &tracker.sections {
            let place = format!("tracker {}, section {}", tracker.code, section.code);
            all.push((place, &section.clauses));
        }
    }
    for report in &rulebook.reports {
        all.push((format!("report {}", report.code), &report.clauses));
    }
    for duty in &rulebook.duties {
        all.push((format!("duty {}", duty.code), &duty.clauses));
    }
    for panel in &rulebook.panels {
        for post in &panel.members {
            let place = format!("panel {}, member {}", panel.code, post.role);
            all.push((place, &post.clauses));
        }
    }
    all
}

/// The codes under `holders` that are neither a post nor a role of the API.
fn unknown_holders<'a>(rulebook: &'a Rulebook, dictionary: &Dictionary) -> Vec<&'a Code> {
    const ONLY_OF_THE_API: [&str; 2] = ["legal_adviser", "panel_member"];
    let posts = Code::new("roles").ok().and_then(|list| dictionary.vocabulary().list(&list));
    let is_post = |role: &Code| posts.is_some_and(|list| list.codes.contains_key(role));
    let roles = rulebook.holders.values().flatten();
    let roles = roles.filter(|role| !ONLY_OF_THE_API.contains(&role.as_str()));
    rulebook.holders.keys().chain(roles).filter(|role| !is_post(role)).collect()
}

/// Errors in the schemas of forms and trackers, and duplicate codes.
fn schemas(rulebook: &Rulebook) -> Vec<(String, String)> {
    let mut problems = Vec::new();
    let mut seen = BTreeSet::new();
    let forms = rulebook.forms.iter().map(|form| ("form", &form.code, &form.schema));
    let trackers =
        rulebook.trackers.iter().map(|tracker| ("tracker", &tracker.code, &tracker.schema));
    for (what, code, schema) in forms.chain(trackers) {
        let place = format!("{what} {code}");
        if !seen.insert(place.clone()) {
            problems.push((place.clone(), "duplicate code".to_owned()));
        }
        if schema.get("type").and_then(serde_json::Value::as_str) != Some("object") {
            problems.push((place.clone(), "its schema must describe an object".to_owned()));
        }
        if !schema.get("properties").is_some_and(serde_json::Value::is_object) {
            problems.push((place.clone(), "its schema must list its properties".to_owned()));
        }
        if schema.get("additionalProperties") != Some(&serde_json::Value::Bool(false)) {
            let text = "its schema must reject unknown members (additionalProperties: false)";
            problems.push((place, text.to_owned()));
        }
    }
    problems
}
