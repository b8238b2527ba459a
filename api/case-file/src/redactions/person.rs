//! Erases a member of staff, a carer or another person whom no other record names.
//!
//! The audit log has every version of every record, so one search of it covers all kinds of record.

use std::collections::BTreeSet;

use itertools::Itertools as _;
use permanence_cases::disposed::text::has;
use permanence_core::CouncilCode;
use permanence_panel::people::record::PersonFilter;
use permanence_panel::people::store::person_list;
use permanence_service::ServiceError;
use permanence_service::audit::kinds::{PERSON, REDACTION};
use permanence_store::audit::redaction::audit_changes_to_redact;
use permanence_store::ids::AnyId;
use permanence_store::{ALL_ROWS, Conn, StoreError};
use serde_json::json;

use super::gather::{GatheredPieces, with_responses};
use super::piece::{About, Ids};
use super::store_people::{Mention, mentions, pieces_of_person};

/// The person and their calendars, with all versions and stored responses.
pub(super) async fn gather_person(
    conn: &mut Conn,
    council: &CouncilCode,
    id: AnyId,
) -> Result<GatheredPieces, StoreError> {
    let pieces = pieces_of_person(conn, council, id).await?;
    let records: Vec<(&str, AnyId)> = pieces.iter().map(|it| (it.kind.as_str(), it.id)).collect();
    let changes = audit_changes_to_redact(conn, council, &[], &records).await?;
    let own = pieces.iter().map(|it| it.id).collect();
    let mut all = GatheredPieces { own, pieces, ..GatheredPieces::default() };
    all.add(changes, |_| About::Child)?;
    with_responses(conn, council, all, &Ids::from([id])).await
}

impl GatheredPieces {
    /// The values that a field of the person has had, the current one first.
    pub(super) fn of_person(&self, member: &str) -> impl Iterator<Item = &str> {
        let versions = self.pieces.iter().filter(|it| it.kind == PERSON.name);
        versions.filter_map(move |it| it.document.get(member)?.as_str())
    }

    /// Fails if any other record names the person.
    /// Earlier versions count too, because a child's history must still say who their worker or carer was.
    pub(super) async fn refuse_named(
        &self,
        conn: &mut Conn,
        council: &CouncilCode,
        id: AnyId,
    ) -> Result<(), ServiceError> {
        let [mut names, mut references] =
            ["name", "reference"].map(|it| self.of_person(it).collect::<BTreeSet<_>>());
        // A name or reference that another person shares is ignored. Otherwise a person who was entered twice could never be erased.
        let everyone = person_list(conn, council, &PersonFilter::default(), None, ALL_ROWS).await?;
        for other in everyone.iter().filter(|it| it.id.untyped() != id) {
            names.remove(other.name.as_str());
            references.remove(other.reference.as_deref().unwrap_or_default());
        }
        // A reference is searched for with its JSON quotes, so that it matches only a whole value.
        let references = references.iter().map(|it| json!(it).to_string());
        let names = names.iter().map(|it| it.replace('"', "\\\""));
        let texts: Vec<String> = names.chain(references).chain([id.to_string()]).collect();

        let (mut kinds, mut after) = (BTreeSet::new(), Some(0));
        while let Some(position) = after {
            let mut found = mentions(conn, council, &texts, position).await?;
            after = found.last().map(|it| it.seq);
            found.retain(|mention| {
                mention.kind != REDACTION.name
                    && mention.id.is_none_or(|id| !self.own.contains(&id))
            });
            kinds.extend(
                found.iter().filter(|it| has_any(it, &texts)).map(|it| format!("`{}`", it.kind)),
            );
        }
        if kinds.is_empty() {
            return Ok(());
        }
        let kinds = kinds.iter().join(", ");
        let message = format!(
            "Records of these kinds, or their earlier versions, still name the person: {kinds}."
        );
        Err(ServiceError::conflict_at("/recordId", "still_named", message))
    }
}

fn has_any(row: &Mention, texts: &[String]) -> bool {
    [&row.document, &row.why].into_iter().flatten().any(|stored| {
        // A record's own `reference` is not a mention of the person, and the `n` of an escaped line break must not join the next word.
        let stored = stored.replace(r#""reference":""#, " ").replace("\\n", " ");
        texts.iter().any(|text| has(&stored, text))
    })
}
