//! The complete API description: the parts common to all operations, and post-processing.

use std::collections::BTreeSet;

use serde_json::{Value, json};
use utoipa::openapi::info::{ContactBuilder, InfoBuilder, LicenseBuilder};
use utoipa::openapi::security::{HttpAuthScheme, HttpBuilder, SecurityScheme};
use utoipa::openapi::tag::TagBuilder;
use utoipa::openapi::{
    Components, Content, OpenApi, OpenApiBuilder, Paths, Ref, RefOr, ResponseBuilder, ServerBuilder,
};
use utoipa::{PartialSchema, ToSchema};

use super::sketch::{BEARER, header};
use crate::problem::{PROBLEM_JSON, ProblemBody, ProblemCode};
use crate::{Configure, Routes, filters};

const ABOUT: &str = "Permanence panels of English councils: cases, sittings, bookings, decisions and drift, under each council's own policy.\n\n\
     Each council's policy is a rulebook. Its rules can be evaluated without storing anything, and every answer cites the clauses that it is based on.\n\n\
     - Errors are `application/problem+json` (RFC 9457) with a stable `code`; `errors` has a pointer to each error in the request.\n\
     - A record outside your scope returns 404, exactly like one that does not exist.\n\
     - A change requires `If-Match` with the `ETag` that you have read: 428 without it, 412 if the record was changed in the meantime.\n\
     - A POST that creates something accepts an `Idempotency-Key`: repeating the request with the same key returns the first response, and nothing is created twice.\n\
     - Lists are paginated: `limit` and `cursor`, with `nextCursor` in the body and `Link` in the header.\n\
     - New fields and codes can be added to responses at any time; requests with unknown fields are rejected.\n\
     - `PATCH` takes a JSON merge patch, as `application/merge-patch+json` or `application/json`. Null clears a field, and so does naming it under `clear`. The generated C# client must send `clear`.\n\
     - Every request accepts the header `X-Request-ID`, your id for it. The response returns it if it has at most 64 letters, digits, `.`, `-` or `_`.\n\
     - Begin with the core operations, which have `x-core`. `/openapi-core.json` describes only these. Generate a new client from `/openapi-grouped.json`.\n\n\
     Some records have more than one name:\n\n\
     - A *task* is an action, a letter, a record, a distribution or a notice. Names in the API also call it a *follow-up*: `getFollowUp` returns its record, and `getTask` adds the child, under the same id. `listTasks` and `completeTask` work for every kind.\n\
     - *Paperwork* and *papers* are the same. `submitPaperwork` submits one paper.\n\
     - An *exception* is a *finding* that a child is overdue, which is *drift*. Begin with the *weekly list*, `listOverdueChildren`, which has one row for each child.\n\
     - `approveSittingMinutes` approves minutes that are written here. `approveMinutes` is for minutes that are kept in another system.\n\
     - `why` and `reason` both explain a change. Patches of cases, care events, forms and tracker entries have `why`; other requests have `reason`.\n\
     - An extract of the Standard Safeguarding Dataset has the import kind `ssd`. The kind `ssda903` is for the statutory return, but reads such extracts too.\n\
     - Some responses wrap a record with what belongs to it, such as `booking` with its papers. They have the record's `id` and `etag` at the top too.\n\
     - Name a member of staff by their `reference`, which is the id in their token. Every field for a worker, a person or an assignee takes it, unless its name ends in \"Id\".";

const TAGS: &[(&str, &str)] = &[
    ("Service", "Health of the server, and its API description."),
    (
        "Councils",
        "The councils on this server, with the clauses of their policies and their code lists.",
    ),
    ("Policy", "Stateless policy questions: nothing is stored and no case is needed."),
    ("Cases", "Children's cases and the facts known about their care."),
    (
        "Care history",
        "Episodes, reviews, plans, assessments and other events of a child's care, each with its source.",
    ),
    ("Panel", "Sittings, bookings, papers, attendance, decisions and tasks."),
    ("People", "Members of staff, carers and others whom records refer to."),
    ("Forms", "The forms defined by a policy, and submitted forms."),
    ("Drift", "Due dates, and children who are overdue under their council's policy."),
    ("Integration", "Returns and other data from councils' own systems."),
    ("Audit", "Changes and reads, with the caller responsible for each."),
];

/// Builds the API description of these routes; needs no server, database or plugin.
pub fn document(routes: Configure) -> Value {
    let mut document = frame();
    let Routes { endpoints, additions, reference } = Routes::configured(routes);
    for endpoint in endpoints {
        let mut sketch = (endpoint.sketch)();
        let components = document.components.get_or_insert_with(Components::new);
        components.schemas.extend(std::mem::take(&mut sketch.schemas));
        document.paths.merge(sketch.into_paths(&endpoint));
    }
    let mut document = finish(document);
    additions.iter().for_each(|add| add(&mut document));
    super::subset::mark(&mut document, &reference);
    document
}

