//! The six sets of rules, and what a user has to know to bring a child to each panel.

use std::path::Path;
use std::sync::{Arc, LazyLock};

use permanence_api::plugins::{Councils, LoadSettings, Source, load};
use permanence_tests::support::{build_folder, compiled, councils, library, tutorial};

#[derive(Debug)]
pub struct Council {
    pub code: &'static str,
    /// The clause by which a panel must approve a long-term foster home.
    pub long_term_clause: Option<&'static str>,
    pub panel: Option<Panel>,
    /// For a fostering match, if that is not the request above.
    pub matching: Option<Panel>,
}

/// One type of request, with the panel that hears it.
#[derive(Debug)]
pub struct Panel {
    /// Where the council has several.
    pub code: Option<&'static str>,
    /// Another of those panels.
    pub other: Option<&'static str>,
    pub request: &'static str,
    /// The outcome that grants the request, and the outcome that refuses it.
    pub outcomes: [&'static str; 2],
    /// A quorum, the chair first.
    pub members: &'static [&'static str],
    /// A fact that each decision must confirm.
    pub confirms: Option<&'static str>,
    /// Who decides, if the panel only recommends.
    pub recommends_to: Option<Maker>,
    /// Who decides between sittings, for the panel to ratify.
    pub urgently: Option<Maker>,
    pub writes_to_carers: bool,
}

/// A person who decides in place of the panel.
#[derive(Debug)]
pub struct Maker {
    pub name: &'static str,
    pub post: &'static str,
    pub label: &'static str,
    /// The outcome that grants the request, and the outcome that refuses it.
    pub outcomes: [&'static str; 2],
}

const MATCH: Panel = Panel {
    code: None,
    other: None,
    request: "permanent_fostering_match",
    outcomes: ["approved", "rejected"],
    members: &[],
    confirms: None,
    recommends_to: None,
    urgently: None,
    writes_to_carers: false,
};

const HEAD: Maker = Maker {
    name: "Example head",
    post: "head_of_service",
    label: "Head of service",
    outcomes: MATCH.outcomes,
};

const SOMERSET: Panel = Panel {
    outcomes: ["ratified", "refused"],
    members: &["operations_manager_cla", "family_finding_social_worker", "iro_manager"],
    urgently: Some(Maker {
        name: "Example director",
        post: "deputy_director_children_and_families",
        label: "Deputy Director for Children and Families",
        outcomes: ["ratified", "refused"],
    }),
    ..MATCH
};

pub const COUNCILS: &[Council] = &[
    Council { code: "law", long_term_clause: None, panel: None, matching: None },
    Council {
        code: "bradford",
        long_term_clause: Some("BRA-ROUTE-03"),
        panel: Some(Panel {
            members: &["head_of_service", "social_work_service_manager", "court_consultant"],
            urgently: Some(HEAD),
            ..MATCH
        }),
        matching: None,
    },
    Council {
        code: "derby",
        long_term_clause: Some("DER-ROUTE-04"),
        panel: Some(Panel {
            members: &["head_of_service_specialist_services"],
            writes_to_carers: true,
            ..MATCH
        }),
        matching: None,
    },
    Council {
        code: "dudley",
        long_term_clause: Some("DUD-DECISION-04"),
        panel: Some(Panel {
            code: Some("early_permanence_panel"),
            other: Some("fostering_panel"),
            request: "early_permanence_consideration",
            outcomes: ["agreed", "not_agreed"],
            members: &["permanency_coordinator", "head_of_service"],
            urgently: Some(Maker { outcomes: ["agreed", "not_agreed"], ..HEAD }),
            ..MATCH
        }),
        matching: Some(Panel {
            code: Some("fostering_panel"),
            outcomes: ["ratified", "refused"],
            members: &["panel_chair"],
            recommends_to: Some(Maker { outcomes: ["ratified", "refused"], ..HEAD }),
            ..MATCH
        }),
    },
    Council {
        code: "east-riding",
        long_term_clause: None,
        panel: Some(Panel {
            request: "special_guardianship_application",
            outcomes: ["recommend_support", "recommend_not_support"],
            members: &["chair"],
            recommends_to: Some(Maker {
                post: "head_of_childrens_social_care",
                label: "Head of children's social care",
                outcomes: ["supported", "not_supported"],
                ..HEAD
            }),
            ..MATCH
        }),
        matching: None,
    },
    Council {
        code: "somerset",
        long_term_clause: Some("SOM-ROLE-02"),
        panel: Some(Panel { request: "placement_move", ..SOMERSET }),
        matching: Some(Panel { confirms: Some("carersApprovedLongTerm"), ..SOMERSET }),
    },
];

/// The rulebook that `docs/rulebook.md` builds. Only pilots use it.
pub static TUTORIAL: Council =
    Council { code: "anytown", long_term_clause: None, panel: None, matching: None };

impl Panel {
    pub fn is_match(&self) -> bool {
        self.request == MATCH.request
    }
}

impl Council {
    pub fn named(code: &str) -> Result<&'static Self, String> {
        let mut all = COUNCILS.iter().chain([&TUTORIAL]);
        let codes: Vec<&str> = all.clone().map(|council| council.code).collect();
        all.find(|council| council.code == code)
            .ok_or(format!("choose one of {}", codes.join(", ")))
    }

    /// The council's compiled plugin, or its rulebook.
    pub fn rules(&self) -> Councils {
        static LAW: LazyLock<Councils> = LazyLock::new(|| compiled("law", LAW_ALONE));
        let all = match self.code {
            "law" => LAW.clone(),
            "anytown" => tutorial(),
            _ => councils(),
        };
        self.among(&all)
    }

    /// Rules that have no settings yet: those in a folder of libraries and built rulebooks, or else its own.
    pub fn own_rules(&self, folder: Option<&Path>) -> Councils {
        if folder.is_none() && self.panel.is_none() {
            return tutorial();
        }
        let source = Source::Folder(folder.map_or_else(build_folder, Path::to_owned));
        let loaded = load(&LoadSettings::new(source, true, library("permanence")));
        let rules = self.among(&loaded.expect("the folder can be read").councils);
        assert!(!rules.is_empty(), "the folder has no usable rules of {}", self.code);
        rules
    }

    fn among(&self, all: &Councils) -> Councils {
        all.iter().filter(|it| it.code().as_str() == self.code).map(Arc::clone).collect()
    }
}

const LAW_ALONE: &str = "council: { code: law, name: Anytown Council, gss: E06000099 }\nedition: { id: '1', title: The law alone }\n";
