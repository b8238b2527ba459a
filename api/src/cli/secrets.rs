//! `permanence secrets`, and what the start of the server and `config check` do to protect secrets and files.

use std::io::Write;
use std::path::PathBuf;
use std::sync::Arc;

use clap::{Args, Subcommand};
use permanence_events::secrets::{check, discard_lost, encrypt};
use permanence_service::Services;
use permanence_service::config::Config;
use permanence_service::secrets::SecretKeys;
use permanence_store::{Location, Moment, Store, copies};

use super::backup::explain;
use super::{Failure, runtime};

/// Options of the command.
#[derive(Debug, Args)]
pub struct Options {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// After the loss of a key: disable the webhooks whose keys `secrets.key_file` cannot read, so that the server starts
    ///
    /// Create a new key first: the command refuses to run without `secrets.key_file`.
    ///
    /// For each webhook that it lists, rotate its secret, give the secret to the receiver, and set the webhook's
    /// `status` to `active`. The receiver then gets the changes that it missed. No other data is lost, and calendars
    /// keep working.
    DiscardLost,
}

/// Gives up the secrets that cannot be read, and prints the webhooks that need a new key.
pub fn run(options: &Options, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let Command::DiscardLost = options.command;
    let keys = Arc::new(SecretKeys::load(&config.secrets)?);
    if keys.is_empty() {
        return Err("nothing was discarded, because `secrets.key_file` is not set. Set it to the file with the key or, \
            if that is lost, to a file with a new key from `openssl rand -hex 32`".into());
    }
    let now = Moment::new(config.clock()?.now()).utc();
    let discarded = with_store(config, async |store| {
        Ok(discard_lost(store, keys, now).await.map_err(|cause| explain("database", &cause))?)
    })?;
    for (council, id) in &discarded.webhooks {
        writeln!(out, "{council}: webhook {id} is disabled until it has a new key.")?;
    }
    let (webhooks, responses) = (discarded.webhooks.len(), discarded.responses);
    Ok(writeln!(
        out,
        "Discarded the keys of {webhooks} webhook(s) and {responses} stored response(s)."
    )?)
}

/// The line about secrets in `config check`; `None` if there is neither a key nor a fault.
pub(super) fn checked(config: &Config, has_database: bool) -> Option<Result<String, Failure>> {
    let outcome = || {
        let keys = SecretKeys::load(&config.secrets)?;
        let outdated = match has_database {
            true => with_store(config, async |store| Ok(check(store, &keys).await?))?,
            false => 0,
        };
        let file = config.secrets.key_file.display();
        Ok((!keys.is_empty()).then(|| match outdated {
            0 => file.to_string(),
            count => {
                format!("{file}; the next start encrypts {count} record(s) with its first key")
            }
        }))
    };
    outcome().transpose()
}

/// Encrypts the secrets that need it, and warns of files that others can open.
pub(super) async fn protect(config: &Config, services: &Services) -> Result<(), Failure> {
    for warning in open_files(config) {
        tracing::warn!("{warning}");
    }
    let records = encrypt(&services.store, &services.secrets).await?;
    if records > 0 {
        tracing::info!(records, "secrets encrypted with the first key of `secrets.key_file`");
        let outcome = services.store.overwrite_deleted(u64::MAX).await;
        if !matches!(outcome, Ok(true)) {
            let error = outcome.err().map(|cause| explain("database", &cause));
            tracing::warn!(
                error,
                "the database files may still contain the earlier form of the secrets; replace the keys of the webhooks"
            );
        }
    }
    Ok(())
}

/// A warning for each file that other users can open. Its mode is not changed, because it may be meant for a backup program.
pub(super) fn open_files(config: &Config) -> Vec<String> {
    const OTHERS: (u32, &str) = (0o007, "o=");
    const GROUP_OR_OTHERS: (u32, &str) = (0o077, "go=");
    // The key can belong to root, and be read through the group of the service.
    let mut files = vec![(config.secrets.key_file.clone(), OTHERS)];
    if config.is_development() {
        files.push((config.auth.development_key.clone(), GROUP_OR_OTHERS));
    }
    if let Ok(Location::Sqlite(file)) = Location::parse(&config.database.url) {
        let file = copies::target(&file);
        let beside = |end| (PathBuf::from(format!("{}{end}", file.display())), GROUP_OR_OTHERS);
        files.extend(["", "-wal", "-shm"].map(beside));
    }
    let warning = |(file, (bits, cure)): (PathBuf, (u32, &str))| {
        let mode = permanence_os::files::mode(&file.metadata().ok()?)?;
        let file = file.display();
        (mode & bits != 0).then(|| {
            format!("other users can open {file} (mode {mode:04o}); unless they need it, run chmod {cure} on it")
        })
    };
    files.into_iter().filter_map(warning).collect()
}

fn with_store<T>(
    config: &Config,
    work: impl AsyncFnOnce(&Store) -> Result<T, Failure>,
) -> Result<T, Failure> {
    runtime()?.block_on(async {
        let store = Store::connect(&config.database.url).await;
        work(&store.map_err(|cause| explain("database", &cause))?).await
    })
}
