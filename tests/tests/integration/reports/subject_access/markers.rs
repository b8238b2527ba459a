//! With a marker in every text of every kind of record: nothing is lost, and nothing that is marked comes back.

use std::collections::BTreeSet;

use permanence_api::auth::{Right, Role};
use regex::Regex;

use super::{for_programs, text_of};
use crate::on_both_databases;
use crate::service::access::judge::{KEEPER, Marker, World};
use crate::service::access::story::tell;
use crate::support::Spec;

/// The export of a child in one format.
async fn exported(world: &World, child: char, address: &str, accept: &str) -> String {
    let roles = [Role::HeadOfService, Role::DataProtectionOfficer];
    let token = world.app.mint(KEEPER, &[world.council], &roles, &[], 3600);
    let case = &world.values[&format!("{child}.caseId")];
    let asked = world.app.get(&format!("/v1/councils/{}/cases/{case}/{address}", world.council));
    asked.token(&token).header("accept", accept).send().await.expect(200).text
}

/// The texts of the stories that are never stored: the two updates change nothing.
const NOT_HELD: [&str; 4] = [
    "`name` from searchCases",
    "`why` from updateTrackerEntry",
    "`why` from updateFormSubmission",
    "`meetingRef` from transferTrackerEntry",
];

/// The operations of which the stories withdraw some texts. `choosing.rs` checks what a copy does with those.
const PARTLY_WITHDRAWN: [&str; 13] = [
    "`description` from correctDecision",
    "cancelFollowUp",
    "completeTask (action)",
    "completeTask (cancelled action)",
    "createExceptionReport",
    "putCaseFact",
    "recordDecision",
    "reopenFollowUp",
    "signOffExceptionReport",
    "withdrawCaseFact",
    "withdrawDecision",
    "withdrawExceptionReport",
    "withdrawPaper",
];

const OWN_NAMES: [&str; 5] = [
    "`givenName`",
    "`familyName`",
    "`childName`",
    "`id` from createCase",
    "`reference` from createCase",
];

/// Whether a copy has this text of its child; `None` if that depends on the record that it belongs to.
fn is_expected(marker: &Marker, query: &str, format: &str) -> Option<bool> {
    let origin = marker.origin.as_str();
    // The page gives the role of a person whose name is not stored.
    let is_staff_id = origin.starts_with("`personRef`") && format == "page";
    if NOT_HELD.contains(&origin)
        || is_staff_id
        || (origin.ends_with("uploadPaperFile") && format != "zip")
    {
        return Some(false);
    }
    let is_restricted = matches!(
        marker.needs,
        Some(Right::PrivilegedRead | Right::AccessManage | Right::RetentionManage)
    );
    let is_of_paper =
        ["`reference` from submitPaperwork", "`content` from uploadPaperFile"].contains(&origin);
    match query {
        "" => Some(true),
        "?leaveOut=restricted" if PARTLY_WITHDRAWN.iter().any(|it| origin.contains(it)) => {
            (origin.contains("withdraw") || origin.contains("cancel")).then_some(false)
        }
        "?leaveOut=restricted" => (!is_of_paper).then_some(!is_restricted),
        _ => Some(OWN_NAMES.iter().any(|name| origin.starts_with(name))),
    }
}

/// The markers that a copy lacks, or must not have.
fn faults(world: &World, child: char, query: &str, format: &str, text: &str) -> Vec<String> {
    let pattern = Regex::new("Mark[RST][0-9]+").expect("a pattern");
    let found: BTreeSet<&str> = pattern.find_iter(text).map(|word| word.as_str()).collect();
    let fault = |(word, marker): (&String, &Marker)| {
        let expected = marker.child == child && is_expected(marker, query, format)?;
        let fault = if expected { "lacks" } else { "shows" };
        (found.contains(word.as_str()) != expected)
            .then(|| format!("{format} {fault} {word}, {}", marker.origin))
    };
    world.markers.iter().filter(|(word, _)| word.starts_with("Mark")).filter_map(fault).collect()
}

on_both_databases!(
    async fn each_copy_has_exactly_its_texts(database: &TestDatabase) {
        let mut found = Vec::new();
        for council in ["derby", "somerset"] {
            let mut world = World::new(database, council).await;
            tell(&mut world, &Spec::of_this_build()).await;
            for child in ['R', 'S', 'T'] {
                for query in ["", "?leaveOut=restricted", "?leaveOut=marked"] {
                    let page = text_of(
                        &exported(&world, child, &format!("export/page{query}"), "text/html").await,
                    );
                    let address = format!("export{query}");
                    let json = exported(&world, child, &address, "application/json").await;
                    // The files in it are not compressed.
                    let zip = exported(&world, child, &address, "application/zip").await;
                    let mut wrong: Vec<String> =
                        for_programs(&page).into_iter().map(str::to_owned).collect();
                    for (format, text) in [("page", &page), ("JSON", &json), ("zip", &zip)] {
                        wrong.extend(faults(&world, child, query, format, text));
                    }
                    let has_withdrawn_file = zip.contains("withdrawn/");
                    assert_eq!(has_withdrawn_file, council == "derby" && query.is_empty());
                    found.extend(
                        wrong.into_iter().map(|it| format!("{council} {child}{query} {it}")),
                    );
                }
            }
        }
        assert!(found.is_empty(), "{}", found.join("\n"));
    }
);
