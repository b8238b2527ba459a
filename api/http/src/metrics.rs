//! Request metrics in the Prometheus text format, served on a separate port.
//!
//! The labels are the method, the path pattern and the status, and never the path, because it can identify a case.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// Upper bounds of the duration buckets, in microseconds.
const BUCKETS: [u64; 9] = [500, 1_000, 2_500, 5_000, 10_000, 50_000, 250_000, 1_000_000, 5_000_000];

#[derive(Debug, Default, Clone)]
struct Series {
    count: u64,
    micros: u64,
    buckets: [u64; BUCKETS.len()],
}

#[derive(Debug, Default)]
pub struct Metrics {
    requests: Mutex<BTreeMap<(String, String, u16), Series>>,
}

impl Metrics {
    pub fn record(&self, method: &str, pattern: &str, status: u16, micros: u64) {
        // Unknown methods share a label, because otherwise clients could add any number of entries.
        let method = match method {
            "GET" | "HEAD" | "POST" | "PUT" | "PATCH" | "DELETE" | "OPTIONS" => method,
            _ => "OTHER",
        };
        let mut requests = self.requests.lock().unwrap_or_else(PoisonError::into_inner);
        let series = requests.entry((method.to_owned(), pattern.to_owned(), status)).or_default();
        series.count = series.count.saturating_add(1);
        series.micros = series.micros.saturating_add(micros);
        for (bucket, bound) in series.buckets.iter_mut().zip(BUCKETS) {
            if micros <= bound {
                *bucket = bucket.saturating_add(1);
            }
        }
    }

    /// All metrics in the Prometheus text format.
    pub fn render(&self) -> String {
        let requests = self.requests.lock().unwrap_or_else(PoisonError::into_inner).clone();
        let name = "permanence_requests_seconds";
        let mut text = format!("# HELP {name} Duration of requests.\n# TYPE {name} histogram\n");
        for ((method, pattern, status), Series { count, micros, buckets }) in requests {
            let labels = format!("method=\"{method}\",pattern=\"{pattern}\",status=\"{status}\"");
            for (count, bound) in buckets.iter().zip(BUCKETS.map(seconds)) {
                text += &format!("{name}_bucket{{{labels},le=\"{bound}\"}} {count}\n");
            }
            text += &format!("{name}_bucket{{{labels},le=\"+Inf\"}} {count}\n");
            text += &format!("{name}_sum{{{labels}}} {}\n", seconds(micros));
            text += &format!("{name}_count{{{labels}}} {count}\n");
        }
        text
    }
}

fn seconds(micros: u64) -> String {
    format!("{}.{:06}", micros / 1_000_000, micros % 1_000_000)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_are_counted_by_path_pattern() {
        let metrics = Metrics::default();
        metrics.record("GET", "/v1/councils/{council}", 200, 700);
        metrics.record("BREW", "/v1/councils/{council}", 405, 1);
        let text = metrics.render();
        assert!(text.contains("le=\"0.000500\"} 0"));
        assert!(text.contains("le=\"0.001000\"} 1"));
        assert!(text.contains("method=\"OTHER\""));
    }
}
