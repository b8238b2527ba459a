//! Normalises the details of a care event from a request or a sync: descriptions become codes, and placeholders become
//! null. It uses the parsers for the cells of imported files, so all sources are read alike.

use permanence_core::Code;
use permanence_core::contract::fact;
use permanence_core::identifier::{self, owned_id};
use permanence_core::vocabulary::Vocabulary;
use permanence_returns::PlanReading;
use permanence_returns::plain::{self, Dates, NoDay};
use serde_json::{Map, Value};

use super::kinds::CareEventKind;
use super::remarks::{Cause, Remark};

/// The member of an adoption, or of a decision for one, with the day of the match.
pub const MATCHED_ON: &str = "matchedOn";

/// Stored in place of an option: for special guardianship or child arrangements, for any other plan without a single option, and
/// for a record which says that there is no plan.
const ORDER_FOR_CARERS: &str = PlanReading::ORDER_FOR_CARERS;
const OPEN: &str = PlanReading::OPEN;
const NO_PLAN: &str = "no_plan";

const OPTIONS: &str = "options";
const ORDERS: &str = "orders";
/// The members of the details that are sentences. All other texts are ids or codes.
const SENTENCES: [&str; 2] = ["note", "timescale"];
/// The members that are ids, and that imported files also have.
const IDS: [&str; 3] = ["provision", "home", "referral"];

/// Replaces descriptions with their codes, and placeholders with null. Reading the result again changes nothing.
///
/// An unknown code that rules depend on stays as it is, and is an error in [`faults`](super::kinds::faults).
pub fn read(
    kind: CareEventKind,
    details: &mut Map<String, Value>,
    vocabulary: &Vocabulary,
) -> Vec<Remark> {
    let (mut remarks, (allowed, required)) = (Vec::new(), kind.members());
    for (name, value) in details.iter_mut().filter(|it| !SENTENCES.contains(&it.0.as_str())) {
        let member = allowed.iter().copied().find(|it| it == name);
        let mut note = |cause: Option<Cause>| {
            let remark = member.zip(cause).map(|(member, cause)| Remark { member, cause });
            remarks.extend(remark.filter(|it| !remarks.contains(it)));
        };
        match value {
            Value::String(text) => {
                *text = owned_id(&*text);
                // Keep a placeholder in a required member of other kinds than episodes, or the request would be
                // refused.
                let stays = kind != CareEventKind::Episode && required.contains(&name.as_str());
                if !stays && is_placeholder(kind, name, text) {
                    *value = Value::Null;
                } else {
                    note(read_text(kind, name, text, vocabulary));
                }
            }
            Value::Array(items) => {
                for item in items {
                    let Value::String(text) = item else { continue };
                    *text = owned_id(&*text);
                    note(read_item(name, text, vocabulary));
                }
            }
            _ => {}
        }
    }
    remarks
}

/// The meaning of a stored option that stands for a plan without a single option, or for no plan; `None` for a real
/// option.
pub(crate) fn without_option(option: &str, vocabulary: &Vocabulary) -> Option<PlanReading> {
    let reading = match option {
        ORDER_FOR_CARERS => PlanReading::OrderForCarers,
        OPEN => PlanReading::Open,
        NO_PLAN => PlanReading::NoPlan,
        _ => return None,
    };
    listed(OPTIONS, option, vocabulary).is_none().then_some(reading)
}

pub(crate) fn is_no_plan(option: &str, vocabulary: &Vocabulary) -> bool {
    without_option(option, vocabulary) == Some(PlanReading::NoPlan)
}

/// The return's code set for a member.
fn code_set(kind: CareEventKind, name: &str) -> Option<&'static str> {
    Some(match (kind, name) {
        (_, "start") => "RNE",
        (_, "legalStatus") => "LS",
        (_, "placement") => "PLACE",
        (_, "provider") => "PLACE_PROVIDER",
        (_, "end") => "REC",
        (_, "placementChange") => "REASON_PLACE_CHANGE",
        (_, "need") => "CIN",
        (_, "participation") => "REVIEW_CODE",
        (_, "reversalReason") => "REASON_PLACED_CEASED",
        (CareEventKind::PreviousPermanence, fact::OPTION) => "PREV_PERM",
        (CareEventKind::Missing, "kind") => "MISSING",
        (CareEventKind::SocialWorker, "kind") => "SW_REASON",
        _ => return None,
    })
}

