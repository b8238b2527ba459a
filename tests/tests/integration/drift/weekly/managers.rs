//! What managers and reviewing officers ask of a server: figures that lead to their children, the gravest first, and their own work.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::council::import;
use super::{on, references};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Client, Day, id, text};

/// M1 is a baby whose review is late. M2, aged 14, has lately moved to supported accommodation. M3 has waited for years, M4's
/// review is due on 15 March, and M5 has a permanent home. M6 comes into care in the second week, and M7 has no plan.
const CHILDREN: &str = "
M1 | 2025-01-10 | Long-term fostering | 2025-02-03 S C2 U4, 2025-06-02
M2 | 2011-06-01 | Long-term fostering | 2025-06-02 S C2 U6, 2026-02-16 P C2 K3
M3 | 2018-05-01 | Return home | 2023-05-01 S C2 U6
M4 | 2016-05-01 | Long-term fostering | 2024-05-01 S C2 U4, 2025-09-15
M5 | 2016-05-01 | Long-term fostering | 2024-05-01 S C2 U4
M7 | 2012-05-01 |  | 2025-05-01 S C2 U6
";
const ADMITTED: &str = "M6 | 2020-05-01 | Return home | 2026-03-03 S C2 U6, 2026-03-05";

type Named = Option<&'static str>;

/// Reference, team, social worker and reviewing officer.
const STAFF: [(&str, Named, Named, Named); 6] = [
    ("M1", Some("north"), Some("ash"), Some("olive")),
    ("M2", Some("south"), Some("cedar"), Some("olive")),
    ("M3", Some("north"), Some("birch"), Some("rowan")),
    ("M4", Some("north"), Some("ash"), Some("rowan")),
    ("M5", Some("north"), None, None),
    ("M7", Some("south"), Some("cedar"), None),
];

pub(super) async fn first_week(database: &TestDatabase) -> Day {
    let day = on(database, "2026-03-02").await;
    import(&day, CHILDREN, "2026-02-27").await;
    let clerk = day.by(Role::PanelAdministrator).any_version();
    for (user, name) in [("ash", "Zoe Ash"), ("birch", "Bo Birch"), ("cedar", "Cy Cedar")] {
        clerk.person(user, name).set("roles", ["social_worker"]).create().await;
    }
    for (reference, team, worker, officer) in STAFF {
        let people =
            officer.map(|it| json!({ "role": "independent_reviewing_officer", "person": it }));
        let change =
            json!({ "team": team, "socialWorker": worker, "people": Vec::from_iter(people) });
        clerk.patch(&format!("/cases/{}", case(&day, reference).await), change).ok().await;
    }
    day
}

pub(super) async fn second_week(database: &TestDatabase) -> Day {
    first_week(database).await;
    let day = on(database, "2026-03-09").await;
    import(&day, &format!("{CHILDREN}{ADMITTED}"), "2026-03-06").await;
    day
}

pub(super) async fn case(day: &Day, reference: &str) -> String {
    id(&day.by(Role::PanelAdministrator).find_case(reference).await)
}

pub(super) fn user(day: &Day, name: &str, role: Role) -> Client {
    day.app.user(day.council, name, role, &["north"]).any_version()
}

/// The references on all pages of a list, which is read two at a time.
pub(super) async fn listed(reader: &Client, query: &str) -> Vec<String> {
    let (mut all, mut cursor) = (Vec::new(), String::new());
    loop {
        let page = reader.get(&format!("/overdue-children?{query}&limit=2{cursor}")).ok().await;
        all.extend(references(&page).into_iter().map(str::to_owned));
        let Some(next) = page["nextCursor"].as_str() else { return all };
        cursor = format!("&cursor={next}");
    }
}

pub(super) fn each(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().unwrap().iter()
}

