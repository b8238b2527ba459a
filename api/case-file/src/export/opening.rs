//! The introduction of an export: who holds the records, why and for how long, and the reader's rights.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_pages::{Document, Text};
use permanence_panel::sittings::page::date_text;
use permanence_service::rights::Right;

use super::glossary::{SOURCES, look_up};
use super::leaving_out::LeftOut;
use super::marks::texts_of;
use super::record::{CaseExport, LeftOutKind};
use super::wording::{bold, paragraph};
use crate::history::readable::ReadableCase;

const FOR_OFFICER: &str = "Parts marked [Restricted] may be withheld, such as legal advice. Parts marked [Withdrawn] were taken back or \
    replaced, and may be about another child. Both are left out of the copy, unless you keep them. Parts marked [Others] are about other people, \
    or are free text that may name them. The marks do not show whether anything could cause serious harm: a person has to decide that. \
    Choose what to leave out or to keep when you prepare the child’s copy. Each part has its id after a #.";

const WELCOME: &str = "This is what the council holds about you in its system for planning permanent homes. Staff wrote it for their work, \
    so some words may seem cold, and some things may be hard to read. Take your time. You can ask the council for a person to go through it with you.";

const WHY: &str = "The council has a legal duty to look after children in its care and to keep a record of that care. It uses this record to plan \
    a permanent home for you, to prepare and record the decisions of its panels, and to check that nothing is delayed. A panel is a group of people \
    who meet to consider the plans for children.";

const RECEIVERS: &str = "Staff and panel members who need it for their work, and the people to whom letters and minutes were sent. The council can \
    also pass it to its other computer systems, and use it for the information that it must give to the Department for Education and to Ofsted.";

const RIGHTS: &str = "You can ask the council to correct anything that is wrong, and to add your own view. You can also ask it to delete information \
    or to limit its use, and you can object to its use. It may have to refuse, because the law makes it keep care records, but it must say why. \
    Write to the council’s data protection officer. You can complain to the council, and to the Information Commissioner’s Office (ICO) at \
    ico.org.uk/make-a-complaint or on 0303 123 1113.";

const COMPUTER: &str = "The system checks dates and papers against the council’s rules, and sets tasks for staff. People make the decisions about you. \
    This document omits computer ids and technical details of these checks, and shows copied details once. You can ask for the data file, which has them.";

const WORDS: &str = "A placement is where you lived. Permanence means a home for the rest of your childhood. Special guardianship is a court \
    order that lets a carer bring you up. An IRO (independent reviewing officer) checks the council’s plan for you. Minutes are the notes of a meeting.";

/// The kinds of record that need a further permission, in words.
/// The introduction says which of them the exporting user could not read.
const NEEDS: [(Right, &str); 6] = [
    (Right::PanelRead, "the work of panels"),
    (Right::FormsRead, "forms"),
    (Right::ExceptionsRead, "trackers and reports on delays"),
    (Right::PrivilegedRead, "legal advice"),
    (Right::AccessManage, "special access to the record"),
    (Right::RetentionManage, "holds that stop its removal"),
];

const LEFT_OUT: [(LeftOutKind, &str); 5] = [
    (LeftOutKind::Restricted, "parts that the council may withhold, such as legal advice"),
    (LeftOutKind::OtherPeople, "names of other people and details about them"),
    (LeftOutKind::FreeText, "free text, which may name other people or was withdrawn"),
    (LeftOutKind::Letter, "the text of letters"),
    (LeftOutKind::Files, "the files of papers"),
];

/// The details that the introduction needs besides the exported records.
pub(super) struct Opening<'a> {
    pub council: &'a str,
    pub readable: &'a ReadableCase,
    /// `None` if the record is kept without an end.
    pub kept_until: Option<NaiveDate>,
    /// What was left out of the child's copy; `None` in the copy for staff, which has everything, with marks.
    pub left_out: Option<&'a LeftOut>,
}

impl Opening<'_> {
    pub fn write(&self, document: &mut Document, export: &CaseExport) {
        if self.left_out.is_none() {
            let warning = "For staff: check the marked parts before you give this document away.";
            document.paragraph(with_lead(warning, FOR_OFFICER));
        }
        document.paragraph(WELCOME).heading(2, "About this record");
        let holder = format!(
            "{}, which is responsible for it. Your main social care file is separate, and you can ask for that too.",
            self.council
        );
        let kept = match self.kept_until {
            Some(day) => format!("At least until {}.", date_text(day)),
            None => "No end date is set for your record.".to_owned(),
        } + " Care records are usually kept until the 75th birthday, and records of an adoption for at least 100 years. Nothing is deleted automatically.";
        for (question, answer) in [
            ("Who holds it?", holder.as_str()),
            ("Why?", WHY),
            ("Where did it come from?", &sources(export)),
            ("Who receives it?", RECEIVERS),
            ("How long is it kept?", &kept),
            ("What are your rights?", RIGHTS),
            ("What does the computer do?", COMPUTER),
            ("What do the words mean?", WORDS),
        ] {
            document.paragraph(with_lead(question, answer));
        }
        let count = |(kind, words): &(LeftOutKind, &str)| {
            Some(format!("{words}: {}", self.left_out?.get(kind.as_str())?))
        };
        let unread = NEEDS.iter().filter(|(right, _)| !self.readable.has(*right));
        let unread = unread.map(|(_, kind)| {
            format!(
                "any records of {kind}, because the person who made this copy may not read them"
            )
        });
        let missing: Vec<Text> =
            LEFT_OUT.iter().filter_map(count).chain(unread).map(Text::from).collect();
        if !missing.is_empty() {
            let answer = "You can ask the council about these parts.";
            document.paragraph(with_lead("What is not in this copy?", answer)).list(missing);
        }
    }
}

/// A paragraph that begins with bold words.
fn with_lead(lead: &str, text: &str) -> Text {
    paragraph(&format!("{} {text}", bold(lead)), &[])
}

fn sources(export: &CaseExport) -> String {
    let named = export.records.iter().flat_map(|one| texts_of(&one.record.document, &["source"]));
    let known: BTreeSet<&str> = named.filter_map(|source| look_up(&SOURCES, source)).collect();
    let mut all = known.into_iter().chain(["the papers and meetings of panels, if there were any"]);
    format!("From {}.", all.join("; "))
}
