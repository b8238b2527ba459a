//! Loads the configuration: environment variables override the file, and the file overrides the defaults.

use std::path::Path;

use toml::{Table, Value};

use super::{Config, ConfigError, bad, removed};

/// The default file, which documents every key.
pub const DEFAULTS: &str = include_str!("../../../../permanence.toml");

/// Prefix of environment variables. Two underscores separate a section from its key.
const PREFIX: &str = "PERMANENCE__";

/// Prefix of variables that name a file with the value. The usual suffix `_FILE` would collide with keys such as `mail.ca_file`.
const FILE_PREFIX: &str = "PERMANENCE_FILE__";

impl Config {
    /// Combines the defaults, the file and the environment variables.
    pub fn load(
        file: Option<&Path>,
        environment: impl Iterator<Item = (String, String)>,
    ) -> Result<Self, ConfigError> {
        let mut whole = table(DEFAULTS, "the built-in configuration")?;
        if let Some(path) = file {
            let text = std::fs::read_to_string(path)
                .map_err(|cause| ConfigError::Unreadable { path: path.to_owned(), cause })?;
            overlay(&mut whole, table(&text, &path.display().to_string())?);
        }
        for (name, value) in overrides(environment)? {
            set(&mut whole, &name, &value)?;
        }
        removed::discard(&mut whole)?;
        let mut config: Self =
            serde_path_to_error::deserialize(Value::Table(whole)).map_err(|error| {
                // Only the message is used, because the full error would quote the file, which may contain a password.
                refused(&error.path().to_string(), error.inner().message())
            })?;
        if config.copy {
            config.cut_off_from_live_server();
        }
        config.check()?;
        Ok(config)
    }
}

/// The environment variables that set a key, in order. For a `PERMANENCE_FILE__` variable, the value is read from the file that
/// it names.
fn overrides(
    environment: impl Iterator<Item = (String, String)>,
) -> Result<Vec<(String, String)>, ConfigError> {
    let (mut found, others): (Vec<_>, Vec<_>) =
        environment.partition(|(name, _)| name.starts_with(PREFIX));
    for (name, file) in others {
        let Some(path) = name.strip_prefix(FILE_PREFIX) else { continue };
        let (key, plain) = (path.to_lowercase().replace("__", "."), format!("{PREFIX}{path}"));
        if found.iter().any(|(other, _)| *other == plain) {
            return Err(bad(&key, format!("set either {plain} or {name}, not both")));
        }
        // The error does not quote the value, which may be the secret itself by mistake.
        let text = std::fs::read_to_string(file)
            .map_err(|cause| bad(&key, format!("the file in {name} cannot be read: {cause}")))?;
        match text.trim_end_matches(['\r', '\n']) {
            "" => return Err(bad(&key, format!("the file in {name} is empty"))),
            text => found.push((plain, Value::from(text).to_string())),
        }
    }
    found.sort();
    Ok(found)
}

/// The error for an unknown or invalid key. In TOML a top-level key at the end of a file belongs to the last section, so the
/// error gives a hint about that.
fn refused(key: &str, cause: &str) -> ConfigError {
    match key.rsplit_once('.') {
        Some((_, name @ ("copy" | "mode"))) => {
            bad(key, format!("put `{name}` above all sections of the file ({})", cause.trim_end()))
        }
        _ => bad(key, cause),
    }
}

fn table(text: &str, place: &str) -> Result<Table, ConfigError> {
    text.parse::<Table>().map_err(|error| {
        // The whole error would quote the line, which may have a password.
        let before = text.bytes().take(error.span().map_or(0, |span| span.start));
        let line = before.filter(|byte| *byte == b'\n').count() + 1;
        let cause = format!("line {line}: {}", error.message());
        ConfigError::NotToml { place: place.to_owned(), cause }
    })
}

fn overlay(under: &mut Table, over: Table) {
    for (key, value) in over {
        match (under.get_mut(&key), value) {
            (Some(Value::Table(section)), Value::Table(more)) => overlay(section, more),
            (_, value) => {
                under.insert(key, value);
            }
        }
    }
}