/// Whether a text only stands for a missing value. A word such as `none` can be a council's own outcome, so it is a
/// placeholder only in a member that imported files have, or that this kind of event does not have.
fn is_placeholder(kind: CareEventKind, name: &str, text: &str) -> bool {
    let is_blank = plain::cell(text).is_empty();
    match name {
        MATCHED_ON => Dates::UNKNOWN_ORDER.day(text) == Err(NoDay::Placeholder),
        _ if IDS.contains(&name) => is_blank || plain::is_unknown_id(text),
        _ => is_blank && (code_set(kind, name).is_some() || !kind.members().0.contains(&name)),
    }
}

fn read_text(
    kind: CareEventKind,
    name: &str,
    text: &mut String,
    vocabulary: &Vocabulary,
) -> Option<Cause> {
    let Some(set) = code_set(kind, name) else {
        return match name {
            fact::OPTION => read_option(text, vocabulary),
            "assessment" => Code::new(text.as_str()).is_err().then_some(Cause::NotACode),
            _ => None,
        };
    };
    if let Some(code) = plain::code(set, text) {
        code.clone_into(text);
        return None;
    }
    // The length up to which an unknown code is stored. A longer text may be about a person, and no redaction looks here.
    let longest = match name {
        fact::OPTION => 80,
        "kind" => 20,
        _ => {
            *text = identifier::code(text);
            10
        }
    };
    match name {
        "start" | "legalStatus" | "placement" | "provider" | "end" => None,
        _ if text.chars().count() > longest => Some(Cause::NotUnderstood),
        _ => Some(Cause::NotOfReturn),
    }
}

/// Replaces the text of a plan's option with its code. The council's own codes are tried before the known wordings of
/// plans.
fn read_option(text: &mut String, vocabulary: &Vocabulary) -> Option<Cause> {
    if let Some(code) = listed(OPTIONS, text, vocabulary) {
        *text = code;
        return None;
    }
    if without_option(text, vocabulary).is_some() {
        return None;
    }
    let (reading, is_published) = plain::plan(text);
    let assumed = (!is_published).then_some(Cause::ReadFromPhrase);
    let (code, cause) = match reading {
        _ if plain::cell(text).is_empty() => (NO_PLAN, Some(Cause::NoPlan)),
        PlanReading::Option(code) if listed(OPTIONS, code, vocabulary).is_none() => {
            (code, Some(Cause::NotAnOption))
        }
        PlanReading::Option(code) => (code, assumed),
        PlanReading::OrderForCarers => (ORDER_FOR_CARERS, assumed),
        PlanReading::Open => (OPEN, assumed),
        PlanReading::NoPlan => (NO_PLAN, Some(Cause::NoPlan)),
        // A care plan of the SSD on which no option is ticked.
        PlanReading::Silent if text.contains('{') => (NO_PLAN, Some(Cause::NoPlan)),
        _ if text.chars().count() > 80 => return Some(Cause::NotUnderstood),
        _ => return Some(Cause::NotAnOption),
    };
    code.clone_into(text);
    cause
}

fn read_item(name: &str, text: &mut String, vocabulary: &Vocabulary) -> Option<Cause> {
    let list = match name {
        "contingency" => OPTIONS,
        ORDERS => ORDERS,
        _ => return None,
    };
    if let Some(code) = listed(list, text, vocabulary) {
        *text = code;
        return None;
    }
    match plain::plan(text) {
        _ if list == ORDERS => Some(Cause::NotAnOrder),
        (PlanReading::Option(code), is_published) => {
            code.clone_into(text);
            (!is_published).then_some(Cause::ReadFromPhrase)
        }
        _ => Some(Cause::NotAnOption),
    }
}

/// The code in a council's list that matches a text, ignoring capitals and reading spaces as underscores.
fn listed(list: &str, text: &str, vocabulary: &Vocabulary) -> Option<String> {
    let codes = &vocabulary.list(&Code::new(list).ok()?)?.codes;
    let spellings = [text.to_owned(), text.to_lowercase().replace(' ', "_")];
    spellings.into_iter().find(|code| codes.contains_key(code.as_str()))
}
