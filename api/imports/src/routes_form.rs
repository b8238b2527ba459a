//! Reads an import that is uploaded as `multipart/form-data`. Each file is stored while it arrives, so it can have any size.

use permanence_http::problem::{FieldError, Problem};
use permanence_http::{Form, FormPart, FormParts, Reply};
use permanence_service::Fault;
use serde_json::json;
use utoipa::openapi::schema::{ArrayBuilder, ObjectBuilder, SchemaType, Type};

use crate::routes::{ImportCreate, MAX_NAME_LENGTH, is_usable_name, year_of};
use crate::service::IncomingUpload;
use crate::tables::mapping;
use crate::views::ImportKind;

/// Number of errors after which the rest of a form is not read.
const MAX_FAULTS: usize = 1_000;

const MAX_FILES: usize = 500;

impl FormParts for ImportCreate {
    fn form() -> ObjectBuilder {
        let text = || ObjectBuilder::new().schema_type(SchemaType::Type(Type::String));
        let switch =
            |about: &str| text().enum_values(Some(["true", "false"])).description(Some(about));
        ObjectBuilder::new()
            .schema_type(SchemaType::Type(Type::Object))
            .description(Some(
                "The same request as a form, for returns of any size: files are stored as they arrive.",
            ))
            .property(
                "kind",
                text()
                    .enum_values(Some(["ssda903", "ssd", "annex_a", "csc_api", "tables"]))
                    .description(Some("Kind of data. It only labels the import: each file is recognised by its content.")),
            )
            .property(
                "dryRun",
                switch("Whether to create only the report and store nothing else."),
            )
            .property(
                "confirm",
                switch("Whether to import files that are older than the stored data or lack many of its records."),
            )
            .property("again", switch("Whether to import the files even if the latest import had the same ones."))
            .property(
                "complete",
                switch("Whether the SSD extract has all that the case system holds on the children in it, for the last six years."),
            )
            .property("storeNames", switch("Whether to store the children's names from `ssd_person` or Annex A list 8."))
            .property(
                "collectionYear",
                text()
                    .pattern(Some("^20[0-9]{2}-[0-9]{2}$"))
                    .examples([json!("2024-25")])
                    .description(Some(
                        "Collection year of the next file in the form, if the file does not show it.",
                    )),
            )
            .property(
                "mapping",
                text()
                    .max_length(Some(mapping::MAX_BYTES))
                    .examples([json!("[]")])
                    .description(Some("How to read the council's own spreadsheets: the list `mapping` as JSON.")),
            )
            .property(
                "files",
                ArrayBuilder::new()
                    .items(text().content_encoding("binary").content_media_type("text/csv"))
                    .min_items(Some(1))
                    .max_items(Some(MAX_FILES))
                    .description(Some(
                        "One part for each file, with its file name: CSV tables or the department's XML.",
                    )),
            )
            .required("kind")
            .required("files")
    }
}

/// Reads the parts of a form into a new import.
struct FormReader<'a> {
    form: &'a mut Form,
    arriving: &'a mut IncomingUpload,
    has_kind: bool,
    dry_run: bool,
    /// The collection year of the next file.
    year: Option<i32>,
    faults: Vec<FieldError>,
}

