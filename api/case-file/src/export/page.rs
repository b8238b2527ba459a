//! Writes the export of a case as a document that the child can read: their details, a chronology, changes, letters and readers.
//! The sentences come from the templates in `glossary`.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_cases::care_events::history::PREVIOUS_PERMANENCE;
use permanence_cases::facts::child::child_of;
use permanence_cases::retention::kept_until;
use permanence_cases::service::case_of;
use permanence_core::calendar::london;
use permanence_core::care::{TimeInCare, Timeline};
use permanence_pages::{Block, Document, Text};
use permanence_panel::people::names::Names;
use permanence_panel::sittings::page::date_text;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::Conn;
use permanence_store::ids::{PersonId, SittingId};
use serde_json::Value;
use uuid::Uuid;

use super::choices::{ExportEntry, entries};
use super::glossary::{
    ANY_RECORD, COPIED_LISTS, CORRECTED, LISTS, REPEATED, REWORDED, STAFF, STORY, WITHDRAWN,
    look_up,
};
use super::leaving_out::LeftOut;
use super::marks::texts_of;
use super::opening::Opening;
use super::record::{CaseExport, ExportedRecord, Marks, ReadsOfRole};
use super::repeats::Repeats;
use super::wording::{Wording, as_sentence, bold, cleaned, day_of, paragraph};
use crate::history::readable::ReadableCase;
use crate::overview::views_timeline::TimeInCareView;

/// The fields of a decision with the rules' inputs and findings. They get a section of their own, after the chronology.
const CHECKS: [&str; 3] = ["/findings", "/details/results", "/facts"];

/// A template that only supplies the date of a record whose own template has none.
const OWN_DAYS: &str = "{startedOn}{endedOn}";

/// Writes the page. Without `left_out` it is the copy for staff, which shows the marks.
pub(super) async fn page(
    context: &CouncilContext,
    readable: &ReadableCase,
    export: &CaseExport,
    left_out: Option<&LeftOut>,
) -> Result<Document, ServiceError> {
    with_page(context, readable, export, left_out, |document, _| document).await
}

/// The parts that the page for staff marks.
pub(super) async fn choices(
    context: &CouncilContext,
    readable: &ReadableCase,
    export: &CaseExport,
) -> Result<Vec<ExportEntry>, ServiceError> {
    with_page(context, readable, export, None, |document, plain| entries(&document, plain)).await
}

async fn with_page<T>(
    context: &CouncilContext,
    readable: &ReadableCase,
    export: &CaseExport,
    left_out: Option<&LeftOut>,
    finish: impl FnOnce(Document, Wording<'_>) -> T,
) -> Result<T, ServiceError> {
    let (services, caller) = (&context.services, &context.caller);
    let read = async |conn: &mut Conn| {
        let case = case_of(conn, caller, readable.case_id).await?;
        Ok::<_, ServiceError>((
            kept_until(conn, services, &caller.council, &case).await?,
            case.full_name(),
        ))
    };
    let (kept_until, name) = services.store.read(read).await?;
    let documents = export.records.iter().chain(&export.changes).map(|one| &one.record.document);
    let users: BTreeSet<String> =
        documents.flat_map(|it| texts_of(it, &STAFF)).map(str::to_owned).collect();
    let people: Vec<PersonId> =
        users.iter().filter_map(|it| it.parse::<Uuid>().ok()).map(PersonId::from).collect();
    let names = Names::load(context, [], people, users).await?;

    let (council, day) = (&context.council.policy().council.name, date_text(services.today()));
    let (title, footer) =
        (format!("Records of one child, {day}"), format!("Confidential. {council}, {day}"));
    let mut document = Document { title, footer, blocks: Vec::new() };
    document
        .heading(1, format!("Your record: {}", cleaned(&name)))
        .paragraph(format!("{council}, {day}"));
    Opening { council, readable, kept_until, left_out }.write(&mut document, export);
    let (policy, marks) = (context.policy(services.today())?, &Marks::default());
    let plain = Wording { export, policy, names: &names, marks, shows_marks: left_out.is_none() };
    let child = child_of(context, readable.case_id).await?;
    let mut page =
        Page { document, plain, repeats: Repeats::of(export, &child.distinct_events()?) };
    page.records(&child.timeline(policy.dictionary(), services.today())?);
    page.changes();
    page.letters();
    page.checks();
    page.readers();
    Ok(finish(page.document, plain))
}

struct Page<'a> {
    document: Document,
    plain: Wording<'a>,
    repeats: Repeats,
}