/// Sets `server.port` for `PERMANENCE__SERVER__PORT`. The value is parsed as TOML, or used as text if that fails.
fn set(whole: &mut Table, name: &str, value: &str) -> Result<(), ConfigError> {
    let path = name.trim_start_matches(PREFIX).to_lowercase();
    let keys: Vec<&str> = path.split("__").collect();
    let Some((last, sections)) = keys.split_last() else {
        return Ok(());
    };
    let mut section = whole;
    for key in sections {
        section = section
            .entry(*key)
            .or_insert_with(|| Value::Table(Table::new()))
            .as_table_mut()
            .ok_or_else(|| {
                bad(&path.replace("__", "."), format!("{name} names a section that does not exist"))
            })?;
    }
    let parsed = format!("value = {value}")
        .parse::<Table>()
        .ok()
        .and_then(|mut table| table.remove("value"));
    // Keep text values as text, even if they look like a number.
    let text = matches!(section.get(*last), Some(Value::String(_)));
    let value = parsed
        .filter(|value| !text || value.is_str())
        .unwrap_or_else(|| Value::String(value.to_owned()));
    section.insert((*last).to_owned(), value);
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::super::Mode;
    use super::*;

    fn load(variables: &[(&str, &str)]) -> Result<Config, ConfigError> {
        let variables =
            variables.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        Config::load(None, variables)
    }

    fn complaint(variables: &[(&str, &str)]) -> String {
        load(variables).expect_err("it is rejected").to_string()
    }

    #[test]
    fn the_default_file_is_complete() {
        let config = load(&[]).expect("the defaults are valid");
        assert_eq!((config.mode, config.server.workers), (Mode::Production, 2));
    }

    #[test]
    fn environment_variables_override_the_defaults() {
        let config = load(&[
            ("PERMANENCE__SERVER__PORT", "8081"),
            ("PERMANENCE__DATABASE__URL", "12345"),
            ("PERMANENCE__CORS__ORIGINS", "[\"https://a.example\"]"),
            ("PERMANENCE_TEST_POSTGRES", "not ours"),
        ])
        .expect("it is valid");
        assert_eq!((config.server.port, config.database.url.as_str()), (8081, "12345"));
        assert_eq!(config.cors.origins, ["https://a.example"]);
    }

    #[test]
    fn a_removed_key_is_accepted_unless_it_asks_for_what_is_gone() {
        for value in ["true", "false"] {
            assert!(load(&[("PERMANENCE__ACCESS__STRICT", value)]).is_ok(), "{value}");
        }
        assert!(load(&[("PERMANENCE__STRICT", "true")]).is_ok());
        for value in ["false", "no"] {
            let said = complaint(&[("PERMANENCE__STRICT", value)]);
            assert!(said.contains("`strict`") && said.contains("Delete this key"), "{said}");
        }
        assert!(complaint(&[("PERMANENCE__ACCESS__STRIKT", "true")]).contains("`access`"));
    }

    #[test]
    fn a_broken_line_is_not_quoted() {
        let error = table("[mail]\npassword = secret word\n", "the file").expect_err("no TOML");
        let text = error.to_string();
        assert!(text.contains("line 2") && !text.contains("secret"), "{text}");
    }

    #[test]
    fn every_error_names_its_key() {
        assert!(complaint(&[("PERMANENCE__SERVER__PORT", "high")]).contains("`server.port`"));
        assert!(complaint(&[("PERMANENCE__SERVER__PROT", "1")]).contains("prot"));
        assert!(complaint(&[("PERMANENCE__CLOCK__FIXED", "noon")]).contains("`clock.fixed`"));
        assert!(complaint(&[("PERMANENCE__CORS__ORIGINS", "[\"*\"]")]).contains("`cors.origins`"));
        assert!(complaint(&[("PERMANENCE__MODE", "party")]).contains("`mode`"));
        assert!(complaint(&[("PERMANENCE__SERVER__WORKERS", "0")]).contains("`server.workers`"));
    }
}
