//! Builds the OpenAPI description of one operation. `#[op]` starts a [`Sketch`], and the handler's extractors and return type
//! each add their part.

use std::collections::{BTreeMap, BTreeSet};

use actix_web::http::Method;
use serde_json::{Value, json};
use utoipa::ToSchema;
use utoipa::openapi::extensions::Extensions;
use utoipa::openapi::path::{
    HttpMethod, OperationBuilder, Parameter, ParameterBuilder, ParameterIn, PathItem, Paths,
};
use utoipa::openapi::request_body::RequestBodyBuilder;
use utoipa::openapi::schema::{ArrayBuilder, ObjectBuilder, Schema, SchemaType, Type};
use utoipa::openapi::{
    Content, ContentBuilder, HeaderBuilder, Ref, RefOr, Required, Response, ResponseBuilder,
    Responses, SecurityRequirement,
};

use crate::Endpoint;
use crate::printed::CSV;
use crate::table::Columns;

/// Name of the only security scheme.
pub(crate) const BEARER: &str = "bearer";

/// The extension of an operation that has the code of its permission, such as `cases.write`.
pub(super) const PERMISSION: &str = "x-permission";

/// Error statuses that every operation can return.
const ALWAYS: [u16; 5] = [400, 406, 429, 500, 503];

/// The description of one operation.
#[derive(Default)]
pub struct Sketch {
    tag: String,
    summary: String,
    description: String,
    status: String,
    scope: Option<String>,
    permission: Option<String>,
    conditional: bool,
    problems: BTreeSet<u16>,
    responses: BTreeMap<u16, Response>,
    body: Option<utoipa::openapi::request_body::RequestBody>,
    pub parameters: Vec<Parameter>,
    pub schemas: Vec<(String, RefOr<Schema>)>,
}

impl Sketch {
    pub fn new(tag: &str, summary: &str, description: &str, status: &str) -> Self {
        Self {
            tag: tag.to_owned(),
            summary: summary.to_owned(),
            description: description.to_owned(),
            status: status.to_owned(),
            problems: ALWAYS.into_iter().collect(),
            ..Self::default()
        }
    }

    /// Adds error statuses that the operation can return.
    pub fn problems(&mut self, statuses: &[u16]) {
        self.problems.extend(statuses);
    }

    /// Sets the required permission and adds the sentence about it to the description.
    pub fn permission(&mut self, scope: &str, who: &str) {
        self.scope = Some(scope.to_owned());
        self.permission = Some(format!("Permission: `{scope}` ({who})."));
        self.problems(&[401, 403]);
    }

    pub fn body<T: ToSchema>(&mut self, media_type: &str) {
        let reference = self.refer::<T>();
        self.raw_body(media_type, Content::new(Some(reference)));
    }

    pub fn raw_body(&mut self, media_type: &str, content: Content) {
        let body =
            RequestBodyBuilder::new().content(media_type, content).required(Some(Required::True));
        self.body = Some(body.build());
        self.problems(&[400, 413, 415, 422]);
    }

    /// Adds an alternative media type for the body.
    pub fn other_body(&mut self, media_type: &str, content: Content) {
        if let Some(body) = &mut self.body {
            body.content.insert(media_type.to_owned(), content.into());
        }
    }

    /// Sets an example for this operation, for body schemas shared by several operations.
    pub fn body_example(&mut self, example: Value) {
        let contents = self.body.iter_mut().flat_map(|body| body.content.values_mut());
        for content in contents {
            if let RefOr::T(content) = content {
                content.example = Some(example.clone());
            }
        }
    }

    pub fn header_parameter(
        &mut self,
        name: &str,
        description: &str,
        required: bool,
        shortest: usize,
        longest: usize,
        example: &str,
    ) {
        let schema = text_schema(longest, example).min_length(Some(shortest)).build();
        self.parameters.push(
            ParameterBuilder::new()
                .name(name)
                .parameter_in(ParameterIn::Header)
                .description(Some(description))
                .required(if required { Required::True } else { Required::False })
                .schema(Some(Schema::Object(schema)))
                .build(),
        );
    }

    /// Adds a JSON response with a named schema.
    pub fn answer<T: ToSchema>(&mut self, status: u16, description: &str, headers: &[&str]) {
        let reference = self.refer::<T>();
        let content = Content::new(Some(reference));
        self.answer_with(status, description, headers, "application/json", content);
    }

