//! Finds mistakes in the parameters of each rule: codes that do not exist, and facts of the wrong type.

use std::collections::BTreeMap;

use serde_json::Value;

use super::Checker;
use super::types::{Codes, Need};
use super::words::PARTIES;
use crate::code::{Code, FactName};
use crate::mechanism::{Checklist, Due, Item, Mechanism, Recipients};
use crate::rulebook::Rule;
use crate::rulebook::recorded::each;

pub(super) fn check<'a>(rule: &'a Rule, found: &mut Checker<'a>) {
    let own = rule.when.iter().chain(&rule.concerns).chain(&rule.certain_when);
    found.conditions(own.chain(&rule.drift_ends_when));
    found.conditions(rule.unmet.iter().flat_map(|unmet| &unmet.when));
    found.conditions(rule.creates.iter().flat_map(|creates| &creates.when));
    found.parties(&rule.responsible);
    found.parties(rule.creates.iter().flat_map(|creates| &creates.responsible));
    results(&rule.states, found);
    results(&rule.otherwise, found);
    rule.check_recorded_in(found);
    if let Some(each) = &rule.for_each {
        found.conditions_on(each.of.as_slice(), &each.only);
        found.each = each.of.as_slice();
    }
    mechanism(rule, found);
    found.each = &[];
}

fn mechanism<'a>(rule: &'a Rule, found: &mut Checker<'a>) {
    match &rule.rule {
        Mechanism::DueDate(it) => {
            found.needs(
                "the start of a deadline",
                Need::Day,
                it.from.iter().map(|anchor| &anchor.fact),
            );
            found.needs("met_by", Need::DaysOrYes, &it.met_by);
            found.needs("not_before", Need::Day, &it.not_before);
            for met in &it.met_in {
                found.needs("met_in", Need::Days, [&met.list]);
                found.codes_in("met_in", &met.list, &met.any_of);
            }
            found.conditions(it.started_when.iter().chain(&it.met_when).chain(&it.ends_when));
        }
        Mechanism::CutOff(it) => {
            found.needs("sitting", Need::Day, [&it.sitting]);
            found.needs("submitted", Need::Day, &it.submitted);
            found.needs("submitted_in", Need::Days, &it.submitted_in);
            found.listed("documents", &it.any_of);
        }
        Mechanism::Threshold(it) => {
            found.needs("anchor", Need::Day, [&it.anchor]);
            found.conditions(&it.started_when);
            it.limit_by
                .iter()
                .for_each(|by| found.codes_in("limit_by", &by.fact, by.limits.keys()));
        }
        Mechanism::MustBeRecorded(it) => {
            found.conditions([&it.requires]);
            found.needs("since", Need::Day, &it.since);
        }
        Mechanism::Checklist(it) => checklist(it, found),
        Mechanism::ClosedList(it) => {
            let further = it.allowed_by.iter().flat_map(|by| by.lists.values().flatten());
            found.codes_in("closed_list", &it.fact, it.allowed.iter().chain(further));
            if let Some(by) = &it.allowed_by {
                found.codes_in("allowed_by", &by.fact, by.lists.keys());
            }
            found.conditions(&it.needed_when);
        }
        Mechanism::CreateActions(it) => {
            for action in &it.actions {
                found.parties(&action.responsible);
                found.conditions(&action.when);
                results(&action.with, found);
                found.needs("due", Need::Day, action.due.iter().flat_map(Due::facts));
            }
        }
        Mechanism::Seats(it) => {
            // A seat that other roles fill can have any name.
            let alone = it.seats.iter().filter(|seat| seat.filled_by.is_empty());
            let roles = it.seats.iter().flat_map(|seat| &seat.filled_by);
            found.codes_in("present", &it.present, alone.map(|seat| &seat.seat).chain(roles));
            it.seats.iter().for_each(|seat| found.not_misspelt(seat.seat.as_str(), &[]));
            found.needs("substitutes", Need::Codes, &it.substitutes);
            it.blocks
                .iter()
                .for_each(|blocks| found.codes_in("blocks", &blocks.fact, &blocks.unless));
            super::quorum::seats(rule, it, found);
        }
        Mechanism::Quorum(it) => {
            found.listed("roles", it.roles());
            super::quorum::people(rule, it, found);
        }
        Mechanism::SameGrade(it) => found.listed("roles", &it.of),
        Mechanism::SessionOf(it) => found.needs("slot_starts_at", Need::Time, [&it.slot_starts_at]),
        Mechanism::EveryMonth(it) => {
            found.needs("events", Need::Entries, [&it.events]);
            found.needs("events", Need::Days, [&it.events]);
        }
        Mechanism::TargetSitting(it) => {
            found.needs("earliest", Need::Day, [it.earliest.fact()]);
            found.needs("full", Need::Days, &it.full);
            found.needs("booked", Need::Day, &it.booked);
            found.needs("met_by", Need::Day, &it.met_by);
        }
        Mechanism::Slots(it) => {
            found.listed("request_types", it.minutes.keys());
            found.needs("start", Need::Time, [&it.start]);
            found.needs("cases", Need::Size, [&it.cases]);
            found.needs("taken", Need::Entries, [&it.taken]);
        }
        Mechanism::Lookup(it) => {
            found.conditions(it.rows.iter().flat_map(|row| &row.when));
            it.rows.iter().for_each(|row| results(&row.gives, found));
            results(&it.otherwise, found);
            found.needs("since", Need::Day, &it.since);
            it.compare.iter().for_each(|compare| rule.check_result(&compare.result, found));
        }
        Mechanism::Recipients(it) => recipients(it, found),
        Mechanism::Steps(it) => {
            for step in &it.steps {
                found.parties(&step.responsible);
                found.parties(&step.by);
                found.conditions(step.when.iter().chain(&step.done_when).chain(&step.or_when));
            }
            let listed = it.steps.iter().filter(|step| step.done_when.is_none());
            entries("done", &it.done, listed.map(|step| &step.step), found);
        }
        Mechanism::Count(it) => {
            for name in [&it.events].into_iter().chain(&it.also_in) {
                found.needs("count", Need::Entries, [name]);
            }
            let lists = [&it.events].into_iter().chain(&it.also_in);
            let lists = lists.filter_map(|name| found.typed(name.as_str()));
            if let Some(list) = lists.reduce(|one, other| one.or(other)) {
                it.on
                    .iter()
                    .chain(&it.marked)
                    .for_each(|name| _ = found.member(&list, name.as_str()));
            }
        }
        Mechanism::Requirements(it) => found.conditions(it.all.iter().map(|one| &one.requires)),
        Mechanism::Candidates(it) => found.conditions(it.of.iter().map(|one| &one.when)),
        Mechanism::AgeBand(it) => {
            found.needs("on", Need::Day, &it.on);
            if let Some((from, to)) = it.from.zip(it.to).filter(|(from, to)| from > to) {
                found.report(format!("no age is from {from} to {to}. Give the youngest age first"));
            }
        }
        Mechanism::LatePapers(it) => {
            found.needs("sitting", Need::Day, [&it.sitting]);
            found.needs("papers", Need::Entries, [&it.papers]);
            found.needs("received", Need::Days, &it.received);
            found.needs("paper", Need::Code, &it.paper);
            found.listed("documents", &it.optional);
        }
        Mechanism::SittingCalendar(_) | Mechanism::Coded(_) => {}
    }
}

