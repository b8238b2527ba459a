//! Sentence templates and labels for the export page. A built-in field that is not listed here is left out, unless it has
//! free text.
//!
//! In a template, `{a/b}` inserts a field, and `{a=x}` inserts nothing but requires that value. `[one|other]` uses the
//! first choice whose fields are all present, or none. The first date in a template places the record in the chronology.

use permanence_returns::format::Format;

/// The templates of the chronology, by kind of record or of care event. Records of one day are printed in this order.
#[rustfmt::skip]
pub(super) const STORY: &[(&str, &str)] = &[
    ("previous_permanence", "Before this time in care you had a permanent home: {details/option}.[ The order was made in {details/ordered}.]"),
    ("episode", "On {startedOn} [{details/start=S}you came into care|your care changed: {details/start}|a period of your care began].\
        [ Your legal status was “{details/legalStatus}”.][ Your placement was “{details/placement}”.][ This lasted until {endedOn}.]\
        [{details/end=X1}| It ended for this reason: {details/end}.]"),
    ("social_worker", "On {startedOn} a social worker began to work with you[, until {endedOn}]."),
    ("review", "On {startedOn} there was a review of your care.[{details/participation=PN0} You were under four.| Your part in it: {details/participation}.]"),
    ("planning_meeting", "On {startedOn} there was a meeting to plan a permanent home for you.[ It was attended by: {details/attended}.]"),
    ("permanence_plan", "On {startedOn} [{details/option=no_plan}you had no plan for a permanent home\
        |a plan for your permanent home was agreed: {details/option}].[ It applied until {endedOn}.]"),
    ("assessment", "[On {startedOn} there|There] was an assessment: {details/assessment}.[ It ended on {endedOn}.]"),
    ("placed_for_adoption", "On {startedOn} the council decided that you should be placed for adoption.\
        [ You were matched with adopters on {details/matchedOn}.][ This decision was reversed on {endedOn}.]"),
    ("adoption", "Your adoption is recorded[, following the decision of {startedOn}].[ You were matched with your adopters on {details/matchedOn}.]"),
    ("missing", "From {startedOn}[ to {endedOn}] you were recorded as away from where you lived."),
    ("liberty_order", "From {startedOn}[ to {endedOn}] a court order limited your freedom (a deprivation of liberty order)."),
    ("asylum_status", "You were recorded as a child who came alone to seek asylum[, from {startedOn}][, until {endedOn}]."),
    ("connected_person", "[From {startedOn} your record shows|On {createdAt} staff noted] a person who is connected to you[: {details/relationship}]."),
    ("sibling", "[From {startedOn} your record shows|On {createdAt} staff noted] that you have a brother or sister."),
    ("case", "On {createdAt} a second record about you was opened. It was later joined with this one."),
    ("tracker_entry", "On {joinedOn} you were put on the list “{tracker}”[ by the {addedBy}], so that staff could follow your plan.[ You left it on {leftOn}.]"),
    ("exception_report", "On {createdAt} staff wrote a report because a step for you was late[: {finding/message}|.][\nTheir reasons: {reasons}][\nTheir plan: {plan}]\
        [{status=no_signature_rule}][\nStaff took it back on {withdrawal/on}: {withdrawal/reason}|\nA later report replaced it on {withdrawal/on}.]"),
    ("form_submission", "On {createdAt} the form “{form}” was filled in[ by {submittedBy}]."),
    ("booking", "On {bookedOn} the {bookedBy} asked the panel to consider “{requestType}”[, at {sittingId}].\
        [{status=decided} The final decision was: {statusReason}.|{status=decided}|{status=listed} It is on the agenda.|{status=withdrawn} The request was withdrawn.| Its status is: {status}.]"),
    ("paperwork", "On {receivedAt} the panel received the paper “{document}”[ from {submittedBy}]."),
    ("legal_advice", "On {givenOn} the {givenBy} gave the council legal advice[: {advice}|.]"),
    ("attendance", "These people took part in your item at {sittingId}: [{attendance}|no one is recorded]."),
    ("decision", "On {decidedOn} [{kind=recommendation}the panel made a recommendation|{kind=urgent}the {decidedBy} made an urgent decision|the {decidedBy} made a decision]\
        [ on “{details/requestType}”]: {outcome}.[\nThe reasons were: {rationale}][{kind=panel}|{kind=chair}][{decidedBy=panel}]"),
    ("minutes_item", "The minutes of {sittingId} have an item about you: “{requestType}”.[{minutesStatus=draft} They are a draft.\
        |{minutesStatus=superseded} They were later replaced by corrected minutes.|{minutesStatus=approved}|{minutesStatus=distributed}]\
        [ They record the outcome: {decision}.][\nWhat was said: {discussion}]"),
];

