//! Reads from the facts of a sitting who attends, in which roles and with which qualities, and who substitutes for whom. The
//! quorum mechanisms count these people.

use std::collections::BTreeSet;

use chrono::{Months, NaiveDate};

use super::Substitutes;
use crate::code::{Code, FactName};
use crate::contract::code::PANEL_CHAIR;
use crate::contract::fact;
use crate::facts::FactValue;
use crate::mechanism::Context;
use crate::mechanism::seats::{absent, not_a_member, person_named, substitute};

const SUBSTITUTES: &str = "substitutes";
const MEMBERS: &str = "members";
const SUBSTITUTE: &str = "substitute";
const MEMBER: &str = "member";
pub(super) const SUBSTITUTE_GRADE: &str = "substitute_grade";

/// The facts that list who came to a sitting.
const LISTS: [&str; 2] = [fact::PRESENT, fact::ATTENDED];

/// The facts that describe a substitute outside those lists.
const OF_SUBSTITUTES: [&str; 8] = [
    SUBSTITUTES,
    MEMBERS,
    SUBSTITUTE,
    fact::SUBSTITUTE_FOR,
    SUBSTITUTE_GRADE,
    MEMBER,
    fact::MEMBER_GRADE,
    fact::ROLE,
];

/// Whether two codes are one role. The shared vocabulary has two names for the chair.
pub(super) fn is_same_role(one: &Code, other: &Code) -> bool {
    let is_chair = |role: &Code| *role == PANEL_CHAIR || *role == fact::CHAIR;
    one == other || (is_chair(one) && is_chair(other))
}

/// One entry of the attendance.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct AttendanceEntry<'a> {
    entry: Option<&'a FactValue>,
    /// The person's role, or the one for which they substitute.
    pub(super) role: Option<&'a Code>,
    /// For a substitute, their grade and the member's: `None` if unknown, empty if there is none.
    pub(super) grades: Option<[Option<String>; 2]>,
}

impl AttendanceEntry<'_> {
    /// Whether it is a substitute whose grade is known to differ from the member's.
    pub(super) fn has_other_grade(&self) -> bool {
        matches!(&self.grades, Some([Some(own), Some(theirs)]) if own != theirs)
    }
}

/// A person who counts, with all their entries.
#[derive(Debug)]
pub(super) struct Attendee<'a> {
    name: Option<String>,
    places: Vec<AttendanceEntry<'a>>,
}

impl Attendee<'_> {
    pub(super) fn has(&self, role: &Code, substitutes: Substitutes) -> bool {
        self.has_one_of(std::slice::from_ref(role), substitutes)
    }

    /// Whether the person attends in one of these roles, or in any if there are none.
    pub(super) fn has_one_of(&self, roles: &[Code], substitutes: Substitutes) -> bool {
        let counts = |place: &&AttendanceEntry<'_>| match substitutes {
            Substitutes::Any => true,
            Substitutes::SameGrade => !place.has_other_grade(),
            Substitutes::None => place.grades.is_none(),
        };
        let mut own = self.places.iter().filter(counts).filter_map(|place| place.role);
        own.any(|own| roles.is_empty() || roles.iter().any(|role| is_same_role(own, role)))
    }

    fn values(&self, name: &'static str) -> impl Iterator<Item = &FactValue> {
        self.places.iter().filter_map(move |place| place.entry?.member(name))
    }

    pub(super) fn is_independent(&self) -> Option<bool> {
        let stated = self.values(fact::INDEPENDENT).filter(|it| it.is_answered());
        let by_role = || self.values(fact::ROLE).any(|role| is_code(role, "independent_member"));
        stated.map(FactValue::is_yes).min().or_else(|| by_role().then_some(true))
    }

    /// Whether the person has at least this many years of experience on a day. A person who is known not to have qualified has
    /// none.
    pub(super) fn has_experience(&self, years: u8, on: NaiveDate) -> Option<bool> {
        let months = Months::new(u32::from(years) * 12);
        let by_day = self.values(fact::QUALIFIED_ON).map(|value| {
            let reached = value.as_date().and_then(|day| day.checked_add_months(months));
            reached.is_some_and(|day| day <= on)
        });
        let by_number = self.values(fact::YEARS_OF_EXPERIENCE).filter_map(|value| match value {
            FactValue::Integer(own) => Some(*own >= i64::from(years)),
            _ => None,
        });
        by_day.chain(by_number).max()
    }
}

/// The facts on attendance that a rule reads.
pub(super) struct AttendanceFacts<'a> {
    context: Context<'a>,
    names: &'a [FactName],
}

impl<'a> AttendanceFacts<'a> {
    pub(super) fn new(context: &Context<'a>, names: &'a [FactName]) -> Self {
        Self { context: *context, names }
    }

    pub(super) fn facts(names: &[FactName], into: &mut BTreeSet<FactName>) {
        into.extend(FactName::new(fact::PRESENT).into_iter().chain(names.iter().cloned()));
    }