    /// Adds a response of any media type; several media types for one status are combined.
    pub fn answer_with(
        &mut self,
        status: u16,
        description: &str,
        headers: &[&str],
        media_type: &str,
        content: Content,
    ) {
        let mut response = match self.responses.remove(&status) {
            Some(response) => ResponseBuilder::from(response),
            None => ResponseBuilder::new().description(description),
        };
        for name in headers {
            response = response.header(*name, header(name));
        }
        self.responses.insert(status, response.content(media_type, content).build());
    }

    pub fn answer_header(&mut self, status: u16, name: &str) {
        if let Some(response) = self.responses.remove(&status) {
            let response = ResponseBuilder::from(response).header(name, header(name));
            self.responses.insert(status, response.build());
        }
    }

    pub fn empty_answer(&mut self, status: u16, description: &str) {
        self.responses.insert(status, Response::new(description));
    }

    /// Marks the response as having an `ETag`, so that a read with `If-None-Match` can return 304.
    pub fn conditional(&mut self) {
        self.conditional = true;
    }

    pub fn page<T: ToSchema>(&mut self) {
        let item = self.refer::<T>();
        self.page_of(&T::name(), item, &Columns::of::<T>());
    }

    fn page_of(&mut self, item_name: &str, item: RefOr<Schema>, columns: &Columns) {
        let name = format!("{item_name}Page");
        let cursor = text_schema(1024, "eyJ2IjoxfQ")
            .schema_type(SchemaType::from_iter([Type::String, Type::Null]))
            .description(Some(
                "Cursor of the next page, to be sent as `cursor`; null on the last page.",
            ))
            .build();
        let complete = ObjectBuilder::new()
            .schema_type(Type::Boolean)
            .description(Some("False if the list may omit a child who is hidden from the caller; otherwise absent. A table then has the header `Export-Complete: false`."));
        let page = ObjectBuilder::new()
            .schema_type(SchemaType::Type(Type::Object))
            .description(Some(format!("A page of a list of {item_name}.")))
            .property(
                "items",
                ArrayBuilder::new()
                    .items(item)
                    .max_items(Some(200))
                    .description(Some("Items on this page.")),
            )
            .property("nextCursor", cursor)
            .property(crate::page::COMPLETE, complete)
            .required("items")
            .required("nextCursor")
            .build();
        self.schemas.push((name.clone(), RefOr::T(Schema::Object(page))));
        for limit in self.parameters.iter_mut().filter(|parameter| parameter.name == "limit") {
            let about = "Maximum number of items on a page. With `Accept: text/csv` the maximum and the default are 10,000.";
            limit.description = Some(about.to_owned());
        }
        let mut about =
            "A page of the list. Send `Accept: text/csv` for a table with up to 10,000 rows."
                .to_owned();
        if !columns.open().is_empty() {
            about += &format!(
                " An object in `{}` is written as JSON. Its fields also follow as further columns, unless you send `Accept: text/csv; columns=fixed`.",
                columns.open().join("` or `")
            );
        }
        let page = Content::new(Some(RefOr::Ref(Ref::from_schema_name(&name))));
        self.answer_with(200, &about, &["Link"], "application/json", page.clone());
        // CSV is given the same schema as JSON. With a string schema, generated clients would return a union of a page and a
        // string.
        self.table(page, &columns.names());
    }

    /// Adds a table to the response with the status 200. Its columns are in the description, and in `x-columns` for programs.
    pub(crate) fn table(&mut self, mut content: Content, columns: &[&str]) {
        content.extensions = Some(Extensions::builder().add("x-columns", json!(columns)).build());
        self.answer_with(200, "The table.", &[], CSV, content);
        if let Some(response) = self.responses.get_mut(&200) {
            response.description += &format!("\n\nColumns: `{}`.", columns.join("`, `"));
        }
    }

    /// Adds a further media type to a list. Like CSV it keeps the schema of JSON, so that generated clients keep their types.
    pub fn list_also_as(&mut self, media_type: &str) {
        if let Some(response) = self.responses.get_mut(&200)
            && let Some(content) = response.content.get("application/json").cloned()
        {
            response.content.insert(media_type.to_owned(), content);
        }
    }

    /// Registers a schema with all schemas that it uses, and returns a reference to it.
    pub fn refer<T: ToSchema>(&mut self) -> RefOr<Schema> {
        let name = T::name().into_owned();
        self.schemas.push((name.clone(), T::schema()));
        T::schemas(&mut self.schemas);
        RefOr::Ref(Ref::from_schema_name(name))
    }

