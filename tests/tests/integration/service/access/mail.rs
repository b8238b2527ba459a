//! No message has a child's text, and none is about a child who is hidden from its recipient.

use permanence_api::auth::Role;
use serde_json::json;

use super::judge::{EXCLUDED, KEEPER, World};
use super::story;
use crate::databases::TestDatabase;
use crate::support::Spec;
use crate::support::smtp::MailServer;

const PEOPLE: [(&str, &str); 7] = [
    (KEEPER, "head_of_service"),
    (EXCLUDED, "head_of_service"),
    ("head_of_service", "head_of_service"),
    ("social_worker", "social_worker"),
    ("someone-else", "social_worker"),
    ("panel_member", "panel_chair"),
    ("panel_administrator", "panel_administrator"),
];

#[tokio::test]
#[ignore = "needs aiosmtpd and pdftotext: run ./test --all"]
async fn no_message_has_a_marker_or_reaches_a_person_without_access() {
    let (database, spec) = (TestDatabase::sqlite(), Spec::of_this_build());
    let council = "derby";
    let smtp = MailServer::start();
    let mut world = World::with_mail(&database, council, &smtp.settings()).await;
    let token = world.app.token(council, Role::PanelAdministrator);
    for (user, role) in PEOPLE {
        let person = json!({
            "reference": user, "name": "Kit Invented", "kind": "staff", "roles": [role],
            "email": format!("{user}@anytown.example"),
        });
        let asked = world.app.post(&format!("/v1/councils/{council}/people"));
        asked.token(&token).json(&person).send().await.expect(201);
    }
    story::tell(&mut world, &spec).await;
    let all = smtp.received();
    let cases = ['R', 'S', 'T'].map(|child| world.values.get(&format!("{child}.caseId")));
    let typed = world.markers.keys().filter(|word| word.starts_with("Mark"));
    for word in typed.chain(cases.into_iter().flatten()) {
        for message in &all {
            let calendar = message.calendar.clone().unwrap_or_default().replace('\r', "");
            let parts =
                [&message.raw, &message.subject, &message.body, &calendar.replace("\n ", "")];
            assert!(parts.iter().all(|part| !part.contains(word)), "{word} in {message:#?}");
        }
    }
    // The story escalates a task of each child to the heads of service.
    let count = |user: &str| {
        let own = all.iter().filter(|it| it.to == [format!("{user}@anytown.example")]);
        own.filter(|it| it.body.contains("Escalated to you")).count()
    };
    assert_eq!([KEEPER, "head_of_service", EXCLUDED].map(count), [3, 2, 1]);
}
