//! Documents to read and print, as HTML or PDF, and tables as CSV.

use std::marker::PhantomData;

use actix_web::body::BoxBody;
use actix_web::http::header::{
    CONTENT_DISPOSITION, CONTENT_SECURITY_POLICY, HeaderName, HeaderValue,
};
use actix_web::{HttpRequest, HttpResponse, Responder};
use permanence_pages::{Cell, Document, PdfFile, csv, html, html_overview, pdf_file};
use serde_json::Value;
use utoipa::openapi::schema::{ObjectBuilder, Schema, SchemaType, Type};
use utoipa::openapi::{Content, RefOr};

use crate::openapi::{Answers, Sketch, content};
use crate::problem::Problem;
use crate::request_checks::preferred;

const HTML: &str = "text/html";
const PDF: &str = "application/pdf";
pub(super) const CSV: &str = "text/csv";

/// The `Content-Security-Policy` of a document, which needs no scripts, pictures or other files.
const ALLOWED: &str = "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'self'";

/// 200 with a document as HTML, or as PDF if the client prefers it.
#[derive(Debug, Clone)]
pub struct Printed {
    name: String,
    document: Document,
}

/// 200 with a document as a wide page of HTML, with the name of its file.
#[derive(Debug, Clone)]
pub struct Overview(pub &'static str, pub Document);

/// 200 with a table as CSV. With a [`Heading`], the API description has its columns.
#[derive(Debug, Clone)]
pub struct Spreadsheet<H = ()> {
    name: String,
    bytes: Vec<u8>,
    heading: PhantomData<H>,
}

/// Declares the columns of a CSV response that is not a paged list.
pub trait Heading {
    const COLUMNS: &'static [&'static str];
}

impl Printed {
    /// `name` is the file name without its extension, and must not name a person. It can contain a case reference with any
    /// characters, so only letters, digits and hyphens are kept.
    pub fn new(name: impl Into<String>, document: Document) -> Self {
        let name = name.into().replace(|it: char| !it.is_ascii_alphanumeric() && it != '-', "_");
        Self { name, document }
    }
}

impl Spreadsheet {
    /// A table. The name of the file is without its ending, and contains no personal data.
    pub fn new(name: impl Into<String>, bytes: Vec<u8>) -> Self {
        Self { name: name.into(), bytes, heading: PhantomData }
    }
}

impl<H: Heading> Spreadsheet<H> {
    /// A table from rows that have a cell for each column of `H`.
    pub fn of(name: impl Into<String>, rows: impl IntoIterator<Item = Vec<Cell>>) -> Self {
        Self { name: name.into(), bytes: csv(H::COLUMNS, rows), heading: PhantomData }
    }
}

fn file(media_type: &str, name: &str, bytes: Vec<u8>) -> HttpResponse {
    let mut response = HttpResponse::Ok();
    response.content_type(media_type).insert_header((CONTENT_SECURITY_POLICY, ALLOWED));
    if let Ok(place) = HeaderValue::from_str(&format!("inline; filename=\"{name}\"")) {
        response.insert_header((CONTENT_DISPOSITION, place));
    }
    response.body(bytes)
}

impl Responder for Printed {
    type Body = BoxBody;

    fn respond_to(self, request: &HttpRequest) -> HttpResponse {
        if preferred(request, &[HTML, PDF]) != Some(PDF) {
            let text = html(&self.document).into_bytes();
            return file("text/html; charset=utf-8", &format!("{}.html", self.name), text);
        }
        match pdf_file(&self.document) {
            Ok(PdfFile { bytes, unprintable }) => {
                let mut response = file(PDF, &format!("{}.pdf", self.name), bytes);
                if unprintable > 0 {
                    let name = HeaderName::from_static("unprintable-characters");
                    response.headers_mut().insert(name, HeaderValue::from(unprintable));
                }
                response
            }
            Err(error) => HttpResponse::from_error(Problem::internal(error)),
        }
    }
}

impl Responder for Overview {
    type Body = BoxBody;

    fn respond_to(self, _: &HttpRequest) -> HttpResponse {
        let text = html_overview(&self.1, "").into_bytes();
        file("text/html; charset=utf-8", &format!("{}.html", self.0), text)
    }
}

impl<H> Responder for Spreadsheet<H> {
    type Body = BoxBody;

    fn respond_to(self, _: &HttpRequest) -> HttpResponse {
        file("text/csv; charset=utf-8", &format!("{}.csv", self.name), self.bytes)
    }
}

/// Describes a file in the API description; `example` is the beginning of such a file.
fn body(example: &str) -> Content {
    let schema = ObjectBuilder::new().schema_type(SchemaType::Type(Type::String)).build();
    content(RefOr::T(Schema::Object(schema)), Value::from(example))
}

impl Answers for Printed {
    const PRODUCES: &'static [&'static str] = &[HTML, PDF];

    fn describe(sketch: &mut Sketch) {
        let about = "The document. Send `Accept: application/pdf` for PDF.";
        sketch.answer_with(200, about, &[], HTML, body("<!DOCTYPE html>"));
        sketch.answer_with(200, about, &["Unprintable-Characters"], PDF, body("%PDF-1.7"));
    }
}

impl Answers for Spreadsheet {
    const PRODUCES: &'static [&'static str] = &[CSV];

    fn describe(sketch: &mut Sketch) {
        let example = body("Figure,Count\r\nSittings held,12\r\n");
        sketch.answer_with(200, "The table.", &[], CSV, example);
    }
}

impl<H: Heading> Answers for Spreadsheet<H> {
    const PRODUCES: &'static [&'static str] = &[CSV];

    fn describe(sketch: &mut Sketch) {
        sketch.table(body(&format!("{}\r\n", H::COLUMNS.join(","))), H::COLUMNS);
    }
}
