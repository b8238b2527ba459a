//! `permanence health`: the health check of a container, which has no other HTTP client.

use std::io::Write;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::time::Duration;

use clap::Args;
use permanence_service::config::{Config, Server};

use super::{Failure, runtime};

/// Longer than the server waits for its database, so that its own answer arrives.
const TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Debug, Args)]
pub(super) struct Options {
    /// Only check that it responds, even if its database does not
    #[arg(long)]
    live: bool,
}

/// Prints the server's answer, and fails unless that is a success.
pub(super) fn run(options: &Options, config: &Config, out: &mut impl Write) -> Result<(), Failure> {
    let check = if options.live { "live" } else { "ready" };
    let url = format!("http://{}/health/{check}", address(&config.server));
    let client =
        reqwest::Client::builder().no_proxy().tls_certs_only([]).timeout(TIMEOUT).build()?;
    runtime()?.block_on(async {
        let response = client.get(&url).send().await?;
        let (status, body) = (response.status(), response.text().await?);
        match status.is_success() {
            true => Ok(writeln!(out, "{body}")?),
            false => Err(format!("{url} returned {status}: {body}").into()),
        }
    })
}

/// A server that listens on all addresses is reached through loopback.
fn address(server: &Server) -> String {
    let host = match server.host.parse() {
        Ok(IpAddr::V4(Ipv4Addr::UNSPECIFIED)) => Ipv4Addr::LOCALHOST.into(),
        Ok(IpAddr::V6(Ipv6Addr::UNSPECIFIED)) => Ipv6Addr::LOCALHOST.into(),
        Ok(host) => host,
        Err(_) => return format!("{}:{}", server.host, server.port),
    };
    SocketAddr::new(host, server.port).to_string()
}
