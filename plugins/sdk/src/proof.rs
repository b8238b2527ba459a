//! The checks that every council's tests run, and the macro that turns them into tests.
//!
//! [`council_tests!`](crate::council_tests) compares the rulebook and the plugin's code with the files next to the rulebook:
//! `register.csv`, the folder `cases/` and `POLICY.md`.
//! Each check returns a message for every problem, so that a failing test reports all of them.

mod facts;

use std::collections::{BTreeMap, BTreeSet};
use std::marker::PhantomData;
use std::path::PathBuf;

pub use permanence_core::Capability;
use permanence_core::rulebook::{ClauseKind, CouncilPolicy, Policy, PolicyDocument};
use permanence_core::{Answer, Facts, Question};
use serde_json::{Map, Value};

use crate::cases::{self, Case, InProcess};
use crate::register::{self, Register};
use crate::{CouncilPlugin, gaps, joined, links, page, planted, read_text};

/// The date of questions without facts; any date would do.
const SOME_DAY: &str = "2026-11-22";

/// A council's plugin, with the files next to its rulebook.
pub struct Proof<P> {
    document: PolicyDocument,
    policy: CouncilPolicy,
    folder: PathBuf,
    plugin: PhantomData<P>,
}

impl<P: CouncilPlugin> Proof<P> {
    /// The plugin with this rulebook. `folder` is the folder of its crate.
    pub fn new(rulebook: &str, folder: &str) -> Result<Self, String> {
        let document = PolicyDocument::from_json(rulebook).map_err(|error| error.to_string())?;
        Self::of(document, PathBuf::from(folder))
    }

    fn of(document: PolicyDocument, folder: PathBuf) -> Result<Self, String> {
        let policy = CouncilPolicy::new(document.clone()).map_err(|all| joined(&all, "\n"))?;
        Ok(Self { document, policy, folder, plugin: PhantomData })
    }

    /// The same plugin with another rulebook.
    pub fn with(&self, rulebook: PolicyDocument) -> Result<Self, String> {
        Self::of(rulebook, self.folder.clone())
    }

    /// The policy with all its editions.
    #[must_use]
    pub fn policy(&self) -> &CouncilPolicy {
        &self.policy
    }

    /// The rulebook as it is in the library; tests plant faults into this copy.
    #[must_use]
    pub fn document(&self) -> PolicyDocument {
        self.document.clone()
    }

    /// The register, next to the rulebook.
    pub fn register(&self) -> Result<Register, String> {
        register::read(&read_text(&self.folder.join("register.csv"))?)
    }

    /// The worked cases, next to the rulebook.
    pub fn cases(&self) -> Result<Vec<Case>, String> {
        Case::read(&self.folder.join("cases"))
    }

    /// The number of clauses of a kind in the policy.
    #[must_use]
    pub fn clauses_of(&self, kind: ClauseKind) -> usize {
        let clauses = self.editions().flat_map(|it| &it.rulebook.clauses);
        clauses.filter(|clause| clause.kind == kind).count()
    }

    /// The answer of all rules of a capability, by the edition that is in force on `as_of`. Names and forms of facts are those of
    /// the API.
    pub fn ask(
        &self,
        capability: Capability,
        as_of: &str,
        facts: &Map<String, Value>,
    ) -> Result<Answer, String> {
        let as_of = as_of.parse().map_err(|error| format!("{as_of} is not a date: {error}"))?;
        let edition = self.policy.on(as_of).ok_or("there is no edition")?;
        let facts = Facts::read(facts, edition.dictionary()).map_err(|all| joined(&all, "; "))?;
        let question = Question { as_of, facts };
        let coded = InProcess::<P>::new(&self.policy, &edition.rulebook.edition.id)?;
        permanence_core::evaluate(edition, capability, &question, &coded)
            .map_err(|error| format!("{capability}: {error}"))
    }

    fn editions(&self) -> impl Iterator<Item = &Policy> {
        self.policy.editions().iter()
    }

    /// The worked cases whose answer is not the expected one.
    #[must_use]
    pub fn differing_cases(&self) -> Vec<String> {
        problems_or_error(self.cases().and_then(|cases| cases::run::<P>(&self.policy, &cases)))
    }

