//! Stores letter templates and issued letters.
//!
//! Tables `letter_templates`, with one row for each letter, and `issued_letters`, whose rows are never changed. The content of an
//! issued letter is a text column, because its bytes must not change.

use diesel::{
    ExpressionMethods as _, OptionalExtension as _, QueryDsl as _, SelectableHelper as _,
};
use permanence_core::{Code, CouncilCode};

use super::record::{IssuedLetter, LetterTemplate};
use crate::store::columns::code;
use crate::store::conn::on;
use crate::store::ids::{FollowUpId, IssuedLetterId, TemplateId};
use crate::store::prepared::Prepared;
use crate::store::schema::{issued_letters, letter_templates};
use crate::store::{Conn, Moment, StoreError, Tx};

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable, diesel::AsChangeset)]
#[diesel(table_name = letter_templates, primary_key(council, code))]
struct TemplateRow {
    council: String,
    code: String,
    id: TemplateId,
    text: String,
    version: i64,
    created_at: Moment,
    updated_at: Moment,
}

#[derive(diesel::Queryable, diesel::Selectable, diesel::Insertable)]
#[diesel(table_name = issued_letters)]
struct IssuedRow {
    council: String,
    id: IssuedLetterId,
    follow_up_id: FollowUpId,
    content: String,
    issued_at: Moment,
}

/// Returns the council's own template for a letter.
pub async fn letter_template_get(
    conn: &mut Conn,
    council: &CouncilCode,
    letter: &Code,
) -> Result<Option<LetterTemplate>, StoreError> {
    let row = || letter_templates::table.find((council.as_str(), letter.as_str()));
    let row: Option<TemplateRow> =
        on!(conn, get_result(row().select(TemplateRow::as_select()))).optional()?;
    row.map(LetterTemplate::try_from).transpose()
}

/// Lists the council's own templates, sorted by code.
pub async fn letter_template_list(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<Vec<LetterTemplate>, StoreError> {
    let rows: Vec<TemplateRow> = on!(
        conn,
        load(
            letter_templates::table
                .filter(letter_templates::council.eq(council.as_str()))
                .order(letter_templates::code.asc())
                .select(TemplateRow::as_select())
        )
    )?;
    rows.into_iter().map(LetterTemplate::try_from).collect()
}

/// Inserts the first version of a template, or replaces the previous version. Returns whether nobody else changed it first.
///
/// # Errors
/// [`StoreError::Duplicate`] if another request inserted the first version, or any database error.
pub async fn letter_template_put_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    template: &LetterTemplate,
) -> Result<bool, StoreError> {
    let row = TemplateRow {
        council: council.to_string(),
        code: template.code.to_string(),
        id: template.id,
        text: template.text.clone(),
        version: template.version,
        created_at: Moment::new(template.created_at),
        updated_at: Moment::new(template.updated_at),
    };
    let count = if template.version == 1 {
        on!(tx, execute(Prepared(diesel::insert_into(letter_templates::table).values(&row))))?
    } else {
        let stored = letter_templates::table
            .find((council.as_str(), template.code.as_str()))
            .filter(letter_templates::version.eq(template.version - 1));
        on!(tx, execute(Prepared(diesel::update(stored).set(&row))))?
    };
    Ok(count == 1)
}

/// Stores a letter as it is issued.
pub async fn issued_letter_create_in_txn(
    tx: &mut Tx,
    council: &CouncilCode,
    letter: &IssuedLetter,
) -> Result<(), StoreError> {
    let row = IssuedRow {
        council: council.to_string(),
        id: letter.id,
        follow_up_id: letter.follow_up_id,
        content: serde_json::to_string(&letter.content)?,
        issued_at: Moment::new(letter.issued_at),
    };
    on!(tx, execute(Prepared(diesel::insert_into(issued_letters::table).values(&row))))?;
    Ok(())
}

/// Returns the letter as it was last issued.
pub async fn issued_letter_get_last(
    conn: &mut Conn,
    council: &CouncilCode,
    follow_up_id: FollowUpId,
) -> Result<Option<IssuedLetter>, StoreError> {
    let row: Option<IssuedRow> = on!(
        conn,
        get_result(
            issued_letters::table
                .filter(issued_letters::council.eq(council.as_str()))
                .filter(issued_letters::follow_up_id.eq(follow_up_id))
                .order(issued_letters::id.desc())
                .select(IssuedRow::as_select())
                .limit(1)
        )
    )
    .optional()?;
    let letter = |row: IssuedRow| {
        Ok(IssuedLetter {
            id: row.id,
            follow_up_id: row.follow_up_id,
            content: serde_json::from_str(&row.content)?,
            issued_at: row.issued_at.utc(),
        })
    };
    row.map(letter).transpose()
}

impl TryFrom<TemplateRow> for LetterTemplate {
    type Error = StoreError;

    fn try_from(row: TemplateRow) -> Result<Self, StoreError> {
        Ok(Self {
            id: row.id,
            code: code(row.code)?,
            text: row.text,
            version: row.version,
            created_at: row.created_at.utc(),
            updated_at: row.updated_at.utc(),
        })
    }
}
