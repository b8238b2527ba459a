//! Checks a response against what its step expects, and notes what that proves.

use std::collections::BTreeSet;

use itertools::Itertools as _;
use permanence_core::ClauseId;
use permanence_core::story::Claims;
use permanence_http::openapi::{list, members, text};
use serde_json::{Value, json};

use super::cited::{Citation, CitationKind, Citations};
use super::clearing::{self, EarlierFinding};
use super::compare::{counterpart, has, plain, says_something, short};
use super::operations::Operation;
use super::records::Records;
use super::stage::Response;
use super::step::{Call, Claim, Person};

/// Number of citations or errors in a message.
const MAX_LISTED: usize = 12;

/// A request and its response.
pub(super) struct Exchange {
    pub request: Request,
    pub response: Response,
    pub citations: Citations,
}

#[derive(Clone)]
pub(super) struct Request {
    pub label: String,
    pub operation: &'static Operation,
    pub person: Person,
    pub path: String,
    pub query: String,
    /// The case that it is about.
    pub child: Option<String>,
}

/// Checks each response of a story, and collects the clauses that the story has proved so far.
#[derive(Default)]
pub(super) struct Checker {
    pub claims: Claims,
    /// The clauses that raised a flag or a block in any response.
    pub findings: BTreeSet<ClauseId>,
    earlier_findings: Vec<EarlierFinding>,
}

impl Exchange {
    /// The citations in the response that match a claim: they have its clause and its members.
    fn matching(
        &self,
        key: &str,
        claim: &Claim,
        kinds: &[CitationKind],
        records: &Records,
    ) -> Result<Vec<Citation>, String> {
        let (clause, wanted) = (claim.clause.as_str(), records.fill(&claim.members)?);
        let citing = || self.citations.of_clause(clause);
        let fits = |cited: &&Citation| kinds.contains(&cited.kind) && has(&cited.value, &wanted);
        let matching: Vec<Citation> = citing().filter(fits).cloned().collect();
        if !matching.is_empty() && says_something(&wanted) {
            return Ok(matching);
        }
        let there: Vec<String> = citing().map(described).collect();
        let others: BTreeSet<&str> =
            self.citations.all.iter().map(|cited| cited.clause.as_str()).collect();
        let instead = match (there.is_empty(), self.response.is_success()) {
            (false, _) => format!("for this clause the response has{}", lines(&there)),
            (true, false) => format!("the response is {}", problem(&self.response)),
            (true, true) if others.is_empty() => "the response cites no clause".to_owned(),
            (true, true) => format!("the response cites only {}", others.iter().join(", ")),
        };
        Err(format!("{key} {clause} {wanted}, but {instead}"))
    }
}

impl Checker {
    /// Checks everything that a step expects, and reports all that does not hold. `counts` is false under an earlier edition
    /// of the policy, because only the latest edition is to be proved.
    pub fn check(
        &mut self,
        call: &Call,
        exchange: &Exchange,
        records: &Records,
        counts: bool,
    ) -> Result<(), String> {
        let raised = exchange.citations.all.iter().filter(|it| counts && it.needs_clearing());
        self.findings.extend(raised.filter_map(|it| ClauseId::new(it.clause.as_str()).ok()));
        status(call, &exchange.response)?;
        let mut faults: Vec<String> = Vec::new();
        for clause in &call.clears {
            let cleared =
                clearing::check(clause.as_str(), &self.earlier_findings, exchange, records);
            faults.extend(cleared.err().map(|cause| format!("clears {clause}, but {cause}")));
        }
        let finds = call.finds.iter().map(|claim| ("finds", claim, CitationKind::Finding));
        let refused = call.refused.iter().map(|claim| ("refused", claim, CitationKind::Error));
        for (key, claim, kind) in finds.chain(refused) {
            match exchange.matching(key, claim, &[kind], records) {
                Ok(all) => self.earlier_findings.extend(
                    all.into_iter()
                        .map(|cited| EarlierFinding { cited, request: exchange.request.clone() }),
                ),
                Err(fault) => faults.push(fault),
            }
        }
        for claim in &call.gives {
            let kinds = [CitationKind::Result, CitationKind::Finding];
            faults.extend(exchange.matching("gives", claim, &kinds, records).err());
        }
        faults.extend(parts(call, &exchange.response.json, records)?);
        faults.extend(words(call, &exchange.response, records)?);
        if !faults.is_empty() {
            return Err(format!("expected\n  {}", faults.join("\n  ")));
        }
        if counts {
            let found = call.finds.iter().chain(&call.refused);
            self.claims.finds.extend(found.map(|claim| claim.clause.clone()));
            self.claims.gives.extend(call.gives.iter().map(|claim| claim.clause.clone()));
            self.claims.clears.extend(call.clears.iter().cloned());
        }
        Ok(())
    }
}

