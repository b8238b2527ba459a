//! Imports a council's own spreadsheets (plain tables), after the returns: first the staff, then child by child.
//! This file groups the rows and writes the changes; `crate::tables` has the rules of each kind of table.
//!
//! These tables are small, so an interrupted import starts them again.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;
use std::time::Duration;

use permanence_cases::imported::IMPORT_UNDONE;
use permanence_cases::owners::changes_of_own_records;
use permanence_cases::record::Case;
use permanence_cases::store::case_list_by_ids;
use permanence_panel::people::record::Person;
use permanence_panel::people::store::person_list_known;
use permanence_returns::format::Table;
use permanence_returns::plain::Sheet;
use permanence_returns::report::{Action, Rule, Section};
use permanence_returns::{ImportReader, reference_key};
use permanence_service::access::Limits;
use permanence_service::rights::{Principal, Right};
use permanence_service::{Caller, ServiceError};
use permanence_store::audit::imports::{IMPORTED, audit_changes_of_cases};
use permanence_store::ids::{CaseId, PersonId};
use permanence_store::{Conn, StoreError};

use super::TRIES;
use super::changes::{Changes, ImportContext, audit_entry, new_case, sent_under};
use super::ended::EarlyEnd;
use super::matching::{Matcher, child_with};
use super::writer::Writer;
use crate::report::redacted;
use crate::staff::Staff;
use crate::tables::history::History;
use crate::tables::ids::RowIds;
use crate::tables::kinds::{self, BORN, KINDS, REFERENCE};
use crate::tables::numbers::Numbers;
use crate::tables::records::{TableRecord, reason};
use crate::tables::row::Row;
use crate::tables::sheet_tables::SheetTables;
use crate::tables::staff;
use crate::tables::{ChildChanges, TablesContext};
use crate::undo::service::by_case;

/// Maximum number of people or children in one transaction.
const AT_ONCE: usize = 100;

/// The message for an unknown reference and for a restricted case alike, so that an import cannot reveal that a case exists.
const NO_CASE: &str = "There is no single case with this reference that you may change. Check the reference, and import the returns first.";

/// The person or child whom a group of rows is about.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum RowSubject {
    Person(String),
    Case(CaseId),
    /// A child whose case a dry run has not created.
    New(String),
    /// Rows that are already refused. The number splits them into small groups, to limit the size of transactions.
    Refused(usize),
}

struct TablesImport<'w, 's> {
    writer: &'w mut Writer<'s>,
    context: &'w ImportContext,
    run: TablesContext,
    sections: Vec<Section>,
}

/// Imports the plain tables in these sheets, and returns the totals of each table.
pub(super) async fn import(
    writer: &mut Writer<'_>,
    context: &ImportContext,
    reader: &ImportReader,
    sheets: Vec<Sheet>,
) -> Result<Vec<Section>, EarlyEnd> {
    if sheets.is_empty() {
        return Ok(Vec::new());
    }
    let (services, request) = (writer.services, writer.progress.request.clone());
    let SheetTables { rows, sections, lines } = SheetTables::of(&request.mapping, sheets);
    writer.progress.checkpoint.has_tables = true;
    writer.changes(Changes { lines, ..Changes::default() }, 0).await?;
    let run = TablesContext {
        context: services.context(Caller { operation: IMPORTED, ..writer.caller() })?,
        import: writer.import.id,
        now: context.now,
        today: context.today,
        sender: request.sender,
        staff: Staff::load(services, &writer.council).await?,
        numbers: Numbers::default(),
        outcomes: OnceLock::new(),
    };
    let mut work = TablesImport { writer, context, run, sections };
    let mut groups = work.groups(rows, reader).await?;
    let is_counted = |subject: &RowSubject| matches!(subject, RowSubject::Case(_));
    // The children of the returns are counted already.
    let count = u32::try_from(groups.keys().filter(|it| is_counted(it)).count()).unwrap_or(0);
    work.writer.progress.children = work.writer.progress.children.max(count);
    let staff = groups.iter().filter_map(|(subject, rows)| match subject {
        RowSubject::Person(user) => Some((user, rows.first()?)),
        _ => None,
    });
    work.run.numbers = Numbers::of(&work.run, staff);
    let losers = work.run.numbers.losers();
    if !losers.is_empty() {
        let users = work.run.numbers.giving_up.iter().cloned().map(RowSubject::Person);
        let some: Vec<_> = users.filter_map(|user| groups.remove_entry(&user)).collect();
        work.write(&some, &losers).await?;
    }
    while let Some(is_staff) = groups.keys().next().map(|it| matches!(it, RowSubject::Person(_))) {
        let mut some = Vec::new();
        while some.len() < work.writer.pace.size().min(AT_ONCE)
            && let Some(next) = groups.first_entry()
            && matches!(next.key(), RowSubject::Person(_)) == is_staff
        {
            some.push(next.remove_entry());
        }
        work.write(&some, &[]).await?;
    }
    Ok(work.sections)
}

