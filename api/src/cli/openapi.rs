//! `permanence openapi`: writes the API description, or checks the committed file.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use permanence_http::openapi::document;
use permanence_http::openapi::downgrade::{v2_0, v3_0};
use permanence_http::openapi::grouped::grouped;
use permanence_http::openapi::postman::collection;
use permanence_http::openapi::subset::core_only;
use serde_json::Value;

use super::{Failure, hints};

/// Options of the command.
#[derive(Debug, Args)]
pub struct Options {
    /// Change nothing; fail if the file is not up to date
    #[arg(long)]
    check: bool,
    /// Path of the API description
    #[arg(long, default_value = "openapi/permanence.json")]
    file: PathBuf,
    /// Format of the API description; for another one, give another --file
    #[arg(long, value_enum, default_value = "3.1")]
    format: Format,
}

/// Format of the API description.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    /// OpenAPI 3.1
    #[value(name = "3.1")]
    Current,
    /// OpenAPI 3.1 for new clients: grouped as at /docs/, and with more types
    Grouped,
    /// OpenAPI 3.1 with only the core operations
    Core,
    /// OpenAPI 3.0.3
    #[value(name = "3.0")]
    V3_0,
    /// Swagger 2.0
    #[value(name = "2.0")]
    V2_0,
    /// Postman collection
    Postman,
}

/// Writes or checks the file.
pub fn run(options: &Options) -> Result<(), Failure> {
    let written = match options.format {
        Format::Current => text()?,
        Format::Grouped => converted(|all| grouped(all.clone(), crate::routes::configure))?,
        Format::Core => converted(|all| core_only(all.clone()))?,
        Format::V3_0 => converted(v3_0)?,
        Format::V2_0 => converted(v2_0)?,
        Format::Postman => converted(collection)?,
    };
    let file = options.file.display();
    let hint = "name another with --file, such as `--file openapi.json`";
    if options.check {
        let committed = std::fs::read_to_string(&options.file).map_err(|cause| {
            format!("{file} cannot be read: {}", hints::if_missing(&cause, hint))
        })?;
        if committed != written {
            return Err(format!(
                "{file} is not up to date: run `permanence openapi` and commit it"
            )
            .into());
        }
        return Ok(());
    }
    std::fs::write(&options.file, written).map_err(|cause| {
        format!("{file} cannot be written: {}", hints::if_missing(&cause, hint))
    })?;
    Ok(())
}

fn converted(convert: fn(&Value) -> Value) -> Result<String, serde_json::Error> {
    Ok(serde_json::to_string_pretty(&convert(&document(crate::routes::configure)))? + "\n")
}

/// The API description in the format of the committed file.
pub fn text() -> Result<String, serde_json::Error> {
    converted(Value::clone)
}