/// Reads a form to its end and reports all errors together. Returns whether this is a dry run, and the hash over all files.
pub(crate) async fn receive(
    form: &mut Form,
    arriving: &mut IncomingUpload,
) -> Reply<(bool, String)> {
    let faults = Vec::new();
    let mut reader =
        FormReader { form, arriving, has_kind: false, dry_run: false, year: None, faults };
    while let Some(mut part) = reader.form.next().await? {
        match part.name().to_owned().as_str() {
            "files" => reader.file(&mut part).await?,
            "mapping" => reader.mapping(&mut part).await?,
            name => {
                let text = reader.form.text(&mut part).await?;
                reader.text(name, text.as_deref());
            }
        }
        if reader.faults.len() >= MAX_FAULTS {
            return Err(Problem::invalid(reader.faults));
        }
    }
    let FormReader { has_kind, dry_run, mut faults, .. } = reader;
    if !has_kind {
        faults.push(FieldError::body("/kind", "missing_member", "This part is required."));
    }
    if arriving.count() == 0 && faults.is_empty() {
        let message = format!("An import must have 1 to {MAX_FILES} files.");
        faults.push(FieldError::body("/files", "too_few", message));
    }
    if !faults.is_empty() {
        return Err(Problem::invalid(faults));
    }
    let hash = arriving.complete().await?;
    form.is_equal_to(&format!("{dry_run} {hash}"));
    Ok((dry_run, hash))
}

impl FormReader<'_> {
    fn text(&mut self, name: &str, text: Option<&str>) {
        let switch = |member: &mut bool| {
            *member = text == Some("true");
            matches!(text, Some("true" | "false"))
        };
        let is_good = match name {
            "kind" => {
                self.has_kind = true;
                let kind = text.and_then(ImportKind::from_code);
                self.arriving.kind = kind.map_or(self.arriving.kind, ImportKind::as_str);
                kind.is_some()
            }
            "dryRun" => switch(&mut self.dry_run),
            "confirm" => switch(&mut self.arriving.confirmed),
            "again" => switch(&mut self.arriving.again),
            "complete" => switch(&mut self.arriving.declared.complete),
            "storeNames" => switch(&mut self.arriving.declared.store_names),
            "collectionYear" => {
                self.year = text.and_then(year_of);
                self.year.is_some()
            }
            _ => {
                let message = "The form has a part with an unknown name.";
                self.faults.push(FieldError::body("", "unknown_member", message));
                true
            }
        };
        if !is_good {
            let message = "This is not one of the allowed values.";
            self.faults.push(FieldError::body(format!("/{name}"), "invalid_value", message));
        }
    }

    async fn mapping(&mut self, part: &mut FormPart) -> Reply<()> {
        let mut text = Vec::new();
        while let Some(bytes) = self.form.bytes(part).await? {
            if text.len() <= mapping::MAX_BYTES {
                text.extend_from_slice(&bytes);
            }
        }
        let read = match mapping::parse_json(&text) {
            _ if text.len() > mapping::MAX_BYTES => Err(vec![mapping::too_large()]),
            Ok(value) => mapping::read(&value),
            Err(error) => {
                let (line, column) = (error.line(), error.column());
                let message =
                    format!("This is not valid JSON in UTF-8 (line {line}, column {column}).");
                Err(vec![Fault::new("/mapping", "invalid_value", message)])
            }
        };
        let error = |fault: Fault| FieldError::body(fault.pointer, fault.code, fault.message);
        match read {
            Ok(mapping) => self.arriving.request.mapping.extend(mapping),
            Err(faults) => self.faults.extend(faults.into_iter().map(error)),
        }
        Ok(())
    }

    async fn file(&mut self, part: &mut FormPart) -> Reply<()> {
        let place = self.arriving.count();
        let name = part.file_name().unwrap_or_default();
        let year = self.year.take();
        if place >= MAX_FILES {
            let message = format!("An import must have 1 to {MAX_FILES} files.");
            return Err(Problem::invalid(vec![FieldError::body("/files", "too_many", message)]));
        }
        if !is_usable_name(&name) {
            let message = format!(
                "A file name must have 1 to {MAX_NAME_LENGTH} characters and no control characters."
            );
            let pointer = format!("/files/{place}/name");
            self.faults.push(FieldError::body(pointer, "invalid_value", message));
        }
        self.arriving.file(name, year).await?;
        while let Some(bytes) = self.form.bytes(part).await? {
            // After an error the rest is read only to find further errors.
            if self.faults.is_empty() {
                self.arriving.write(&bytes).await?;
            }
        }
        Ok(())
    }
}
