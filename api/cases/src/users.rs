//! Finds the user whom a request names: by user id, by the id of their record, by an id in another system, by email address or by
//! name. Letter case and leading zeros do not matter.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_returns::reference_key;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::{Conn, StoreError};
use unicode_normalization::UnicodeNormalization as _;

use crate::store_users::{User, has_worked, users};

/// The code of a warning or an error about a text that names no user.
pub const PERSON_UNKNOWN: &str = "person_unknown";

/// A key for comparing names that ignores the order of their words, so that `Ashdown, Rowan` equals `Rowan Ashdown`.
#[must_use]
pub fn name_key(name: &str) -> String {
    let name: String = name.replace(',', " ").replace('’', "'").to_lowercase().nfc().collect();
    reference_key(&name.split_whitespace().sorted_unstable().join(" "))
}

/// The user id of the person whom a text names; `None` if it names no one, or several.
pub async fn user_id(
    conn: &mut Conn,
    council: &CouncilCode,
    text: &str,
    today: NaiveDate,
) -> Result<Option<String>, StoreError> {
    let (mut found, wanted) = (users(conn, council).await?, name_key(text));
    if found.iter().any(|it| it.id == text) || has_worked(conn, council, text).await? {
        return Ok(Some(text.to_owned()));
    }
    found.retain(|user| user.names.iter().chain([&user.id]).any(|it| name_key(it) == wanted));
    let is_at_work = |it: &User| it.left_on.is_none_or(|last| today <= last);
    if found.iter().any(is_at_work) {
        found.retain(is_at_work);
    }
    Ok(found.into_iter().exactly_one().ok().map(|it| it.id))
}

/// The result of [`user_id`] for each of these texts.
pub(crate) async fn find_all(
    services: &Services,
    caller: &Caller,
    texts: Vec<String>,
) -> Result<Vec<Option<String>>, ServiceError> {
    let today = services.today();
    let found = services.work(caller).list(async move |conn, caller| {
        let mut all = Vec::new();
        for text in texts {
            all.push(user_id(conn, &caller.council, &text, today).await?);
        }
        Ok::<_, ServiceError>(all)
    });
    found.await
}
