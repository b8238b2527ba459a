//! Validation of the configuration beyond its types, and values with harmless mistakes corrected.

use permanence_store::Location;
use reqwest::Url;

use super::{Config, ConfigError, Cors, Issuer, Server, bad, require};

impl Config {
    /// Returns the first error that the types do not detect.
    pub fn check(&self) -> Result<(), ConfigError> {
        self.clock()?;
        self.calendar.changes()?;
        self.check_retention()?;
        require(self.server.workers > 0, "server.workers", "must be at least 1")?;
        let cause = "must not be empty: it is the audience that tokens must name";
        require(!self.auth.audience.is_empty(), "auth.audience", cause)?;
        for (at, issuer) in self.auth.issuers.iter().enumerate() {
            self.check_issuer(&format!("auth.issuers[{at}]"), issuer)?;
        }
        require(!self.database.url.is_empty(), "database.url", "must not be empty")?;
        Location::parse(&self.database.url).map_err(|cause| bad("database.url", cause))?;
        Location::parse(&self.database.migration_url)
            .map_err(|cause| bad("database.migration_url", cause))?;
        for (at, folder) in self.imports.folders.iter().enumerate() {
            let key = format!("imports.folders[{at}].path");
            require(folder.path.is_dir(), &key, "this folder does not exist")?;
            let key = format!("imports.folders[{at}].keep_files");
            let cause = "only `false` is accepted, because a watched folder deletes imported files since version 2.0. They can name \
                people who were never in care. Delete this key; a hold still keeps the files";
            require(folder.keep_files != Some(true), &key, cause)?;
        }
        let seconds = self.imports.look_every_seconds;
        require(seconds > 0, "imports.look_every_seconds", "must be at least 1")?;
        self.webhooks.check()?;
        let cause = "must be a path such as `/permanence`: a slash and then letters, digits, `-`, `_`, `.` or `~`, without a host or a query";
        require(is_published_path(self.server.published_path()), "server.path_prefix", cause)?;
        for origin in &self.cors.origins {
            web_origin(origin).map_err(|cause| bad("cors.origins", cause))?;
        }
        Ok(())
    }

    fn check_issuer(&self, key: &str, issuer: &Issuer) -> Result<(), ConfigError> {
        let is_safe = |url: &str| {
            Url::parse(url).is_ok_and(|url| match url.scheme() {
                "https" => true,
                "http" => {
                    let is_local = |host| ["127.0.0.1", "localhost"].contains(&host);
                    self.is_development() && url.host_str().is_some_and(is_local)
                }
                _ => false,
            })
        };
        let check = |is_met: bool, member: &str, cause: &str| {
            require(is_met, &format!("{key}.{member}"), cause)
        };
        check(!issuer.algorithms.is_empty(), "algorithms", "must name at least one algorithm")?;
        let is_one_word = |scope: &str| !scope.is_empty() && !scope.contains(char::is_whitespace);
        let is_one_scope = issuer.required_scope.as_deref().is_none_or(is_one_word);
        check(is_one_scope, "required_scope", "must be one scope, without spaces")?;
        let cause = "set `teams_claim` too, or callers have no teams to translate";
        check(
            issuer.teams.names().next().is_none() || issuer.teams_claim.is_some(),
            "teams",
            cause,
        )?;
        let cause = "set councils or councils_claim, so that callers have access to a council";
        check(!issuer.councils.is_empty() || issuer.councils_claim.is_some(), "councils", cause)?;
        let cause = "must be an https:// URL for discovery of the keys, unless jwks_url is set";
        check(issuer.jwks_url.is_some() || is_safe(&issuer.issuer), "issuer", cause)?;
        let has_safe_keys = issuer.jwks_url.as_deref().is_none_or(is_safe);
        check(has_safe_keys, "jwks_url", "must be an https:// URL")?;
        let same = self.auth.issuers.iter().filter(|other| other.issuer == issuer.issuer);
        let is_new = same.count() <= 1 && issuer.issuer != crate::config::DEVELOPMENT_ISSUER;
        check(is_new, "issuer", "this issuer is already configured or reserved")
    }
}

