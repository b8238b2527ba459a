//! The six sets of rules, and what a user has to know to bring a child to each panel.

use std::sync::{Arc, LazyLock};

use permanence_api::plugins::Councils;
use permanence_tests::support::{compiled, councils, tutorial};

#[derive(Debug)]
pub struct Council {
    pub code: &'static str,
    pub panel: Option<Panel>,
}

#[derive(Debug)]
pub struct Panel {
    /// Where the council has several.
    pub code: Option<&'static str>,
    /// Another of those panels.
    pub other: Option<&'static str>,
    pub request: &'static str,
    pub outcome: &'static str,
    /// A quorum, the chair first.
    pub members: &'static [&'static str],
}

pub const COUNCILS: &[Council] = &[
    Council { code: "law", panel: None },
    Council {
        code: "bradford",
        panel: Some(Panel {
            code: None,
            other: None,
            request: "permanent_fostering_match",
            outcome: "approved",
            members: &["head_of_service", "social_work_service_manager", "court_consultant"],
        }),
    },
    Council {
        code: "derby",
        panel: Some(Panel {
            code: None,
            other: None,
            request: "permanent_fostering_match",
            outcome: "approved",
            members: &["head_of_service_specialist_services"],
        }),
    },
    Council {
        code: "dudley",
        panel: Some(Panel {
            code: Some("early_permanence_panel"),
            other: Some("fostering_panel"),
            request: "early_permanence_consideration",
            outcome: "agreed",
            members: &["permanency_coordinator", "head_of_service"],
        }),
    },
    Council {
        code: "east-riding",
        panel: Some(Panel {
            code: None,
            other: None,
            request: "special_guardianship_application",
            outcome: "recommend_support",
            members: &["chair"],
        }),
    },
    Council {
        code: "somerset",
        panel: Some(Panel {
            code: None,
            other: None,
            request: "placement_move",
            outcome: "ratified",
            members: &["operations_manager_cla", "family_finding_social_worker", "iro_manager"],
        }),
    },
];

/// The rulebook that `docs/rulebook.md` builds. Only pilots use it.
pub static TUTORIAL: Council = Council { code: "anytown", panel: None };

impl Council {
    pub fn named(code: &str) -> Result<&'static Self, String> {
        let mut all = COUNCILS.iter().chain([&TUTORIAL]);
        let codes: Vec<&str> = all.clone().map(|council| council.code).collect();
        all.find(|council| council.code == code)
            .ok_or(format!("choose one of {}", codes.join(", ")))
    }

    /// Its compiled plugin, or its rulebook.
    pub fn rules(&self) -> Councils {
        static LAW: LazyLock<Councils> = LazyLock::new(|| compiled("law", LAW_ALONE));
        let all = match self.code {
            "law" => LAW.clone(),
            "anytown" => tutorial(),
            _ => councils(),
        };
        all.iter().filter(|it| it.code().as_str() == self.code).map(Arc::clone).collect()
    }
}

const LAW_ALONE: &str = "council: { code: law, name: Anytown Council, gss: E06000099 }\nedition: { id: '1', title: The law alone }\n";
