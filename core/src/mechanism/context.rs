//! The input of a rule (the policy, the day in question and the facts as of that day), with the functions by which mechanisms and
//! plugins read facts, find sittings and build findings.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use chrono::{Datelike, Months, NaiveDate};

use super::age_on;
use crate::calendar::{Period, pattern::Dates};
use crate::code::{Code, FactName};
use crate::condition::{has_code, says_yes};
use crate::contract::fact;
use crate::evaluation::{Certainty, Effect, Finding};
use crate::facts::{FactValue, Facts};
use crate::rulebook::{Panel, PapersDue, Policy, Rule};

/// The policy and the question.
#[derive(Debug, Clone, Copy)]
pub struct Context<'a> {
    policy: &'a Policy,
    as_of: NaiveDate,
    facts: &'a Facts,
    entry: Option<(&'a FactName, &'a FactValue)>,
}

impl<'a> Context<'a> {
    /// A context for one question.
    pub fn new(policy: &'a Policy, as_of: NaiveDate, facts: &'a Facts) -> Self {
        Self { policy, as_of, facts, entry: None }
    }

    /// The context for one entry of a list, whose members conditions can test with `member`.
    #[must_use]
    pub fn for_entry(&self, list: &'a FactName, entry: &'a FactValue) -> Self {
        Self { entry: Some((list, entry)), ..*self }
    }

    pub(crate) fn entry(&self) -> Option<(&'a FactName, &'a FactValue)> {
        self.entry
    }

    /// The day in question.
    pub fn as_of(&self) -> NaiveDate {
        self.as_of
    }

