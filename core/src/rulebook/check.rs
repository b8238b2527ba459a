//! Validates a rulebook before it is used: all errors are reported together, in words that an officer understands.

use std::collections::BTreeSet;

use super::About;
use super::mistakes::{Checker, hours};
use super::{ClauseKind, PolicyDocument, Rule, Rulebook, held, recorded};
use crate::code::{ClauseId, FactName};
use crate::evaluation::Capability;
use crate::facts::Dictionary;
use crate::mechanism::Mechanism;
use crate::weekly::Practice;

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
    for Rulebook { edition, .. } in &document.editions {
        if edition.effective_from.zip(edition.effective_to).is_some_and(|(from, to)| to < from) {
            add(&format!("edition {}", edition.id), "it ends before it starts");
        }
    }
    problems
}

/// Adds the derived facts to the dictionary, and finds the mistakes that make a rulebook unusable.
pub(super) fn fatal<'a>(rulebook: &'a Rulebook, dictionary: &'a mut Dictionary) -> Checker<'a> {
    let of_derived = crate::derived::define(&rulebook.derived, dictionary);
    let mut found = Checker::new(rulebook, dictionary);
    for (place, (word, text)) in of_derived {
        found.at(place);
        found.add(word.as_ref().map(FactName::as_str), text, None);
    }
    // The server reads the facts for records and letters without working out derived facts, so these may not name one.
    let recorded = rulebook.recorded.iter().flat_map(|it| it.fact.iter().chain(&it.since));
    let named = recorded.chain(rulebook.letters.iter().flat_map(|it| it.names.values()));
    for name in named.filter(|name| rulebook.derived.contains_key(*name)) {
        found.at(format!("derived {name}"));
        found.report("only rules can read it, but recorded or a letter names it");
    }
    others(&mut found);
    found
}

fn others(found: &mut Checker<'_>) {
    let (rulebook, dictionary) = (found.rulebook, found.dictionary);
    clauses(found);
    citations(found);
    schemas(found);
    for panel in &rulebook.panels {
        found.at(format!("panel {}", panel.code));
        panel.check_anchor(found);
        hours(panel.starts_from, panel.ends_by, "sitting", found);
        panel.recommends.iter().filter_map(|it| it.problem()).for_each(|text| found.report(text));
    }
    for letter in &rulebook.letters {
        found.at(format!("letter {}", letter.code));
        letter.check(found);
    }
    for (index, entry) in rulebook.filing.iter().enumerate() {
        found.at(format!("filing {}", index + 1));
        entry.check(found);
    }
    for form in rulebook.forms.iter().filter(|it| !it.requests.is_empty()) {
        found.at(format!("form {}", form.code));
        let heard = || rulebook.panels.iter().flat_map(|panel| &panel.request_types);
        for request in
            form.requests.iter().filter(|it| !rulebook.panels.iter().any(|panel| panel.hears(it)))
        {
            found.among(request, "a type of request that a panel hears", heard(), "");
        }
        if form.about == About::Council {
            found.about("requests", "a form with requests must be about a case");
        }
    }
    for tracker in &rulebook.trackers {
        found.at(format!("tracker {}", tracker.code));
        tracker.check_conditions(found);
        if tracker.follows_decisions && !tracker.sections.is_empty() {
            found.about(
                "follows_decisions",
                "a tracker that follows decisions must have no sections",
            );
        }
    }
    holders(found);
    for duty in &rulebook.duties {
        found.at(format!("duty {}", duty.code));
        duty.check(found);
    }
    for (index, entry) in rulebook.recorded.iter().enumerate() {
        found.at(format!("recorded {}", index + 1));
        recorded::check(entry, found);
    }
    for (index, rule) in rulebook.rules.iter().enumerate() {
        let number = index + 1;
        let Some(first) = rule.clauses.first() else {
            found.at(format!("rule {number}"));
            found.report("a rule must name the clauses that it implements");
            continue;
        };
        found.at(format!("rule {number} ({first})"));
        references(rule, found);
        let mut facts: BTreeSet<FactName> = BTreeSet::new();
        rule.named_facts(&mut facts);
        let members = rule.for_each.as_ref().map(|it| it.members(dictionary)).unwrap_or_default();
        let members: Vec<&str> = members.iter().map(FactName::as_str).collect();
        for (word, text) in rule.for_each.iter().flat_map(|it| it.problems(rule, dictionary)) {
            found.add(word.as_ref().map(FactName::as_str), text, None);
        }
        // Without its list, the members of an entry would look like unknown facts.
        let lists = rule.for_each.iter().flat_map(|it| it.of.as_slice());
        let unknown: Vec<_> = lists.filter(|it| dictionary.get(it.as_str()).is_none()).collect();
        for fact in facts.iter().filter(|it| unknown.is_empty() || unknown.contains(it)) {
            if *fact != "as_of" {
                found.fact_or(fact, &members);
            }
        }
        rule.check_results(found);
        let of_mechanism = rule.rule.works().problems(rulebook).into_iter();
        of_mechanism.chain(rule.step_problem()).for_each(|text| found.report(text));
    }
}