fn status(call: &Call, response: &Response) -> Result<(), String> {
    let (holds, expected) = match call.status {
        Some(status) => (status == u64::from(response.status), format!("status {status}")),
        None if call.expects_failure() => {
            ((400..500).contains(&response.status), "a refusal".to_owned())
        }
        None => (response.is_success(), "success".to_owned()),
    };
    if !holds {
        return Err(format!("expected {expected}, but the response is {}", problem(response)));
    }
    Ok(())
}

/// Checks a step's `has` and `lacks`, and returns what does not hold.
fn parts(call: &Call, json: &Value, records: &Records) -> Result<Vec<String>, String> {
    let mut faults = Vec::new();
    for (key, part, wanted) in [("has", &call.has, true), ("lacks", &call.lacks, false)] {
        let Some(part) = part else { continue };
        if !wanted && text(json, "nextCursor").is_some() {
            faults.push("lacks something, but the list has more pages: add a filter".to_owned());
        }
        let part = records.fill(part)?;
        let all = if wanted { vec![part] } else { each_alone(&part) };
        for part in all.iter().filter(|part| has(json, part) != wanted) {
            let there = short(&counterpart(json, part));
            faults.push(format!("{key} {part}, but the response has {there}"));
        }
    }
    Ok(faults)
}

/// Splits the value of `lacks` into its single members and list entries, because the response must have none of them.
fn each_alone(part: &Value) -> Vec<Value> {
    match part {
        Value::Object(all) if !all.is_empty() => {
            let mut parts = Vec::new();
            for (name, member) in all {
                parts.extend(
                    each_alone(member).into_iter().map(|one| json!({ name.as_str(): one })),
                );
            }
            parts
        }
        Value::Array(all) if !all.is_empty() => all.iter().map(|entry| json!([entry])).collect(),
        _ => vec![part.clone()],
    }
}

/// Checks a step's `says` and `omits`, and returns what does not hold.
fn words(call: &Call, response: &Response, records: &Records) -> Result<Vec<String>, String> {
    let mut faults = Vec::new();
    if call.says.is_empty() && call.omits.is_empty() {
        return Ok(faults);
    }
    let is_html = call.operation.returns_html && response.is_success();
    let page =
        spaced(&if is_html { without_markup(&response.text) } else { response.text.clone() });
    for (key, texts, wanted) in [("says", &call.says, true), ("omits", &call.omits, false)] {
        for words in texts {
            let words = spaced(&plain(&records.fill(words)?));
            if page.contains(&words) != wanted {
                faults.push(format!("{key} \"{words}\", but the text is: {}", short(&page)));
            }
        }
    }
    Ok(faults)
}

/// The text of an HTML page of the API. These pages escape every `<` that does not start a tag.
fn without_markup(html: &str) -> String {
    let body = html.split_once("</head>").map_or(html, |(_, body)| body);
    let mut page = String::new();
    for (tag, text) in body.split('<').filter_map(|piece| piece.split_once('>')) {
        let is_inline = ["strong", "bdi"].contains(&tag.trim_start_matches('/'));
        page.push_str(if is_inline { "" } else { " " });
        page.push_str(text);
    }
    let entities = [("&lt;", "<"), ("&gt;", ">"), ("&quot;", "\""), ("&#39;", "'"), ("&amp;", "&")];
    entities.into_iter().fold(page, |page, (entity, letter)| page.replace(entity, letter))
}

fn spaced(text: &str) -> String {
    text.split_whitespace().join(" ")
}

/// The status of a response, with the reasons if it is a problem.
fn problem(response: &Response) -> String {
    let json = &response.json;
    if response.is_success() {
        return response.status.to_string();
    }
    let errors: Vec<String> = list(json.get("errors")).map(short).collect();
    let (code, detail) = (text(json, "code"), text(json, "detail"));
    let (code, detail) = (code.unwrap_or_default(), detail.unwrap_or_default());
    format!("{} {code}: {detail}{}", response.status, lines(&errors))
}

/// A citation without the members that tell a reader nothing.
fn described(cited: &Citation) -> String {
    let kind = match cited.kind {
        CitationKind::Finding => "the finding",
        CitationKind::Doubt => "a finding that cannot be known",
        CitationKind::Error => "the error",
        CitationKind::Result => "the result",
    };
    let dull = ["clauses", "operations", "etag", "createdAt", "updatedAt", "child", "id"];
    let telling = members(Some(&cited.value))
        .filter(|(name, _)| !dull.contains(&name.as_str()) && !name.ends_with("Id"))
        .map(|(name, value)| (name.clone(), value.clone()));
    format!("{kind} {}", short(&Value::Object(telling.collect())))
}

fn lines(all: &[String]) -> String {
    all.iter().take(MAX_LISTED).map(|line| format!("\n    {line}")).collect()
}