    /// The policy.
    pub fn policy(&self) -> &'a Policy {
        self.policy
    }

    /// All facts, including those with a date after `as_of`.
    pub fn facts(&self) -> &'a Facts {
        self.facts
    }

    /// A fact as of `as_of`: an event dated later is left out, a planned day is not.
    pub fn value(&self, name: &(impl AsRef<str> + ?Sized)) -> Option<&'a FactValue> {
        let name = name.as_ref();
        let value = self.age(name).or_else(|| self.facts.get(name))?;
        match value.as_date() {
            Some(day) if day > self.as_of && !self.is_planned(name) => None,
            _ => Some(value),
        }
    }

    /// Whether nothing is known about a fact, not even that it is none.
    pub fn is_absent(&self, name: &(impl AsRef<str> + ?Sized)) -> bool {
        self.facts.is_absent(name.as_ref()) && self.age(name.as_ref()).is_none()
    }

    /// The child's age, if `name` is `age`. It is not stored among the facts, because the same facts are also used for other
    /// days.
    pub(crate) fn age(&self, name: &str) -> Option<&'static FactValue> {
        static AGES: LazyLock<Vec<FactValue>> =
            LazyLock::new(|| (0..=150).map(FactValue::Integer).collect());
        if name != fact::AGE || !self.policy.dictionary().wants(name) {
            return None;
        }
        let years = age_on(self.facts.date(fact::DATE_OF_BIRTH)?, self.as_of)?;
        AGES.get(usize::try_from(years).ok()?)
    }

    /// The day of a fact as of `as_of`.
    pub fn date(&self, name: &(impl AsRef<str> + ?Sized)) -> Option<NaiveDate> {
        self.value(name).and_then(FactValue::as_date)
    }

    /// The code of a fact.
    pub fn code(&self, name: &(impl AsRef<str> + ?Sized)) -> Option<&'a Code> {
        self.value(name).and_then(FactValue::as_code)
    }

    /// The entries of a list, or the single value of a fact that is not a list. Entries with a day after `as_of`
    /// (received, held, sent) and people who sent apologies are left out.
    pub fn entries(&self, name: &(impl AsRef<str> + ?Sized)) -> Vec<&'a FactValue> {
        self.existing(self.value(name), || self.is_planned(name.as_ref()))
    }

    /// Like [`Self::entries`], for a value that has already been looked up.
    pub(crate) fn existing(
        &self,
        value: Option<&'a FactValue>,
        is_planned: impl Fn() -> bool,
    ) -> Vec<&'a FactValue> {
        let items = value.into_iter().flat_map(FactValue::as_entries);
        items
            .filter(|item| (self.exists(item) || is_planned()) && !Self::is_absentee(item))
            .collect()
    }

    /// Whether an entry is a person who is recorded as absent.
    pub(crate) fn is_absentee(entry: &FactValue) -> bool {
        matches!(entry, FactValue::Record(members) if stayed_away(members))
    }

    /// The day of a fact, or the days of the entries of a list, as of `as_of`.
    pub fn days(&self, name: &FactName) -> Vec<NaiveDate> {
        let Some(FactValue::List(entries)) = self.value(name) else {
            return self.date(name).into_iter().collect();
        };
        let fact = self.policy.dictionary().get(name.as_str());
        let dating = fact.and_then(|fact| fact.kind.dating_member());
        let day = |entry: &FactValue| match dating.and_then(|member| entry.member(member)) {
            Some(own) => own.as_date(),
            None => entry.as_date().or_else(|| entry.member_date()),
        };
        let days = entries.iter().filter_map(day);
        days.filter(|day| *day <= self.as_of || self.is_planned(name.as_str())).collect()
    }

    /// The facts that a user could enter to make a fact known: the fact itself or, for a derived fact, its missing inputs.
    pub fn would_settle(&self, name: &FactName) -> BTreeSet<FactName> {
        if let Some(doubt) = self.facts.doubt(name.as_str()) {
            return doubt.missing.clone();
        }
        if *name == fact::AGE && self.policy.dictionary().wants(fact::AGE) {
            return FactName::new(fact::DATE_OF_BIRTH).into_iter().collect();
        }
        self.policy.dictionary().sources(name).iter().cloned().collect()
    }

    /// How many: the number itself, or the entries of a list that exist on `as_of`.
    pub fn size(&self, name: &(impl AsRef<str> + ?Sized)) -> Option<i64> {
        match self.value(name)? {
            FactValue::Integer(number) => Some(*number),
            FactValue::List(_) => i64::try_from(self.entries(name).len()).ok(),
            _ => None,
        }
    }

    /// Whether a list, or a record of answers by code, has a code, or the fact with that name has an answer other than
    /// no.
    pub fn has(&self, lists: &[FactName], code: &Code) -> bool {
        lists.iter().any(|list| match self.value(list) {
            Some(FactValue::Record(answers)) => answers.get(code.as_str()).is_some_and(says_yes),
            _ => self.entries(list).into_iter().any(|item| has_code(item, code)),
        }) || self.value(code).is_some_and(says_yes)
    }

    /// Like [`Self::has`], but a no counts as an answer too, as on a form. A comment on a question does not count.
    pub fn has_answer(&self, lists: &[FactName], code: &Code) -> bool {
        let answered = |value: &FactValue| match value {
            FactValue::Record(members) => answers(members, code),
            other => other.is_answered(),
        };
        lists.iter().any(|list| match self.value(list) {
            Some(FactValue::Record(answers)) => answers.get(code.as_str()).is_some_and(answered),
            _ => self.entries(list).into_iter().any(|item| has_code(item, code) && answered(item)),
        }) || self.value(code).is_some_and(answered)
    }

    /// Whether a code is answered with a no or an empty list, which means that there is none.
    pub fn has_none(&self, lists: &[FactName], code: &Code) -> bool {
        let listed = lists.iter().filter_map(|list| self.value(list)?.member(code.as_str()));
        listed.chain(self.value(code)).any(|answer| match answer {
            FactValue::Boolean(answer) => !answer,
            FactValue::List(items) => items.is_empty(),
            _ => false,
        })
    }

    /// Whether an entry exists on `as_of`: none of its dates is later.
    pub(crate) fn exists(&self, item: &FactValue) -> bool {
        match item {
            FactValue::Record(members) => {
                // The day on which a person qualified does not date their attendance, so it is ignored.
                let own = members.iter().filter(|(name, _)| **name != fact::QUALIFIED_ON);
                own.filter_map(|(_, value)| value.as_date()).all(|day| day <= self.as_of)
            }
            FactValue::Date(day) => *day <= self.as_of,
            _ => true,
        }
    }

    fn is_planned(&self, name: &str) -> bool {
        self.policy.dictionary().get(name).is_some_and(|fact| fact.planned)
    }

    /// The panel that the question names, otherwise the council's first.
    pub fn panel(&self) -> Option<&'a Panel> {
        self.policy.panel(self.facts.code("panel").map(Code::as_str))
    }

    /// The day from which the panel's pattern is counted: that of the question, otherwise the panel's own.
    pub(crate) fn anchor_of(&self, panel: &Panel) -> Option<NaiveDate> {
        self.facts.date("anchor_date").or(panel.anchor)
    }

    /// The server's fact with the day from which `panel_dates` is complete.
    pub const SITTINGS_KNOWN_FROM: &'static str = "sittings_known_from";

    /// The panel's sittings in a period: those that the question lists under `panel_dates`. The pattern gives them if it
    /// lists none, and before [`Self::SITTINGS_KNOWN_FROM`].
    pub fn sittings(&self, panel: &Panel, period: Period) -> Dates {
        let mut listed: Vec<NaiveDate> = self.facts.dates("panel_dates").collect();
        let pattern = || panel.sits.dates(period, self.anchor_of(panel), panel.on_bank_holiday);
        if listed.is_empty() {
            return pattern();
        }
        let known_from = self.facts.date(Self::SITTINGS_KNOWN_FROM);
        if let Some(known_from) = known_from.filter(|day| period.from < *day) {
            listed.extend(pattern().sittings.into_iter().filter(|day| *day < known_from));
        }
        listed.retain(|day| period.contains(*day));
        listed.sort_unstable();
        listed.dedup();
        Dates { sittings: listed, ..Dates::default() }
    }

    /// The first sitting from a day on (that day included) that passes a test, within two years.
    pub fn first_sitting(
        &self,
        panel: &Panel,
        from: NaiveDate,
        accept: impl Fn(NaiveDate) -> bool,
    ) -> Option<NaiveDate> {
        let to = from.checked_add_months(Months::new(24))?;
        self.sittings(panel, Period { from, to }).sittings.into_iter().find(|day| accept(*day))
    }

    /// The last sitting up to a day (that day included), within two years.
    pub fn last_sitting(&self, panel: &Panel, to: NaiveDate) -> Option<NaiveDate> {
        let from = to.checked_sub_months(Months::new(24))?;
        self.sittings(panel, Period { from, to }).sittings.into_iter().next_back()
    }

    /// The facts that define the period of a question.
    pub const PERIOD: [&'static str; 5] = ["from", "to", "period", "year", "month"];

    /// The period of the question: `from` and `to`, or a `year`, or a `month` such as 2025-03. A period that ends
    /// before it starts is returned too, and contains no day.
    pub fn period(&self) -> Option<Period> {
        if let Some(year) = self.facts.integer("year") {
            return Period::year(i32::try_from(year).ok()?);
        }
        if let (Some(from), Some(to)) = (self.facts.date("from"), self.facts.date("to")) {
            return if from <= to { Period::new(from, to) } else { Some(Period { from, to }) };
        }
        let month = self.facts.date("month");
        let month = month.or_else(|| self.facts.date("period"))?;
        let first = month.with_day(1)?;
        let last = first.checked_add_months(Months::new(1))?.pred_opt()?;
        Period::new(first, last)
    }

    /// A finding of a rule, with its message, severity, responsible role, certainty and missing facts.
    pub fn finding(
        &self,
        rule: &Rule,
        code: &Code,
        effect: Effect,
        message: impl FnOnce(&str) -> String,
    ) -> Finding {
        let label = || self.policy.dictionary().vocabulary().label(code);
        let text = rule.message.clone().unwrap_or_else(|| message(&label()));
        let mut finding = Finding::new(code.clone(), effect, text);
        finding.severity = rule.severity;
        finding.responsible_role = rule.responsible.clone();
        let settled = rule.certain_when.as_ref().is_some_and(|it| it.holds(self));
        if !settled {
            self.unsettled(&mut finding, &rule.settled_by);
        }
        finding
    }

    /// A finding whose message is the label of its code, unless the rule has its own.
    pub(crate) fn labelled(&self, rule: &Rule, code: &Code, effect: Effect) -> Finding {
        self.finding(rule, code, effect, |label| format!("{label}."))
    }

    /// Adds those of these facts that are unknown to a finding's `missing`. The finding then cannot be certain.
    pub fn unsettled(&self, finding: &mut Finding, settled_by: &[FactName]) {
        let unknown = settled_by.iter().filter(|name| self.is_absent(name)).map(FactName::camel);
        finding.missing.extend(unknown);
        if !finding.missing.is_empty() {
            finding.certainty = Certainty::CannotBeKnown;
        }
    }

    /// Whether the true date of a fact may be earlier than the one given (the fact `lower_bounds` lists it).
    pub fn is_lower_bound(&self, name: &FactName) -> bool {
        let is_named = |item: &FactValue| item.as_code().is_some_and(|code| *code == name.as_str());
        self.facts.list("lower_bounds").iter().any(is_named)
            || (self.facts.doubt(name.as_str()).is_some() && self.date(name).is_some())
    }

    /// Records in a finding when its time limit started: the day, the fact that gives it, and whether it may be earlier.
    pub fn anchor(&self, finding: &mut Finding, name: &FactName, since: NaiveDate) {
        finding.since = Some(since);
        // If the day is a derived fact, the finding also names the fact that it came from.
        let has_it = |from: &&FactName| {
            let mut days = self.entries(*from).into_iter();
            days.any(|it| it.as_date().or_else(|| it.member_date()) == Some(since))
        };
        let from = self.policy.dictionary().derived_from(name.as_str()).unwrap_or_default();
        for name in std::iter::once(name).chain(from.iter().filter(has_it)) {
            finding.evidence.insert(name.camel(), since.to_string().into());
        }
        if finding.certainty == Certainty::Certain && self.is_lower_bound(name) {
            finding.certainty = Certainty::AtLeast;
        }
    }
}

