//! Warns of entries in a short-format rulebook that are valid, but seldom mean what their author expects. Each warning names what
//! to write instead.

use chrono::NaiveDate;
use permanence_core::FactName;
use permanence_core::contract::code::is_request_about_carers;
use permanence_core::contract::{Origin, fact};
use permanence_core::facts::closest_word;
use permanence_core::statute;
use permanence_core::vocabulary::Vocabulary;
use permanence_core::weekly::Practice;

use super::due::NUMBERED_REVIEWS;
use super::{Expansion, Per, england};
use crate::build::yaml::Node;

/// The facts that a booking gets only once it exists.
const AFTER_BOOKING: [&str; 5] =
    [fact::DOCUMENTS, fact::LEGAL_ADVICE, fact::PRESENT, fact::ATTENDED, fact::CHAIR];

fn per(entry: &Node) -> Option<Per> {
    entry.get("per")?.typed().ok()
}

/// Whether the text of a clause has one of these words.
fn says(clause: &Node, words: &[&str]) -> bool {
    let text = clause.get("says").and_then(Node::word).unwrap_or_default().to_lowercase();
    text.split(|it: char| !it.is_alphabetic()).any(|word| words.contains(&word))
}

impl Expansion<'_> {
    pub(super) fn warn_of_clause(&mut self, clause: &Node) {
        for key in ["when", "until", "requires"] {
            clause.get(key).into_iter().for_each(|it| self.warn_of_tests(it, key == "when"));
        }
        self.warn_of_matter(clause);
        let is = |key: &str, word: &str| clause.get(key).and_then(Node::word) == Some(word);
        let required = clause.get("requires").map(Node::all).unwrap_or_default();
        if let Some(later) =
            required.iter().find(|it| it.word().is_some_and(|word| AFTER_BOOKING.contains(&word)))
            && is("about", "booking")
            && is("otherwise", "refuse")
        {
            let text = "a new booking has no papers, advice or attendance yet, so each would be refused. List the papers under hears, or write about: decision.";
            self.draft.report.warn(&later.at, text);
        }
        if let Some(codes) =
            required.iter().filter_map(|it| it.get("has")).find(|it| it.items().len() > 1)
            && !says(clause, &["or", "either", "one", "any"])
        {
            let text = "one of these codes is enough. Write has_all if each is needed, or say \"or\" in the text.";
            self.draft.report.warn(&codes.at, text);
        }
        if clause.get("about").is_some_and(|about| about.word() != Some("child")) {
            return;
        }
        self.warn_of_unsupplied(clause);
        self.ask_for_per(clause);
        self.warn_of_carer(clause);
        if let Some(clock) = clause.get("due").or(clause.get("task")) {
            self.warn_of_clock(clause, clock);
        }
    }

    /// Warns of a child's deadline that only a hearing about a carer can meet.
    fn warn_of_carer(&mut self, clause: &Node) {
        let known = Vocabulary::shared().with_lists(&self.draft.rulebook.codes);
        let hearings = clause.get("due").map(Node::all).unwrap_or_default();
        let named = hearings.into_iter().filter_map(|it| it.get("for")).flat_map(Node::all);
        let types: Vec<&str> = named.filter_map(Node::word).collect();
        if !types.is_empty() && types.iter().all(|it| is_request_about_carers(&known, it)) {
            let text = "this type of request is about a carer, but the clause is about a child. Write about: carer.";
            self.draft.report.warn(&clause.get("due").unwrap_or(clause).at, text);
        }
    }

    fn warn_of_clock(&mut self, clause: &Node, clock: &Node) {
        if let Some(met) = clock.get("then_every").and(clock.get("met_by"))
            && met.word().is_some_and(|word| {
                self.own_fact(word).is_none()
                    && (self.is_imported(word) || word == fact::PERMANENCE_PLAN_ON)
                    && !self.recurs(word)
            })
        {
            let text = "this happens only once, so the deadline would then stay overdue. With then_every write a list, such as reviews or planning_meetings.";
            self.draft.report.warn(&met.at, text);
        }
        if let Some(from) = clause.get("effective_from").filter(|_| clause.get("clocks").is_none())
        {
            let text = "this clause also lists children whose time ran out before its first day. Add clocks: new to count only dates from that day on, or clocks: all.";
            self.draft.report.warn(&from.at, text);
        }
        if let Some(of) = clock.get("before").and(clock.get("of"))
            && let Some(date) = self.entered_fact(of.word().unwrap_or_default())
            && date.get("planned").is_none()
        {
            let text = "a rule does not see this date until it has come, so nothing is due before it. Add planned: true to the fact.";
            self.draft.report.warn(&of.at, text);
        }
        let is_entered = |date: &Node| self.entered_fact(date.word().unwrap_or_default()).is_some();
        if let Some(met) =
            clock.get("met_by").filter(|it| it.word().is_none_or(|name| self.recurs(name)))
            && clock.get("before").and(clock.get("of")).or(clock.get("by")).is_some_and(is_entered)
            && clock.get("beforehand").is_none()
            && per(clause) != Some(Per::Child)
            && clock.get("earlier_counts").and_then(Node::word) != Some("true")
        {
            let text = "say how old a hearing or a meeting may be, or an old one also meets each later date. Add beforehand with a period.";
            self.draft.report.warn(&met.at, text);
        }
        if let Some(hearing) = clock
            .get("met_by")
            .filter(|it| it.get("agreed_at").is_some() && it.get("for").is_none())
            && says(clause, &["match", "matches", "matched"])
            && per(clause) != Some(Per::Placement)
        {
            let text = "any agreement meets this, and it outlives a breakdown. Name the match under for, such as permanent_fostering_match.";
            self.draft.report.warn(&hearing.at, text);
        }
        self.warn_of_span(clause, clock);
        let tested = clause.get("when").map(Node::all).unwrap_or_default();
        if let Some(of) = clock.get("of").filter(|of| of.word() == Some(fact::PERMANENCE_PLAN_ON))
            && tested.iter().any(|it| it.word() == Some(fact::OPTION))
        {
            let text = "permanence_plan_on is the day of the first plan, which may have had another option. Write option_chosen_on.";
            self.draft.report.warn(&of.at, text);
        }
    }

    /// Warns of a deadline that starts with a plan or placement, but can be met by the records of an earlier one.
    fn warn_of_span(&mut self, clause: &Node, clock: &Node) {
        let named = clock.get("of").or(clock.get("by")).and_then(|it| it.typed::<FactName>().ok());
        let Some(start) = named.or(per(clause).and_then(Per::start)) else { return };
        let is_later_span =
            [fact::PLACEMENT_STARTED_ON, fact::LEGAL_STATUS_STARTED_ON].contains(&start.as_str());
        if let Some(before) = clock.get("before")
            && (is_later_span
                || [fact::BECAME_LOOKED_AFTER_ON, fact::OPTION_CHOSEN_ON].contains(&start.as_str()))
            && !says(clause, &["before", "beforehand", "prior", "ahead", "advance"])
        {
            let text = format!(
                "this is due before {start}, but the text does not say so. For the time after it, write within."
            );
            self.draft.report.warn(&before.at, text);
        }
        let Some(met) = clock.get("met_by").filter(|_| is_later_span) else { return };
        let Ok(name) = met.typed::<FactName>() else { return };
        let is_open = clause.get("per").or(clock.get("earlier_counts")).is_none()
            && clock.get("within").is_some();
        if NUMBERED_REVIEWS.contains(&name.as_str()) {
            let text = "this review is held once in a time in care, and not again after a change. Write reviews.";
            self.draft.report.warn(&met.at, text);
        } else if is_open && self.is_single_date(&name) && !self.recurs(name.as_str()) {
            let span = start.as_str().trim_end_matches("_started_on");
            let text = format!(
                "a date from long before the change also meets this deadline. Add per: {span} to the clause."
            );
            self.draft.report.warn(&met.at, text);
        }
    }

    /// Warns of the council's own facts that a clause reads and that have no `per`, so they would outlast the plan or placement
    /// that they are about.
    fn ask_for_per(&mut self, clause: &Node) {
        let elsewhere =
            self.files.iter().flat_map(|file| ["scopes", "recorded"].map(|key| file.get(key)));
        let elsewhere: Vec<&str> =
            elsewhere.flatten().flat_map(Node::all).filter_map(Node::word).collect();
        let mut warnings = Vec::new();
        for key in ["when", "until", "requires", "due", "task"] {
            let words = clause.get(key).into_iter().flat_map(Node::all).filter_map(Node::word);
            for name in words.flat_map(|word| self.sources(word)) {
                let Some(own) = self.entered_fact(name.as_str()) else { continue };
                let has_scope = own.get("scope").is_some()
                    || elsewhere.contains(&name.as_str())
                    || Vocabulary::shared().facts().contains_key(&name);
                let must_end = matches!(key, "requires" | "due")
                    && per(clause).is_some_and(|it| it != Per::Child);
                let text = match per(own) {
                    None if !has_scope => format!(
                        "say what {name} is for: add per: time_in_care, plan, placement, legal_status or child. Without it, the value still counts after a move or a new plan."
                    ),
                    Some(Per::Child | Per::TimeInCare)
                        if must_end
                            && per(own) != per(clause)
                            && self.day_of(name.as_str()).is_none() =>
                    {
                        format!(
                            "{name} has no date, so an old value also meets a clause for a later span. Give it the per of that clause."
                        )
                    }
                    _ => continue,
                };
                warnings.push((own.at.clone(), text));
            }
        }
        warnings.into_iter().for_each(|(at, text)| self.draft.report.warn(&at, text));
    }

    pub(super) fn warn_of_tests(&mut self, condition: &Node, is_when: bool) {
        for (key, value) in condition.all().into_iter().flat_map(Node::entries) {
            let text = match key.word() {
                Some("is_not") => {
                    "is_not fails for a child who has no value at all, such as no plan. Write not: { fact: …, is: … }."
                }
                Some("known") if is_when && value.word() == Some("true") => {
                    "with known: true, a case without this fact is under missing data, or is refused. For \"if it is recorded\" write recorded: true (or absent: false); to keep this meaning write none: false."
                }
                Some("has_entry") if self.are_of_one_list(value.items()) => {
                    "has_entry asks for one entry with all these codes, so it never holds. Write has_all for each of them, or has for any."
                }
                _ => continue,
            };
            self.draft.report.warn(&key.at, text);
        }
    }

    fn are_of_one_list(&self, codes: &[Node]) -> bool {
        let known = Vocabulary::shared().with_lists(&self.draft.rulebook.codes);
        known.lists().values().any(|list| {
            codes.iter().filter_map(Node::word).filter(|it| list.codes.contains_key(*it)).count()
                > 1
        })
    }

    /// Warns of shared facts that look built in, although no record of a child gives them.
    fn warn_of_unsupplied(&mut self, clause: &Node) {
        let parts = ["when", "until", "requires", "due", "task"]
            .into_iter()
            .filter_map(|key| clause.get(key));
        let entries = parts.flat_map(Node::all).flat_map(Node::entries);
        let naming =
            entries.filter(|(key, _)| matches!(key.word(), Some("fact" | "of" | "by" | "met_by")));
        for node in naming.flat_map(|(_, value)| value.items().iter().chain([value])) {
            if let Some((name, (other, because))) =
                node.word().and_then(|it| Some((it, england::partial(it)?)))
                && clause.all().iter().all(|it| it.word() != Some(other))
            {
                self.draft.report.warn(&node.at, format!("{name}: {because}."));
            }
            let Some(name) = node.word().filter(|name| self.is_unsupplied(name)) else { continue };
            let instead = england::supplied_as(name).map(|it| format!(" {it}")).unwrap_or_default();
            let text = format!(
                "no record gives {name}, so it is unknown until staff enter it by hand.{instead} If they are to enter it, list it under facts with its type."
            );
            self.draft.report.warn(&node.at, text);
        }
    }

    fn is_unsupplied(&self, name: &str) -> bool {
        let records = self.files.iter().flat_map(|file| [file.get("recorded"), file.get("forms")]);
        let mut words = records.flatten().flat_map(Node::all).filter_map(Node::word);
        Vocabulary::shared().facts().get_key_value(name).is_some_and(|(shared, _)| {
            Origin::of_shared(name).is_by_hand()
                && self.own_fact(name).is_none()
                && !words.any(|word| word == name || shared.is_camel(word))
        })
    }

    /// Warns of a `matter` that no other clause has, but that nearly equals one of the law or of another clause.
    fn warn_of_matter(&mut self, clause: &Node) {
        let Some((node, matter)) = clause.get("matter").and_then(|it| Some((it, it.word()?)))
        else {
            return;
        };
        let practice = Practice::usual();
        let national =
            statute::on(NaiveDate::MAX).into_iter().chain(practice.as_ref().map(Practice::policy));
        let national = national
            .flat_map(|it| &it.rulebook.rules)
            .filter_map(|it| Some(it.matter.as_ref()?.as_str()));
        let own = self.files.iter().flat_map(Node::all).filter_map(|it| it.get("matter"));
        let own = own.filter(|other| other.at != node.at).filter_map(Node::word);
        let others: Vec<&str> = national.chain(own).collect();
        if let Some(meant) = closest_word(matter, &others).filter(|_| !others.contains(&matter)) {
            let text = format!(
                "no other clause has the matter {matter}. Did you mean {meant}? Without matter, a clause is its own."
            );
            self.draft.report.warn(&node.at, text);
        }
    }
}
