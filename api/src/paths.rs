//! The public paths of this crate. They stay the same when code moves between the crates below it.
//!
//! A named item replaces the one of a glob. This puts the released form of a type or function at the path of the live one.

pub use permanence_drift as drift;
pub use permanence_events as events;
pub use permanence_host::{batch, json_schema};
pub use permanence_http::{auth, openapi, problem};
pub use permanence_returns as returns;
pub use permanence_returns::invented as demo;
pub use permanence_service as service;
pub use permanence_service::{config, external};
pub use permanence_store as store;
pub use permanence_store::{causes, clock, on};

pub mod app {
    pub use permanence_http::app::*;

    pub use crate::server::build_server;
}

pub mod audit {
    pub use permanence_service::audit::{kinds, service};
    pub use permanence_store::audit::{
        self as store, imports as store_imports, read_journal, record,
    };
}

pub mod cases {
    pub use permanence_case_file::{export, history};
    pub use permanence_cases::*;
    pub use permanence_reports::datasets;

    pub mod access {
        pub use permanence_cases::access::*;

        pub mod record {
            pub use permanence_cases::access::record::*;
            pub use permanence_cases::released::access::CaseAccess;
        }

        pub mod service {
            pub use permanence_cases::access::service::*;
            pub use permanence_cases::released::access::{
                Restriction, get, grant, list, revoke, set, take,
            };
        }

        pub mod store {
            pub use permanence_cases::access::store::*;
            pub use permanence_cases::released::access::{
                case_access_create_in_txn, case_access_get, case_access_list,
                case_access_update_in_txn,
            };
        }
    }

    pub mod facts {
        pub use permanence_case_file::facts::known;
        pub use permanence_cases::facts::*;
    }
}

pub mod http {
    pub use permanence_http::*;

    pub mod server {
        pub use crate::server::build_server;
    }
}

pub mod metrics {
    pub use permanence_http::metrics::Metrics;
    pub use permanence_service::LastSuccess;
}

pub mod panel {
    pub use permanence_panel::*;

    pub mod bookings {
        pub use permanence_panel::bookings::*;

        pub mod adjournment {
            pub use permanence_panel::bookings::adjournment::*;
            pub use permanence_panel::released::bookings::{adjourn, adjournments};
        }

        pub mod external {
            pub use permanence_panel::released::bookings::{get_by, put};
        }

        pub mod item {
            pub use permanence_panel::bookings::item::*;
            pub use permanence_panel::released::bookings_record::Item;
            pub use permanence_panel::released::store_bookings::item_load;
        }

        pub mod lists {
            pub use permanence_panel::released::bookings::{agenda, list};
            pub use permanence_panel::released::bookings_record::{AgendaItem, Listed};
            pub use permanence_panel::released::store_bookings::decisions_of;
        }

        pub mod moves {
            pub use permanence_panel::bookings::moves::*;
            pub use permanence_panel::released::bookings::{defer, move_to, withdraw};
        }

        pub mod record {
            pub use permanence_panel::bookings::record::*;
            pub use permanence_panel::released::bookings_record::Booking;
        }

        pub mod service {
            pub use permanence_panel::bookings::service::*;
            pub use permanence_panel::released::bookings::{create, get};
            pub use permanence_panel::released::bookings_record::Judged;
        }

        pub mod store {
            pub use permanence_panel::released::bookings_record::Placed;
            pub use permanence_panel::released::store_bookings::{
                booking_create_in_txn, booking_get, booking_list, booking_list_of_sitting,
                booking_list_placed, booking_update_in_txn,
            };
        }
    }

    pub mod legal_advice {
        pub use permanence_panel::legal_advice::*;

        pub mod service {
            pub use permanence_panel::legal_advice::service::*;
            pub use permanence_panel::released::papers::record;
        }
    }

    pub mod papers {
        pub use permanence_panel::papers::*;

        pub mod external {
            pub use permanence_panel::released::papers::{get_by, put};
        }

        pub mod service {
            pub use permanence_panel::papers::service::*;
            pub use permanence_panel::released::papers::{keep_on_list, submit};
        }

        pub mod withdrawal {
            pub use permanence_panel::released::papers::withdraw;
        }
    }

    pub mod people {
        pub use permanence_panel::people::*;

        pub mod external {
            pub use permanence_panel::released::people::{get_by as get, put};
        }

        pub mod record {
            pub use permanence_panel::people::record::*;
            pub use permanence_panel::released::people::Person;
        }

        pub mod service {
            pub use permanence_panel::people::service::*;
            pub use permanence_panel::released::people::{create, get, list, update};
        }

        pub mod store {
            pub use permanence_panel::released::people::{
                person_create_in_txn, person_get, person_list, person_list_known,
                person_update_in_txn,
            };
        }
    }

    pub mod minutes {
        pub use permanence_panel::minutes::*;

        pub mod record {
            pub use permanence_panel::minutes::record::*;
            pub use permanence_panel::released::minutes_record::{
                Minutes, MinutesContent, MinutesItem,
            };
        }

        pub mod service {
            pub use permanence_panel::minutes::service::*;
            pub use permanence_panel::released::minutes::{Shown, draft, get, list, update};
        }

        pub mod sign_off {
            pub use permanence_panel::released::minutes::{approve, distribute};
        }

        pub mod store {
            pub use permanence_panel::released::minutes::{
                minutes_create_in_txn, minutes_get, minutes_list_of_sitting, minutes_update_in_txn,
            };
        }
    }
}

pub mod plugins {
    pub use permanence_host::plugins::*;
    pub use permanence_service::return_free_memory;
}

pub mod policy {
    pub use permanence_drift::comparisons;
    pub use permanence_panel::forms;
    pub use permanence_policy::*;
    pub use permanence_reports::council as reports;
    pub use permanence_service::{ask, codes, fact_sheet, judged_by, schema_check};
}

pub mod imports {
    pub use permanence_imports::*;

    pub mod record {
        pub use permanence_imports::record::*;
        pub use permanence_imports::released::issues::ImportIssue;
    }

    pub mod service {
        pub use permanence_imports::released::issues::list_issues;
        pub use permanence_imports::service::*;
    }

    pub mod store_issues {
        pub use permanence_imports::released::issues::{
            import_issue_list, import_issues_add_in_txn,
        };
        pub use permanence_imports::store_issues::*;
    }
}
