//! Registers every route. The API description is generated from the same list.

use std::sync::LazyLock;

use permanence_case_file as case_file;
use permanence_cases as cases;
use permanence_drift as drift;
use permanence_events as events;
use permanence_http::{Routes, auth, health};
use permanence_imports as imports;
use permanence_panel as panel;
use permanence_play::stories::Api;
use permanence_policy as policy;
use permanence_reports as reports;

/// The operations of these routes, for running stories. They are read from the API description on first use.
pub static API: LazyLock<Api> = LazyLock::new(|| Api::new(configure));

/// Registers every route, with the recorded requests as their examples.
pub fn configure(routes: &mut Routes) {
    routes.configure(with_templates).describe(crate::examples::add_requests);
}

/// Registers every route, in the order of the API description. The examples of requests are those written in the code, which
/// the demo fills with its records.
pub fn with_templates(routes: &mut Routes) {
    routes
        .reference(crate::reference::REFERENCE)
        .configure(health::configure)
        .configure(cases::routes_search::configure)
        .configure(cases::routes::configure)
        .configure(case_file::overview::routes_case::configure)
        .configure(cases::routes_closure::configure)
        .configure(cases::routes_confirmations::configure)
        .configure(case_file::merge::routes::configure)
        .configure(case_file::redactions::routes::configure)
        .configure(cases::routes_external::configure)
        .configure(case_file::overview::routes::configure)
        .configure(cases::access::routes::configure)
        .configure(cases::holds::routes::configure)
        .configure(case_file::history::routes::configure)
        .configure(case_file::export::routes::configure)
        .configure(case_file::readers::routes::configure)
        .configure(reports::datasets::routes::configure)
        .configure(cases::care_events::routes::configure)
        .configure(case_file::facts::routes::configure)
        .configure(events::routes_audit::configure)
        .configure(case_file::verification::routes::configure)
        .configure(events::routes::configure)
        .configure(events::webhooks::routes::configure)
        .configure(events::webhooks::routes_deliveries::configure)
        .configure(drift::weekly::routes::configure)
        .configure(drift::findings::routes::configure)
        .configure(imports::sync::routes::configure)
        .configure(imports::conflicts::routes::configure)
        .configure(imports::routes::configure)
        .configure(imports::undo::routes::configure)
        .configure(imports::feed::routes::configure)
        .configure(panel::sittings::routes::configure)
        .configure(panel::sittings::routes_changes::configure)
        .configure(case_file::history::routes_sittings::configure)
        .configure(case_file::pack::routes::configure)
        .configure(panel::sittings::routes_free::configure)
        .configure(panel::sittings::routes_times::configure)
        .configure(panel::bookings::routes::configure)
        .configure(panel::bookings::routes_external::configure)
        .configure(panel::bookings::routes_form::configure)
        .configure(panel::papers::routes::configure)
        .configure(panel::papers::routes_external::configure)
        .configure(panel::papers::routes_files::configure)
        .configure(panel::attendance::routes::configure)
        .configure(panel::hearings::routes::configure)
        .configure(panel::legal_advice::routes::configure)
        .configure(panel::decisions::routes::configure)
        .configure(panel::decisions::routes_recommendation::configure)
        .configure(panel::decisions::routes_urgent::configure)
        .configure(panel::decisions::routes_withdrawal::configure)
        .configure(panel::tasks::routes::configure)
        .configure(panel::tasks::routes_management::configure)
        .configure(panel::letters::routes::configure)
        .configure(panel::minutes::routes::configure)
        .configure(panel::minutes::routes_approval::configure)
        .configure(panel::task_lists::routes::configure)
        .configure(panel::calendars::routes::configure)
        .configure(panel::members::routes::configure)
        .configure(panel::people::routes::configure)
        .configure(panel::people::routes_external::configure)
        .configure(panel::forms::routes::configure)
        .configure(panel::forms::routes_submissions::configure)
        .configure(drift::trackers::routes::configure)
        .configure(drift::trackers::routes_moves::configure)
        .configure(drift::exception_reports::routes::configure)
        .configure(policy::councils::routes::configure)
        .configure(policy::dictionary::routes::configure)
        .configure(auth::routes::configure)
        .configure(policy::clauses::routes::configure)
        .configure(policy::evaluations::routes::configure)
        .configure(drift::comparisons::routes::configure)
        .configure(policy::statute::routes::configure)
        .configure(policy::guidance::routes::configure)
        .configure(reports::council::routes::configure)
        .configure(reports::council::routes_figures::configure)
        .configure(reports::trend::routes::configure)
        .describe(crate::examples::add_responses);
}