    /// The clauses that give too certain an answer while a fact is missing; see [`gaps`].
    #[must_use]
    pub fn too_sure(&self) -> Vec<String> {
        problems_or_error(gaps::listed(&self.folder).and_then(|silent| {
            let cases = self.cases()?;
            gaps::too_sure::<P>(&self.policy, &cases, &silent)
        }))
    }

    /// The clauses of kind `rule` for which no worked case expects a result or a finding.
    #[must_use]
    pub fn unproved_rules(&self) -> Vec<String> {
        problems_or_error(self.cases().map(|cases| {
            let unproved = cases::unproved(&self.policy, &cases).into_iter();
            unproved.map(|clause| format!("no case tests {clause}")).collect()
        }))
    }

    /// The differences between rulebook and register, the clauses that are not covered, and those without text.
    #[must_use]
    pub fn unlike_the_register(&self) -> Vec<String> {
        problems_or_error(self.register().map(|register| {
            let of_edition = |edition| {
                let mut wrong = register::differences(edition, &register);
                let unmet = register::unmet(edition).into_iter();
                wrong.extend(unmet.map(|clause| format!("{clause} is not covered")));
                let clauses = edition.rulebook.clauses.iter();
                let empty = clauses.filter(|clause| clause.says.is_empty());
                wrong.extend(empty.map(|clause| format!("{} has no text", clause.id)));
                wrong
            };
            self.editions().flat_map(of_edition).collect()
        }))
    }

    /// The linked entries of rules that no worked case returns.
    #[must_use]
    pub fn entries_not_handed_out(&self) -> Vec<String> {
        problems_or_error(
            self.cases().and_then(|cases| links::not_handed_out::<P>(&self.policy, &cases)),
        )
    }

    /// The fields of forms and trackers whose type does not fit their fact.
    #[must_use]
    pub fn misfitting_fields(&self) -> Vec<String> {
        self.editions().flat_map(links::misfits).collect()
    }

    /// The faults that could be planted into the rulebook without being reported.
    #[must_use]
    pub fn uncaught_faults(&self) -> Vec<String> {
        problems_or_error(
            self.register().and_then(|register| planted::uncaught(&self.document, &register)),
        )
    }

    /// The names that belong to two facts.
    #[must_use]
    pub fn names_of_two_facts(&self) -> Vec<String> {
        let of_edition = |edition: &Policy| {
            let mut names: BTreeMap<String, Vec<String>> = BTreeMap::new();
            for (name, fact) in edition.dictionary().iter() {
                for own in std::iter::once(name).chain(&fact.aliases) {
                    names.entry(own.camel()).or_default().push(name.to_string());
                }
            }
            let shared = names.into_iter().filter(|(_, facts)| facts.len() > 1);
            shared
                .map(|(name, facts)| format!("{name} is a name of {}", facts.join(" and ")))
                .collect::<Vec<_>>()
        };
        self.editions().flat_map(of_edition).collect()
    }

    /// The unexpected findings of a question without facts, and the expected ones that are missing.
    ///
    /// Unknown facts must not raise a finding. Only findings that need no fact are expected, such as the missing quorum of a
    /// meeting without members.
    #[must_use]
    pub fn raised_without_facts(&self, expected: &[(Capability, &str)]) -> Vec<String> {
        let mut wrong = Vec::new();
        for capability in Capability::ALL {
            let of_this = expected.iter().filter(|(of, _)| *of == capability);
            let expected: BTreeSet<&str> = of_this.map(|(_, code)| *code).collect();
            match self.ask(capability, SOME_DAY, &Map::new()) {
                Ok(answer) => {
                    let raised: BTreeSet<&str> = codes(&answer).into_iter().collect();
                    let more = raised.difference(&expected);
                    wrong.extend(more.map(|code| format!("{capability} raises {code}")));
                    let less = expected.difference(&raised);
                    wrong.extend(less.map(|code| format!("{capability} does not raise {code}")));
                }
                Err(error) => wrong.push(error),
            }
        }
        wrong
    }

