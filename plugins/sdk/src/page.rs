//! The page for the council's officers: what the software does for each clause, with an example.
//!
//! The page, `plugins/<council>/POLICY.md`, is generated from the rulebook, the worked cases and the stories. A test keeps it up to date.

pub(crate) mod claims;
mod words;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::Path;

use permanence_core::coverage::{self, By, Link};
use permanence_core::evaluation::Answer;
use permanence_core::rulebook::{Clause, ClauseKind, CouncilPolicy, Policy, Rule};
use permanence_core::story::{Standing, standings};
use permanence_core::weekly::long_date;
use permanence_core::{ClauseId, Code, Facts, Question};
use serde_json::Value;

use crate::cases::{Case, InProcess};
use crate::{CouncilPlugin, joined, read_text};

/// Generates the page of the newest edition.
pub fn write<P: CouncilPlugin>(policy: &CouncilPolicy, cases: &[Case]) -> Result<String, String> {
    let edition = policy.editions().last().ok_or("there is no edition")?;
    let coded = InProcess::<P>::new(policy, &edition.rulebook.edition.id)?;
    let claims::Claimed { titles, claims } = claims::read(&policy.stories)?;
    let standings = standings(edition, &claims, &policy.stories.findings);
    let mut page =
        Page { policy: edition, coded: &coded, cases, standings, titles, text: String::new() };
    page.head();
    for topic in distinct(edition.rulebook.clauses.iter().map(|clause| &clause.topic)) {
        page.line(&format!("## {}\n", topic.label()));
        for clause in edition.rulebook.clauses.iter().filter(|clause| clause.topic == *topic) {
            page.clause(clause)?;
        }
    }
    Ok(format!("{}\n", page.text.trim_end()))
}

struct Page<'a, P> {
    policy: &'a Policy,
    coded: &'a InProcess<'a, P>,
    cases: &'a [Case],
    standings: BTreeMap<ClauseId, Standing>,
    /// The titles of the stories, by their names.
    titles: BTreeMap<String, String>,
    text: String,
}