    /// Completes the description of an operation.
    pub fn into_paths(mut self, endpoint: &Endpoint) -> Paths {
        let Endpoint { id, path, .. } = *endpoint;
        let method = match endpoint.method {
            Method::POST => HttpMethod::Post,
            Method::PUT => HttpMethod::Put,
            Method::PATCH => HttpMethod::Patch,
            Method::DELETE => HttpMethod::Delete,
            _ => HttpMethod::Get,
        };
        if path.contains('{') {
            self.problems(&[404]);
        }
        if self.conditional && method == HttpMethod::Get {
            self.header_parameter(
                "If-None-Match",
                "The `ETag` of your copy. If it is still current, the response is 304 without a body.",
                false,
                0,
                1000,
                "\"v1\"",
            );
            let held =
                ResponseBuilder::new().description("Not modified.").header("ETag", header("ETag"));
            self.responses.insert(304, held.build());
        }
        let mut responses = Responses::new();
        for (status, mut response) in self.responses {
            crate::plain_text::describe(&mut response);
            response.headers.insert("X-Request-ID".to_owned(), RefOr::T(header("X-Request-ID")));
            responses.responses.insert(status.to_string(), RefOr::T(response));
        }
        for status in &self.problems {
            let reference = Ref::new(format!("#/components/responses/Problem{status}"));
            responses.responses.insert(status.to_string(), RefOr::Ref(reference));
        }
        let security = match &self.scope {
            Some(scope) => vec![SecurityRequirement::new(BEARER, [scope.as_str()])],
            None => Vec::new(),
        };
        let public = || "Permission: none; this operation is public.".to_owned();
        let paragraphs = [self.description, self.permission.unwrap_or_else(public)];
        let mut operation = OperationBuilder::new()
            .tag(self.tag)
            .operation_id(Some(id))
            .summary(Some(self.summary))
            .description(Some(paragraphs.join("\n\n")))
            .securities(Some(security))
            .responses(responses)
            .request_body(self.body);
        for parameter in self.parameters {
            operation = operation.parameter(parameter);
        }
        let mut operation = operation.build();
        let mut extensions = Extensions::builder().add("x-status", json!(self.status));
        if let Some(permission) = self.scope {
            extensions = extensions.add(PERMISSION, permission);
        }
        operation.extensions = Some(extensions.build());
        let mut paths = Paths::new();
        paths.paths.insert(path.to_owned(), PathItem::new(method, operation));
        paths
    }
}

pub(crate) fn header(name: &str) -> utoipa::openapi::header::Header {
    let (description, example) = match name {
        "ETag" => (
            "Version of the resource. Send it as `If-Match` to change the resource, or as `If-None-Match` to read it again.",
            "\"v1\"",
        ),
        "Location" => (
            "Path of the resource.",
            "/v1/councils/anytown/cases/01980f0e-8a70-7c55-9d36-1b1f5a8f0c11",
        ),
        "Link" => (
            "The next page, as `rel=\"next\"` (RFC 8288); absent on the last page.",
            "</v1/councils/anytown/cases?cursor=eyJ2IjoxfQ>; rel=\"next\"",
        ),
        "Export-Complete" => (
            "`false` if children may be missing: some cannot be sent, the caller's scope is not the whole council, or some cases are hidden.",
            "true",
        ),
        "Unprintable-Characters" => (
            "Number of different characters that the PDF file shows as a mark, because its fonts lack them; absent if there are none. The HTML page has the full text.",
            "2",
        ),
        "Content-Disposition" => (
            "A name under which to save the file. It contains no personal data.",
            "attachment; filename=\"care_plan-v1.pdf\"",
        ),
        "Retry-After" => ("Seconds to wait before the next attempt.", "1"),
        "WWW-Authenticate" => ("Authentication scheme (RFC 6750).", "Bearer"),
        _ => ("Id of the request.", "01980f0e-8a70-7c55-9d36-1b1f5a8f0c11"),
    };
    let schema = text_schema(2000, example).build();
    HeaderBuilder::new().schema(Some(Schema::Object(schema))).description(Some(description)).build()
}

pub fn content(schema: RefOr<Schema>, example: Value) -> Content {
    ContentBuilder::new().schema(Some(schema)).example(Some(example)).build()
}

pub(crate) fn text_schema(longest: usize, example: &str) -> ObjectBuilder {
    ObjectBuilder::new().schema_type(Type::String).max_length(Some(longest)).examples([example])
}
