//! `permanence demo`: starts a server with invented children within a minute.
//!
//! The demo is a client of the API: it imports invented files like a council would, and prints the list that any caller gets.

pub(super) mod children;
mod panel;

use std::io::Write;
use std::net::TcpListener;
use std::path::{Path, PathBuf};

use clap::Args;
use permanence_events::mail::{Mailer, send_due, send_forever};
use permanence_http::app::{AppState, StartError};
use permanence_http::auth::{DevelopmentKey, Minted};
use permanence_returns::invented::{InventOptions, well_run};
use permanence_service::config::{Auth, Config};
use permanence_service::rights::Role;
use permanence_store::clock::Clock;
use permanence_store::{StoreError, migrations};

use self::panel::Panel;
use super::remote::Remote;
use super::rulebooks::{Rulebooks, compile};
use super::{Failure, hints};
use crate::routes::with_templates;
use crate::server::build_with_routes;

/// Number of children for a council whose policy does not state its usual number.
const CHILDREN: u32 = 150;
/// Validity of the token in seconds.
const TOKEN_LIFETIME_SECONDS: i64 = 8 * 3600;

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

pub(super) struct Council {
    pub code: String,
    pub name: String,
    pub children: u32,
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
        prepare(&config.database.url).await?;
        let listener = TcpListener::bind((config.server.host.as_str(), config.server.port))
            .map_err(|cause| {
                format!(
                    "port {} cannot be used ({cause}); choose another with --port",
                    config.server.port
                )
            })?;
        let address = format!("http://{}", listener.local_addr()?);
        let mut state = AppState::open(config, Some(compile)).await?;
        // Invented children stay out of the destruction log that the configuration may name.
        state.services.checkpoints = None;
        // Mail completes notices, so the demo starts it only when its records are there.
        let mail_url = std::mem::take(&mut state.config.mail.url);
        let services = state.services.clone();
        let councils = councils(&state, options);
        if councils.is_empty() {
            return Err(hints::no_council(&state.councils, &state.config.plugins, true).into());
        }
        let token = token(&state.config.auth, &councils)?;
        let as_of = state.clock.today();
        let examples = state.examples.clone();
        let server = build_with_routes(state, listener, with_templates).map_err(StartError::Io)?;
        let handle = server.handle();
        let serving = actix_web::rt::spawn(server);
        let remote = Remote::new(&address, token.clone()).map_err(|cause| {
            format!("the demo cannot send requests ({cause}); does this machine have certificates, such as Debian's package ca-certificates?")
        })?;
        // The URL can contain a password.
        let place = match options.database {
            Some(_) => "the given database".to_owned(),
            None => folder.display().to_string(),
        };
        writeln!(
            out,
            "Invented children of {} council(s), as of {as_of}; database in {place}\n",
            councils.len()
        )?;
        let (mut filled, mut messages) = (Vec::new(), 0);
        for (council, place) in councils.iter().zip(0..) {
            let seed = options.seed.wrapping_add(place);
            let wanted = InventOptions { seed, ..InventOptions::new(council.children, as_of) };
            children::fill(&remote, council, well_run(&wanted).files).await?;
            let panel = Panel::open(&remote, &council.code, as_of).await?;
            panel.fill().await?;
            messages += send_due(&services, &council.code.parse()?).await?.accepted;
            filled.push(panel.examples());
            children::print_overdue(&remote, council, out).await?;
        }
        examples.replace_with(filled);
        actix_web::rt::spawn(send_forever(services));
        writeln!(out, "{messages} e-mail(s) went to {mail_url}; more follow as they become due\n")?;
        what_to_try(&address, &token, &councils, out)?;
        if options.once {
            handle.stop(true).await;
        }
        Ok(serving.await??)
    })
}

/// Creates the tables. Invented children must not get among real ones, so a database with cases is left as it is.
async fn prepare(database: &str) -> Result<(), Failure> {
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
    let own = |name: &str| folder.join(name).display().to_string();
    let settings = [
        ("MODE", "development".to_owned()),
        ("DATABASE__URL", options.database.clone().unwrap_or_else(|| own("permanence.db"))),
        ("DATABASE__READS", own("reads")),
        ("AUTH__DEVELOPMENT_KEY", own("development-key.pem")),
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

fn councils(state: &AppState, options: &Options) -> Vec<Council> {
    state
        .councils
        .iter()
        .map(|council| {
            let known = &council.policy().council;
            Council {
                code: council.code().to_string(),
                name: known.name.clone(),
                children: options.children.or(known.usual_children).unwrap_or(CHILDREN),
            }
        })
        .collect()
}

fn token(auth: &Auth, councils: &[Council]) -> Result<String, Failure> {
    let codes: Vec<String> = councils.iter().map(|council| council.code.clone()).collect();
    let now = Clock::System.now().timestamp();
    let roles = [
        Role::HeadOfService,
        Role::PanelAdministrator,
        Role::IntegrationClient,
        Role::LegalAdviser,
        Role::Auditor,
    ];
    let minted = Minted {
        subject: "demo",
        councils: &codes,
        roles: &roles,
        teams: &[],
        audience: &auth.audience,
        from: now,
        until: now + TOKEN_LIFETIME_SECONDS,
    };
    Ok(DevelopmentKey::open(&auth.development_key)?.mint(&minted)?)
}

fn what_to_try(
    address: &str,
    token: &str,
    councils: &[Council],
    out: &mut impl Write,
) -> Result<(), Failure> {
    let Some(first) = councils.first() else {
        return Ok(());
    };
    let base = format!("{address}/v1/councils/{}", first.code);
    writeln!(out, "The API is at {address}, its documentation at {address}/docs/")?;
    writeln!(
        out,
        "\nAn access token for all councils, valid for eight hours:\n\nexport TOKEN={token}\n"
    )?;
    writeln!(out, "Try these in another terminal:\n")?;
    for path in
        ["overdue-children?limit=3", "overdue-children?list=tracker&limit=3", "cases?limit=3"]
    {
        writeln!(out, "curl -s -H \"Authorization: Bearer $TOKEN\" '{base}/{path}'")?;
    }
    writeln!(out, "\nPress Ctrl-C to stop.")?;
    out.flush()?;
    Ok(())
}