impl<P: CouncilPlugin> Page<'_, P> {
    fn line(&mut self, line: &str) {
        self.text.push_str(line);
        self.text.push('\n');
    }

    fn head(&mut self) {
        let rulebook = &self.policy.rulebook;
        let count = |kind: ClauseKind| rulebook.clauses.iter().filter(|it| it.kind == kind).count();
        let head = format!(
            "# {}: what the software does for each clause\n\n\
             This page is generated from the council's rulebook. To change it, change the rulebook.\n\
             It follows *{}*, edition {}.\n\n\
             The policy has {} clauses. The software checks or calculates {} of them, keeps records for {} and shows {} as guidance.\n",
            self.policy.council.name,
            rulebook.edition.title,
            rulebook.edition.id,
            rulebook.clauses.len(),
            count(ClauseKind::Rule),
            count(ClauseKind::Data),
            count(ClauseKind::Text),
        );
        self.line(&head);
        let share = |is: fn(&Standing) -> bool| self.standings.values().filter(|it| is(it)).count();
        let proof = format!(
            "Of those that it checks or calculates: {} enforced, {} only answering a question, {} not proved.\n\
             A clause is enforced if a story shows it at work on stored records. `permanence coverage` runs the stories.\n",
            share(|it| matches!(it, Standing::Enforced { .. })),
            share(|it| matches!(it, Standing::OnlyAnswers { .. })),
            share(|it| matches!(it, Standing::NotProved { .. })),
        );
        self.line(&proof);
        if !rulebook.silent.is_empty() {
            self.line("The policy does not cover the points below. The software records and flags them, and blocks nothing:\n");
            let silent = rulebook.silent.iter().map(|it| format!("- {}", words::spaced(&it.topic)));
            self.line(&format!("{}\n", joined(silent, "\n")));
        }
    }

    fn clause(&mut self, clause: &Clause) -> Result<(), String> {
        self.line(&format!("### {}\n", clause.id));
        self.line(&format!("{} *({})*\n", clause.says.trim(), clause.at));
        if let Some(reading) = &clause.reading {
            self.line(&format!("How the software reads it: {}\n", reading.trim()));
        }
        let met = coverage::of(self.policy, clause);
        if met.by.is_empty() {
            self.line("**Not covered**: the software has nothing for this clause.\n");
        }
        if clause.kind == ClauseKind::Rule {
            for rule in distinct(self.policy.rules_of(&clause.id).map(|rule| self.rule(rule))) {
                self.line(&format!("{rule}\n"));
            }
            self.proof(clause);
            self.example(clause)?;
        } else {
            let held: Vec<String> = met.by.iter().map(|link| self.held(link)).collect();
            self.line(&format!("{}\n", held.join("\n")));
        }
        Ok(())
    }

    fn proof(&mut self, clause: &Clause) {
        let line = match self.standings.get(&clause.id) {
            Some(Standing::Enforced { story }) => {
                let title = self.titles.get(story).unwrap_or(story);
                format!("**Enforced**, as the story *{title}* shows (`stories/{story}.yaml`).\n")
            }
            Some(Standing::OnlyAnswers { reason }) => {
                format!("**Only answers a question.** {reason}\n")
            }
            Some(Standing::NotProved { reason }) => format!("**Not proved**: {reason}.\n"),
            None => return,
        };
        self.line(&line);
    }

    /// What the software does for a clause, and who is responsible.
    fn rule(&self, rule: &Rule) -> String {
        let mut says = match rule.rule.coded() {
            Some(_) => "**The software works this out** from the records of the case.".to_owned(),
            None => format!("**The software works out** {}.", words::mechanism(rule.rule.name())),
        };
        if let Some(role) = &rule.responsible {
            let _ = write!(says, " Responsible: {}.", self.label(role));
        }
        if let Some(next_step) = &rule.next_step {
            let _ = write!(says, " Next step: {next_step}");
        }
        if rule.step.is_some() {
            says.push_str(" The council can set the day from which this is tracked.");
        }
        if let Some((kind, code)) =
            rule.creates.as_ref().and_then(|it| Some((it.kind, it.code.as_ref()?)))
        {
            let _ = write!(says, " It creates {}: {}.", words::follow_up(kind), self.label(code));
        }
        says
    }

    fn label(&self, code: &Code) -> String {
        self.policy.dictionary().vocabulary().label(code)
    }

    /// The first worked case of the clause that has a finding, or else its first one, with its actual answer.
    fn example(&mut self, clause: &Clause) -> Result<(), String> {
        let own = || self.cases.iter().filter(|case| case.clause == clause.id);
        let Some(case) = own().find(|case| case.has_finding()).or_else(|| own().next()) else {
            return Ok(());
        };
        let answer = self.work_out(case)?;
        let mut lines = vec![format!("Example for {}:\n", long_date(case.as_of))];
        for (name, value) in &case.facts {
            lines.push(self.entry("Given", &self.meaning(name), value));
        }
        for (name, value) in answer.results.iter().filter(|(name, value)| says_more(name, value)) {
            lines.push(self.entry("Result", &words::uncameled(name), value));
        }
        for finding in &answer.findings {
            let mut says = format!("- {}: {}", words::effect(finding.effect), finding.message);
            let day = finding.due_on.map(|on| ("Due by", on));
            if let Some((what, on)) = day.or(finding.since.map(|on| ("Since", on))) {
                let _ = write!(says, " {what} {}.", long_date(on));
            }
            lines.push(says);
        }
        if lines.len() == 1 + case.facts.len() {
            lines.push("- Result: nothing to report".to_owned());
        }
        self.line(&format!("{}\n", lines.join("\n")));
        Ok(())
    }

    /// The meaning of a fact, as the council's dictionary describes it.
    fn meaning(&self, fact: &str) -> String {
        let dictionary = self.policy.dictionary();
        let known = dictionary.by_wire_name(&permanence_core::code::camel(fact));
        match known.map(|(_, fact)| fact.means.trim().trim_end_matches('.')) {
            Some(means) if !means.is_empty() => means.to_owned(),
            _ => words::capitalised(&words::spaced(fact)),
        }
    }

    /// A line for a fact or a result.
    fn entry(&self, kind: &str, what: &str, value: &Value) -> String {
        words::Values(&|code| self.label(code)).line(kind, what, value)
    }

    /// The place where something is recorded or shown.
    fn held(&self, link: &Link) -> String {
        let entries: Vec<String> =
            link.entries.iter().map(|entry| words::uncameled(entry)).collect();
        let target = words::spaced(&link.target);
        let place = match link.by {
            By::Rule => "checked by the software".to_owned(),
            By::Form => format!("recorded in the form *{target}*"),
            By::Fact => return format!("- recorded with the case: {}", self.meaning(&link.target)),
            By::Codes => format!("options in the list *{target}*"),
            By::Posts => format!("posts on the panel *{target}*"),
            By::Requests => format!("requests that the panel *{target}* considers"),
            By::Entries => format!("assigned and followed up under {}", link.target),
            By::Tracker => format!("recorded in the tracker *{target}*"),
            By::Report => format!("part of the report *{target}*"),
            By::Operation => format!("recorded through the API: {target}"),
            By::Edition => return "- part of the description of the policy".to_owned(),
            By::Values => return "- a fixed value of the policy, shown with the clause".to_owned(),
            By::Guidance => return "- shown as guidance".to_owned(),
        };
        if entries.is_empty() {
            format!("- {place}")
        } else {
            format!("- {place}: {}", entries.join(", "))
        }
    }

    fn work_out(&self, case: &Case) -> Result<Answer, String> {
        let facts = Facts::read(&case.request().facts, self.policy.dictionary())
            .map_err(|errors| format!("{}: {} facts are invalid", case.title(), errors.len()))?;
        let question = Question { as_of: case.as_of, facts };
        permanence_core::evaluate_clause(self.policy, &case.clause, &question, self.coded)
            .map_err(|error| format!("{}: {error}", case.title()))
    }
}

/// Each item once, in the order in which they first occur.
fn distinct<T: Ord + Clone>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut seen = BTreeSet::new();
    items.filter(|item| seen.insert(item.clone())).collect()
}

/// Whether to show a result in an example: absent results and those that repeat another one are left out.
fn says_more(name: &str, value: &Value) -> bool {
    let repeats = ["due", "dueDate", "byClause"].contains(&name);
    let is_default = name == "nonWorkingDay" && *value == false;
    !(repeats || is_default || value.is_null())
}

/// Compares the page with the one next to the rulebook; if `PERMANENCE_WRITE_PAGES` is set, writes it instead.
///
/// # Errors
/// If they differ, or the file cannot be read or written.
pub fn same(folder: &Path, written: &str) -> Result<(), String> {
    let file = folder.join("POLICY.md");
    let name = file.display();
    if std::env::var_os("PERMANENCE_WRITE_PAGES").is_some() {
        return std::fs::write(&file, written).map_err(|error| format!("{name}: {error}"));
    }
    if read_text(&file)? == written {
        Ok(())
    } else {
        Err(format!(
            "{name} does not match the rulebook: run this test with PERMANENCE_WRITE_PAGES=1 and commit the page"
        ))
    }
}
