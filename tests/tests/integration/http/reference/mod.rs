//! The API as a newcomer and their tools meet it: the reference page, Power Platform, browsers and proxies.

mod grouped;
mod guides;
mod page;
mod power_platform;
mod samples;
mod stability;
mod standards;

use serde_json::Value;

fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("{value} is not a text"))
}
