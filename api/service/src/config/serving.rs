//! What a production server needs beyond a valid configuration.

use super::{Config, ConfigError, require};

impl Config {
    /// Checks the settings for mail, and that a production server has councils, and an identity provider for its callers.
    ///
    /// # Errors
    ///
    /// The key that must be set.
    pub fn check_serving(&self) -> Result<(), ConfigError> {
        self.mail.check(self.is_development())?;
        if self.is_development() {
            return Ok(());
        }
        let has_list = !self.plugins.list.as_os_str().is_empty();
        let cause = "no council's plugin is configured, so there is nothing to serve; see docs/deployment.md";
        require(has_list || !self.plugins.libraries.is_empty(), "plugins.libraries", cause)?;
        let cause = "no identity provider is configured, so no caller could be authenticated; see docs/deployment.md";
        require(!self.auth.issuers.is_empty(), "auth.issuers", cause)
    }
}