impl Server {
    /// The path under which a reverse proxy publishes the service, without a slash at the end; empty if it is the root.
    pub fn published_path(&self) -> &str {
        self.path_prefix.strip_suffix('/').unwrap_or(&self.path_prefix)
    }
}

impl Cors {
    /// The allowed origins, exactly as browsers send them.
    pub fn allowed_origins(&self) -> Vec<String> {
        self.origins.iter().filter_map(|origin| web_origin(origin).ok()).collect()
    }
}

fn is_published_path(path: &str) -> bool {
    let allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.~".contains(&byte);
    let is_name = |name: &str| !["", ".", ".."].contains(&name) && name.bytes().all(allowed);
    path.is_empty() || path.strip_prefix('/').is_some_and(|names| names.split('/').all(is_name))
}

/// The origin as browsers send it: in lower case, without the usual port and without a slash at the end.
fn web_origin(text: &str) -> Result<String, String> {
    let url = Url::parse(text).ok().filter(|url| ["https", "http"].contains(&url.scheme()));
    let Some(url) = url else {
        return Err(
            "an origin consists of a scheme, a host and optionally a port; `*` is not allowed"
                .to_owned(),
        );
    };
    let origin = url.origin().ascii_serialization();
    let has_more = url.path() != "/" || url.query().is_some() || url.fragment().is_some();
    if has_more || !url.username().is_empty() || url.password().is_some() {
        return Err(format!(
            "an origin has nothing after the host and port, because browsers send no more: write `{origin}`"
        ));
    }
    Ok(origin)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn load(key: &str, value: &str) -> Result<Config, String> {
        let variable = (format!("PERMANENCE__{key}"), value.to_owned());
        Config::load(None, std::iter::once(variable)).map_err(|error| error.to_string())
    }

    #[test]
    fn a_published_path_has_no_slash_at_its_end() {
        for (given, path) in [
            ("", ""),
            ("/", ""),
            ("/permanence", "/permanence"),
            ("/permanence/", "/permanence"),
            ("/apps/permanence-2.0/", "/apps/permanence-2.0"),
        ] {
            let config = load("SERVER__PATH_PREFIX", given);
            let found = config.map(|loaded| loaded.server.published_path().to_owned());
            assert_eq!(found.as_deref(), Ok(path), "{given}");
        }
    }

    #[test]
    fn a_published_path_that_is_not_a_path_is_refused() {
        for given in [
            "permanence",
            "https://example.org/permanence",
            "//other.example",
            "/permanence//",
            "/a/../b",
            "/permanence?x=1",
            "/permanence#x",
            "/two words",
            "/line\nbreak",
        ] {
            let refused = load("SERVER__PATH_PREFIX", given).err().unwrap_or_default();
            assert!(refused.contains("`server.path_prefix`"), "{given}: {refused}");
        }
    }

    #[test]
    fn an_origin_is_corrected_to_what_browsers_send() {
        let given = r#"["https://panels.example/", "https://Panels.example:443", "http://localhost:3000/"]"#;
        let found = load("CORS__ORIGINS", given).map(|loaded| loaded.cors.allowed_origins());
        let sent = ["https://panels.example", "https://panels.example", "http://localhost:3000"];
        assert_eq!(found, Ok(sent.map(str::to_owned).to_vec()));
    }

    #[test]
    fn an_origin_with_a_path_is_refused_with_the_correct_one() {
        for given in ["/app", "/app/", "/?x=1", "/#x"] {
            let origins = format!("[\"https://panels.example{given}\"]");
            let refused = load("CORS__ORIGINS", &origins).err().unwrap_or_default();
            assert!(refused.contains("`cors.origins`"), "{given}: {refused}");
            assert!(refused.contains("write `https://panels.example`"), "{given}: {refused}");
        }
        for given in ["*", "panels.example", "ftp://panels.example", "null", ""] {
            let refused = load("CORS__ORIGINS", &format!("[\"{given}\"]")).err();
            assert!(refused.is_some_and(|text| text.contains("`cors.origins`")), "{given}");
        }
    }
}