fn clauses(found: &mut Checker<'_>) {
    let mut seen = BTreeSet::new();
    let mut named = held::NamesByClause::new();
    for clause in &found.rulebook.clauses {
        found.at(format!("clause {}", clause.id));
        if !seen.insert(&clause.id) {
            found.about(&clause.id, "duplicate id");
        }
        if clause.capability().is_none() && clause.kind == ClauseKind::Rule {
            let hint = "Name its capability, or choose a topic such as deadline or quorum";
            found.among(&clause.topic, "a topic", Capability::topics(), hint);
        }
        if !clause.held_in.is_empty() && clause.kind != ClauseKind::Data {
            found.report("only a clause of kind data can have held_in");
        }
        Practice::problem(clause).into_iter().for_each(|text| found.report(text));
        for held in &clause.held_in {
            held::check(held, clause, &mut named, found);
        }
    }
}

/// Checks the clauses, types of request and steps that a rule refers to.
fn references(rule: &Rule, found: &mut Checker<'_>) {
    let rulebook = found.rulebook;
    let cited = |id: &ClauseId| rulebook.clauses.iter().find(|clause| clause.id == *id);
    for id in &rule.clauses {
        match cited(id).map(|clause| clause.kind) {
            None => found.clause(id),
            Some(ClauseKind::Rule) => {}
            Some(_) => found.about(id, format!("it cites {id}, which is not of kind rule")),
        }
    }
    for code in &rule.book_as {
        if rulebook.panels.iter().any(|panel| panel.request_types.is_empty()) {
            found.listed("request_types", [code]);
            continue;
        }
        let heard = rulebook.panels.iter().flat_map(|panel| &panel.request_types);
        let hint = "Add it to the types of request of a panel";
        found.among(code, "a type of request that a panel hears", heard, hint);
    }
    match &rule.rule {
        Mechanism::Steps(it) => {
            for needs in it.steps.iter().filter_map(|step| step.needs.as_ref()) {
                let steps = it.steps.iter().map(|step| &step.step);
                found.among(&needs.step, "a step of this rule", steps, "");
            }
        }
        Mechanism::Seats(it) => {
            for named in it.chair.iter().chain(&it.second_grade.seats) {
                let seats = it.seats.iter().map(|seat| &seat.seat);
                found.among(named, "a seat of this rule", seats, "");
            }
        }
        Mechanism::LatePapers(it) => {
            let rules = rulebook.rules.iter();
            let lists = rules.filter(|rule| matches!(rule.rule, Mechanism::Checklist(_)));
            for clause in &it.required_by {
                let clauses = lists.clone().flat_map(|rule| &rule.clauses);
                found.among(clause, "a clause with a checklist of required papers", clauses, "");
            }
        }
        _ => {}
    }
}

/// Checks the clauses that panels, forms, letters, trackers, reports, duties and posts cite.
fn citations(found: &mut Checker<'_>) {
    let rulebook = found.rulebook;
    let mut check = |place: String, clauses: &[ClauseId]| {
        found.at(place);
        clauses.iter().for_each(|id| found.clause(id));
    };
    for panel in &rulebook.panels {
        let place = format!("panel {}", panel.code);
        check(place.clone(), &panel.clauses);
        panel.recommends.iter().for_each(|it| check(place.clone(), &it.clauses));
        panel.sessions.iter().for_each(|it| check(place.clone(), &it.clauses));
    }
    rulebook.forms.iter().for_each(|it| check(format!("form {}", it.code), &it.clauses));
    rulebook.letters.iter().for_each(|it| check(format!("letter {}", it.code), &it.clauses));
    for (index, entry) in rulebook.filing.iter().enumerate() {
        check(format!("filing {}", index + 1), &entry.clauses);
    }
    for tracker in &rulebook.trackers {
        check(format!("tracker {}", tracker.code), &tracker.clauses);
        for section in &tracker.sections {
            check(format!("tracker {}, section {}", tracker.code, section.code), &section.clauses);
        }
    }
    rulebook.reports.iter().for_each(|it| check(format!("report {}", it.code), &it.clauses));
    rulebook.duties.iter().for_each(|it| check(format!("duty {}", it.code), &it.clauses));
    for panel in &rulebook.panels {
        for post in &panel.members {
            check(format!("panel {}, member {}", panel.code, post.role), &post.clauses);
        }
    }
}

/// The codes under `holders` must be posts or roles of the API.
fn holders(found: &mut Checker<'_>) {
    const ONLY_OF_THE_API: [&str; 2] = ["legal_adviser", "panel_member"];
    let holders = &found.rulebook.holders;
    let roles = holders.values().flatten();
    let roles = roles.filter(|role| !ONLY_OF_THE_API.contains(&role.as_str()));
    found.at("holders".to_owned());
    found.listed("roles", holders.keys().chain(roles));
}

/// Errors in the schemas of forms and trackers, and duplicate codes.
fn schemas(found: &mut Checker<'_>) {
    let rulebook = found.rulebook;
    let mut seen = BTreeSet::new();
    let forms = rulebook.forms.iter().map(|form| ("form", &form.code, &form.schema));
    let trackers =
        rulebook.trackers.iter().map(|tracker| ("tracker", &tracker.code, &tracker.schema));
    for (what, code, schema) in forms.chain(trackers) {
        found.at(format!("{what} {code}"));
        if !seen.insert((what, code)) {
            found.report("duplicate code");
        }
        if schema.get("type").and_then(serde_json::Value::as_str) != Some("object") {
            found.report("its schema must describe an object");
        }
        if !schema.get("properties").is_some_and(serde_json::Value::is_object) {
            found.report("its schema must list its properties");
        }
        if schema.get("additionalProperties") != Some(&serde_json::Value::Bool(false)) {
            found.report("its schema must reject unknown fields (additionalProperties: false)");
        }
    }
}
