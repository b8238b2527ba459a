//! Submitted forms, about a case or about the council as a whole.
//!
//! Table `form_submissions`. Earlier versions of a form are in the audit trail.

use diesel::prelude::*;
use permanence_core::{Code, CouncilCode};
use permanence_service::fact_sheet::local_day;
use permanence_service::judged_by::JudgedBy;
use permanence_store::ids::FormSubmissionId;
use permanence_store::schema::form_submissions;
use permanence_store::{ALL_ROWS, Conn, Filters as _, StoreError, Tx, load, on, page_by_id, row};

use super::record::{FormFilter, FormSubmission, FormsAbout};

row! {
    FormSubmission in form_submissions {
        key { id }
        fields { form, case_id, booking_id, content, submitted_by, version, created_at, updated_at }
        write |form| {
            edition: form.judged_by.edition.clone(),
            plugin_id: form.judged_by.plugin_id.clone(),
            plugin_version: form.judged_by.plugin_version.clone(),
            plugin_digest: form.judged_by.plugin_digest.clone(),
        }
        read { judged_by: JudgedBy { edition, plugin_id, plugin_version, plugin_digest } }
    }
    create form_submission_create_in_txn;
    get form_submission_get(FormSubmissionId);
    update form_submission_update_in_txn;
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
    load!(conn, {
        let query = page_by_id!(form_submissions, FormSubmission, council, after, limit);
        let query = match about {
            FormsAbout::Case(case_id) => query.filter(dsl::case_id.eq(case_id)),
            FormsAbout::Council(only) => query
                .filter(dsl::case_id.is_null())
                .filter_some(only.as_ref(), |caller| dsl::submitted_by.eq(caller)),
        };
        query
            .filter_if(!forms.is_empty(), dsl::form.eq_any(&forms))
            .filter_some(filter.booking_id, |id| dsl::booking_id.eq(id))
    })
}

/// Marks a new form about a case as a repeat if its author submitted the same answers earlier that day.
pub(super) async fn form_submission_note_repeat_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    new: &FormSubmission,
) -> Result<(), StoreError> {
    let Some(case_id) = new.case_id else { return Ok(()) };
    let filter = FormFilter { forms: vec![new.form.clone()], booking_id: new.booking_id };
    let all =
        form_submission_list(tx, council, &FormsAbout::Case(case_id), &filter, None, ALL_ROWS)
            .await?;
    let is_same = |submission: &&FormSubmission| {
        (submission.version, submission.booking_id, &submission.submitted_by, &submission.content)
            == (1, new.booking_id, &new.submitted_by, &new.content)
            && local_day(submission.created_at) == local_day(new.created_at)
    };
    // Only an unbroken run counts: after a different submission, the same answers are a real change back.
    if let Some(first) = all.iter().rev().filter(|it| it.id != new.id).take_while(is_same).last() {
        let row = form_submissions::table.find((council.as_str(), new.id));
        on!(tx, execute(diesel::update(row).set(form_submissions::repeats_id.eq(first.id))))?;
    }
    Ok(())
}
