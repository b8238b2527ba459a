//! What a production server needs beyond a valid configuration.

use std::path::PathBuf;

use chrono::{DateTime, Utc};

use super::{Config, ConfigError, require};

const ONLY_ON_LINUX: &str = "production mode runs only on Linux.
  To try the API with invented children, run `permanence sandbox`.
  For an empty development server, set the variable PERMANENCE__MODE to `development`, and run `permanence serve --migrate`";

const NO_COUNCIL: &str = "no council's plugin is configured, so there is nothing to serve.
  To see the API with invented children, run `permanence sandbox`.
  For an empty development server, run `export PERMANENCE__MODE=development`, `permanence migrate` and `permanence serve`.
  For real cases, run `permanence plugin export /usr/local/lib/permanence` as root, put the setting that it prints into a file,
  and add `--config FILE`; see docs/deployment.md";

const NO_ISSUER: &str = "no identity provider is configured, so no caller could be authenticated.
  Add yours to the configuration file under `[[auth.issuers]]`; docs/deployment.md has examples to copy.
  To see the API without one, run `permanence sandbox`";

const FIXED_CLOCK: &str = "production mode needs the real time, because with a fixed clock no further child becomes overdue, and \
    changes get the wrong time. Delete this key. For a training server, set `copy = true`";

const COPY: &str = "`copy` is set, so mail, webhooks, watched folders and the destruction log are off; remove it if this is the live server";

impl Config {
    /// Checks the settings for mail, and that a production server has councils, and an identity provider for its callers.
    ///
    /// # Errors
    ///
    /// The key that must be set.
    pub fn check_serving(&self) -> Result<(), ConfigError> {
        self.check_clock()?;
        self.mail.check(self.is_development())?;
        if self.is_development() {
            return Ok(());
        }
        require(permanence_os::HAS_PRODUCTION_MODE, "mode", ONLY_ON_LINUX)?;
        let has_list = !self.plugins.list.as_os_str().is_empty();
        require(has_list || !self.plugins.libraries.is_empty(), "plugins.libraries", NO_COUNCIL)?;
        require(!self.auth.issuers.is_empty(), "auth.issuers", NO_ISSUER)
    }

    /// Refuses a fixed clock for work on real cases. A command without a database, such as `report`, may have one.
    pub fn check_clock(&self) -> Result<(), ConfigError> {
        let is_live = !self.is_development() && !self.copy;
        require(!is_live || self.clock.fixed.is_empty(), "clock.fixed", FIXED_CLOCK)
    }

    /// The warning that this is not a live server.
    pub fn copy_warning(&self) -> Option<&'static str> {
        self.copy.then_some(COPY)
    }

    /// The file whose modification time says when the newest backup was complete. It contains the folder of that backup, or is
    /// empty.
    pub fn last_backup_file(&self) -> PathBuf {
        self.database.reads_folder().join("last-backup")
    }

    /// When the newest backup was complete.
    pub fn last_backup(&self) -> Option<DateTime<Utc>> {
        self.last_backup_file().metadata().and_then(|file| file.modified()).ok().map(DateTime::from)
    }

    /// An empty file that was last modified when a backup failed.
    pub fn failed_backup_file(&self) -> PathBuf {
        self.database.reads_folder().join("failed-backup")
    }
}