const TASK: &str = "[{code=other}A task|{code}][, for the {responsibleRole}], set on {createdAt}[ and due on {dueOn}]. \
    [{status=open}Not recorded as done.|{status=cancelled}Cancelled.|{status=completed}Done on {completedOn}.][ Recorded by {completedBy}.]\
    [ It is about the {details/kind} “{details/code}”, which was due on {details/dueOn}.][{details/status=open}]";

/// The lists after the chronology, each with its heading and the sentences of its kinds of record.
#[rustfmt::skip]
pub(super) const LISTS: &[(&str, &[(&str, &str)])] = &[
    ("Other facts that were noted about you", &[
        ("case_fact", "{name}: [{value}|none].[ This applies from {datedOn}.] Noted on {recordedAt}."),
        ("source_facts", "[{knownOn=1970-01-01}A list was imported and then taken out again.|A list of {knownOn} says: {facts}.]"),
    ]),
    ("What staff had to do", &[("action", TASK)]),
    ("Letters, records and reminders that were due", &[("letter", TASK), ("record", TASK), ("distribution", TASK), ("notice", TASK)]),
    ("How your record is protected", &[
        ("hold", "On {createdAt} the council put your record on hold, so that nothing can be removed from it[ until {untilOn}]."),
        ("case_access", "On {createdAt} {person} was [{excluded=true}barred from|given access to] your record."),
    ]),
];

/// The template for a kind of record that has none of its own.
pub(super) const ANY_RECORD: &str =
    "[There is a record of {startedOn}|On {createdAt} a record was made].";

/// The template for a care event that duplicates another one, but has a note of its own.
pub(super) const REPEATED: &str =
    "[A further note on the entry of {startedOn} says: {details/note}]";

/// The prefix of a withdrawn record's sentence. It is empty for other records.
pub(super) const WITHDRAWN: &str =
    "[This record was withdrawn on {withdrawnOn}, and no longer counts. It said: ]";

/// The prefix for a decision that a correction has replaced.
pub(super) const CORRECTED: &str = "[This entry was made by mistake and was corrected on {withdrawnOn}. It does not count. It said: ]";

/// The prefix for a decision that a correction has replaced with the same outcome.
pub(super) const REWORDED: &str = "[This entry was corrected on {withdrawnOn}, and its outcome stayed the same. Before that it said: ]";

/// The templates for nested objects, by the name of the field that holds them.
#[rustfmt::skip]
pub(super) const PARTS: &[(&[&str], &str)] = &[
    (&["externalRefs", "mergedIds"], "{id} in {system}"),
    (&["attendance", "away"], "[{personRef}, ]{role}[{capacity=member}| as {capacity}]"),
    (&["chair", "decidedBy", "signatures"], "[{name}, ]{role}"),
    (&["interests"], "[{interest}][{standsDown=true}, and so took no part|{standsDown=false}]"),
    (&["dissent", "memberViews"], "the {role}[{dissents=true} disagreed|{dissents=false}][: {view}]"),
    (&["feedback"], "on {givenOn} from the {givenBy}: {text}"),
    (&["onBehalf"], "[by {recordedBy} ]for the {post}"),
    (&["findings"], "{message}"),
    (&["files"], "version {version} of {uploadedAt}"),
    (&["earlierWordings"], "until {replacedAt}: {privileged}"),
    (&["people"], "[{name}|{person}] as {role}[ from {from}]"),
    (&["reopened"], "on {on}[, after it was closed on {closedOn}]"),
    (&["maintained"], "on {on} by the {decidedBy}, as the {requestedBy} asked"),
    (&["escalations"], "on {on} to the {to}[ by {by}][: {reason}]"),
    (&["ordered"], "{year}"),
    (&["withdrawal"], "{reason}"),
];

/// The labels of fields whose own name would not be clear to the child.
#[rustfmt::skip]
pub(super) const LABELS: &[(&str, &str)] = &[
    ("assigneeId", "given to"), ("away", "people who took no part"), ("cc", "copies to"), ("childName", "your name"),
    ("contingency", "plan if this fails"), ("dissent", "views of panel members"), ("externalRefs", "ids in other systems"),
    ("files", "its file"), ("findings", "found"), ("home", "mark that tells your homes apart"), ("interests", "declared interest"),
    ("livesWithChild", "lives with you"), ("mergedFrom", "records joined with this one"),
    ("need", "main reason for your care"), ("number", "number on the agenda"), ("onBehalf", "recorded"),
    ("placementChange", "why the placement changed"), ("privileged", "legally privileged"), ("provider", "provider of the placement"),
    ("provision", "Ofsted’s number for the provider"), ("rationale", "reasons"), ("sentBy", "to be sent by"), ("sentTo", "recipients"), ("sittingId", "meeting"),
    ("closedOn", "date of closing"), ("closedReason", "reason for closing"), ("completedOn", "date of completion"),
    ("completedBy", "person who recorded it"), ("restricted", "limit on who can read your record"), ("startedOn", "date"),
    ("endedOn", "end date"), ("statusReason", "reason for its status"), ("withdrawal", "why it was withdrawn or corrected"),
    ("form", "name of the council’s form that staff use"), ("people", "people who work with you or care for you"),
    ("maintained", "kept on the agenda"), ("maintainedByChair", "permission to stay on the agenda"), ("movedFrom", "earlier meeting"),
    ("proForma", "template"), ("wording", "version of the letter"), ("ssdPersonId", "your number in the council’s reporting database"),
];