impl<'a> Page<'a> {
    fn wording(&self, one: &'a ExportedRecord) -> Wording<'a> {
        Wording { marks: &one.marks, ..self.plain }
    }

    fn section(&mut self, heading: &str, introduction: &str, entries: Vec<Text>) {
        if !entries.is_empty() {
            self.document.heading(2, heading).paragraph(introduction).list(entries);
        }
    }

    fn records(&mut self, timeline: &Timeline) {
        let Some((case, records)) = self.plain.export.records.split_first() else { return };
        let details = self.wording(case).details("", &case.record.document);
        // Imports store copies of some fields, which would otherwise be printed twice.
        let details: Vec<String> = details.into_iter().unique().collect();
        let opened = self.plain.sentence(
            "This record was opened on {createdAt}.",
            "",
            &mut case.record.document.clone(),
        );
        self.document.heading(2, "About you").paragraph(paragraph(&opened, &details));

        let times = timeline.times_in_care().iter().map(|time| self.time_in_care(time)).collect();
        self.section("Your time in care", "", times);
        let is_listed = |one: &&ExportedRecord| {
            LISTS.iter().any(|(_, kinds)| look_up(kinds, &one.record.kind).is_some())
        };
        let mut story: Vec<_> = records
            .iter()
            .filter(|one| !is_listed(one))
            .filter_map(|one| match self.repeats.has(one.record.id) {
                true => self.further_note(one).filter(|_| !self.repeats.has_note_of(one, records)),
                false => Some(self.entry(STORY, one)),
            })
            .collect();
        story.sort_by_key(|(place, _)| *place);
        if !story.is_empty() {
            self.document.heading(2, "What happened");
            self.document.blocks.extend(story.into_iter().map(|(_, text)| Block::Paragraph(text)));
        }
        for (heading, kinds) in LISTS {
            let own = records.iter().filter(|one| look_up(kinds, &one.record.kind).is_some());
            let entries = own.map(|one| self.entry(kinds, one)).sorted_by_key(|(place, _)| *place);
            self.section(heading, "", entries.map(|(_, text)| text).collect());
        }
    }

    fn time_in_care(&self, time: &TimeInCare) -> Text {
        let days = |from: NaiveDate, to: Option<NaiveDate>| match to {
            Some(to) => format!("from {} to {}", date_text(from), date_text(to)),
            None => format!("from {}", date_text(from)),
        };
        let (view, mut details) = (TimeInCareView::from(time), Vec::new());
        for (what, spans) in [
            ("placement", view.placements),
            ("legal status", view.legal_statuses),
            ("plan", view.plans),
        ] {
            details.extend(spans.into_iter().filter_map(|span| {
                Some(format!(
                    "{what} {}: {}",
                    days(span.started_on, span.ended_on),
                    self.plain.code(&span.code?)
                ))
            }));
        }
        paragraph(
            &format!("The records show you in care {}.", days(time.started_on, time.ended_on)),
            &details,
        )
    }

    /// Writes a record as a paragraph, and returns it with its sort key: its day, and its rank within that day.
    fn entry(
        &self,
        sentences: &[(&str, &str)],
        one: &'a ExportedRecord,
    ) -> ((NaiveDate, usize), Text) {
        let (wording, mut rest) = (self.wording(one), one.record.document.clone());
        let mut kind = one.record.kind.clone();
        // A care event's template is chosen by its field `kind`. In a task, that field only repeats the kind of the record.
        if let Some(own) = rest.get_mut("kind").filter(|own| kind == "care_event" || **own == kind)
        {
            kind = own.take().as_str().unwrap_or_default().to_owned();
        }
        self.repeats.complete(&kind, &mut rest);
        // The name of the sending system means nothing to the child.
        if rest.get("sourceKey").is_some_and(Value::is_string) {
            rest.get_mut("source").map(Value::take);
        }
        // The place in the case system at which a task files a document means nothing to the child.
        rest.pointer_mut("/details/place").map(Value::take);
        for pointer in CHECKS.iter().filter(|_| kind == "decision") {
            rest.pointer_mut(pointer).map(Value::take);
        }
        // An urgent decision is made outside a panel, so "ratified" would mislead even if it is the council's code for yes.
        let is_urgent = rest.get("kind").is_some_and(|it| it == "urgent");
        if let Some(outcome) = rest.get_mut("outcome").filter(|it| is_urgent && **it == "ratified")
        {
            *outcome = "agreed".into();
        }
        let found = sentences.iter().enumerate().find(|(_, (name, _))| *name == kind);
        let unknown = format!("{ANY_RECORD} Its kind: {}.", wording.code(&kind));
        let (rank, pattern) =
            found.map_or((sentences.len(), unknown.as_str()), |(rank, it)| (rank, it.1));
        let day = self.day(pattern, &rest).or_else(|| self.day(OWN_DAYS, &rest));
        let day = day.or((kind == PREVIOUS_PERMANENCE).then_some(NaiveDate::MIN));
        let day = day.unwrap_or_else(|| london::local(one.record.since).date());
        let mut sentence = wording.sentence(pattern, "", &mut rest);
        if sentences == STORY {
            sentence = sentence.replacen(&date_text(day), &bold(&date_text(day)), 1);
        }
        let why = |name: &str| one.record.document.pointer("/details/withdrawal")?.get(name);
        let pattern = match why("correctedBy").and_then(Value::as_str) {
            Some(_) if why("keepsOutcome").is_some() => REWORDED,
            Some(_) => CORRECTED,
            None => WITHDRAWN,
        };
        let withdrawn = wording.sentence(pattern, "", &mut rest);
        let withdrawn = if withdrawn.is_empty() { withdrawn } else { bold(&withdrawn) };
        let sentence = withdrawn + &as_sentence(&sentence) + &wording.mark("");
        let mut details = wording.details("", &rest);
        details.dedup();
        ((day, rank), paragraph(&sentence, &details))
    }

    fn further_note(&self, one: &'a ExportedRecord) -> Option<((NaiveDate, usize), Text)> {
        let event = &one.record.document;
        let note = self.wording(one).sentence(REPEATED, "", &mut event.clone());
        let place = (self.day(OWN_DAYS, event)?, usize::MAX);
        (!note.is_empty() && !one.is_withdrawn()).then(|| (place, paragraph(&note, &[])))
    }

    /// The value of the first date field in a template. A sitting counts as its date.
    fn day(&self, pattern: &str, document: &Value) -> Option<NaiveDate> {
        pattern.split(['{', '}']).skip(1).step_by(2).find_map(|path| {
            let text = document.pointer(&format!("/{path}"))?.as_str()?;
            let sitting =
                || self.plain.export.sittings.get(&SittingId::from(text.parse::<Uuid>().ok()?));
            day_of(text).or_else(|| sitting().map(|(_, on)| *on))
        })
    }

    fn changes(&mut self) {
        let entries = self.plain.export.changes.iter().filter_map(|one| self.change(one)).collect();
        self.section(
            "Changes and corrections",
            "The council keeps what a record said before it was changed.",
            entries,
        );
    }

    fn change(&self, one: &'a ExportedRecord) -> Option<Text> {
        let (wording, change) = (self.wording(one), &one.record.document);
        let differences = wording.differences("", change.get("before")?, change.get("after")?);
        let reason = wording.value("/reason", change.get("reason")?);
        if differences.is_empty() && reason.is_none() {
            return None;
        }
        let filled = |pattern: &str| wording.sentence(pattern, "", &mut change.clone());
        let kind = look_up(
            &[("case_fact", "fact"), ("paperwork", "paper"), ("care_event", "entry")],
            &one.record.kind,
        );
        let kind = kind.map_or_else(|| wording.code(&one.record.kind), str::to_owned);
        let record = format!("the {kind}{}", filled("[ “{about}”][ of {startedOn}]"));
        let operation = wording.label(change.get("operation")?.as_str()?);
        let what = match (one.record.kind.as_str(), differences.join(", and ")) {
            ("case", all) if all.is_empty() => format!(" your record was changed ({operation})"),
            (_, all) if all.is_empty() && change.get("withdrawnOn")?.is_string() => {
                format!(" {record} was withdrawn")
            }
            (_, all) if all.is_empty() => format!(" {record} was changed ({operation})"),
            ("case", all) => format!(" {all}"),
            (_, all) => format!(", in {record}, {all}"),
        };
        let day = date_text(london::local(one.record.since).date());
        let sentence = as_sentence(&format!("On {day}{what}"))
            + &filled("[ The {role} did this.]")
            + &wording.mark("");
        Some(paragraph(
            &sentence,
            reason.map(|it| format!("the reason given was: {it}")).as_slice(),
        ))
    }

    fn letters(&mut self) {
        for one in &self.plain.export.letters {
            let (wording, letter) = (self.wording(one), &one.record.document);
            self.document.heading(2, wording.title_of_letter(letter));
            self.document.paragraph(wording.mark("/paragraphs").replace(char::is_control, ""));
            let paragraphs = letter.get("paragraphs").cloned().unwrap_or_default();
            // In a letter that was left out, the list of paragraphs has been replaced by a single text.
            let paragraphs = paragraphs.as_array().cloned().unwrap_or_else(|| vec![paragraphs]);
            for (place, text) in paragraphs.iter().filter_map(Value::as_str).enumerate() {
                let mark =
                    wording.mark(&format!("/paragraphs/{place}")).replace(char::is_control, "");
                self.document.paragraph(cleaned(text) + &mark);
            }
        }
    }

    fn checks(&mut self) {
        let (mut seen, mut entries) = (BTreeSet::new(), Vec::new());
        for one in self.plain.export.records.iter().filter(|one| one.record.kind == "decision") {
            let (wording, mut decision) = (self.wording(one), one.record.document.clone());
            // The chronology shows the facts that were sent with a decision, and its other facts are copies of records.
            // Older decisions do not separate the two, so their facts are shown here.
            let is_older = decision.pointer("/details/facts").is_none();
            if let Some(facts) = decision.get_mut("facts").and_then(Value::as_object_mut) {
                facts.retain(|name, _| {
                    is_older && !COPIED_LISTS.contains(&name.as_str()) && name != "rationale"
                });
            }
            let mut details = Vec::new();
            for (pointer, value) in CHECKS.iter().filter_map(|it| Some((it, decision.pointer(it)?)))
            {
                let findings = value.as_array().into_iter().flatten().enumerate();
                details
                    .extend(findings.filter_map(|(place, it)| {
                        wording.value(&format!("{pointer}/{place}"), it)
                    }));
                details.extend(wording.details(pointer, value));
            }
            details.retain(|detail| seen.insert(detail.clone()));
            if !details.is_empty() {
                let sentence =
                    wording.sentence("For the decision of {decidedOn}.", "", &mut decision);
                entries.push(paragraph(&bold(&sentence), &details));
            }
        }
        let introduction = "What the system found when a decision was recorded. The data file has all the facts that it used. A line that is the same for a later decision is not repeated.";
        self.section("Checks against the council’s rules", introduction, entries);
    }

    fn readers(&mut self) {
        let line = |one: &ReadsOfRole| {
            let role = one
                .role
                .as_deref()
                .map_or_else(|| "others".to_owned(), |role| self.plain.code(role));
            let (people, reads) = (
                counted(one.people, "person or system", "people or systems"),
                counted(one.reads, "time", "times"),
            );
            let last = date_text(london::local(one.last_at).date());
            paragraph(&format!("{role}: {people}, {reads}, last on {last}"), &[])
        };
        let entries = self.plain.export.readers.iter().map(line).collect();
        self.section("Who has looked at this record", "", entries);
    }
}

fn counted(number: usize, one: &str, several: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { several })
}