/// Checks that each number of the figures is the length of the list to which it leads, and returns the figures.
async fn checked_figures(reader: &Client) -> Value {
    let all = reader.get("/weekly-figures").ok().await;
    let mut numbers = Vec::new();
    for it in each(&all["figures"]) {
        numbers.push((format!("list={}", text(&it["list"])), &it["children"]));
    }
    for it in each(&all["stages"]) {
        numbers.push((format!("list=in_care&stage={}", text(&it["stage"])), &it["children"]));
    }
    numbers.push(("list=overdue".to_owned(), &all["overdue"]["children"]));
    for it in each(&all["breaches"]).chain(each(&all["acceptedBreaches"])) {
        let query = format!("list={}&matter={}", text(&it["list"]), text(&it["matter"]));
        numbers.push((query, &it["children"]));
    }
    let mut groups = vec![(String::new(), &all["counts"])];
    for team in each(&all["teams"]) {
        let own =
            team["team"].as_str().map_or("&withoutTeam=true".into(), |it| format!("&team={it}"));
        for worker in each(&team["workers"]) {
            let name = worker["socialWorker"].as_str();
            let filter =
                name.map_or("withoutWorker=true".into(), |it| format!("socialWorker={it}"));
            groups.push((format!("{own}&{filter}"), &worker["counts"]));
        }
        groups.push((own, &team["counts"]));
    }
    for (filter, counts) in groups {
        let lists = [("inCare", "in_care"), ("waitingLongest", "waiting_longest")];
        for (name, list) in
            lists.into_iter().chain(["overdue", "breaches", "accepted"].map(|it| (it, it)))
        {
            numbers.push((format!("list={list}&sort=gravity{filter}"), &counts[name]));
        }
    }
    for (query, number) in numbers {
        assert_eq!(listed(reader, &query).await.len(), *number, "{query}");
    }
    for it in all["changes"].as_array().into_iter().flatten() {
        let rows = reader.all(&format!("/weekly-changes?kind={}", text(&it["kind"]))).await;
        assert_eq!(rows.len(), it["children"], "{it}");
    }
    all
}

