//! The staff of a pilot, each with one role, and the calendar of its panels.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{Months, NaiveDate, TimeDelta};
use permanence_api::plugins::Councils;
use permanence_core::Code;
use permanence_core::calendar::Pattern;
use permanence_core::rulebook::Panel;
use serde_json::{Value, json};

use crate::driver::mailbox::Mailbox;
use crate::driver::server::{Server, day, items};
use crate::fault::Outcome;
use crate::model::staff::Person::{
    self, Administrator, Head, InChair, InSeat, Lawyer, Manager, ReviewingOfficer, Worker,
};
use crate::model::world::FIRST_DAY;

pub const WORKERS: u8 = 4;

pub struct Office {
    pub panels: Vec<Panel>,
    pub staff: Vec<Person>,
    pub mailbox: Mailbox,
    /// For a post that is held through other roles, those roles.
    holders: BTreeMap<Code, Vec<Code>>,
    days: BTreeSet<NaiveDate>,
}

impl Office {
    pub fn of(rules: &Councils) -> Self {
        let policy = rules.iter().find_map(|it| it.policy().on(FIRST_DAY)).expect("a policy");
        let panels = policy.rulebook.panels.clone();
        let mut staff: Vec<Person> = (0..WORKERS).map(Worker).collect();
        staff.extend([Manager(0), Manager(1), Head, ReviewingOfficer, Lawyer, Administrator]);
        for panel in &panels {
            let chairs = chairs(panel);
            for post in chairs.iter().cloned().chain(seats(panel)) {
                if staff.iter().all(|it| it.post() != post) {
                    let person = if chairs.contains(&post) { InChair } else { InSeat };
                    staff.insert(staff.len() - 1, person(post.leak()));
                }
            }
        }
        let holders = policy.rulebook.holders.clone();
        Self { panels, staff, mailbox: Mailbox::open(), holders, days: BTreeSet::new() }
    }

    pub fn sits_on(&self, day: NaiveDate) -> bool {
        self.days.contains(&day)
    }

    /// `None` if the pilot has no one in that post.
    pub fn holder(&self, post: &str, worker: u8) -> Option<Person> {
        match post {
            "social_worker" => Some(Worker(worker)),
            "team_manager" => Some(Manager(worker % 2)),
            _ if self.posts_of(Head).iter().any(|it| it == post) => Some(Head),
            _ => self.staff.iter().copied().find(|it| it.post() == post),
        }
    }

    /// Whether a person has a post, or a role that holds it.
    pub fn holds(&self, person: Person, post: &str) -> bool {
        let mut roles = self.holders.get(post).into_iter().flatten();
        person.post() == post || roles.any(|it| *it == *person.post())
    }

    /// The head of service also decides where a panel only recommends.
    fn posts_of(&self, person: Person) -> Vec<String> {
        let deciding = self.panels.iter().filter_map(|it| it.recommends.as_ref()?.to.first());
        let further = deciding.filter(|_| person == Head).map(ToString::to_string);
        BTreeSet::from_iter(further.chain([person.post().to_owned()])).into_iter().collect()
    }

    /// The posts of a panel that have a member, the chairs first.
    pub fn members(&self, panel: &Panel) -> Vec<(String, Person)> {
        let mut posts = chairs(panel);
        posts.extend(seats(panel).into_iter().filter(|it| !chairs(panel).contains(it)));
        let seated = |post: String| self.holder(&post, 0).map(|person| (post, person));
        posts.into_iter().filter_map(seated).collect()
    }

    pub async fn set_up(&mut self, server: &Server, weeks: u16) -> Outcome {
        for person in &self.staff {
            let body = json!({
                "reference": person.subject(), "name": name(*person), "kind": "staff", "team": person.team(),
                "roles": self.posts_of(*person), "email": address(*person),
            });
            server.post(Administrator, "/people", body).send().await?;
        }
        let last = FIRST_DAY + TimeDelta::weeks(i64::from(weeks) + 13);
        for panel in &self.panels {
            for (post, person) in self.members(panel) {
                let term = json!({
                    "panel": panel.code, "role": post, "name": name(person), "personRef": person.subject(),
                    "independent": true, "fromOn": FIRST_DAY - Months::new(3), "qualifiedOn": FIRST_DAY - Months::new(120),
                });
                server.post(Administrator, "/members", term).send().await?;
            }
        }
        for body in self.panels.iter().flat_map(|panel| calendar(panel, last)) {
            let created = server.post(Administrator, "/sittings", body).send().await?;
            self.days.extend(items(&created["made"]).iter().filter_map(|it| day(&it["heldOn"])));
        }
        Ok(())
    }
}

pub fn name(person: Person) -> String {
    format!("Example {}", person.subject())
}

pub fn address(person: Person) -> String {
    format!("{}@anytown.example", person.subject())
}

/// A panel that names no chair has its first member in the chair.
fn chairs(panel: &Panel) -> Vec<String> {
    let of_sessions = panel.sessions.iter().flat_map(|session| &session.chair);
    let mut posts: Vec<String> = Vec::new();
    for post in panel.chair.iter().chain(of_sessions).map(ToString::to_string) {
        if !posts.contains(&post) {
            posts.push(post);
        }
    }
    if posts.is_empty() {
        posts.extend(panel.counted_roles().next().map(ToString::to_string));
    }
    posts
}

fn seats(panel: &Panel) -> BTreeSet<String> {
    panel.counted_roles().map(ToString::to_string).collect()
}

/// The bodies of `createSitting`. A panel without a pattern sits every other Wednesday.
fn calendar(panel: &Panel, last: NaiveDate) -> Vec<Value> {
    let start = panel.starts_from.map(|time| time.format("%H:%M").to_string());
    let mut days = FIRST_DAY.iter_days().skip(2).take_while(|day| *day <= last);
    if panel.sits == Pattern::AsCalled {
        let on = |day| json!({ "panel": panel.code, "startTime": start, "heldOn": day });
        return days.step_by(14).map(on).collect();
    }
    let lacks_anchor = panel.sits.needs_anchor() && panel.anchor.is_none();
    let anchor = days.find(|day| lacks_anchor && panel.sits.takes_anchor(*day));
    vec![
        json!({ "panel": panel.code, "startTime": start, "from": FIRST_DAY, "to": last, "anchorOn": anchor }),
    ]
}