fn frame() -> OpenApi {
    let contact = ContactBuilder::new().name(Some("Permanence"));
    let info = InfoBuilder::new()
        .title("Permanence")
        .version(env!("CARGO_PKG_VERSION"))
        .description(Some(ABOUT))
        .contact(Some(contact.build()))
        .license(Some(LicenseBuilder::new().name("MIT").identifier(Some("MIT")).build()));
    OpenApiBuilder::new()
        .info(info.build())
        .servers(Some([ServerBuilder::new().url("/").description(Some("This server.")).build()]))
        .paths(Paths::new())
        .build()
}

/// Adds the parts that operations refer to: problems, the security scheme, tags and examples.
fn finish(mut document: OpenApi) -> Value {
    let used: BTreeSet<String> =
        operations(&document).filter_map(|operation| operation.tags.clone()).flatten().collect();
    document.tags = Some(
        TAGS.iter()
            .filter(|(name, _)| used.contains(*name))
            .map(|(name, text)| TagBuilder::new().name(*name).description(Some(*text)).build())
            .collect(),
    );
    let statuses: BTreeSet<u16> = operations(&document)
        .flat_map(|operation| operation.responses.responses.keys())
        .filter_map(|status| status.parse().ok())
        .filter(|status| *status >= 400)
        .collect();
    let components = document.components.get_or_insert_with(Components::new);
    components.schemas.insert(ProblemBody::name().into_owned(), ProblemBody::schema());
    let mut referred = Vec::new();
    ProblemBody::schemas(&mut referred);
    components.schemas.extend(referred);
    for status in statuses {
        components.responses.insert(format!("Problem{status}"), RefOr::T(problem_response(status)));
    }
    components.security_schemes.insert(
        BEARER.to_owned(),
        RefOr::T(SecurityScheme::Http(
            HttpBuilder::new()
                .scheme(HttpAuthScheme::Bearer)
                .bearer_format("JWT")
                .description(Some(
                    "An OAuth 2 access token as a signed JWT (RFC 9068, validated according to RFC 8725) from one of the configured issuers. \
                     Each operation names the permission that it requires; the caller's roles grant permissions.",
                ))
                .build(),
        )),
    );
    let mut document = serde_json::to_value(&document).unwrap_or_default();
    order_extensions(&mut document);
    limit_filters(&mut document);
    super::values::explain(&mut document);
    super::open::mark(&mut document);
    super::codes::open(&mut document);
    super::code_lists::name(&mut document);
    super::examples::complete(document)
}

/// Puts each operation's permission last. `utoipa` writes extensions in an order that differs between runs.
fn order_extensions(document: &mut Value) {
    for operation in super::operations_mut(document).filter_map(Value::as_object_mut) {
        let permission = operation.shift_remove_entry(super::sketch::PERMISSION);
        operation.extend(permission);
    }
}

/// Gives the entries of filters the format of the names that they accept.
fn limit_filters(document: &mut Value) {
    let lists = super::operations_mut(document).filter_map(|one| one.get_mut("parameters"));
    for parameter in lists.filter_map(Value::as_array_mut).flatten() {
        let pattern = parameter.get("name").and_then(Value::as_str).and_then(filters::pattern);
        let entry = parameter.pointer_mut("/schema/items");
        let entry = entry.filter(|entry| entry.get("$ref").is_none());
        if let Some((pattern, entry)) = pattern.zip(entry) {
            super::set(entry, "pattern", json!(pattern));
            super::set(entry, "maxLength", json!(80));
        }
    }
}

fn operations(document: &OpenApi) -> impl Iterator<Item = &utoipa::openapi::path::Operation> {
    document.paths.paths.values().flat_map(|item| {
        [&item.get, &item.post, &item.put, &item.patch, &item.delete]
            .into_iter()
            .filter_map(Option::as_ref)
    })
}

fn problem_response(status: u16) -> utoipa::openapi::Response {
    let codes = ProblemCode::ALL.iter().filter(|code| code.status() == status);
    let meanings: Vec<String> =
        codes.map(|code| format!("`{}`: {}.", code.as_str(), code.title())).collect();
    let schema = RefOr::Ref(Ref::from_schema_name(ProblemBody::name()));
    let response = ResponseBuilder::new()
        .description(meanings.join(" "))
        .header("X-Request-ID", header("X-Request-ID"))
        .content(PROBLEM_JSON, Content::new(Some(schema)));
    let name = match status {
        401 => "WWW-Authenticate",
        // If a resource with the same reference already exists, this is its location.
        409 => "Location",
        429 | 503 => "Retry-After",
        _ => return response.build(),
    };
    response.header(name, header(name)).build()
}