    pub(super) fn problems(names: &[FactName]) -> Vec<String> {
        let known = [LISTS.as_slice(), OF_SUBSTITUTES.as_slice()].concat();
        let others = names.iter().filter(|name| !known.contains(&name.as_str()));
        others.map(|name| format!("given: {name} is not one of {}", known.join(", "))).collect()
    }

    fn get(&self, name: &str) -> Option<&'a FactValue> {
        let is_read = name == fact::PRESENT || self.names.iter().any(|own| *own == name);
        self.context.facts().get(name).filter(|_| is_read)
    }

    fn entries(&self, name: &str) -> Vec<&'a FactValue> {
        self.get(name).map(|_| self.context.entries(name)).unwrap_or_default()
    }

    /// Whether no fact says who came.
    pub(super) fn is_unknown(&self) -> bool {
        LISTS.into_iter().all(|list| self.get(list).is_none())
    }

    /// The people who count, and the roles of the others. Entries with the same name are one person.
    pub(super) fn people(
        &self,
        counts: impl Fn(&Code) -> bool,
    ) -> (Vec<Attendee<'a>>, BTreeSet<&'a Code>) {
        let (mut people, mut others) = (Vec::<Attendee<'a>>::new(), BTreeSet::new());
        for place in self.places() {
            let Some(role) = place.role else { continue };
            if place.entry.is_some_and(not_a_member) || !counts(role) {
                others.insert(role);
                continue;
            }
            let name = place.entry.and_then(person_named);
            match people.iter_mut().find(|person| name.is_some() && person.name == name) {
                Some(person) => person.places.push(place),
                None => people.push(Attendee { name, places: vec![place] }),
            }
        }
        (people, others)
    }

    /// Everyone who came, and every substitute who is named outside these lists.
    pub(super) fn places(&self) -> Vec<AttendanceEntry<'a>> {
        let [mut came, mut attended] = LISTS.map(|list| self.entries(list));
        // The server sends the same people under both facts, so do not count them twice.
        attended.retain(|entry| !came.contains(entry));
        came.extend(attended);
        let came = came.into_iter().filter(|entry| !absent(entry)).map(|entry| {
            let own = entry.role();
            match substitute(entry) {
                true => self.substituting(entry, entry.member_code(fact::SUBSTITUTE_FOR).or(own)),
                false => AttendanceEntry { entry: Some(entry), role: own, grades: None },
            }
        });
        let listed = self.entries(SUBSTITUTES).into_iter().map(|entry| {
            let role =
                entry.member_code(fact::SUBSTITUTE_FOR).or_else(|| entry.member(MEMBER)?.role());
            self.substituting(entry, role.or_else(|| entry.role()))
        });
        came.chain(listed).chain(self.single_substitute()).collect()
    }

    fn substituting(&self, entry: &'a FactValue, role: Option<&'a Code>) -> AttendanceEntry<'a> {
        let inner = |name: &str| entry.member(name)?.member(fact::GRADE);
        let own = inner(SUBSTITUTE).or(entry.member(fact::GRADE));
        let theirs = entry.member(fact::MEMBER_GRADE).or(inner(MEMBER));
        let grades = [own.and_then(grade), theirs.and_then(grade).or_else(|| self.grade_of(role?))];
        AttendanceEntry { entry: Some(entry), role, grades: Some(grades) }
    }

    /// The substitute whom the facts of a question describe outside any list.
    fn single_substitute(&self) -> Option<AttendanceEntry<'a>> {
        let (entry, member) = (self.get(SUBSTITUTE), self.get(MEMBER));
        let of_entry = |name: &str| entry?.member(name);
        let own = of_entry(fact::GRADE).or(self.get(SUBSTITUTE_GRADE));
        entry.or(own).or(self.get(fact::MEMBER_GRADE))?;
        let roles = [
            of_entry(fact::SUBSTITUTE_FOR),
            self.get(fact::SUBSTITUTE_FOR),
            member,
            self.get(fact::ROLE),
        ];
        let role = roles.into_iter().flatten().find_map(FactValue::role);
        let theirs = [
            member.and_then(|it| it.member(fact::GRADE)),
            of_entry(fact::MEMBER_GRADE),
            self.get(fact::MEMBER_GRADE),
        ];
        let theirs = theirs.into_iter().flatten().find_map(grade).or_else(|| self.grade_of(role?));
        Some(AttendanceEntry { entry, role, grades: Some([own.and_then(grade), theirs]) })
    }

    /// The grade of the member in a role.
    fn grade_of(&self, role: &Code) -> Option<String> {
        let holders = self.entries(MEMBERS).into_iter().filter(|it| it.role() == Some(role));
        holders.filter_map(|it| it.member(fact::GRADE)).find_map(grade)
    }
}

fn is_code(value: &FactValue, code: &str) -> bool {
    value.as_code().is_some_and(|own| *own == code)
}

/// A grade without capitals and spaces; empty if there is known to be none.
fn grade(value: &FactValue) -> Option<String> {
    match value {
        FactValue::None => Some(String::new()),
        FactValue::Text(text) => Some(text.split_whitespace().collect::<String>().to_lowercase()),
        FactValue::Code(code) => Some(code.to_string()),
        FactValue::Integer(number) => Some(number.to_string()),
        _ => None,
    }
}
