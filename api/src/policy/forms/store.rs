//! Submitted forms, about a case or about the council as a whole.
//!
//! Table `form_submissions`. Earlier versions of a form are in the audit trail.

use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::{Code, CouncilCode};

use super::record::{FormFilter, FormSubmission, FormsAbout};
use crate::policy::judged_by::JudgedBy;
use crate::store::columns::code;
use crate::store::conn::on;
use crate::store::ids::{BookingId, CaseId, FormSubmissionId};
use crate::store::keyed::{keep_changed, page_by_id, row_by_id};
use crate::store::prepared::Prepared;
use crate::store::schema::form_submissions;
use crate::store::{Conn, Document, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = form_submissions, treat_none_as_null = true, primary_key(council, id))]
struct FormSubmissionRow {
    council: String,
    id: FormSubmissionId,
    form: String,
    case_id: Option<CaseId>,
    booking_id: Option<BookingId>,
    content: Document,
    submitted_by: String,
    edition: String,
    plugin_id: String,
    plugin_version: String,
    plugin_digest: String,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
}

/// Inserts a submission.
pub async fn form_submission_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    submission: &FormSubmission,
) -> Result<(), StoreError> {
    let row = FormSubmissionRow::of(council, submission)?;
    on!(tx, execute(Prepared(diesel::insert_into(form_submissions::table).values(&row))))?;
    Ok(())
}

/// The submission with this id.
pub async fn form_submission_get(
    conn: &mut Conn,
    council: &CouncilCode,
    id: FormSubmissionId,
) -> Result<Option<FormSubmission>, StoreError> {
    let row = row_by_id!(conn, form_submissions, FormSubmissionRow, council, id);
    row.map(FormSubmission::try_from).transpose()
}

/// Updates a submission if its `version` is still the stored one, and returns it with the next version; `None` if it was changed
/// in the meantime.
pub async fn form_submission_update_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    submission: FormSubmission,
) -> Result<Option<FormSubmission>, StoreError> {
    let kept = keep_changed!(tx, form_submissions, council, submission => FormSubmissionRow::of(council, &submission)?);
    Ok(kept)
}

/// Lists submissions, oldest first.
pub async fn form_submission_list(
    conn: &mut Conn,
    council: &CouncilCode,
    about: &FormsAbout,
    filter: &FormFilter,
    after: Option<FormSubmissionId>,
    limit: i64,
) -> Result<Vec<FormSubmission>, StoreError> {
    use form_submissions::dsl;
    let forms: Vec<&str> = filter.forms.iter().map(Code::as_str).collect();
    let rows: Vec<FormSubmissionRow> = on!(
        conn,
        load({
            let mut query = page_by_id!(form_submissions, FormSubmissionRow, council, after, limit);
            query = match about {
                FormsAbout::Case(case_id) => query.filter(dsl::case_id.eq(case_id)),
                FormsAbout::Council(only) => {
                    let council_wide = query.filter(dsl::case_id.is_null());
                    match only {
                        Some(caller) => council_wide.filter(dsl::submitted_by.eq(caller)),
                        None => council_wide,
                    }
                }
            };
            if !forms.is_empty() {
                query = query.filter(dsl::form.eq_any(&forms));
            }
            if let Some(booking_id) = filter.booking_id {
                query = query.filter(dsl::booking_id.eq(booking_id));
            }
            query
        })
    )?;
    rows.into_iter().map(FormSubmission::try_from).collect()
}

impl FormSubmissionRow {
    fn of(council: &CouncilCode, submission: &FormSubmission) -> Result<Self, StoreError> {
        let judged_by = submission.judged_by.clone();
        Ok(Self {
            council: council.to_string(),
            id: submission.id,
            form: submission.form.to_string(),
            case_id: submission.case_id,
            booking_id: submission.booking_id,
            content: Document::of(&submission.content)?,
            submitted_by: submission.submitted_by.clone(),
            edition: judged_by.edition,
            plugin_id: judged_by.plugin_id,
            plugin_version: judged_by.plugin_version,
            plugin_digest: judged_by.plugin_digest,
            version: submission.version,
            created_at: Moment::new(submission.created_at),
            updated_at: Moment::new(submission.updated_at),
        })
    }
}

impl TryFrom<FormSubmissionRow> for FormSubmission {
    type Error = StoreError;

    fn try_from(row: FormSubmissionRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            form: code(row.form)?,
            case_id: row.case_id,
            booking_id: row.booking_id,
            content: row.content.read()?,
            submitted_by: row.submitted_by,
            judged_by: JudgedBy {
                edition: row.edition,
                plugin_id: row.plugin_id,
                plugin_version: row.plugin_version,
                plugin_digest: row.plugin_digest,
            },
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        })
    }
}
