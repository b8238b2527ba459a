//! A booking and the list of drift are evaluated with the same facts about a child.

use permanence_api::auth::Role;
use permanence_api::cases::facts::child::child_load;
use permanence_api::cases::record::CaseScope;
use permanence_api::panel::bookings::item::item_load;
use permanence_api::store::ids::BookingId;
use permanence_api::store::{Conn, StoreError};
use permanence_core::CouncilCode;
use serde_json::json;
use uuid::Uuid;

use super::{book, booking};
use crate::on_both_databases;
use crate::support::{Callers, Day, councils, id};

/// Returns of two years: one child is in both. The other is missing from the second, although no end was recorded.
const FILES: [(&str, &str); 3] = [
    (
        "2023-24-episodes.csv",
        "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,HOME_POST,PL_POST,URN\r\n\
         STAYED,01/05/2023,S,C2,N1,U4,PR1,,,,,,SC1\r\nLOST,01/06/2023,S,C2,N1,U4,PR1,,,,,,SC2\r\n",
    ),
    (
        "2024-25-episodes.csv",
        "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,HOME_POST,PL_POST,URN\r\n\
         STAYED,01/05/2023,S,C2,N1,U4,PR1,,,,,,SC1\r\n",
    ),
    ("2024-25-reviews.csv", "CHILD,DOB,REVIEW,REVIEW_CODE\r\nSTAYED,04/05/2017,12/11/2024,PN1\r\n"),
];

async fn import(day: &Day) {
    let files: Vec<_> = FILES
        .iter()
        .map(|(name, content)| json!({ "name": name, "content": content, "collectionYear": &name[..7] }))
        .collect();
    day.by(Role::IntegrationClient).import_files(files).await;
}

on_both_databases!(
    async fn a_booking_and_drift_use_the_same_facts_of_an_imported_child(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        import(&day).await;
        let sittings = day.make_sittings("2026-03-01", "2026-03-31").await;
        let derby: CouncilCode = "derby".parse().unwrap();
        let councils = councils();
        let as_of = "2026-03-02".parse().unwrap();
        let policy = councils.get("derby").unwrap().policy().on(as_of).unwrap();
        let store = database.store().await;
        for (reference, is_in_the_later_return) in [("STAYED", true), ("LOST", false)] {
            let page =
                day.get(Role::HeadOfService, &format!("/cases?reference={reference}")).ok().await;
            let case = id(&page["items"][0]);
            let booked =
                book(&day, &booking(&case, &sittings[0].1, "permanent_fostering_match")).await;
            let (case, booked): (Uuid, Uuid) =
                (case.parse().unwrap(), id(&booked).parse().unwrap());
            let (child, item) = store
                .read(async |conn: &mut Conn| {
                    let scope = CaseScope::all();
                    let child = child_load(conn, &derby, &scope, case.into()).await?;
                    let item = item_load(conn, &derby, &scope, BookingId::from(booked)).await?;
                    Ok::<_, StoreError>((child.unwrap(), item.unwrap()))
                })
                .await
                .unwrap();
            let of_drift = child.facts(policy.dictionary(), as_of).unwrap();
            let of_panel = item.facts(policy, as_of).unwrap().into_facts();
            // A question about a booking does not see that booking as a record.
            let of_booking = ["last_booked_on", "match_booked_for", "match_first_booked_on"];
            let shared = of_drift.iter().filter(|(name, _)| !of_booking.contains(&name.as_str()));
            for (name, value) in shared {
                assert_eq!(of_panel.get(name.as_str()), Some(value), "{reference}: {name}");
            }
            // The later return does not contain the second child, who is known to the end of the earlier one.
            for facts in [&of_drift, &of_panel] {
                assert_eq!(facts.boolean("looked_after"), Some(true), "{reference}");
                let is_known_later = facts.date("records_known_to") > "2024-03-31".parse().ok();
                assert_eq!(is_known_later, is_in_the_later_return, "{reference}");
            }
        }
    }
);
