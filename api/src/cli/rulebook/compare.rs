//! `permanence rulebook compare`: what a draft would change on the weekly list, in a service or in a council's files.

mod text;

use std::fs::File;
use std::io::{Read as _, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use chrono::NaiveDate;
use clap::Args;
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_core::care::CollectionYear;
use permanence_drift::comparisons::service::{self, PolicyPair, Side};
use permanence_drift::comparisons::views::PolicyComparison;
use permanence_host::plugins::{FileKind, LibraryConfig, MAX_RULEBOOK_BYTES};
use permanence_service::config::Config;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Value, json};

use crate::cli::Failure;
use crate::cli::report::{date, work};
use crate::cli::rulebooks::{Rulebooks, compile, library, rulebook};
use permanence_play::remote::Remote;

/// Options of the command.
#[derive(Debug, Args)]
pub struct Options {
    /// The draft: a YAML file, a folder or a built file
    #[arg(value_parser = rulebook)]
    file: PathBuf,
    /// Files or folders with the council's returns, to compare on these without a server
    returns: Vec<PathBuf>,
    /// URL of the server
    #[arg(long, env = "PERMANENCE_URL", default_value = "http://127.0.0.1:8080")]
    url: String,
    /// Access token of a user who may read the cases and the weekly list; for a development server, `permanence token` creates one
    #[arg(long, env = "PERMANENCE_TOKEN", hide_env_values = true)]
    #[arg(required_unless_present = "returns")]
    token: Option<String>,
    /// Day of the list, such as 2026-03-31 [default: today]
    #[arg(long, value_name = "DATE", value_parser = date)]
    as_of: Option<NaiveDate>,
    /// Edition of the draft [default: the one in force on that day]
    #[arg(long, value_name = "ID")]
    edition: Option<String>,
    /// Print the whole answer of `compareCouncils` as JSON
    #[arg(long)]
    json: bool,
    /// With returns: the active rulebook [default: the installed one of the draft's council]
    #[arg(long, value_name = "FILE", value_parser = rulebook, requires = "returns")]
    against: Option<PathBuf>,
    /// With --against: the library that has the code of its coded rules
    #[arg(long, value_name = "FILE", value_parser = library, requires = "against")]
    library: Option<LibraryConfig>,
    /// With returns: day from which the council's own process steps are tracked; unlike in `report`, every kind of step
    /// counts as tracked
    #[arg(long, value_name = "DATE", value_parser = date, requires = "returns")]
    steps_tracked_from: Option<NaiveDate>,
    /// With returns: their collection year, such as 2025-26, if the files do not show it
    #[arg(long, requires = "returns")]
    year: Option<CollectionYear>,
}

/// Compares the draft with the active rules and prints the result.
///
/// # Errors
///
/// If the draft is faulty, or the service or the files cannot be read. A difference is not an error.
pub fn run(options: &Options, config: Config, out: &mut impl Write) -> Result<(), Failure> {
    let (council, draft) = read(&options.file)?;
    let first = first_edition(&draft);
    let answer = match options.token.as_ref().filter(|_| options.returns.is_empty()) {
        Some(token) => {
            let against = json!({ "draft": draft, "edition": options.edition });
            let body = json!({ "asOf": options.as_of, "against": against, "caseload": true });
            let remote = Remote::new(&options.url, token.clone())?;
            let path = format!("/v1/councils/{council}/comparisons");
            actix_web::rt::System::new().block_on(remote.post(&path, &body))?
        }
        None => in_files(options, config, &council, draft)?,
    };
    match options.json {
        true => Ok(writeln!(out, "{answer:#}")?),
        false => Ok(text::write(&serde_json::from_value(answer)?, first.as_deref(), out)?),
    }
}

/// The id of the draft's first edition, which also applies to all earlier days.
fn first_edition(draft: &Value) -> Option<String> {
    let editions = draft.get("editions")?.as_array()?.iter().filter_map(|it| it.get("edition"));
    let first = editions.min_by_key(|&it| it.get("effective_from").and_then(Value::as_str))?;
    first.get("id")?.as_str().map(str::to_owned)
}

/// The draft's council and its document.
fn read(path: &Path) -> Result<(CouncilCode, Value), Failure> {
    let place = path.display();
    let mut text = String::new();
    match FileKind::of(path) {
        FileKind::Yaml => text = compile(path).map_err(|problems| problems.join("\n"))?,
        _ => {
            let limit = u64::try_from(MAX_RULEBOOK_BYTES)?;
            let read = File::open(path).and_then(|it| it.take(limit + 1).read_to_string(&mut text));
            if read.map_err(|cause| format!("{place} cannot be read: {cause}"))?
                > MAX_RULEBOOK_BYTES
            {
                return Err(format!("{place} is larger than {limit} bytes").into());
            }
        }
    }
    let mut draft: Value =
        serde_json::from_str(&text).map_err(|cause| format!("{place} is not JSON: {cause}"))?;
    let code = draft.pointer("/council/code").and_then(Value::as_str);
    let code = code.and_then(|code| CouncilCode::new(code).ok());
    let code = code.ok_or_else(|| format!("{place} is not a rulebook: it has no council code"))?;
    // Stories do not affect the comparison, and would count towards the server's limits.
    draft.as_object_mut().and_then(|members| members.remove("stories"));
    Ok((code, draft))
}

fn in_files(
    options: &Options,
    mut config: Config,
    code: &CouncilCode,
    draft: Value,
) -> Result<Value, Failure> {
    let councils = Rulebooks {
        files: Vec::from_iter(options.against.clone()),
        libraries: Vec::from_iter(options.library.clone()),
    }
    .councils(&config)?;
    let council = councils.get(code.as_str()).map(Arc::clone).ok_or_else(|| {
        format!("there is no active rulebook of the council {code}; name its file with --against")
    })?;
    config.councils.retain(|key, _| key.replace('_', "-") == code.as_str());
    if let Some(day) = options.steps_tracked_from {
        council.track_steps_from(day);
    }
    let compare = async |context: &CouncilContext| {
        work::import_and_warn(context, &options.returns, options.year).await?;
        let as_of = options.as_of.unwrap_or_else(|| context.services.today());
        let two = PolicyPair::of_draft(Side::new(&context.council, None, as_of, "")?, as_of);
        let compared = service::draft(context, Vec::new(), &two, draft, options.edition.as_deref());
        let compared = compared.await.map_err(|error| match error {
            ServiceError::Invalid(faults) => {
                faults.iter().map(|it| format!("{}: {}", it.pointer, it.message)).join("\n").into()
            }
            other => Failure::from(other),
        })?;
        Ok(serde_json::to_value(PolicyComparison::of_draft(&two, compared))?)
    };
    work::with_temporary_database(config, councils, council, compare)
}
