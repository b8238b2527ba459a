//! The records with which a sandbox begins. They are created through the API, on a server that no test can see.

use std::net::{Ipv4Addr, TcpListener};

use chrono::{NaiveDate, TimeDelta};
use permanence_core::calendar::Pattern;
use permanence_core::rulebook::{Panel, Policy};
use permanence_http::openapi::text;
use permanence_http::server::build_server_with;
use permanence_returns::invented::{InventOptions, InventedFile, well_run};
use permanence_service::rights::Role;
use permanence_service::rules;
use reqwest::Method;
use serde_json::{Value, json};

use super::instance::{Instance, Setup, Snapshot};
use super::{Options, england, staff, work};
use crate::cli::Failure;
use crate::cli::demo::{Council, children};
use crate::cli::remote::Remote;
use crate::jobs;

/// The period that has sittings.
const CALENDAR: TimeDelta = TimeDelta::weeks(13);

/// Days between the sittings of a panel that has no pattern.
const DAYS_BETWEEN_CALLS: usize = 14;

pub(super) async fn create(setup: &Setup, options: &Options) -> Result<Snapshot, Failure> {
    let (today, editions) = (setup.clock().today(), setup.council.policy());
    let policy = editions.on(today).ok_or_else(|| {
        format!("the council's policy is not in force on {today}; choose another day with --now")
    })?;
    if options.england {
        setup.council.track_steps_from(today - england::TRACKED);
    }
    let instance = Instance::start(setup, None).await?;
    rules::record_start(&instance.state.services).await?;
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
    let token =
        setup.tokens.mint("sandbox", &[Role::PanelAdministrator, Role::DataAnalyst], &[])?;
    let address = format!("http://{}", listener.local_addr()?);
    let remote = Remote::new(&address, token)?;
    let server = build_server_with(instance.state.clone(), listener, crate::routes::configure)?;
    let handle = server.handle();
    actix_web::rt::spawn(server);

    let (code, name) = (setup.council.code().to_string(), editions.council.name.clone());
    let base = format!("/v1/councils/{code}");
    let wanted =
        InventOptions { seed: options.seed, ..InventOptions::new(options.children(), today) };
    if options.england {
        prepare_panels(&remote, &base, policy, today, england::further_staff()).await;
        england::import(setup, &remote, &wanted).await?;
    } else {
        if wanted.children > 0 {
            let files = well_run(&wanted).files.into_iter().map(without_allocations).collect();
            children::fill(&remote, &Council { code, name, children: wanted.children }, files)
                .await?;
        }
        prepare_panels(&remote, &base, policy, today, Vec::new()).await;
        allocate(&remote, &base).await?;
    }
    if options.with_work || options.england {
        work::begin(setup, &address, &base, options.england).await?;
    }
    jobs::run(&instance.state.services, today, None).await?;

    drop(remote);
    // The request to stop is sent at once; waiting for it would delay the start.
    drop(handle.stop(false));
    Ok(instance.into_snapshot(setup).await?)
}

/// A council's own rules may refuse a record. A test can then create what it needs, so this is only a warning.
async fn prepare_panels(
    remote: &Remote,
    base: &str,
    policy: &Policy,
    today: NaiveDate,
    more_staff: Vec<Value>,
) {
    let (mut people, members) = staff::of(policy, today);
    people.extend(more_staff);
    let sittings = policy.rulebook.panels.iter().flat_map(|panel| sittings(panel, today)).collect();
    for (list, bodies) in [("people", people), ("members", members), ("sittings", sittings)] {
        for body in bodies {
            if let Err(cause) = remote.post(&format!("{base}/{list}"), &body).await {
                tracing::warn!(list, %cause, "the sandbox starts without one of its records");
            }
        }
    }
}

/// Removes the last two columns of Annex A list 8. Its teams and workers would conflict with those of the sandbox.
pub(super) fn without_allocations(file: InventedFile) -> InventedFile {
    if !file.text.contains(",Allocated Team,Allocated Worker\r\n") {
        return file;
    }
    let rows = file.text.lines().filter_map(|row| row.rsplitn(3, ',').last());
    InventedFile { text: rows.flat_map(|row| [row, "\r\n"]).collect(), ..file }
}

async fn allocate(remote: &Remote, base: &str) -> Result<(), Failure> {
    let (cases, mut paths) = (format!("{base}/cases"), Vec::new());
    let add = |case: Value| paths.extend(text(&case, "id").map(|id| format!("{cases}/{id}")));
    remote.each(&cases, "limit=200&status=open&sort=reference", add).await?;
    for (path, (worker, team)) in paths.iter().zip(staff::allocations()) {
        let body = json!({ "socialWorker": worker, "team": team });
        let allocated = remote.attempt(Method::PATCH, path, &body).await?;
        allocated.ok_or("the server refused the worker of an invented child")?;
    }
    Ok(())
}

/// The bodies of `createSitting` for a panel.
fn sittings(panel: &Panel, today: NaiveDate) -> Vec<Value> {
    let (code, start, last) = (&panel.code, panel.starts_from, today + CALENDAR);
    let start = start.map(|time| time.format("%H:%M").to_string());
    let mut days = today.iter_days().skip(1).take_while(|day| *day <= last);
    if panel.sits == Pattern::AsCalled {
        let on = |day| json!({ "panel": code, "startTime": start, "heldOn": day });
        return days.step_by(DAYS_BETWEEN_CALLS).map(on).collect();
    }
    let lacks_anchor = panel.sits.needs_anchor() && panel.anchor.is_none();
    let anchor = days.find(|day| lacks_anchor && panel.sits.takes_anchor(*day));
    vec![
        json!({ "panel": code, "startTime": start, "from": today, "to": last, "anchorOn": anchor }),
    ]
}
