//! `permanence sandbox`: starts a server with one invented council, for the tests of other projects. `permanence_play::sandbox`
//! does the work.
//!
//! The command begins with the built-in configuration and reads no other, so it cannot learn of an installation's database,
//! folders or mail server.

use std::io::Write;
use std::net::{IpAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use chrono::{DateTime, Datelike as _, Utc};
use clap::Args;
use permanence_core::CouncilCode;
use permanence_host::plugins::Council;
use permanence_play::sandbox::{self, ConnectionFile, ENGLAND_CHILDREN, Program, Settings};
use permanence_service::config::{Config, Cors};

use super::rulebooks::Rulebooks;
use super::{Failure, hints};
use crate::jobs::background::finish_requests;
use crate::{jobs, routes};

const PROGRAM: Program = Program {
    routes: routes::configure,
    run_jobs: |services| {
        Box::pin(async move { jobs::run(services, services.today(), None).await.map(drop) })
    },
    finish_requests: |services| Ok(Box::pin(finish_requests(services)?)),
};

/// Options of the command.
#[derive(Debug, Args)]
pub(super) struct Options {
    /// Code of the council [default: the first one]
    #[arg(long, value_name = "CODE")]
    council: Option<CouncilCode>,
    #[command(flatten)]
    rulebooks: Rulebooks,
    /// File for the address and the tokens; it appears when the server is ready
    #[arg(long, default_value = "sandbox.json")]
    file: PathBuf,
    /// Port; 0 lets the operating system choose
    #[arg(long, default_value_t = 8080)]
    port: u16,
    /// IP address to listen on, such as 0.0.0.0 in a container; everyone who can reach it gets the tokens
    #[arg(long, default_value = "127.0.0.1")]
    host: IpAddr,
    /// Time of the clock at the start and after a reset
    #[arg(long, value_name = "TIME", default_value = "2026-03-02T09:00:00Z", value_parser = start)]
    now: DateTime<Utc>,
    /// Start a council to look at: 150 children in England's proportions, three teams, last week's list, and a sitting today
    #[arg(long)]
    england: bool,
    /// Number of children in care, 24 to 2,000; or 0, to import files of your own [default: 24, or 150 with --england]
    #[arg(long, value_parser = children)]
    children: Option<u32>,
    /// Start in the middle of the work: with a decided sitting, open tasks, and bookings for a later sitting
    #[arg(long)]
    with_work: bool,
    /// Seed of the random data; another number gives other children
    #[arg(long, default_value_t = 1)]
    seed: u64,
    /// Origin of a front end that is not on localhost, such as `https://panels.example.org`; repeat for several
    #[arg(long, value_name = "URL", value_parser = origin)]
    origin: Vec<String>,
    /// Deliver webhooks, also to private addresses and without TLS
    #[arg(long)]
    webhooks: bool,
    /// Folder with the example front end's build for the sandbox [default: that of the release files, if there is one]
    #[arg(long, value_name = "FOLDER")]
    screens: Option<PathBuf>,
}

impl Options {
    fn children(&self) -> u32 {
        self.children.unwrap_or(if self.england { ENGLAND_CHILDREN } else { 24 })
    }
}

/// Serves until a signal arrives, and then removes its data and its file.
pub(super) fn run(
    options: &Options,
    config_file: Option<&Path>,
    out: &mut impl Write,
) -> Result<(), Failure> {
    for (is_set, option) in [(options.with_work, "--with-work"), (options.england, "--england")] {
        if is_set && options.children() == 0 {
            return Err(format!("{option} needs children to book; leave out `--children 0`").into());
        }
    }
    let config = configuration(options)?;
    super::serve::log(&config)?;
    let is_setting =
        |name: &str| name.starts_with("PERMANENCE__") || name.starts_with("PERMANENCE_FILE__");
    if config_file.is_some()
        || std::env::vars_os().any(|(name, _)| name.to_str().is_some_and(is_setting))
    {
        tracing::warn!(
            "the sandbox ignores the configuration file and the variables PERMANENCE__…; `permanence sandbox --help` lists its options"
        );
    }
    let system = actix_web::rt::System::new();
    let stop = super::stop_signal(system.runtime().tokio_runtime())?;
    let file = ConnectionFile::prepare(&options.file)?;
    let listener = TcpListener::bind((options.host, options.port)).map_err(|cause| {
        let Options { host, port, .. } = options;
        format!("port {port} of {host} cannot be used ({cause}); `--port 0` takes a free one")
    })?;
    let council = council(options, &config)?;
    let folder = permanence_os::temporary_folder("sandbox")?;
    let settings = Settings {
        config,
        council,
        folder: folder.path().to_owned(),
        start: options.now,
        children: options.children(),
        seed: options.seed,
        is_like_england: options.england,
        with_work: options.with_work,
        delivers_webhooks: options.webhooks,
        screens: options.screens.clone(),
    };
    system.block_on(async {
        tokio::select! {
            biased;
            _ = stop => Ok(()),
            served = sandbox::serve(PROGRAM, settings, listener, file, out) => served,
        }
    })
}

fn configuration(options: &Options) -> Result<Config, Failure> {
    let settings = [("MODE", "development"), ("LOG__FILTER", "warn")];
    let settings = settings.map(|(key, value)| (format!("PERMANENCE__{key}"), value.to_owned()));
    let mut config = super::configured(None, settings.into_iter())?;
    config.cors.origins.clone_from(&options.origin);
    config.webhooks.allow_private_addresses = options.webhooks;
    Ok(config)
}

fn council(options: &Options, config: &Config) -> Result<Arc<Council>, Failure> {
    let councils = options.rulebooks.at_least_one(config)?;
    let council = match &options.council {
        Some(code) => councils.get(code.as_str()),
        None if options.rulebooks.files.len() > 1 => {
            return Err("a sandbox has one council; choose it with --council".into());
        }
        None => councils.iter().next(),
    };
    Ok(council.cloned().ok_or_else(|| hints::unknown_council(&councils))?)
}

fn start(text: &str) -> Result<DateTime<Utc>, &'static str> {
    // The children have five years of returns, and the law is applied from 2011 on.
    let time = text.parse().ok().filter(|time: &DateTime<Utc>| (2017..2100).contains(&time.year()));
    time.ok_or("expected a time from 2017 to 2099, such as 2026-03-02T09:00:00Z")
}

fn children(text: &str) -> Result<u32, &'static str> {
    let count = text.parse().ok().filter(|count| *count == 0 || (24..=2_000).contains(count));
    count.ok_or("expected 0, or a number from 24 to 2000")
}

fn origin(text: &str) -> Result<String, &'static str> {
    let origin = Cors { origins: vec![text.to_owned()] }.allowed_origins().pop();
    origin.ok_or(
        "expected a scheme, a host and optionally a port, such as https://panels.example.org",
    )
}