/// Fields whose own name is a good label.
#[rustfmt::skip]
pub(super) const NAMED: &[&str] = &[
    "absent", "acceptedUntil", "action", "actions", "adjournments", "approvals", "approvedByChairOn", "assessment", "assignedTo", "attendance",
    "attended", "byFormerFosterCarer", "cancelledBecause", "chair", "conditions", "confirmedOn", "consensus", "contents", "dateOfBirth",
    "datedOn", "day", "decidedBy", "decidedOn", "decision", "document", "dueOn", "end", "escalations", "familyName", "formerApprovals",
    "formerReferences", "fromLead", "fromSection", "givenName", "kind", "lead", "leftOn", "legalStatus", "matchedOn", "meetingOn", "memberViews", "mode",
    "month", "movedOn", "moves", "note", "on", "option", "ordered", "orders", "otherReference", "outcome", "participation",
    "placement", "ratifiedBy", "ratifiedOn", "reason", "receivedAt", "recommendation", "reference", "references", "referral", "releasedAt",
    "reopened", "reopenedOn", "reportedTo", "requestType", "requestedBy", "responsibleRole", "reversalReason", "reviewOn", "revokedAt",
    "section", "service", "sex", "signatures", "signedAt", "source", "start", "status", "substituteFor", "team", "timescale", "to", "toLead",
    "toSection", "untilAt", "value", "year", "putOffBecause", "putOffFrom", "reopenedBecause",
];

/// Fields that name a member of staff or another person by an id.
#[rustfmt::skip]
pub(super) const STAFF: [&str; 17] = [
    "approvedBy", "askedBy", "assigneeId", "by", "cancelledBy", "completedBy", "draftedBy", "dueSetBy", "grantedBy", "person",
    "personRef", "placedBy", "recordedBy", "releasedBy", "signedBy", "socialWorker", "submittedBy",
];

/// Fields about how the program and the council's rules work, which say nothing about the child. The page says that it omits them.
#[rustfmt::skip]
pub(super) const TECHNICAL: &[&str] = &[
    "correctedFrom", "filesDecision", "fittedNowhere", "hasRefusedRow", "keepsOutcome",
    "restrictions",
    "siblingCarers",
    "unreadable",
    "accepted", "because", "byClause", "certainty", "clauses", "complete", "completeKinds", "completedByRecord", "createdAt", "dueKey",
    "edition", "effect", "error", "factsKnownTo", "file", "fileType", "followsWorker", "knownTo", "line", "mentionOn", "merge",
    "minutesRequired", "missingFields", "missingRecipients", "occasionOn", "operation",
    "outcomes", "permitted", "pluginDigest", "pluginId", "pluginVersion", "issuedSha256", "quorum", "recordedAt", "requestHash",
    "setByPanel", "severity", "sha256", "silent", "size", "sourceKey", "table", "textVersion", "updatedAt", "version",
];

/// Fields in which imports and rules keep their own state.
/// The page omits them, but they can have free text, so the JSON export marks them.
pub(super) const INTERNAL: [&str; 7] =
    ["allocatedBy", "fromTable", "lastSent", "overridden", "overriddenFacts", "signOff", "synced"];

/// Flags that are only written if they are set.
pub(super) const FLAGS: [&str; 6] =
    ["emergency", "excluded", "maintainedByChair", "nonWorkingDay", "restricted", "setAside"];

/// Facts of a decision that are only copies of other records, which the page already shows.
#[rustfmt::skip]
pub(super) const COPIED_LISTS: [&str; 7] =
    ["attended", "documents", "memberViews", "panelDecisions", "panelHearings", "present", "reviews"];

/// Where records come from, by their `source`.
#[rustfmt::skip]
pub(super) const SOURCES: [(&str, &str); 6] = [
    ("api", "what staff entered, here or in another system of the council"),
    ("ssda903", "the council’s yearly return to the Department for Education"),
    ("ssd", "an extract of the council’s main social care system"),
    ("csc_api", "data that the council prepared for the Department for Education"),
    ("annex_a", "lists that the council prepared for Ofsted"),
    ("imported_table", "tables that staff kept"),
];

