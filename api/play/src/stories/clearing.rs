//! Checks a story's `clears`: that a finding of an earlier step has ended.
//!
//! A finding's absence counts only in a response that would otherwise have included it.

use permanence_http::openapi::{members, text};

use super::cited::{Citation, CitationKind, text_of_record};
use super::compare::short;
use super::expect::{Exchange, Request};
use super::records::Records;

/// A finding or a refusal that an earlier step expected, with the request that returned it.
pub(super) struct EarlierFinding {
    pub cited: Citation,
    pub request: Request,
}

/// Checks that a response shows the end of one of the findings that a story has seen of a clause.
pub(super) fn check(
    clause: &str,
    earlier_findings: &[EarlierFinding],
    now: &Exchange,
    records: &Records,
) -> Result<(), String> {
    let own = earlier_findings.iter().rev().filter(|it| it.cited.clause == clause);
    let (comparable, others): (Vec<&EarlierFinding>, Vec<&EarlierFinding>) =
        own.partition(|earlier| earlier.would_show_in(now));
    let mut cause: Option<String> = None;
    for earlier in comparable {
        let is_closed = earlier.child().and_then(|id| records.member(id, "status"));
        let obstacle = match earlier.remains_in(now) {
            Some(finding) => format!("the response still has {}", short(&finding.value)),
            None if is_closed == Some("closed") => "closing the case clears nothing".to_owned(),
            None => return Ok(()),
        };
        cause.get_or_insert(obstacle);
    }
    Err(cause.unwrap_or_else(|| match others.first() {
        Some(earlier) => format!(
            "this response would not show it: it was seen by `{}`. Repeat that request, or use one that \
             returns the same record",
            earlier.request.label
        ),
        None => "no earlier step has it under `finds` or `refused`".to_owned(),
    }))
}

impl EarlierFinding {
    fn child(&self) -> Option<&str> {
        self.cited.child.as_deref().or(self.request.child.as_deref())
    }

    fn would_show_in(&self, exchange: &Exchange) -> bool {
        let (then, now) = (&self.request, &exchange.request);
        let same_operation = then.operation.id == now.operation.id;
        let same_path = then.path == now.path;
        let same_child = self.child().is_some() && self.child() == now.child.as_deref();
        if self.cited.kind == CitationKind::Error {
            return same_operation && (same_path || same_child);
        }
        // Another person or another filter may simply not see it.
        let same_view = then.person == now.person && then.query == now.query;
        if !now.operation.writes() && !then.operation.writes() && !same_view {
            return false;
        }
        let is_repeated = match now.operation.writes() {
            true => same_child || (same_path && self.child().is_none()),
            false => same_path && text(&exchange.response.json, "nextCursor").is_none(),
        };
        (same_operation && is_repeated) || self.record_is_in(exchange)
    }

    /// Whether a response has the record that had the finding, or the correction of that record.
    fn record_is_in(&self, exchange: &Exchange) -> bool {
        let (now, json) = (&exchange.request, &exchange.response.json);
        let Some(place) = &self.cited.place else { return false };
        let id = Some(place.0.as_str());
        let replaces = now.operation.writes()
            && members(Some(json)).any(|(name, it)| name == "corrects" && it.as_str() == id);
        let same_schema = now.operation.returns == self.request.operation.returns;
        // A query can ask for another day.
        (now.query.is_empty() || now.query == self.request.query)
            && (exchange.citations.places.contains(place)
                || (same_schema && (text_of_record(json, "id") == id || replaces)))
    }

    fn remains_in<'a>(&self, exchange: &'a Exchange) -> Option<&'a Citation> {
        let citations = &exchange.citations;
        let record = self.cited.place.as_ref().filter(|place| citations.places.contains(*place));
        citations.all.iter().find(|cited| {
            let is_elsewhere = match (record, &cited.place) {
                (Some((id, _)), Some((other, _))) => id != other,
                _ => {
                    self.cited.child.as_ref().zip(cited.child.as_ref()).is_some_and(|(a, b)| a != b)
                }
            };
            cited.clause == self.cited.clause
                && cited.kind == CitationKind::Finding
                && text(&cited.value, "code") == text(&self.cited.value, "code")
                && !is_elsewhere
        })
    }
}
