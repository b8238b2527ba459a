//! The report of an import: an issue for everything that was not used, or not used as it was.
//!
//! An issue names the file, table, row, column and rule, and states what was done. It never repeats a value, because
//! more people see a report than the return itself. Rules that clearly correspond to a rule of the department have its
//! number; the others have a name that is defined here.

use chrono::NaiveDate;
use permanence_core::care::CollectionYear;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::format::Table;
use super::years::YearFrom;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[derive(IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Severity {
    /// For information: the data is not wrong.
    Notice,
    /// The data contradicts itself or breaks a rule of the return, but was used.
    Warning,
    /// Something could not be used.
    Error,
}

/// What the import did about an issue.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[derive(IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Action {
    FileNotUsed,
    /// The rows of a table that has nothing to do with permanence were ignored.
    TableNotKept,
    RowNotUsed,
    ColumnNotUsed,
    /// The value was ignored and counts as unknown.
    ValueNotUsed,
    /// The value of the later return was used.
    LaterValueKept,
    /// The data was used unchanged.
    KeptAsItStands,
    CaseClosed,
    CaseReopened,
    /// What was stored before stays.
    StoredDataKept,
    /// The change waits for a confirmed import.
    HeldBack,
    RecordsWithdrawn,
}

impl Severity {
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        self.into_str()
    }
}

impl Action {
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        self.into_str()
    }
}

/// One entry of an import's report.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Issue {
    pub file: String,
    pub table: Option<Table>,
    /// The row number; the heading is row 1. In XML, the number of the record within its table, from 1.
    pub row: Option<u32>,
    pub column: Option<String>,
    pub rule: Rule,
    pub severity: Severity,
    pub action: Action,
    /// The number of rows, if the issue is about a whole file or table.
    pub rows: Option<u32>,
    /// The child, so that the issue can be linked to the case; not part of the text.
    pub child: Option<String>,
    /// The known heading that is most like that of the column, with its table.
    pub closest: Option<(Table, &'static str)>,
}

/// The result for one table of one file. `read` is always `used` plus `not_used`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Section {
    pub file: String,
    /// The table; `None` if the file was not recognised.
    pub table: Option<Table>,
    pub year: Option<CollectionYear>,
    #[serde(default)]
    pub year_from: Option<YearFrom>,
    /// Number of rows, without the heading and without empty rows.
    pub read: u32,
    pub used: u32,
    /// Number of rows that were not used. The report has an issue for each.
    pub not_used: u32,
    /// Columns of the table whose values are not stored.
    pub columns_not_kept: Vec<String>,
    /// The day up to which the table counts as complete.
    #[serde(default)]
    pub last_day: Option<NaiveDate>,
    /// Number of children with a row in the table.
    #[serde(default)]
    pub children: u32,
}

impl Issue {
    #[must_use]
    pub fn of_file(file: &str, rule: Rule, action: Action) -> Self {
        Self {
            file: file.to_owned(),
            table: None,
            row: None,
            column: None,
            rule,
            severity: rule.severity(),
            action,
            rows: None,
            child: None,
            closest: None,
        }
    }

    #[must_use]
    pub fn of_row(file: &str, table: Option<Table>, row: u32, rule: Rule, action: Action) -> Self {
        Self { table, row: Some(row), ..Self::of_file(file, rule, action) }
    }

    #[must_use]
    pub fn in_column(self, column: &str) -> Self {
        Self { column: Some(column.to_owned()), ..self }
    }
}

macro_rules! rules {
    ($($(#[$doc:meta])* $name:ident = $id:literal, $severity:ident, $text:literal;)+) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Rule {
            $(#[doc = $text] $name,)+
        }

        impl Rule {
            pub const ALL: &'static [Self] = &[$(Self::$name,)+];

            /// The department's number of the rule, or a name that is defined here.
            #[must_use]
            pub const fn id(self) -> &'static str {
                match self { $(Self::$name => $id,)+ }
            }

            /// What is wrong, as a sentence.
            #[must_use]
            pub const fn text(self) -> &'static str {
                match self { $(Self::$name => $text,)+ }
            }

            /// How serious it is, unless the row could not be used because of it.
            #[must_use]
            pub const fn severity(self) -> Severity {
                match self { $(Self::$name => Severity::$severity,)+ }
            }
        }
    };
}

