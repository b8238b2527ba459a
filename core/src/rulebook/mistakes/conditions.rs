//! Finds conditions in a rulebook that can never hold, because the fact cannot have the value that they ask for.

use super::Checker;
use super::types::{Need, TypedFact};
use crate::code::FactName;
use crate::condition::{Condition, Literal, Moved, Number, Test, When};

impl<'a> Checker<'a> {
    pub(super) fn conditions(&mut self, conditions: impl IntoIterator<Item = &'a Condition>) {
        self.conditions_on(self.each, conditions);
    }

    /// Checks conditions whose members belong to the entries of these lists.
    pub(super) fn conditions_on(
        &mut self,
        lists: &'a [FactName],
        conditions: impl IntoIterator<Item = &'a Condition>,
    ) {
        let mut left: Vec<&Condition> = conditions.into_iter().collect();
        left.reverse();
        while let Some(condition) = left.pop() {
            match condition {
                Condition::All(all) | Condition::Any(all) => left.extend(all.iter().rev()),
                Condition::Not(not) => left.push(not),
                Condition::Fact(name, test) => {
                    self.typed(name.as_str()).iter().for_each(|it| self.test(it, test, lists));
                }
                Condition::Member(name, test) => {
                    self.of_entry(lists, name).iter().for_each(|it| self.test(it, test, lists));
                }
            }
        }
    }

    /// A member of the entries of some lists. Without a list it is the fact of that name.
    fn of_entry(&self, lists: &'a [FactName], name: &'a FactName) -> Option<TypedFact<'a>> {
        if lists.is_empty() {
            return self.typed(name.as_str());
        }
        self.of_lists(lists, name.as_str())
    }

    fn test(&mut self, fact: &TypedFact<'a>, test: &'a Test, lists: &'a [FactName]) {
        match test {
            Test::Known(_) | Test::Absent(_) | Test::Yes(_) => {}
            Test::Is(literal) | Test::IsNot(literal) => self.literal(fact, literal),
            Test::OneOf(literals) => literals.iter().for_each(|it| self.literal(fact, it)),
            Test::Contains(code) => {
                if self.fits(fact, Need::Codes, code.as_str()) {
                    self.code(code.as_str(), fact.name, &self.codes_within(fact));
                }
            }
            Test::HasEntry(codes) => {
                if !self.fits(fact, Need::Codes, "has_entry") {
                    return;
                }
                let known = self.codes_within(fact);
                let has_free = fact.members().iter().any(|member| {
                    member.can_be(Need::Code) && self.codes_of(member).lists.is_empty()
                });
                for (at, code) in codes.iter().enumerate() {
                    // Only the first code must be the entry's key. The others can belong to any member.
                    if at > 0 && has_free {
                        self.not_misspelt(code.as_str(), &known.names);
                    } else {
                        self.code(code.as_str(), fact.name, &known);
                    }
                }
            }
            Test::Numbered(_) => _ = self.fits(fact, Need::Entries, "numbered"),
            Test::HasMember(names) => {
                if self.fits(fact, Need::Entries, "has_member") {
                    names.iter().for_each(|name| _ = self.member(fact, name.as_str()));
                }
            }
            Test::Before(when) => self.moment(fact, "before", when, lists),
            Test::OnOrBefore(when) => self.moment(fact, "on_or_before", when, lists),
            Test::After(when) => self.moment(fact, "after", when, lists),
            Test::OnOrAfter(when) => self.moment(fact, "on_or_after", when, lists),
            Test::AtLeast(number) => self.number(fact, "at_least", number),
            Test::AtMost(number) => self.number(fact, "at_most", number),
            Test::WithinLast(_) => _ = self.fits(fact, Need::Days, "within_last"),
            Test::Among(other) => {
                let kinds = [Need::Codes, Need::Days, Need::Size, Need::Yes, Need::Time];
                let is_alike =
                    |it: &TypedFact<'_>| kinds.iter().any(|of| it.can_be(*of) && fact.can_be(*of));
                if let Some(other) = self.typed(other.as_str()).filter(|it| !is_alike(it)) {
                    self.fits(fact, Need::Entries, &format!("among: {}", other.name));
                }
            }
        }
    }

    /// The member of the entries of a list, which must exist.
    pub(super) fn member(&mut self, list: &TypedFact<'a>, name: &str) -> Option<TypedFact<'a>> {
        let members = list.members();
        let names = members.iter().map(|member| member.name);
        self.among(name, &format!("a member of {}", list.name), names, "");
        members.into_iter().filter(|member| member.name == name).reduce(TypedFact::or)
    }

    /// Checks that the fact has the type that the test `word` needs, and returns whether it has.
    fn fits(&mut self, fact: &TypedFact<'a>, need: Need, word: &str) -> bool {
        let fits = fact.can_be(need);
        if !fits {
            let (described, advice) = (fact.described(), fact.advice());
            self.about(fact.name, format!("{described}, so {word} does not fit it. {advice}"));
        }
        fits
    }

    /// The fact must be able to equal the value.
    pub(super) fn literal(&mut self, fact: &TypedFact<'a>, literal: &Literal) {
        match literal {
            Literal::Boolean(yes) => _ = self.fits(fact, Need::Yes, &yes.to_string()),
            Literal::Integer(number) => _ = self.fits(fact, Need::Number, &number.to_string()),
            Literal::Date(day) => _ = self.fits(fact, Need::Day, &day.to_string()),
            Literal::Code(code) => {
                if self.fits(fact, Need::Code, code.as_str()) {
                    self.code(code.as_str(), fact.name, &self.codes_of(fact));
                }
            }
            Literal::Text(text) if is_like_a_day(text) => {
                let advice = "Write a day as year, month and day, such as 2026-02-28.";
                self.about(text, format!("{text} is not a day of the calendar. {advice}"));
            }
            Literal::Text(_) if fact.can_be(Need::Text) => {}
            Literal::Text(text) => {
                if self.fits(fact, Need::Code, text) {
                    let codes = self.codes_of(fact);
                    if codes.lists.is_empty() {
                        let advice = "Write it in small letters with underscores.";
                        self.about(text, format!("{text} is not a code. {advice}"));
                    }
                    self.code(text, fact.name, &codes);
                }
            }
        }
    }

    fn moment(&mut self, fact: &TypedFact<'a>, key: &str, when: &'a When, lists: &'a [FactName]) {
        let other = match when {
            When::Day(_) => None,
            When::Fact(name) | When::Moved(Moved { fact: name, .. }) => self.typed(name.as_str()),
            When::Member(it) => self.of_entry(lists, &it.member),
        };
        // A record is compared by its first day.
        let is_record = |it: &TypedFact<'_>| it.can_be(Need::Days) && !it.can_be(Need::Size);
        if self.fits(fact, Need::Days, key)
            && let Some(other) = other.filter(|it| !is_record(it))
        {
            self.must_be(key, Need::Day, &other);
        }
    }

    fn number(&mut self, fact: &TypedFact<'a>, key: &str, number: &'a Number) {
        if self.fits(fact, Need::Size, key)
            && let Number::Fact(other) = number
        {
            self.needs(key, Need::Size, [other]);
        }
    }
}

/// Whether a text is three numbers, as in `2026-02-30` or `28/02/2026`.
fn is_like_a_day(text: &str) -> bool {
    let parts = text.split(['-', '/', '.']);
    parts.clone().count() == 3
        && parts.clone().all(|part| part.parse::<u16>().is_ok())
        && parts.clone().any(|part| part.len() == 4)
}
