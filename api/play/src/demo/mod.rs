//! The demo: fills a running server with invented children and the work of their panels, and prints what to try.
//!
//! The demo is a client of the API. It imports invented files as a council would, and prints the list that any caller gets.

mod examples;
mod json;
mod overdue;

use std::io::Write;

use permanence_events::mail::{send_due, send_forever};
use permanence_http::app::AppState;
use permanence_http::auth::{DevelopmentKey, Minted};
use permanence_http::openapi::LiveExamples;
use permanence_service::Services;
use permanence_service::config::Auth;
use permanence_service::rights::Role;
use permanence_store::clock::Clock;

use self::examples::Examples;
use crate::Failure;
use crate::invented::{InventOptions, well_run};
use crate::remote::Remote;
use crate::staff::Staff;

/// Number of children for a council whose policy does not state its usual number.
const CHILDREN: u32 = 150;
const TOKEN_LIFETIME_SECONDS: i64 = 8 * 3600;

/// The id of the person who uses the demo, and the subject of its token.
const USER: &str = "demo";

/// A demo whose server has no records yet.
pub struct Demo {
    councils: Vec<Council>,
    seed: u64,
    token: String,
    clock: Clock,
    services: Services,
    examples: LiveExamples,
    mail_url: String,
}

struct Council {
    code: String,
    name: String,
    children: u32,
}

impl Demo {
    /// Adapts the state of a server that has not started yet. Without `children`, each council gets its usual number.
    pub fn new(state: &mut AppState, children: Option<u32>, seed: u64) -> Result<Self, Failure> {
        // Invented children stay out of the destruction log that the configuration may name.
        state.services.checkpoints = None;
        // Mail completes notices, so the demo starts it only when its records are there.
        let mail_url = std::mem::take(&mut state.config.mail.url);
        let councils = state.councils.iter().map(|council| {
            let stated = &council.policy().council;
            Council {
                code: council.code().to_string(),
                name: stated.name.clone(),
                children: children.or(stated.usual_children).unwrap_or(CHILDREN),
            }
        });
        let councils: Vec<Council> = councils.collect();
        Ok(Self {
            token: token(&state.config.auth, &councils)?,
            councils,
            seed,
            clock: state.clock,
            services: state.services.clone(),
            examples: state.examples.clone(),
            mail_url,
        })
    }

    /// Creates the records on the server at `address`, and prints a summary. `database` says where the records are stored.
    pub async fn fill(
        self,
        address: &str,
        database: &str,
        out: &mut impl Write,
    ) -> Result<(), Failure> {
        let Self { councils, seed, token, clock, services, examples, mail_url } = self;
        let remote = Remote::new(address, token.clone()).map_err(|cause| {
            format!("the demo cannot send requests ({cause}); does this machine have certificates, such as Debian's package ca-certificates?")
        })?;
        let as_of = clock.today();
        writeln!(
            out,
            "Invented children of {} council(s), as of {as_of}; database in {database}\n",
            councils.len()
        )?;
        let (mut of_councils, mut messages) = (Vec::new(), 0);
        for (council, index) in councils.iter().zip(0..) {
            let staff = Staff::new(remote.clone(), &council.code, clock);
            let seed = seed.wrapping_add(index);
            let options = InventOptions { seed, ..InventOptions::new(council.children, as_of) };
            staff.import_and_name(&council.name, well_run(&options).files).await?;
            of_councils.push(Examples::create(&staff, &council.code, as_of).await?);
            messages += send_due(&services, &council.code.parse()?).await?.accepted;
            overdue::print(&staff, &council.name, out).await?;
        }
        examples.replace_with(of_councils);
        actix_web::rt::spawn(send_forever(services));
        writeln!(out, "{messages} e-mail(s) went to {mail_url}; more follow as they become due\n")?;
        what_to_try(address, &token, &councils, out)
    }
}

fn token(auth: &Auth, councils: &[Council]) -> Result<String, Failure> {
    let codes: Vec<String> = councils.iter().map(|council| council.code.clone()).collect();
    let now = Clock::System.now().timestamp();
    let roles = [
        Role::HeadOfService,
        Role::PanelAdministrator,
        Role::IntegrationClient,
        Role::LegalAdviser,
        Role::Auditor,
    ];
    let minted = Minted {
        subject: USER,
        councils: &codes,
        roles: &roles,
        teams: &[],
        audience: &auth.audience,
        from: now,
        until: now + TOKEN_LIFETIME_SECONDS,
    };
    Ok(DevelopmentKey::open(&auth.development_key)?.mint(&minted)?)
}

fn what_to_try(
    address: &str,
    token: &str,
    councils: &[Council],
    out: &mut impl Write,
) -> Result<(), Failure> {
    let Some(first) = councils.first() else {
        return Ok(());
    };
    let base = format!("{address}/v1/councils/{}", first.code);
    writeln!(out, "The API is at {address}, its documentation at {address}/docs/")?;
    writeln!(
        out,
        "\nAn access token for all councils, valid for eight hours:\n\nexport TOKEN={token}\n"
    )?;
    writeln!(out, "Try these in another terminal:\n")?;
    for path in
        ["overdue-children?limit=3", "overdue-children?list=tracker&limit=3", "cases?limit=3"]
    {
        writeln!(out, "curl -s -H \"Authorization: Bearer $TOKEN\" '{base}/{path}'")?;
    }
    writeln!(out, "\nPress Ctrl-C to stop.")?;
    out.flush()?;
    Ok(())
}
