//! `permanence token`: creates an access token with the development key.

use std::io::Write;

use clap::Args;
use permanence_http::auth::{DevelopmentKey, Minted};
use permanence_service::config::Config;
use permanence_service::rights::Role;
use permanence_store::clock::Clock;

use super::Failure;

const ONLY_IN_DEVELOPMENT: &str = "configuration key `mode`: tokens can only be created in development mode.
  For a development server, run `export PERMANENCE__MODE=development`, and then this command again in the server's folder.
  `permanence sandbox` creates its own tokens. In production, tokens come from your identity provider; see docs/deployment.md";

/// Options of the command.
#[derive(Debug, Args)]
pub struct Options {
    /// Council that the caller has access to; repeat for several
    #[arg(long = "council", required = true)]
    councils: Vec<String>,
    /// Role of the caller, such as `social_worker`; repeat for several
    #[arg(long = "role", required = true)]
    roles: Vec<String>,
    /// Team of the caller; repeat for several
    #[arg(long = "team")]
    teams: Vec<String>,
    /// Name of the caller in the audit log; any text
    #[arg(long, default_value = "developer")]
    subject: String,
    /// Validity in hours, 1 to 168
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u16).range(1..=168))]
    hours: u16,
}

/// Writes the token.
///
/// # Errors
///
/// Outside development mode, for an unknown role, or if the key cannot be opened.
pub fn run(options: &Options, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    if !config.is_development() {
        return Err(ONLY_IN_DEVELOPMENT.into());
    }
    let roles: Vec<Role> = options.roles.iter().map(|code| role(code)).collect::<Result<_, _>>()?;
    let key = DevelopmentKey::open(&config.auth.development_key)?;
    // Tokens use real time, even if the service's clock is fixed.
    let now = Clock::System.now().timestamp();
    let token = key.mint(&Minted {
        subject: &options.subject,
        councils: &options.councils,
        roles: &roles,
        teams: &options.teams,
        audience: &config.auth.audience,
        from: now,
        until: now + i64::from(options.hours) * 3600,
    })?;
    writeln!(out, "{token}")?;
    Ok(())
}

fn role(code: &str) -> Result<Role, Failure> {
    Role::parse(code).ok_or_else(|| {
        let known: Vec<&str> = Role::ALL.iter().map(|role| role.as_str()).collect();
        format!("unknown role `{code}`; allowed: {}", known.join(", ")).into()
    })
}