impl TablesImport<'_, '_> {
    async fn groups(
        &mut self,
        rows: Vec<Row>,
        reader: &ImportReader,
    ) -> Result<BTreeMap<RowSubject, Vec<Row>>, EarlyEnd> {
        let mut groups: BTreeMap<RowSubject, Vec<Row>> = BTreeMap::new();
        let mut named = Vec::new();
        for (index, mut row) in rows.into_iter().enumerate() {
            let is_staff = row.sheet_table.kind.table == Table::Staff;
            let id = row.id(if is_staff { staff::USER } else { REFERENCE }, 200);
            match id.filter(|_| !row.is_refused()) {
                Some(id) if is_staff => groups.entry(RowSubject::Person(id)).or_default().push(row),
                Some(reference) => named.push((index, reference, row)),
                None => groups.entry(RowSubject::Refused(index / 20)).or_default().push(row),
            }
        }
        let references: BTreeSet<String> = named.iter().map(|(_, it, _)| it.clone()).collect();
        let references = Vec::from_iter(references);
        let matcher = Matcher::new(self.writer.services, self.writer.council.clone()).await?;
        let (hidden, mut subjects) = (self.hidden().await?, BTreeMap::new());
        for some in references.chunks(500) {
            for (reference, case) in some.iter().zip(matcher.cases(some).await?) {
                let is_coming = self.context.dry_run && reader.names(reference);
                let case = case.filter(|it| it.closed_reason.as_deref() != Some(IMPORT_UNDONE));
                let subject = match case {
                    Some(case) => (!hidden.contains(&case.id)).then_some(RowSubject::Case(case.id)),
                    None => is_coming.then(|| RowSubject::New(reference_key(reference))),
                };
                subjects.extend(subject.map(|subject| (reference, subject)));
            }
            self.writer.touch().await?;
        }
        for (index, reference, mut row) in named {
            let subject = subjects.get(&reference).cloned().unwrap_or_else(|| {
                row.refuse(REFERENCE, "case_unknown", NO_CASE);
                RowSubject::Refused(index / 20)
            });
            groups.entry(subject).or_default().push(row);
        }
        let mut with_id = Vec::new();
        for (subject, rows) in &mut groups {
            if let RowSubject::Case(case) = subject {
                with_id.extend(rows.iter_mut().filter(|it| it.has("id")).map(|row| (*case, row)));
            }
        }
        if !with_id.is_empty() {
            let council = self.writer.council.clone();
            let read = async move |conn: &mut Conn| RowIds::load(conn, &council).await;
            self.writer.services.store.list(read).await?.refuse_moved(with_id);
        }
        Ok(groups)
    }

    /// The cases that are hidden from the sender.
    async fn hidden(&self) -> Result<Vec<CaseId>, ServiceError> {
        if self.run.sender.is_none() {
            return Ok(Vec::new());
        }
        let Writer { services, council, import, .. } = &*self.writer;
        let sender = Principal {
            issuer: String::new(),
            subject: import.created_by.clone(),
            councils: BTreeSet::new(),
            roles: BTreeSet::new(),
            roles_claim: String::new(),
            teams: BTreeSet::new(),
        };
        Ok(Limits::of(services, council, &sender, Right::ImportsWrite, None).await?.hidden)
    }

    /// Compares and writes these groups of rows, and retries after a conflict with another writer.
    /// `losers` are the people who lose a registration number.
    async fn write(
        &mut self,
        groups: &[(RowSubject, Vec<Row>)],
        losers: &[PersonId],
    ) -> Result<(), EarlyEnd> {
        let mut attempt = 0;
        loop {
            let (changes, refused) = self.compare(groups.to_vec(), losers).await?;
            let people = changes.plain.people.as_ref().map(|(people, ..)| people.clone());
            attempt += 1;
            match self.writer.changes(changes, groups.len()).await {
                Err(ended) if ended.is_transient() && attempt < TRIES => {
                    tokio::time::sleep(Duration::from_millis(20 << attempt)).await;
                    continue;
                }
                written => written?,
            }
            people.into_iter().flatten().for_each(|person| self.run.staff.put(person));
            for index in refused {
                if let Some(section) = self.sections.get_mut(index) {
                    section.used -= 1;
                    section.not_used += 1;
                }
            }
            let cases = groups.iter().filter(|(it, _)| matches!(it, RowSubject::Case(_))).count();
            self.writer.progress.checkpoint.children += u32::try_from(cases).unwrap_or(0);
            return Ok(());
        }
    }