rules! {
    FileUnknown = "file_not_recognised", Warning, "No row contains the column headings of a known table. For other headings or a table of your own, send a mapping that names the columns (field mapping, option --mapping).";
    SheetUnknown = "sheet_not_recognised", Notice, "No row of this sheet contains the column headings of a known table. To import it, send a mapping that names the sheet and its columns (field mapping, option --mapping).";
    FileEmpty = "file_empty", Warning, "The file is empty.";
    FileIgnored = "file_ignored", Notice, "This is a lock file of a spreadsheet, or a file of the operating system.";
    FileUnreadable = "file_not_readable", Error, "The file is incomplete or damaged.";
    FileNotUtf8 = "file_not_utf8", Notice, "The file is not UTF-8; it was read as Windows-1252.";
    FileUtf16WithoutMark = "file_utf16_without_mark", Error, "The file is UTF-16 without a byte order mark. Save it as UTF-8; in Excel, choose CSV UTF-8.";
    FileIsDocument = "file_is_document", Error, "This is a document (PDF, Word or RTF). Send the table that it was made from.";
    FileIsPage = "file_is_web_page", Error, "This is a web page, whatever its name says. Save it as a workbook or as CSV.";
    FileCompressed = "file_compressed", Error, "This compression format is not supported. Send the files themselves, or one zip file.";
    FileProtected = "file_protected", Error, "The file is protected with a password. Save it without one.";
    WorkbookUnreadable = "workbook_not_readable", Error, "The workbook is damaged. Open it and save it again.";
    ArchiveUnreadable = "archive_not_readable", Error, "The zip file is damaged.";
    ArchiveTooLarge = "archive_too_large", Error, "Unpacked, the zip file or workbook exceeds a limit: 1,000 files, 1 GiB for a file or workbook, 4 GiB for the import.";
    RowTooLarge = "row_too_large", Error, "A row exceeds the limit of 1 MiB or 16,384 cells. Check that its quotation marks are closed.";
    ElementTooLarge = "element_too_large", Error, "A child or another element exceeds the limit of 1 MiB or 100 levels.";
    SheetTooLarge = "sheet_too_large", Error, "A sheet or file exceeds the limit of 2,000,000 rows or 100,000,000 cells. Delete stray cells below and beside the table.";
    WorkbookTooLarge = "workbook_too_large", Error, "Reading the workbook exceeds the limit of 256 MiB or two minutes. Delete stray cells below and beside the tables, or save them as CSV.";
    ChildTooLarge = "too_many_rows_of_child", Error, "One reference exceeds the limit of 10,000 rows. Check the column of the child.";
    TooManyTables = "too_many_tables", Error, "The import exceeds the limit of 10,000 tables. Check the column of the year, and for repeated headings.";
    TooManyChildren = "too_many_children", Error, "The import exceeds the limit of 500,000 references. Export only the children in care.";
    TooManyIssues = "too_many_issues", Error, "The import exceeds the limit of 200,000 unusable rows and columns. Check the heading and the column of the child.";
    ImportTooLarge = "import_too_large", Error, "The import exceeds the limit of 128 MiB for the rows or ids that must be in memory together, or of 1 GiB for the values of an SSD extract. Export only the children in care, as CSV.";
    QuoteOpen = "quotation_mark_open", Error, "A quotation mark in this row is not closed, so the following rows cannot be separated.";
    OrderMixed = "date_order_mixed", Error, "Some dates have the day first and others the month. Write all dates in one way.";
    OrderUnknown = "date_order_not_known", Error, "The dates are valid with either the day or the month first, and the other files use different orders. Write the month as a word, or the year first.";
    YearAmbiguous = "year_ambiguous", Error, "This may be the return of one of several years, and a return of one of them has already been imported. State the collection year.";
    YearNameDiffers = "year_name_differs", Warning, "The file name refers to a different year than the dates in the file; the dates were used.";
    TableNotKept = "table_not_kept", Notice, "The table has nothing to do with permanence; its rows are not stored.";
    ColumnUnknown = "column_unknown", Notice, "The table has no such column.";
    ColumnRequired = "column_required", Error, "The column is missing, and the rows would be misread without it. If it has another heading, name that in a mapping (field mapping, option --mapping).";
    ColumnMissing = "column_missing", Warning, "The column is missing; its values count as unknown.";
    ColumnEmpty = "column_empty", Warning, "The column is empty for every child, so it counts as missing. Values of an earlier list stay.";
    ColumnTwice = "column_twice", Warning, "The column appears twice; the first one was used.";
    YearUnknown = "year_not_known", Notice, "The files do not show which collection year this one belongs to.";
    CellsTooFew = "row_too_short", Warning, "The row ends before this column. Check that the file is complete, and that no cell has a line break.";
    CellsTooMany = "row_too_long", Warning, "The row has more cells than the heading.";
    CellError = "cell_error", Warning, "The cell contains a spreadsheet error, a duration or a time of day in place of a value.";
    CellMerged = "cell_merged", Warning, "The cell is merged with another column. Give each column its own cell.";
    FormulaWithoutValue = "formula_without_value", Warning, "The formula was saved without its result. Open the workbook and save it again.";
    LegacyIdUsed = "legacy_id_used", Notice, "The children are known by pers_legacy_id, or the council has no cases yet, so it was used as their reference.";
    ReferenceAssumed = "reference_assumed", Warning, "No child is known by either id, so pers_person_id was used as the reference. A later return with pers_legacy_id changes the references.";
    ChildNotLinked = "child_not_linked", Error, "The tables do not show which child has this id: ssd_person lacks it, or the id or the period of care fits two people.";
    ChildMissing = "child_missing", Error, "The row names no child.";
    ChildUnusable = "child_not_usable", Error, "The child's reference must be at most 50 letters and digits, with only - _ / or . between them, and not a date or a decimal number.";
    ChildShortened = "child_shortened", Error, "A spreadsheet shortened the child's reference (as in 1.2E+11). Format the column as text.";
    ChildNoReference = "child_not_a_reference", Warning, "The row has a word in place of the child's reference; it is probably a total, or a note below the table.";
    ChildUnknown = "child_not_in_return", Error, "No return names this child, and there is no such case. Check the reference. If the child is new, send this file again with the episodes.";
    ChildOther = "child_other_birth", Error, "The child with this reference has a different date of birth. Check the reference.";
    ChildAmbiguous = "child_ambiguous", Error, "Two children have references that differ only in leading zeros or in case, and this row may be about either.";
    RowRepeated = "row_repeated", Notice, "An identical row appears earlier in the file.";
    RowContradicted = "row_contradicted", Warning, "An earlier row of the file contradicts this one; the earlier one was used.";
    SourcesDiffer = "sources_differ", Warning, "An earlier return has a different value.";
    DateAfterYear = "date_after_year", Notice, "The date is after the end of the collection year.";
    CodeNotThatYear = "code_not_that_year", Notice, "The code exists, but not in this collection year.";
    HistoryBeginsEarlier = "history_begins_earlier", Notice, "The child's first episode here does not start the time in care; time limits may have started earlier.";
    EpisodeNotContinued = "episode_not_continued", Warning, "The episode has no end, but later returns do not contain it; the child's current situation is unknown.";
    LeftCare = "left_care", Notice, "The child's time in care ended; the case is closed, and nothing of it counts as drift.";
    InCareAgain = "in_care_again", Notice, "The child is in care again, or may be, so the closed case was reopened.";
    CameIntoCare = "came_into_care", Notice, "The child is in care and had no case; one was created.";
    Moved = "placement_changed", Notice, "The child has a new placement.";
    CareLeaver = "care_leaver", Notice, "The return has this adult in its header, without an episode; the case is closed.";
    ExtractOlder = "extract_older", Warning, "The table is older than the stored data. Send a newer one, or confirm the import to go back to this one.";
    RowsOlder = "rows_older", Warning, "The child's rows are older than the stored data. Put the day of the extract in the file name, or confirm the import.";
    CopyOlder = "copy_older", Notice, "The import also has a newer extract with this child; that one was used.";
    RemovesMany = "removes_many_records", Warning, "The table lacks an unusual share of the stored records or values. Export it again, or confirm the import to withdraw them; a confirmed dry run lists them.";
    ManyLeave = "many_children_leave", Warning, "An unusual share of the children leaves care in one week. Check the export, or confirm the import to close their cases.";
    BirthDoubtful = "date_of_birth_doubtful", Warning, "By the new date of birth the child is an adult, or was born after coming into care. The earlier date stays. Correct the source or the case, or send it again with a confirmation.";
    CarerIsChild = "carer_is_child", Warning, "The case with this reference was a carer's, and is a child's now. If they are two people, create the carer's case again with another reference.";
    ReviewBooked = "review_booked", Warning, "The review or meeting is dated after the day of the extract, so it counts as booked and not as held.";
    LastDayAssumed = "last_day_assumed", Notice, "The return has too few records to show when it was produced, and counts as complete up to today. Put the day of the extract into the name of its folder.";
    LastDayEarlier = "last_day_earlier", Warning, "The records of the return end more than four weeks before the day in its name, so it counts only up to its last record.";
    ReferenceChanged = "reference_changed", Notice, "The case had the child's other id in ssd_person as its reference, and now has the reference of these files.";
    TableEmpty = "table_empty", Warning, "The table has a heading but no rows, so it replaces nothing. Export it again.";
    TableLags = "table_not_refreshed", Warning, "The last day of the data cannot move until a newer extract of this table is imported.";
    ChildAbsent = "child_not_in_extract", Warning, "An earlier extract had this child, and this one does not. Check the filter of the export, and whether the child has a new reference.";
    ManyAbsent = "many_children_missing", Warning, "An unusual share of the children in care is missing from the files. Their cases stay open. Check the filter of the export.";
    RecordAbsent = "record_not_in_extract", Warning, "A stored record of this child has no usable row in the files. Correct the files, or confirm the import if the record was deleted on purpose.";
    RecordWithdrawn = "record_withdrawn", Notice, "The source no longer has a record of this child.";
    CareBreaksOff = "care_breaks_off", Warning, "The child's rows stop short: a row or the reason for leaving care is missing or was refused. The stored time in care stays.";
    CorrectionKept = "correction_kept", Warning, "A user or another system corrected this, and the source differs. The correction stays; make it in the source too.";
    FormerReference = "former_reference", Warning, "This is a former reference of a child whom the files also have under the current one.";
    CompleteNotUsed = "complete_not_used", Warning, "Only an SSD extract can be declared complete, and the files have none. They were imported as usual.";
    NamesAbsent = "names_not_in_files", Warning, "The files have no names. They are read from ssd_person, or from a column Name, Forename or Surname in Annex A list 8.";
    NameInvalid = "name_not_usable", Warning, "The name is longer than 200 characters.";
    AllocationInvalid = "allocation_not_usable", Warning, "The team or worker is longer than 200 characters or contains control characters.";
    RoleNotAllocated = "role_not_allocated_worker", Notice, "The role is not that of an allocated worker or a reviewing officer. If no row of the table names a worker, map your code for that role to CW.";
    SexInvalid = "101", Warning, "The code for sex is not valid.";
    BirthInvalid = "102", Error, "The date of birth is not a date.";
    AsylumEndInvalid = "104", Warning, "The day on which asylum-seeking status ends is not a date.";
    AdoptionDecidedInvalid = "112", Warning, "The day of the decision that the child should be placed for adoption is not a date.";
    AdoptionMatchedInvalid = "113", Warning, "The day of the match is not a date.";
    FormerCarerInvalid = "114", Warning, "The answer to whether the adopters fostered the child is not 0 or 1.";
    PlacedInvalid = "115", Error, "The day of the decision to place for adoption is not a date.";
    PlacedCeasedInvalid = "116", Error, "The day of the decision no longer to place for adoption is not a date.";
    PlacedCeasedHalf = "119", Warning, "Only one of the day and the reason for no longer placing for adoption is given.";
    PlacedReasonInvalid = "120", Warning, "The reason for no longer placing for adoption is not a valid code.";
    StartInvalid = "141", Error, "The day on which the episode began is not a date.";
    PreviousNotEnded = "142", Warning, "The next episode began, but this one did not end.";
    StartReasonInvalid = "143", Warning, "The reason for the new episode is not a valid code.";
    LegalStatusInvalid = "144", Warning, "The legal status is not a valid code.";
    NeedInvalid = "145", Warning, "The category of need is not a valid code.";
    PlacementInvalid = "146", Warning, "The placement is not a valid code.";
    EndInvalid = "147", Error, "The day on which the episode ended is not a date.";
    EndHalf = "148", Warning, "Only one of the day and the reason for the end of the episode is given.";
    EndReasonInvalid = "149", Warning, "The reason for the end of the episode is not a valid code.";
    ReviewInvalid = "166", Error, "The day of the review is not a date.";
    ParticipationInvalid = "167", Warning, "The way the child took part is not a valid code.";
    ProviderInvalid = "178", Warning, "The provider of the placement is not a valid code.";
    BirthDiffers = "203", Warning, "The date of birth differs from the one given earlier.";
    StartBeforeBirth = "302", Warning, "The first episode began before the child was born.";
    StartedAsAdult = "352", Warning, "The child was 18 or older on becoming looked after.";
    StartTooOld = "353", Warning, "No episode began before 14 October 1991.";
    StartAfterYear = "354", Warning, "The episode began after the end of the collection year.";
    ShorterThanADay = "355", Notice, "The episode ended on the day it began.";
    EndBeforeStart = "356", Error, "The episode ended before it began.";
    BeginsTemporary = "380", Warning, "A time in care cannot begin with a temporary placement.";
    EndsTemporary = "381", Warning, "A time in care cannot end with a temporary placement.";
    EndAfterYear = "385", Warning, "The episode ended after the end of the collection year.";
    NoNextEpisode = "388", Warning, "The episode ended because the next one began, but no episode began on that day.";
    EpisodesOverlap = "501", Warning, "The episode began before the previous one ended.";
    CeasedBeforePlaced = "522", Error, "The decision no longer to place for adoption is earlier than the decision to do so.";
    PlacedWithoutDecision = "551", Warning, "The child is placed for adoption, but no decision to do so is given.";
    OrderWithoutDecision = "553", Warning, "The child has a placement order, but no decision to place for adoption is given.";
    PlacedMissing = "563", Error, "The day of the decision to place for adoption is missing.";
    MissingStartBlank = "564", Error, "The first day of the missing period is not given.";
    MissingEndFirst = "567", Error, "The missing period ended before it began.";
    MissingStartInvalid = "1004", Error, "The first day of the missing period is not a date.";
    MissingEndInvalid = "1005", Error, "The last day of the missing period is not a date.";
    MissingKindInvalid = "1006", Warning, "The type of missing period is not a valid code.";
    PlacementChangeInvalid = "1009", Warning, "The reason for the change of placement is not a valid code.";
    PreviousPermanenceInvalid = "631", Warning, "The earlier permanence is not a valid code.";
    PreviousDateInvalid = "632", Warning, "The day of the earlier order is not a date, in whole or in part.";
    PreviousNone = "635", Notice, "According to its code there was no earlier permanence, but a day or authority for it is given.";
    WorkerStartInvalid = "SW04STG1", Error, "The day on which the social worker began is not a date.";
    WorkerEndInvalid = "SW05STG1", Error, "The day on which the social worker ended is not a date.";
    WorkerReasonInvalid = "SW13STG1", Warning, "The reason for the change of social worker is not a valid code.";
    WorkerEndFirst = "social_worker_ended_first", Error, "The social worker ended before beginning.";
    ListStartInvalid = "list_start_invalid", Error, "The day on which the child became looked after is missing or not a date.";
    ListEndInvalid = "list_end_invalid", Error, "The day on which the child ceased to be looked after is not a date, or is before the first day.";
    ListEndWithoutReason = "list_end_without_reason", Error, "The child ceased to be looked after, but the reason is missing or was not recognised. Only a stated reason ends a time in care.";
    ListEndPlanned = "list_end_in_future", Warning, "The day is after the day of the list, so this has not happened yet.";
    ValueRemoved = "value_removed", Warning, "The last list had a value for this child, and this one has none.";
    CareStartMoved = "care_start_moved", Warning, "The time in care begins later than in the last list, and no row ends the earlier one. Time limits count from the new day.";
    ListLegalStatusUnknown = "list_legal_status_unknown", Warning, "The legal status contains no code of the return, and its words were not recognised.";
    ListLegalStatusSinceInvalid = "list_legal_status_since_invalid", Warning, "The first day of the legal status is not a date.";
    ListReviewInvalid = "list_review_invalid", Warning, "The day of the latest review is not a date.";
    ListPlanUnknown = "list_plan_unknown", Warning, "The permanence plan is not a published spelling. It is used only if its words clearly name one plan.";
    ListPlacedInvalid = "list_placed_invalid", Warning, "The first day of the placement is not a date.";
    ListPlacementUnknown = "list_placement_unknown", Warning, "The type of placement contains no code of the return, and its words are ambiguous or were not recognised.";
    ListProviderUnknown = "list_provider_unknown", Warning, "The provider of the placement contains no code of the return, and its words were not recognised.";
    ListDecisionInvalid = "list_adoption_decision_invalid", Error, "The day of the decision that the child should be placed for adoption is missing or not a date.";
    ListReversalInvalid = "list_adoption_reversal_invalid", Error, "The day of the decision no longer to place for adoption is not a date, or is before the first decision.";
    ListDateInvalid = "list_date_invalid", Warning, "The cell is not a date.";
    ListRowOlder = "list_row_older", Notice, "A later row describes the current situation of this child.";
    ListsDiffer = "lists_differ", Warning, "Another list of the same source has a different value in this column; that value was used.";
    ChildNotInCare = "child_not_in_care", Notice, "The files contain no time in care of this child.";
    RowsUnknown = "rows_not_recognised", Notice, "The fields of these rows do not match a known table.";
    RowStartInvalid = "row_start_invalid", Error, "The first day is missing or not a date.";
    RowEndInvalid = "row_end_invalid", Error, "The last day is not a date, or is before the first day.";
    StatusNotOfCare = "legal_status_not_of_care", Notice, "The legal status is not one under which a child is looked after.";
    ReviewNotHeld = "review_not_held", Notice, "The review was cancelled, or has not been held yet.";
    CancellationInvalid = "review_cancelled_not_readable", Error, "The cell that shows whether the review was cancelled is neither yes nor no.";
    AssessmentsCut = "assessments_implausible", Warning, "The table has no assessment of the last three months, so it does not show that a child lacks one. Check the period of its query.";
    FamilyTooLarge = "family_implausible", Warning, "Over 15 children have the same family id, so it links none of them. Check that the column has the ids of families.";
    Purged = "marked_for_removal", Notice, "The record is marked for removal.";
    LibertyStartInvalid = "liberty_order_start_invalid", Error, "The first day of the deprivation of liberty is not a date.";
    LibertyEndInvalid = "liberty_order_end_invalid", Error, "The last day of the deprivation of liberty is not a date, or is before the first day.";
    StartWithoutEnd = "start_without_end_of_care", Warning, "The episode is coded as the start of care (S), but the one before it ended only because this one began (X1). Time limits count from the earlier start.";
    SheetOfRecords = "sheet_with_records", Warning, "The sheet seems to have records, but no known heading, so it was not read. If it continues another sheet, give it the same heading.";
    TableUnused = "table_not_used", Warning, "None of the rows of this table was used. Check that it is the right file, and not an older copy.";
    ListOlder = "list_older", Warning, "The import has a newer list with most of these children, in this file or another, and that one was used. Remove the older copy.";
    ListStale = "list_stale", Warning, "The dates in the list stop more than four weeks before the day in its name. If it is an old list, children are listed as overdue in error. Check the export.";
    ReviewsFew = "reviews_implausible", Warning, "The table has far fewer reviews than these children need, or ends long before them. Children may be listed as overdue in error. Check the export.";
    LeaversImplausible = "leavers_implausible", Warning, "An unusual share of the children leaves care in one week. They are on no list. Check the export.";
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_rules_share_an_id() {
        let mut ids: Vec<_> = Rule::ALL.iter().map(|rule| rule.id()).collect();
        ids.sort_unstable();
        ids.dedup();
        assert_eq!(ids.len(), Rule::ALL.len());
    }
}