fn checklist<'a>(it: &'a Checklist, found: &mut Checker<'a>) {
    let mut codes: Vec<&Code> = Vec::new();
    for item in it.items() {
        match item {
            Item::Code(code) => codes.push(code),
            Item::Detailed(detail) => {
                found.conditions(detail.when.iter().chain(&detail.met_when));
                found.listed("roles", detail.approval.iter().flat_map(|approval| &approval.by));
                found.needs(
                    "approval",
                    Need::Codes,
                    detail.approval.iter().flat_map(|it| &it.fact),
                );
                found.listed("roles", &detail.by);
                if detail.met_when.is_none() {
                    let alone = detail.item.iter().filter(|_| detail.any_of.is_empty());
                    codes.extend(alone.chain(&detail.any_of));
                }
            }
        }
    }
    entries("given", &it.given, codes, found);
    it.required_by.iter().for_each(|by| found.codes_in("required_by", &by.fact, by.lists.keys()));
    found.needs("required_from", Need::Codes, &it.required_from);
    found.needs("waived", Need::Entries, it.waived.iter().map(|waived| &waived.fact));
    found.listed("roles", it.waived.iter().flat_map(|waived| &waived.by));
}

/// Checks that each code is one that the lists can contain, or the name of a fact that can stand in for the entry.
fn entries<'a>(
    key: &str,
    lists: &'a [FactName],
    words: impl IntoIterator<Item = &'a Code>,
    found: &mut Checker<'a>,
) {
    let mut codes = Codes::default();
    let mut is_free = lists.is_empty();
    for list in lists {
        let Some(list) = found.typed(list.as_str()) else { return };
        if !list.can_be(Need::Entries) && !found.must_be(key, Need::Codes, &list) {
            return;
        }
        let own = found.codes_within(&list);
        is_free |= own.lists.is_empty();
        codes.add(own);
    }
    let (shared, own) = (found.dictionary.vocabulary().facts(), &found.rulebook.facts);
    let is_fact = |word: &str| shared.contains_key(word) || own.contains_key(word);
    for word in words.into_iter().map(Code::as_str).filter(|word| !is_fact(word)) {
        if is_free {
            let facts = shared.keys().chain(own.keys()).map(FactName::as_str);
            found.not_misspelt(word, &facts.chain(codes.names.iter().copied()).collect::<Vec<_>>());
        } else {
            found.code(word, key, &codes);
        }
    }
}

fn recipients<'a>(it: &'a Recipients, found: &mut Checker<'a>) {
    found.parties(it.to.iter().chain(&it.plus_called));
    if !found.has_mistake(&found.place) {
        found.all_among(it.posts.keys().chain(it.also_called.keys()), "under to", &it.to);
    }
    for word in it.also_called.values().flatten() {
        found.in_lists(word.as_str(), &["roles", "attendance_types"], &[]);
    }
    found.needs("recipients", Need::Codes, it.plus.iter().chain(&it.sent));
    found.needs("posts", Need::Code, it.posts.values());
    found.needs("on", Need::Day, &it.on);
    found.needs("after", Need::DayOrYes, &it.after);
}

/// Checks the codes in the fixed results that the server acts on.
fn results(results: &BTreeMap<FactName, Value>, found: &mut Checker<'_>) {
    for (name, value) in results {
        let lists: &[&str] = match name.as_str() {
            "responsible" | "decided_by" | "reported_to" | "to" | "cc" => &PARTIES,
            "required_documents" | "missing_documents" | "optional_missing" => &["documents"],
            "item_status" => &["statuses"],
            _ => continue,
        };
        let texts = each(value).iter().filter_map(Value::as_str);
        for text in texts.filter(|text| text.starts_with(char::is_alphabetic)) {
            text.split('|').for_each(|word| found.in_lists(word, lists, &[]));
        }
    }
}
