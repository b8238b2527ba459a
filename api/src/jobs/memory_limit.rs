//! Keeps a server within a limit of memory, by dropping the findings of the councils that have been idle longest.

use std::io;
use std::time::Duration;

use permanence_os::machine::used_memory_kib;
use permanence_service::{Services, return_free_memory};

const VARIABLE: &str = "PERMANENCE_MEMORY_LIMIT_MIB";

const CHECK_EVERY: Duration = Duration::from_millis(200);

/// Findings are dropped above this percentage of the limit. The rest is for the requests in progress.
const DROP_ABOVE: u64 = 80;

/// Findings are prepared in advance only below this percentage, so that they never displace those in use.
const PREPARE_BELOW: u64 = 70;

#[derive(Debug, Clone, Copy)]
pub(crate) struct MemoryLimit {
    mib: u32,
}

impl MemoryLimit {
    pub(crate) fn configured() -> io::Result<Option<Self>> {
        let Some(text) = std::env::var_os(VARIABLE) else { return Ok(None) };
        let invalid = |cause: &str| io::Error::other(format!("{VARIABLE} {cause}"));
        let mib = text.to_str().and_then(|text| text.parse().ok()).filter(|mib| *mib > 0);
        let mib =
            mib.ok_or_else(|| invalid("must be a whole number of MiB above 0, such as 512"))?;
        used_memory_kib().ok_or_else(|| invalid("needs Linux, with /proc/self/status"))?;
        Ok(Some(Self { mib }))
    }

    pub(super) fn has_room(self) -> bool {
        !self.is_above(PREPARE_BELOW)
    }

    pub(super) async fn keep_forever(self, services: Services) {
        let mut has_warned = false;
        loop {
            tokio::time::sleep(CHECK_EVERY).await;
            while self.is_above(DROP_ABOVE)
                && let Some(council) = services.latest().kept.drop_idlest()
            {
                return_free_memory();
                tracing::info!(%council, "findings dropped to stay within the memory limit");
                tokio::task::yield_now().await;
            }
            let is_over = self.is_above(100);
            if is_over && !has_warned {
                tracing::warn!(
                    "the server needs more memory than {VARIABLE} allows, and has no findings of idle councils to drop"
                );
            }
            has_warned = is_over;
        }
    }

    fn is_above(self, percent: u64) -> bool {
        used_memory_kib().is_some_and(|used| used > u64::from(self.mib) * 1024 * percent / 100)
    }
}