/// Whether a record answers a question: by its `answer`, otherwise by any member other than a comment.
fn answers(members: &BTreeMap<FactName, FactValue>, question: &Code) -> bool {
    const BESIDE: [&str; 4] = ["comment", "comments", "note", "notes"];
    if let Some(answer) = members.get("answer") {
        return answer.is_answered();
    }
    let beside = |name: &FactName| BESIDE.contains(&name.as_str());
    if !members.keys().any(beside) {
        return !members.is_empty();
    }
    members.iter().any(|(name, value)| {
        !beside(name) && value.as_code() != Some(question) && value.is_answered()
    })
}

/// Whether an entry is a person who is recorded as absent.
fn stayed_away(members: &BTreeMap<FactName, FactValue>) -> bool {
    const SAYING: [&str; 9] = [
        "attendance",
        "attendance_mode",
        "attendance_type",
        "attended",
        "attending_as",
        "capacity",
        "mode",
        "present",
        "status",
    ];
    const AWAY: [&str; 2] = ["absent", "apologies"];
    let mut said = SAYING.into_iter().filter_map(|name| members.get(name)?.as_code());
    said.any(|code| AWAY.contains(&code.as_str()))
}

impl Panel {
    /// The day on which papers for a sitting are due.
    pub fn papers_due_on(&self, sitting: NaiveDate) -> Option<NaiveDate> {
        match self.papers {
            PapersDue::On(offset) => offset.from(sitting),
            PapersDue::At(cut_off) => cut_off.before(sitting).map(|moment| moment.date()),
            PapersDue::NotSaid => None,
        }
    }
}
