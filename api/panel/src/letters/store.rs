//! Stores letter templates and issued letters.
//!
//! Tables `letter_templates`, with one row for each letter, and `issued_letters`, whose rows are never changed. The content of an
//! issued letter is a text column, because its bytes must not change.

use diesel::prelude::*;
use permanence_core::{Code, CouncilCode};
use permanence_store::ids::TaskId;
use permanence_store::schema::{issued_letters, letter_templates};
use permanence_store::{Conn, Prepared, Row as _, StoreError, Tx, load, on, row};

use super::record::{IssuedLetter, LetterTemplate};

row! {
    LetterTemplate in letter_templates {
        key { code }
        fields { id, text, version, created_at, updated_at }
    }
}

row! {
    IssuedLetter in issued_letters {
        key { id }
        fields { follow_up_id, issued_at }
        write |letter| { content: serde_json::to_string(&letter.content)? }
        read { content: serde_json::from_str(&content)? }
    }
    create issued_letter_create_in_txn;
    list issued_letter_list(follow_up_id: TaskId);
}

/// Returns the council's own template for a letter.
pub async fn letter_template_get(
    conn: &mut Conn,
    council: &CouncilCode,
    letter: &Code,
) -> Result<Option<LetterTemplate>, StoreError> {
    let row = || letter_templates::table.find((council.as_str(), letter.as_str()));
    Ok(on!(conn, get_result(row().select(LetterTemplate::as_select()))).optional()?)
}

/// Lists the council's own templates, sorted by code.
pub async fn letter_template_list(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<LetterTemplate>, StoreError> {
    load!(
        conn,
        letter_templates::table
            .filter(letter_templates::council.eq(council.as_str()))
            .order(letter_templates::code.asc())
            .select(LetterTemplate::as_select())
    )
}

/// Inserts the first version of a template, or replaces the previous version. Returns false if another request changed it first.
///
/// # Errors
/// [`StoreError::Duplicate`] if another request inserted the first version, or any database error.
pub async fn letter_template_put_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    template: &LetterTemplate,
) -> Result<bool, StoreError> {
    let count = if template.version == 1 {
        let row = LetterTemplate::insertion(council, template)?;
        on!(tx, execute(Prepared(diesel::insert_into(letter_templates::table).values(row))))?
    } else {
        let stored = letter_templates::table
            .find((council.as_str(), template.code.as_str()))
            .filter(letter_templates::version.eq(template.version - 1));
        on!(tx, execute(Prepared(diesel::update(stored).set(LetterTemplate::changes(template)?))))?
    };
    Ok(count == 1)
}

/// Returns the letter as it was last issued.
pub async fn issued_letter_get_last(
    conn: &mut Conn,
    council: &CouncilCode,
    follow_up_id: TaskId,
) -> Result<Option<IssuedLetter>, StoreError> {
    Ok(on!(
        conn,
        get_result(
            issued_letters::table
                .filter(issued_letters::council.eq(council.as_str()))
                .filter(issued_letters::follow_up_id.eq(follow_up_id))
                .order(issued_letters::id.desc())
                .select(IssuedLetter::as_select())
                .limit(1)
        )
    )
    .optional()?)
}
