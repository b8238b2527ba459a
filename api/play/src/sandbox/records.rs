//! The records with which a sandbox begins. They are created through the API, on a server that no test can see.

use std::net::{Ipv4Addr, TcpListener};

use chrono::{NaiveDate, TimeDelta};
use permanence_core::calendar::Pattern;
use permanence_core::rulebook::{Panel, Policy};
use permanence_http::server::build_plain_server;
use permanence_service::rights::Role;
use permanence_service::rules;
use reqwest::Method;
use serde_json::{Value, json};

use super::instance::{Instance, Setup, Snapshot};
use super::people::without_allocations;
use super::{england, people, work};
use crate::Failure;
use crate::invented::{InventOptions, well_run};
use crate::remote::Remote;
use crate::staff::Staff;

const LOG_TARGET: &str = "permanence_api::cli::sandbox::records";

/// How far ahead sittings are scheduled.
const CALENDAR: TimeDelta = TimeDelta::weeks(13);

/// Days between the sittings of a panel that has no pattern.
const DAYS_BETWEEN_CALLS: usize = 14;

/// Creates the records, and returns a copy of the database.
pub(super) async fn create(setup: &Setup) -> Result<Snapshot, Failure> {
    let Setup { program, settings, .. } = setup;
    let (today, editions) = (setup.clock().today(), settings.council.policy());
    let policy = editions.on(today).ok_or_else(|| {
        format!("the council's policy is not in force on {today}; choose another day with --now")
    })?;
    if settings.is_like_england {
        settings.council.track_steps_from(today - england::TRACKED);
    }
    let instance = Instance::start(setup, None).await?;
    rules::record_start(&instance.state.services).await?;
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
    let token =
        setup.tokens.mint("sandbox", &[Role::PanelAdministrator, Role::DataAnalyst], &[])?;
    let remote = Remote::new(&format!("http://{}", listener.local_addr()?), token)?;
    let staff = Staff::new(remote, settings.council.code().as_str(), setup.clock());
    let server = build_plain_server(instance.state.clone(), listener, program.routes)?;
    let handle = server.handle();
    actix_web::rt::spawn(server);

    let options =
        InventOptions { seed: settings.seed, ..InventOptions::new(settings.children, today) };
    if settings.is_like_england {
        prepare_panels(&staff, policy, today, england::further_staff()).await;
        england::import(setup, &staff, &options).await?;
    } else {
        if options.children > 0 {
            let files = well_run(&options).files.into_iter().map(without_allocations).collect();
            staff.import_and_name(&editions.council.name, files).await?;
        }
        prepare_panels(&staff, policy, today, Vec::new()).await;
        allocate(&staff).await?;
    }
    if settings.with_work || settings.is_like_england {
        work::begin(setup, &staff).await?;
    }
    (program.run_jobs)(&instance.state.services).await?;

    drop(staff);
    // The request to stop is sent at once; waiting for it would delay the start.
    drop(handle.stop(false));
    Ok(instance.into_snapshot(setup).await?)
}

/// Creates the people, their seats and the sittings. A council's own rules may refuse a record.
/// A test can then create what it needs, so this is only a warning.
async fn prepare_panels(staff: &Staff, policy: &Policy, today: NaiveDate, more_staff: Vec<Value>) {
    let (mut people, members) = people::people_and_members(policy, today);
    people.extend(more_staff);
    let sittings = policy.rulebook.panels.iter().flat_map(|panel| sittings(panel, today)).collect();
    for (list, bodies) in [("people", people), ("members", members), ("sittings", sittings)] {
        for body in bodies {
            if let Err(cause) = staff.send(Method::POST, &format!("/{list}"), &body).await {
                tracing::warn!(target: LOG_TARGET, list, %cause, "the sandbox starts without one of its records");
            }
        }
    }
}

/// Gives each child a social worker and a team.
async fn allocate(staff: &Staff) -> Result<(), Failure> {
    for (case, (worker, team)) in staff.open_cases().await?.iter().zip(people::allocations()) {
        staff.send(Method::PATCH, case, &json!({ "socialWorker": worker, "team": team })).await?;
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
