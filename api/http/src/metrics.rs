//! The response of `/metrics`, which Prometheus reads from a separate port.
//!
//! The durations of requests are collected as they happen. All other metrics are gauges, which are read for each response.

use std::time::Duration;

use actix_web::HttpResponse;
use prometheus_client::encoding::{EncodeLabelSet, prometheus_text};
use prometheus_client::metrics::family::Family;
use prometheus_client::metrics::gauge::{ConstGauge, Gauge};
use prometheus_client::metrics::histogram::Histogram;
use prometheus_client::registry::Registry;

use crate::problem::Problem;

/// Upper bounds of the duration buckets, in seconds.
const BUCKETS: [f64; 9] = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.05, 0.25, 1.0, 5.0];

/// The histogram of the durations of all requests since the server started.
#[derive(Debug)]
pub struct RequestDurations(Family<RequestLabels, Histogram>);

/// The path itself is not a label, because it can identify a case.
#[derive(Debug, Clone, PartialEq, Eq, Hash, EncodeLabelSet)]
struct RequestLabels {
    method: String,
    pattern: String,
    status: u16,
}

/// The metrics of one response, with their current values.
///
/// The library adds a full stop to each help text.
#[derive(Debug, Default)]
pub struct Metrics(Registry);

impl Default for RequestDurations {
    fn default() -> Self {
        Self(Family::new_with_constructor(|| Histogram::new(BUCKETS)))
    }
}

impl RequestDurations {
    pub fn record(&self, method: &str, pattern: &str, status: u16, duration: Duration) {
        // Unknown methods share a label, because otherwise clients could add any number of entries.
        let method = match method {
            "GET" | "HEAD" | "POST" | "PUT" | "PATCH" | "DELETE" | "OPTIONS" => method,
            _ => "OTHER",
        };
        let labels =
            RequestLabels { method: method.to_owned(), pattern: pattern.to_owned(), status };
        self.0.get_or_create(&labels).observe(duration.as_secs_f64());
    }
}

impl Metrics {
    pub fn add_request_durations(&mut self, durations: &RequestDurations) {
        self.0.register("permanence_requests_seconds", "Duration of requests", durations.0.clone());
    }

    pub fn add_gauge(&mut self, name: &str, help: &str, value: impl TryInto<i64>) {
        self.0.register(name, help, ConstGauge::new(value.try_into().unwrap_or(i64::MAX)));
    }

    /// Adds a gauge with several series. Each has its labels, as pairs of name and value, and its number.
    pub fn add_labelled_gauge<const N: usize>(
        &mut self,
        name: &str,
        help: &str,
        series: impl IntoIterator<Item = ([(&'static str, String); N], impl TryInto<i64>)>,
    ) {
        let family = Family::<_, Gauge>::default();
        for (labels, value) in series {
            family.get_or_create(&labels).set(value.try_into().unwrap_or(i64::MAX));
        }
        self.0.register(name, help, family);
    }

    /// The metrics in the Prometheus text format.
    pub fn encode(&self) -> Result<String, std::fmt::Error> {
        let mut text = String::new();
        prometheus_text::encode(&mut text, &self.0)?;
        Ok(text)
    }

    pub(crate) fn response(&self) -> Result<HttpResponse, Problem> {
        let text = self.encode().map_err(Problem::internal)?;
        Ok(HttpResponse::Ok().content_type("text/plain; version=0.0.4").body(text))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_are_counted_by_path_pattern() {
        let durations = RequestDurations::default();
        durations.record("GET", "/v1/councils/{council}", 200, Duration::from_micros(700));
        durations.record("BREW", "/v1/councils/{council}", 405, Duration::from_micros(1));
        let mut metrics = Metrics::default();
        metrics.add_request_durations(&durations);
        let text = metrics.encode().unwrap();
        let labels = r#"method="GET",pattern="/v1/councils/{council}",status="200""#;
        for (bound, count) in [("0.0005", 0), ("0.001", 1), ("+Inf", 1)] {
            let bound = format!("le=\"{bound}\"");
            let line = text.lines().find(|line| line.contains(labels) && line.contains(&bound));
            let line = line.unwrap();
            assert!(line.starts_with("permanence_requests_seconds_bucket{"), "{text}");
            assert!(line.ends_with(&format!("}} {count}")), "{text}");
        }
        assert!(text.contains(&format!("permanence_requests_seconds_count{{{labels}}} 1\n")));
        assert!(text.contains("method=\"OTHER\""));
    }

    #[test]
    fn a_gauge_keeps_its_name_and_escapes_its_labels() {
        let mut metrics = Metrics::default();
        metrics.add_gauge("plain", "Help", true);
        metrics.add_labelled_gauge(
            "free_bytes",
            "Help",
            [([("folder", r#"C:\"a""#.into())], 7_u64)],
        );
        let text = metrics.encode().unwrap();
        assert!(text.contains("# HELP plain Help.\n# TYPE plain gauge\nplain 1\n"), "{text}");
        assert!(text.contains(r#"free_bytes{folder="C:\\\"a\""} 7"#), "{text}");
    }
}