/// Plain words for codes, by field, where the label for staff is too short or unkind for the child to read.
#[rustfmt::skip]
const PLAIN: &[(&str, &[(&str, &str)])] = &[
    ("legalStatus", &[
        ("C1", "interim care order (a court put you in the council’s care until it made its final decision)"),
        ("C2", "care order (a court put you in the council’s care)"), ("D1", "freeing order (a court allowed your adoption)"),
        ("E1", "placement order (a court allowed the council to place you for adoption)"), ("J1", "on remand (waiting for a criminal court)"),
        ("V2", "in care by agreement, without a court order (section 20)"), ("V3", "short breaks"), ("V4", "a series of short breaks"),
    ]),
    ("placement", &[
        ("U1", "with a relative or friend as long-term foster carer"), ("U3", "with a relative or friend as foster carer"),
        ("Q1", "with a relative or friend as foster carer"), ("U4", "with long-term foster carers"), ("U6", "with foster carers"),
        ("Q2", "with foster carers"), ("A1", "with adopters"), ("A2", "with your foster carers as adopters"),
        ("A3", "with your foster carers as adopters, with a parent’s consent"), ("A4", "with adopters, with a parent’s consent"),
        ("A5", "with your foster carers as adopters, under a court order"), ("A6", "with adopters, under a court order"),
        ("T0", "temporary"), ("Z1", "of another kind"), ("Z11", "of another kind"), ("Z12", "of another kind"), ("Z13", "of another kind"),
        ("Z14", "of another kind"),
    ]),
    ("provider", &[("PR4", "a private company"), ("PR5", "a charity or other voluntary body")]),
    ("end", &[
        ("E11", "you were adopted, and no one opposed it in court"), ("E12", "you were adopted, and the court decided this without a parent’s consent"),
        ("E13", "you went to live with a person who did not have parental responsibility for you"),
        ("E41", "a court decided who you would live with (a child arrangements order)"),
    ]),
    ("placementChange", &[
        ("CARPL", "it was part of your care plan"), ("CLOSE", "the home closed, or the carer stopped caring"),
        ("ALLEG", "a concern about safety was reported (an allegation)"), ("STAND", "there was a concern about the standard of care"),
        ("APPRR", "the carer or home was no longer approved"), ("CREQO", "the carer asked for it to end"),
        ("CREQB", "the carer asked for it to end, and said that they found some behaviour hard to manage"), ("CHILD", "you asked to move"),
        ("LAREQ", "a council asked for it to end"), ("PLACE", "it became another kind of placement"), ("OTHER", "another reason"),
    ]),
    ("need", &[
        ("N2", "needs that came from your disability"), ("N4", "your family was going through a crisis"),
        ("N5", "your family had lasting difficulties in caring for you"), ("N6", "adults were worried about your behaviour"),
        ("N7", "your family did not have enough money"), ("N8", "no parent was there to care for you"),
    ]),
    ("participation", &[
        ("PN1", "you came and spoke for yourself"), ("PN2", "you came, and another person spoke for you"),
        ("PN3", "you came, and showed your views without speaking"), ("PN4", "you came, but the meeting did not hear your views"),
        ("PN5", "you were not there, and another person spoke for you"), ("PN6", "you were not there, and sent your views"),
        ("PN7", "you were not there, and the meeting did not hear your views"),
    ]),
    ("kind", &[("A", "away without permission"), ("MANAGE", "work was shared out differently"), ("CHCHAN", "you asked for a change")]),
    ("reversalReason", &[("RD1", "your needs changed")]),
    ("cancelledBecause", &[("sitting_over", "the meeting had taken place")]),
];

/// The label of a code of the statutory return, or the plainer words for a code.
pub(super) fn care_label(member: &str, code: &str) -> Option<&'static str> {
    let columns: &[&str] = match member {
        "start" => &["RNE"],
        "legalStatus" => &["LS"],
        "placement" => &["PLACE"],
        "provider" => &["PLACE_PROVIDER"],
        "end" => &["REC"],
        "placementChange" => &["REASON_PLACE_CHANGE"],
        "need" => &["CIN"],
        "participation" => &["REVIEW_CODE"],
        "reversalReason" => &["REASON_PLACED_CEASED"],
        "option" => &["PREV_PERM"],
        "kind" => &["MISSING", "SW_REASON"],
        "sex" => &["SEX"],
        _ => &[],
    };
    let plain =
        PLAIN.iter().find(|(name, _)| *name == member).and_then(|(_, it)| look_up(it, code));
    plain.or_else(|| columns.iter().find_map(|column| Format::get().label(column, code)))
}

pub(super) fn look_up(table: &[(&str, &'static str)], key: &str) -> Option<&'static str> {
    table.iter().find(|(name, _)| *name == key).map(|(_, text)| *text)
}