on_both_databases!(
    async fn each_figure_is_that_of_the_sheet_and_leads_to_its_children(database: &TestDatabase) {
        let day = second_week(database).await;
        let head = day.by(Role::HeadOfService);
        let all = checked_figures(&head).await;
        let sheet = head.get("/overdue-children?pageOne=true").await.expect(200).text;
        let cells: Vec<_> =
            sheet.split("<td>").skip(1).filter_map(|it| it.split('<').next()).collect();
        let mut figures: Vec<_> = each(&all["figures"]).collect();
        figures.insert(3, &all["overdue"]);
        let now = figures.iter().map(|it| it["children"].to_string());
        let earlier = figures.iter().map(|it| format!("was {}", it["earlier"]));
        assert_eq!(now.chain(earlier).collect::<Vec<_>>(), cells[..14]);
        assert_eq!(
            (&all["figures"][0]["children"], &all["figures"][0]["earlier"]),
            (&json!(7), &json!(6))
        );

        let teams: Vec<_> =
            each(&all["teams"]).map(|it| json!([it["team"], it["counts"]["inCare"]])).collect();
        assert_eq!(json!(teams), json!([["north", 4], ["south", 2], [null, 1]]));
        let workers: Vec<_> =
            each(&all["teams"][0]["workers"]).map(|it| &it["socialWorkerName"]).collect();
        assert_eq!(json!(workers), json!(["Bo Birch", "Zoe Ash", null]));
        let admitted = head.all("/weekly-changes?kind=admitted").await;
        assert_eq!(
            json!([admitted[0]["reference"], admitted[0]["detail"]]),
            json!(["M6", "On 3 March 2026."])
        );
        let table =
            head.get("/weekly-changes?kind=admitted").header("Accept", "text/csv").await.text;
        assert!(table.contains("kind,label,detail,caseId,reference,"), "{table}");
        assert!(table.contains("admitted,Came into care,On 3 March 2026.,"), "{table}");
    }

    async fn no_count_or_action_shows_a_child_whom_its_reader_may_not_see(database: &TestDatabase) {
        let day = second_week(database).await;
        let (head, manager) =
            (day.by(Role::HeadOfService).any_version(), day.by(Role::TeamManager));
        let before = checked_figures(&manager).await;
        assert_eq!((each(&before["teams"]).count(), &before["counts"]["inCare"]), (1, &json!(4)));
        assert_eq!(before["breaches"].to_string().matches("label").count(), 1, "{before}");

        let hidden = case(&day, "M1").await;
        let action = json!({ "caseId": hidden, "description": "Ring the grandmother." });
        manager.post("/actions", action).created().await;
        let restriction = json!({ "restricted": true, "reason": "Known to staff." });
        head.put(&format!("/cases/{hidden}/restriction"), restriction).ok().await;
        let after = checked_figures(&manager).await;
        assert_eq!((&after["counts"]["inCare"], &after["breaches"]), (&json!(3), &json!([])));
        assert_eq!(after["figures"][0]["earlier"], 3);
        assert!(after["cautions"].to_string().contains("hidden from you"), "{after}");
        for path in
            ["/weekly-changes", "/overdue-children?list=in_care", "/overdue-children?list=to_do"]
        {
            let answer = manager.get(path).await.expect(200).text;
            assert!(!answer.contains(&hidden) && !answer.contains("grandmother"), "{path}");
        }
        manager.get(&format!("/cases/{hidden}/staff")).await.expect(404);
        let own = user(&day, "ash", Role::SocialWorker).get("/overdue-children").items().await;
        assert_eq!(own[0]["agreed"]["text"], "Ring the grandmother.");
    }

    async fn the_gravest_child_comes_first_although_another_is_later(database: &TestDatabase) {
        let day = first_week(database).await;
        let head = day.by(Role::HeadOfService);
        assert_eq!(listed(&head, "list=overdue").await[0], "M1");
        assert_eq!(listed(&head, "sort=gravity").await[..3], ["M2", "M7", "M1"]);
        assert_eq!(listed(&head, "list=breaches").await, ["M2", "M7", "M1"]);
        let all = listed(&head, "list=in_care").await;
        assert_eq!((&all[..3], all.len()), (&["M2", "M7", "M1"].map(String::from)[..], 6));

        let rows = head.get("/overdue-children?list=breaches").items().await;
        let words = |row: &Value| {
            json!(["list", "basis", "title", "overdueFor"].map(|it| &row["reason"][it]))
        };
        assert_eq!(words(&rows[0]), json!(["overdue", "law", "Unlawful accommodation", "2 weeks"]));
        assert_eq!(words(&rows[2]), json!(["overdue", "law", "Review overdue", "3 months"]));

        let overview = head.get(&format!("/cases/{}/overview", case(&day, "M2").await)).ok().await;
        assert_eq!(overview["steps"][0]["reason"]["title"], "Unlawful accommodation");
        let steps = each(&overview["steps"]).filter(|it| it["needsAction"] == true);
        let texts: Vec<_> = steps.map(|it| text(&it["reason"]["nextStep"])).collect();
        assert!(
            texts.iter().all(|one| texts.iter().filter(|it| *it == one).count() == 1),
            "{texts:?}"
        );
        let kinds: Vec<_> =
            each(&overview["picture"]["spans"]).map(|it| text(&it["kind"])).collect();
        assert_eq!(kinds, ["not_in_care", "in_care", "care_order", "placement", "placement"]);

        let waiting = head.get(&format!("/cases/{}/overview", case(&day, "M3").await)).ok().await;
        let waits = each(&waiting["steps"]).filter(|it| it["reason"]["list"] == "waiting_longest");
        let waits: Vec<_> = waits
            .map(|it| json!([it["reason"]["code"], it["furtherReasons"][0]["code"]]))
            .collect();
        assert_eq!(waits, [json!(["long_wait_to_go_home", "long_without_permanent_home"])]);

        let soon = head.get(&format!("/cases/{}/overview", case(&day, "M4").await)).ok().await;
        let story = ["lastReviewOn", "nextReviewDueOn", "waitingFor"].map(|it| &soon[it]);
        assert_eq!(json!(story), json!(["2025-09-15", "2026-03-15", null]));
        assert!(
            each(&soon["steps"]).any(|it| it["reason"]["list"] == "due_soon"),
            "{}",
            soon["steps"]
        );
        head.get("/overdue-children?pageOne=true&sort=gravity").await.expect(400);
    }

    async fn an_accepted_breach_stays_in_sight_and_names_who_accepted_it(database: &TestDatabase) {
        let day = second_week(database).await;
        let (head, child) = (user(&day, "head", Role::HeadOfService), case(&day, "M2").await);
        head.person("head", "Hal Heath").create().await;
        let before = checked_figures(&head).await;
        assert_eq!(before["overdue"]["earlier"], listed(&head, "asOf=2026-03-02").await.len());
        let accept = async |reference: &str, list: &str, until: Option<&str>| {
            let rows = head.all(&format!("/overdue-children?list={list}")).await;
            let row = rows.iter().find(|it| it["reference"] == reference).unwrap();
            let report = json!({ "code": row["reason"]["code"], "reasons": "No home is free.", "plan": "Search.", "acceptedUntil": until });
            head.post(&format!("/cases/{}/exception-reports", text(&row["caseId"])), report)
                .created()
                .await
        };
        accept("M3", "waiting_longest", Some("2026-04-01")).await;
        let report = accept("M2", "breaches", Some("2026-09-01")).await;
        let after = checked_figures(&head).await;
        assert_eq!(after["acceptedBreaches"][0]["label"], "Unlawful accommodation");
        let rows = head.all("/overdue-children?list=accepted&sort=gravity").await;
        assert_eq!(
            (&rows[0]["caseId"], &rows[0]["reason"]["acceptedIn"]),
            (&json!(child), &report["id"])
        );
        let stored =
            day.get(Role::HeadOfService, &format!("/exception-reports/{}", id(&report))).ok().await;
        assert_eq!(stored["writtenByName"], "Hal Heath");
        let reads = format!("/audit-events?caseId={child}&actor=head");
        assert_eq!(
            day.get(Role::DataProtectionOfficer, &reads).items().await[0]["actorName"],
            "Hal Heath"
        );
        assert_eq!(day.get(Role::Auditor, &reads).items().await[0]["actorName"], Value::Null);

        accept("M2", "accepted", None).await;
        assert_eq!(checked_figures(&head).await["breaches"], before["breaches"]);
    }

    async fn a_restricted_childs_step_stays_with_the_manager_who_has_access(
        database: &TestDatabase,
    ) {
        let day = first_week(database).await;
        let (head, child) = (user(&day, "head", Role::HeadOfService), case(&day, "M2").await);
        let manager = day.app.user(day.council, "mo", Role::TeamManager, &["south"]);
        let has_step = async || {
            let rows = manager.all("/overdue-children?list=to_do").await;
            rows.iter().any(|it| {
                it["isMyStep"] == true && it["reason"]["title"] == "Unlawful accommodation"
            })
        };
        assert!(has_step().await);
        let restriction = json!({ "restricted": true, "reason": "Known to staff." });
        head.put(&format!("/cases/{child}/restriction"), restriction).ok().await;
        assert!(!has_step().await);
        head.post(
            &format!("/cases/{child}/access"),
            json!({ "person": "mo", "reason": "Manages it." }),
        )
        .created()
        .await;
        assert!(has_step().await);
    }

    async fn a_row_names_the_siblings_whom_its_reader_may_see(database: &TestDatabase) {
        let day = first_week(database).await;
        for reference in ["M1", "M2", "M3"] {
            day.by(Role::PanelAdministrator)
                .fact(&case(&day, reference).await, "siblingGroupId", "F1")
                .success()
                .await;
        }
        let siblings = async |role: Role| {
            let rows = day.get(role, "/overdue-children?matter=statutory_review").items().await;
            let mut all: Vec<_> =
                each(&rows[0]["siblings"]).map(|it| text(&it["child"]["reference"])).collect();
            all.sort();
            all
        };
        assert_eq!(siblings(Role::HeadOfService).await, ["M2", "M3"]);
        assert_eq!(siblings(Role::TeamManager).await, ["M3"]);
        let of = async |reference: &str| {
            format!("list=in_care&siblingOf={}", case(&day, reference).await)
        };
        assert_eq!(listed(&day.by(Role::HeadOfService), &of("M1").await).await, ["M2", "M3"]);
        assert_eq!(listed(&day.by(Role::TeamManager), &of("M2").await).await, [""; 0]);
    }

    async fn each_post_has_its_own_children_and_steps(database: &TestDatabase) {
        let day = first_week(database).await;
        let officer = |name| user(&day, name, Role::IndependentReviewingOfficer);
        let to_do = async |reader: &Client, list: &str| {
            let rows = reader.all("/overdue-children?list=to_do").await.into_iter();
            let own = rows.filter(|row| {
                let mut reasons = each(&row["furtherReasons"]).chain([&row["reason"]]);
                row["isMyStep"] == true && reasons.any(|it| it["list"] == list)
            });
            own.map(|it| text(&it["reference"])).collect::<Vec<_>>()
        };
        assert_eq!(listed(&officer("olive"), "list=in_care&mine=true").await, ["M2", "M1"]);
        assert_eq!(to_do(&officer("olive"), "overdue").await, ["M1"]);
        assert_eq!(to_do(&officer("olive"), "due_soon").await, [""; 0]);
        assert_eq!(to_do(&officer("rowan"), "due_soon").await, ["M4"]);
        assert_eq!(to_do(&officer("rowan"), "overdue").await, [""; 0]);
        assert_eq!(listed(&officer("new"), "list=in_care&mine=true").await, [""; 0]);

        // Every step of a long wait is on the list of the post that the row names.
        let manager = day.by(Role::TeamManager);
        assert_eq!(listed(&manager, "list=in_care&mine=true").await.len(), 4);
        let wait = manager.get("/overdue-children?list=waiting_longest").items().await.remove(0);
        let owner = match text(&wait["reason"]["responsibleRole"]).as_str() {
            "team_manager" => manager,
            _ => user(&day, "birch", Role::SocialWorker),
        };
        assert_eq!(to_do(&owner, "waiting_longest").await, ["M3"]);

        // The late review is the officer's step, but the worker sees it, and so does their cover.
        let (ash, birch) =
            (user(&day, "ash", Role::SocialWorker), user(&day, "birch", Role::SocialWorker));
        let has_review =
            async |reader: &Client| listed(reader, "list=to_do").await.contains(&"M1".to_owned());
        assert_eq!((has_review(&ash).await, has_review(&birch).await), (true, false));
        let person = id(&ash.get("/people?reference=ash").items().await[0]);
        let cover = json!({ "coveredBy": "birch", "coveredUntil": "2026-03-06" });
        ash.patch(&format!("/people/{person}"), cover).ok().await;
        assert!(has_review(&birch).await);
        let later = on(database, "2026-03-09").await;
        assert!(!has_review(&user(&later, "birch", Role::SocialWorker)).await);
    }

    async fn staff_are_offered_only_the_facts_that_they_can_enter(database: &TestDatabase) {
        let day = on(database, "2026-03-02").await;
        let facts = day.by(Role::SocialWorker).all("/facts").await;
        let offered: Vec<_> = facts
            .iter()
            .filter(|it| it["isForStaff"] == true)
            .map(|it| text(&it["name"]))
            .collect();
        assert!(offered.contains(&"proceedingsExtendedTo".to_owned()), "{offered:?}");
        for name in ["daysThatCount29", "lastStatutoryReviewOn", "stepsTrackedFrom", "freeSlots"] {
            assert!(!offered.contains(&name.to_owned()), "{name}");
        }
        for name in ["askedAt", "month", "year", "meetingOn"] {
            assert!(!offered.contains(&name.to_owned()), "{name}");
        }
        assert!(offered.len() * 4 < facts.len(), "{offered:?}");
    }

    async fn a_row_has_what_was_agreed_until_it_is_done(database: &TestDatabase) {
        let day = first_week(database).await;
        let (manager, child) = (day.by(Role::TeamManager), case(&day, "M1").await);
        let row = async |day: &Day| {
            day.get(Role::TeamManager, "/overdue-children?list=breaches").items().await.remove(0)
        };
        assert_eq!(row(&day).await["agreed"], Value::Null);
        assert!(each(&row(&day).await["operations"]).any(|it| it == "createAction"));
        let later =
            json!({ "caseId": child, "description": "Ask the aunt.", "dueOn": "2026-04-01" });
        let first = json!({ "caseId": child, "description": "Book a room.", "dueOn": "2026-03-04", "assigneeRef": "ash" });
        manager.post("/actions", later).created().await;
        let task = id(&manager.post("/actions", first).created().await);

        let day = on(database, "2026-03-09").await;
        let expected = json!({ "followUpId": task, "text": "Book a room.", "who": "Zoe Ash", "dueOn": "2026-03-04", "isLate": true,
            "completedOn": null, "note": null, "putOffFrom": null, "droppedOn": null, "reason": null });
        assert_eq!(row(&day).await["agreed"], expected);
        assert_eq!(row(&day).await["furtherAgreed"][0]["who"], "Social worker");
        let ash = user(&day, "ash", Role::SocialWorker);
        let codes = async |query: &str| {
            let all = ash.all(&format!("/tasks?mine=true&caseId={child}{query}")).await;
            all.iter().map(|it| text(&it["followUp"]["code"])).collect::<Vec<_>>()
        };
        assert_eq!(codes("").await, ["other_action", "overdue", "other_action"]);
        assert_eq!(codes("&withoutOverdueNotices=true").await, ["other_action", "other_action"]);

        ash.post(&format!("/follow-ups/{task}/completion"), json!({ "note": "Room 2." }))
            .ok()
            .await;
        let manager = day.by(Role::TeamManager);
        for (filter, count) in [
            ("socialWorker=ash&completedFrom=2026-03-09", 1),
            ("socialWorker=birch", 0),
            ("team=south", 0),
            ("team=north&completedFrom=2026-03-10", 0),
        ] {
            assert_eq!(
                manager
                    .all(&format!("/tasks?status=completed&code=other_action&{filter}"))
                    .await
                    .len(),
                count,
                "{filter}"
            );
        }
        let done = &row(&day).await["agreedAndDone"][0];
        assert_eq!(
            json!([done["completedOn"], done["note"], done["isLate"]]),
            json!(["2026-03-09", "Room 2.", false])
        );
        assert_eq!(row(&on(database, "2026-04-20").await).await["agreedAndDone"], json!([]));
        let row = row(&day).await;
        assert_eq!(
            (&row["agreed"]["text"], &row["furtherAgreed"]),
            (&json!("Ask the aunt."), &json!([]))
        );
    }
);
