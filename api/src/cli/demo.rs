//! `permanence demo`: starts a server, and has `permanence_play::demo` fill it with invented children.

use std::io::Write;
use std::net::TcpListener;
use std::path::{Path, PathBuf};

use clap::Args;
use permanence_events::mail::Mailer;
use permanence_http::app::{AppState, StartError};
use permanence_play::demo::Demo;
use permanence_service::config::Config;
use permanence_store::{StoreError, migrations};

use super::rulebooks::{Rulebooks, compile};
use super::{Failure, hints};
use crate::routes::with_templates;
use crate::server::build_with_routes;

/// Options of the command.
#[derive(Debug, Args)]
pub struct Options {
    /// Folder for the database, and for the e-mails in `mail/` [default: a new temporary folder]
    #[arg(long)]
    folder: Option<PathBuf>,
    /// Another database without cases, such as postgres://user:password@host/name; its tables are created or updated
    #[arg(long, value_name = "URL")]
    database: Option<String>,
    /// Port; 0 lets the operating system choose
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// Number of children in care in each council, 24 to 20,000 [default: the council's usual number]
    #[arg(long, value_parser = clap::value_parser!(u32).range(24..=20_000))]
    children: Option<u32>,
    /// Seed of the random data; another number gives other children
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Stop after importing the data instead of serving it
    #[arg(long)]
    once: bool,
    #[command(flatten)]
    rulebooks: Rulebooks,
}

/// Fills a database, prints a summary and serves the API.
pub fn run(options: &Options, file: Option<&Path>, out: &mut impl Write) -> Result<(), Failure> {
    let folder = options.folder.clone().unwrap_or_else(|| {
        std::env::temp_dir().join(format!("permanence-demo-{}", std::process::id()))
    });
    permanence_store::private::create_folder(&folder).map_err(|cause| {
        format!(
            "the folder {} cannot be used ({cause}); choose another with --folder",
            folder.display()
        )
    })?;
    let config = configuration(options, file, &folder)?;
    super::serve::log(&config)?;
    actix_web::rt::System::new().block_on(async {
        prepare_database(&config.database.url).await?;
        let listener = TcpListener::bind((config.server.host.as_str(), config.server.port))
            .map_err(|cause| {
                format!(
                    "port {} cannot be used ({cause}); choose another with --port",
                    config.server.port
                )
            })?;
        let address = format!("http://{}", listener.local_addr()?);
        let mut state = AppState::open(config, Some(compile)).await?;
        if state.councils.is_empty() {
            return Err(hints::no_council(&state.councils, &state.config.plugins, true).into());
        }
        let demo = Demo::new(&mut state, options.children, options.seed)?;
        let server = build_with_routes(state, listener, with_templates).map_err(StartError::Io)?;
        let handle = server.handle();
        let serving = actix_web::rt::spawn(server);
        // The URL can contain a password.
        let database = match options.database {
            Some(_) => "the given database".to_owned(),
            None => folder.display().to_string(),
        };
        demo.fill(&address, &database, out).await?;
        if options.once {
            handle.stop(true).await;
        }
        Ok(serving.await??)
    })
}

/// Creates the tables. Invented children must not get among real ones, so a database that has cases is refused.
async fn prepare_database(database: &str) -> Result<(), Failure> {
    let unusable = |error: StoreError| {
        let cause = std::error::Error::source(&error).map(|cause| format!(": {cause}"));
        format!("the database for the demo cannot be used: {error}{}", cause.unwrap_or_default())
    };
    if permanence_store::contents::has_cases(database).await.map_err(unusable)? {
        return Err("this database has cases already, and the demo would add invented children to them; use an empty database".into());
    }
    migrations::run(database).map_err(unusable)?;
    Ok(())
}

fn configuration(options: &Options, file: Option<&Path>, folder: &Path) -> Result<Config, Failure> {
    let in_folder = |name: &str| folder.join(name).display().to_string();
    let settings = [
        ("MODE", "development".to_owned()),
        ("DATABASE__URL", options.database.clone().unwrap_or_else(|| in_folder("permanence.db"))),
        ("DATABASE__READS", in_folder("reads")),
        ("AUTH__DEVELOPMENT_KEY", in_folder("development-key.pem")),
        ("SERVER__PORT", options.port.to_string()),
        // The due work would change the records that people look at.
        ("JOBS__RUN_EVERY_MINUTES", "0".to_owned()),
    ]
    .map(|(name, value)| (format!("PERMANENCE__{name}"), value));
    // Do not log the thousands of requests made by the demo itself, or the delivery that it lets fail as an example.
    let filter = "warn,permanence_api::events::webhooks::sender=error";
    let quiet = [("PERMANENCE__LOG__FILTER".to_owned(), filter.to_owned())];
    let variables = quiet.into_iter().chain(std::env::vars()).chain(settings);
    let mut config = super::configured(file, variables)?;
    if !config.mail.is_on() {
        let files = reqwest::Url::from_file_path(std::path::absolute(folder.join("mail"))?);
        config.mail.url = files.map_err(|()| "the folder cannot be used for mail")?.into();
        "Permanence panel <panels@anytown.example>".clone_into(&mut config.mail.from);
        if config.mail.front_end.is_empty() {
            "https://panels.anytown.example".clone_into(&mut config.mail.front_end);
        }
    }
    config.mail.check(true)?;
    Mailer::new(&config.mail)?;
    Ok(options.rulebooks.apply(config))
}