    /// Returns the changes, and for each refused row the index of its table in `sections`.
    async fn compare(
        &self,
        groups: Vec<(RowSubject, Vec<Row>)>,
        losers: &[PersonId],
    ) -> Result<(Changes, Vec<usize>), ServiceError> {
        let id = |subject: &RowSubject| {
            if let RowSubject::Case(id) = subject { Some(*id) } else { None }
        };
        let ids: Vec<CaseId> = groups.iter().filter_map(|(subject, _)| id(subject)).collect();
        let council = self.writer.council.clone();
        // The audit log is read last. An edit made after that has changed a version, so the write fails and is retried.
        let read = async move |conn: &mut Conn| {
            let cases = case_list_by_ids(conn, &council, &ids).await?;
            let mut events = by_case(audit_changes_of_cases(conn, &council, &ids).await?);
            for log in events.values_mut() {
                *log = changes_of_own_records(conn, &council, std::mem::take(log)).await?;
            }
            Ok::<_, StoreError>((cases, events))
        };
        let (cases, mut events) = self.writer.services.store.list(read).await?;
        let (mut changes, mut refused, mut people) = (Changes::default(), Vec::new(), Vec::new());
        for (subject, mut rows) in groups {
            match &subject {
                RowSubject::Person(user) => {
                    people.extend(staff::plan(&self.run, user, &mut rows).await?)
                }
                RowSubject::Case(id) => {
                    let case = cases.iter().find(|case| case.id == *id);
                    let log = events.remove(id).into_iter().flatten().map(|it| it.event);
                    let case = case.ok_or(ServiceError::NotFound)?;
                    rows = self.child(case, &History::of(log), rows, &mut changes).await?;
                }
                RowSubject::New(reference) => {
                    let case = new_case(self.context, &child_with(reference));
                    rows = self.child(&case, &History::default(), rows, &mut changes).await?;
                }
                RowSubject::Refused(_) => {}
            }
            for row in rows {
                refused.extend(row.is_refused().then_some(row.sheet_table.index));
                changes.lines.extend(row.lines.into_iter().map(|line| match id(&subject) {
                    Some(case) => line.about(case),
                    None => line,
                }));
            }
        }
        self.take_numbers(losers, &mut people).await?;
        people.iter().for_each(|person| changes.counts.record(person.version));
        changes.plain.people =
            Some((people, self.run.context.caller.clone(), reason(self.run.import)));
        Ok((changes, refused))
    }

    /// Removes reassigned registration numbers from the `losers`, even if they have no usable row.
    /// `changed` has the people whom rows have changed.
    async fn take_numbers(
        &self,
        losers: &[PersonId],
        changed: &mut Vec<Person>,
    ) -> Result<(), StoreError> {
        let council = &self.writer.council;
        let read = async |conn: &mut Conn| person_list_known(conn, council, losers, &[]).await;
        for mut person in self.writer.services.store.read(read).await? {
            if let Some(person) = changed.iter_mut().find(|it| it.id == person.id) {
                self.run.numbers.take_from(person);
            } else if self.run.numbers.take_from(&mut person) {
                changed.push(Person {
                    version: person.version + 1,
                    updated_at: self.run.now,
                    ..person
                });
            }
        }
        Ok(())
    }

    /// Compares the rows about one child, kind by kind, and returns them with their issues.
    async fn child(
        &self,
        case: &Case,
        history: &History,
        mut rows: Vec<Row>,
        changes: &mut Changes,
    ) -> Result<Vec<Row>, ServiceError> {
        for row in &mut rows {
            if row.day(BORN).zip(case.date_of_birth).is_some_and(|(given, known)| given != known) {
                row.refuse(BORN, Rule::ChildOther.id(), Rule::ChildOther.text());
            }
            row.leave_out_redacted(&self.context.redacted, case);
        }
        let mut plan =
            ChildChanges { run: &self.run, case: case.clone(), history, records: Vec::new() };
        for table in KINDS.iter().map(|kind| kind.table) {
            let is_own = |row: &mut Row| row.sheet_table.kind.table == table && !row.is_refused();
            let mut own: Vec<Row> = rows.extract_if(.., is_own).collect();
            if !own.is_empty() {
                kinds::plan(table, &mut plan, &mut own).await?;
                rows.append(&mut own);
            }
        }
        let ChildChanges { case: after, mut records, .. } = plan;
        for record in records.extract_if(.., |it| it.is_redacted(&self.context.redacted, case)) {
            changes.lines.push(redacted(&case.reference, record.kind(), Action::RowNotUsed));
        }
        let mut logged = records.iter().map(TableRecord::audited).collect::<Result<Vec<_>, _>>()?;
        logged.iter().for_each(|record| changes.counts.record(record.version));
        if after != *case {
            let shown = Case { details: case.details.clone(), ..after.clone() };
            changes.counts.cases_updated += u32::from(shown != *case);
            let after = Case { version: case.version + 1, updated_at: self.run.now, ..after };
            logged.insert(0, audit_entry(&after)?);
            changes.changed_cases.push(after);
        }
        // The audit log names the reference of a merged duplicate only if all rows use that reference.
        let named: BTreeSet<_> =
            rows.iter().map(|row| sent_under(case, &row.clone().id(REFERENCE, 200)?)).collect();
        let why = named.first().filter(|_| named.len() == 1).cloned().flatten();
        changes.history.push(self.context.changes(case.id, why, logged));
        changes.plain.records.extend(records);
        Ok(rows)
    }
}
