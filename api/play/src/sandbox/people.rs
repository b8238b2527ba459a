//! The invented people of a sandbox: a person for each role, and a member for each seat of a panel.

use chrono::{Months, NaiveDate};
use itertools::{Itertools as _, iproduct};
use permanence_core::Code;
use permanence_core::rulebook::{Panel, Policy};
use permanence_service::rights::Role;
use serde_json::{Value, json};

use crate::invented::InventedFile;

/// The team of the social worker and the team manager.
pub(super) const TEAM: &str = "north";

/// A second social worker and their team. The users of [`TEAM`] cannot see their children.
pub(super) const OTHER: (&str, &str) = ("other_social_worker", "south");

/// Posts of the shared vocabulary that decide outside a panel.
const DECISION_MAKERS: [&str; 2] =
    ["adoption_agency_decision_maker", "fostering_agency_decision_maker"];

const GIVEN_NAMES: [&str; 13] = [
    "Alex", "Billie", "Casey", "Dale", "Ellis", "Frankie", "Glen", "Harper", "Indy", "Jo", "Kit",
    "Lee", "Morgan",
];
const FAMILY_NAMES: [&str; 5] = ["Example", "Sample", "Specimen", "Standin", "Mockup"];

pub(super) fn team_of(role: Role) -> Option<&'static str> {
    matches!(role, Role::SocialWorker | Role::TeamManager).then_some(TEAM)
}

/// The worker and the team of one child after another.
pub(super) fn allocations() -> impl Iterator<Item = (&'static str, &'static str)> {
    let own = (Role::SocialWorker.as_str(), TEAM);
    [own, own, own, OTHER].into_iter().cycle()
}

/// Removes the last two columns of Annex A list 8. Its teams and workers would conflict with those of the sandbox.
pub(super) fn without_allocations(file: InventedFile) -> InventedFile {
    if !file.text.contains(",Allocated Team,Allocated Worker\r\n") {
        return file;
    }
    let rows = file.text.lines().filter_map(|row| row.rsplitn(3, ',').last());
    InventedFile { text: rows.flat_map(|row| [row, "\r\n"]).collect(), ..file }
}

/// The bodies of `createPerson` and of `appointMember`.
pub(super) fn people_and_members(policy: &Policy, today: NaiveDate) -> (Vec<Value>, Vec<Value>) {
    let seats: Vec<Seat<'_>> = policy.rulebook.panels.iter().flat_map(seats).collect();
    let users = Role::ALL.iter().filter(|role| **role != Role::IntegrationClient);
    let holders = seats.iter().map(|seat| seat.holder.as_str());
    let ids = users.map(|role| role.as_str()).chain([OTHER.0]).chain(holders).unique();
    let (mut people, mut members) = (Vec::new(), Vec::new());
    for (id, (family, given)) in ids.zip(iproduct!(FAMILY_NAMES, GIVEN_NAMES).cycle()) {
        let name = format!("{given} {family}");
        let team = Role::parse(id).and_then(team_of).or((id == OTHER.0).then_some(OTHER.1));
        people.push(json!({
            "reference": id, "name": name, "kind": "staff", "team": team, "roles": posts(policy, id),
            "email": format!("{id}@anytown.example"),
        }));
        members.extend(seats.iter().filter(|seat| seat.holder == id).map(|seat| {
            // Every member meets a quorum's need for independence or experience.
            json!({
                "panel": seat.panel, "role": seat.post, "name": name, "personRef": id, "independent": true,
                "fromOn": today - Months::new(3), "qualifiedOn": today - Months::new(120),
            })
        }));
    }
    (people, members)
}

struct Seat<'a> {
    panel: &'a Code,
    post: &'a Code,
    /// Id of the person.
    holder: String,
}

fn seats(panel: &Panel) -> Vec<Seat<'_>> {
    let of_sessions = panel.sessions.iter().flat_map(|session| &session.chair);
    let chairs: Vec<&Code> = panel.chair.iter().chain(of_sessions).collect();
    let posts: Vec<&Code> = panel.counted_roles().unique().collect();
    let chair = chairs.iter().find(|post| posts.contains(post)).or(posts.first());
    let member = posts.iter().find(|post| !chairs.contains(post) && Some(*post) != chair);
    let seats = posts.iter().map(|post| {
        let holder = match Some(post) {
            own if own == chair => Role::PanelChair.as_str().to_owned(),
            own if own == member => Role::PanelMember.as_str().to_owned(),
            _ if post.as_str() == Role::PanelAdministrator.as_str() => post.to_string(),
            _ => format!("member_{post}"),
        };
        Seat { panel: &panel.code, post, holder }
    });
    seats.collect()
}

/// The posts that a person has without a seat. The head of service decides where a panel only recommends.
fn posts<'a>(policy: &'a Policy, id: &str) -> Vec<&'a str> {
    match Role::parse(id) {
        Some(Role::HeadOfService) => {}
        Some(role @ (Role::SocialWorker | Role::TeamManager)) => return vec![role.as_str()],
        _ => return Vec::from_iter((id == OTHER.0).then_some(Role::SocialWorker.as_str())),
    }
    let deciding =
        policy.rulebook.panels.iter().filter_map(|it| it.recommends.as_ref()?.to.first());
    deciding.map(Code::as_str).chain(DECISION_MAKERS).unique().collect()
}
