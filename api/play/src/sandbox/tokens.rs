//! The tokens of a sandbox. Their key is only in memory, so no other server accepts them.

use permanence_core::CouncilCode;
use permanence_http::auth::{Authenticator, DevelopmentKey, Minted};
use permanence_service::config::Config;
use permanence_service::rights::Role;
use permanence_store::clock::Clock;

use super::people::team_of;

/// Tokens use real time, whatever the clock of the sandbox says.
const LIFETIME_SECONDS: i64 = 366 * 24 * 3600;

pub(super) struct Tokens {
    key: DevelopmentKey,
    council: String,
    audience: String,
    from: i64,
}

impl Tokens {
    pub fn new(config: &Config, council: &CouncilCode) -> Result<Self, String> {
        Ok(Self {
            key: DevelopmentKey::ephemeral()?,
            council: council.to_string(),
            audience: config.auth.audience.clone(),
            from: Clock::System.now().timestamp(),
        })
    }

    pub fn authenticator(&self, config: &Config) -> Authenticator {
        Authenticator::new(&config.auth, &config.limits, Some(&self.key))
    }

    /// The token of the person whose id is the code of this role.
    pub fn of_role(&self, role: Role) -> Result<String, String> {
        self.mint(role.as_str(), &[role], team_of(role).map(str::to_owned).as_slice())
    }

    pub fn mint(&self, subject: &str, roles: &[Role], teams: &[String]) -> Result<String, String> {
        self.key.mint(&Minted {
            subject,
            councils: std::slice::from_ref(&self.council),
            roles,
            teams,
            audience: &self.audience,
            from: self.from,
            until: self.from + LIFETIME_SECONDS,
        })
    }
}