    /// Reports a page for the council's officers that does not match the rulebook; if `PERMANENCE_WRITE_PAGES` is set, writes it.
    #[must_use]
    pub fn untrue_page(&self) -> Vec<String> {
        let page = self
            .cases()
            .and_then(|cases| page::write::<P>(&self.policy, &cases))
            .and_then(|written| page::same(&self.folder, &written));
        problems_or_error(page.map(|()| Vec::new()))
    }
}

/// The codes of an answer's findings, in order.
#[must_use]
pub fn codes(answer: &Answer) -> Vec<&str> {
    let findings = answer.findings.iter();
    findings.map(|finding| finding.code.as_str()).collect()
}

/// The problems that a check found, or the error that stopped it.
fn problems_or_error(problems: Result<Vec<String>, String>) -> Vec<String> {
    problems.unwrap_or_else(|error| vec![error])
}

/// The problems that one check found; used by [`crate::council_tests!`].
pub fn told<P: CouncilPlugin>(
    rulebook: &str,
    folder: &str,
    check: impl FnOnce(&Proof<P>) -> Vec<String>,
) -> Vec<String> {
    problems_or_error(Proof::new(rulebook, folder).map(|proof| check(&proof)))
}

/// Generates the tests that every council has. A council's `tests/register.rs` needs this one line.
///
/// ```no_run
/// # type Anytown = permanence_plugin::RulebookOnly;
/// # const RULEBOOK: &str = "";
/// permanence_plugin::council_tests!(Anytown, rulebook = RULEBOOK);
/// ```
///
/// If some of the council's rules raise a finding even without facts, list these findings and name the test after them:
///
/// ```no_run
/// # type Anytown = permanence_plugin::RulebookOnly;
/// # const RULEBOOK: &str = "";
/// permanence_plugin::council_tests!(
///     Anytown,
///     rulebook = RULEBOOK,
///     a_question_without_facts_raises_only_a_missing_quorum = [Quorum: "fewer_than_three_members"]
/// );
/// ```
#[macro_export]
macro_rules! council_tests {
    ($council:ty, rulebook = $rulebook:expr $(,)?) => {
        $crate::council_tests!(
            $council,
            rulebook = $rulebook,
            a_question_without_facts_raises_no_finding = []
        );
    };
    (
        $council:ty, rulebook = $rulebook:expr,
        $without_facts:ident = [$($capability:ident: $code:literal),* $(,)?] $(,)?
    ) => {
        $crate::__council_tests! {
            $council, $rulebook;
            every_worked_case_has_the_expected_answer: differing_cases();
            no_answer_is_certain_while_a_relevant_fact_is_missing: too_sure();
            every_clause_of_kind_rule_is_tested_by_a_worked_case: unproved_rules();
            the_rulebook_has_the_clauses_of_the_register_and_covers_them: unlike_the_register();
            every_linked_entry_of_a_rule_is_returned_in_a_worked_case: entries_not_handed_out();
            every_form_field_fits_its_fact: misfitting_fields();
            every_planted_fault_is_reported: uncaught_faults();
            no_two_facts_share_a_name: names_of_two_facts();
            every_fact_name_that_clients_use_is_accepted: lost_names();
            every_fact_form_that_clients_use_is_accepted: refused_forms();
            every_fact_has_a_description: facts_without_description();
            a_fact_reported_as_unused_does_not_change_the_answer: unused_facts_that_matter();
            every_example_gets_an_answer: examples_without_answer();
            $without_facts: raised_without_facts(&[$(($crate::proof::Capability::$capability, $code)),*]);
            the_officers_page_is_up_to_date: untrue_page();
        }
    };
}

/// A test for each check; used by [`crate::council_tests!`].
#[macro_export]
macro_rules! __council_tests {
    ($council:ty, $rulebook:expr; $($name:ident: $check:ident($($with:expr)?);)+) => {
        $(
            #[test]
            fn $name() {
                let problems = $crate::proof::told::<$council>(
                    $rulebook,
                    env!("CARGO_MANIFEST_DIR"),
                    |proof| proof.$check($($with)?),
                );
                assert!(problems.is_empty(), "{}", problems.join("\n"));
            }
        )+
    };
}
