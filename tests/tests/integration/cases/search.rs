//! Staff find a child by what they would type.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{open, references};
use crate::on_both_servers;
use crate::support::{Client, id, text};

async fn found(caller: &Client, search: Value) -> Vec<String> {
    references(&caller.post("/cases/searches", search).ok().await)
}

on_both_servers!(
    async fn a_name_is_found_by_any_word_in_any_spelling(app: &TestApp) {
        let clerk = app.client("derby", Role::PanelAdministrator);
        for (reference, given, family) in [
            ("A", "Zoë", "O’Madeup"),
            ("B", "Mohammed Yusuf", "Finch-Sample"),
            ("C", "Łucja", "van der Invented"),
            ("D", "Søren", "Ştefănuţ"),
            ("E", "Wren", "DPretend"),
        ] {
            let child = json!({ "reference": reference, "givenName": given, "familyName": family });
            clerk.post("/cases", child).created().await;
        }
        for (reference, spellings) in [
            (
                "A",
                &["Zoe", "ZOË", "O'Madeup", "OMadeup", "o madeup", "madeup", "O'Madeup, Zoe"][..],
            ),
            ("B", &["Yusuf", "Sample", "Finch Sample", "finchsample", "Moh Fin", "Sample-Finch"]),
            ("C", &["Lucja", "Invented", "Vanderinvented", " Lucja  van der Invented "]),
            ("D", &["Soren", "Stefanut", "Ștefănuț"]),
            ("E", &["Wren D'Pretend", "D Pretend"]),
        ] {
            for typed in spellings {
                assert_eq!(found(&clerk, json!({ "name": typed })).await, [reference], "{typed}");
            }
        }
        assert_eq!(found(&clerk, json!({ "familyName": "sample" })).await, ["B"]);
        assert_eq!(found(&clerk, json!({ "givenName": "zoe", "familyName": "o'm" })).await, ["A"]);
        for search in [
            json!({ "name": "adeup" }),
            json!({ "name": "Zoe Sample" }),
            json!({ "name": "%" }),
            json!({ "givenName": "Sample" }),
            json!({ "familyName": "Zoe" }),
            json!({ "name": "Zoe", "reference": "B" }),
        ] {
            assert_eq!(found(&clerk, search.clone()).await, [""; 0], "{search}");
        }
    }

    async fn a_search_has_pages_and_no_hidden_child(app: &TestApp) {
        let head = app.client("derby", Role::HeadOfService).any_version();
        let clerk = app.client("derby", Role::PanelAdministrator);
        let hidden = open(&clerk, "A", "Finch-Example").await.json();
        open(&clerk, "B", "Sample-Finch").await;
        open(&clerk, "C", "Finch").await;
        let restriction = json!({ "restricted": true, "reason": "A relative works here." });
        head.put(&format!("/cases/{}/restriction", id(&hidden)), restriction).ok().await;

        let search = json!({ "name": "finch" });
        let first = clerk.post("/cases/searches?limit=1", &search).ok().await;
        let next = format!("/cases/searches?limit=1&cursor={}", text(&first["nextCursor"]));
        let second = clerk.post(&next, &search).ok().await;
        assert_eq!([references(&first), references(&second)], [["C"], ["B"]]);
        assert!(second["nextCursor"].is_null());
        clerk.post(&next, json!({ "name": "wren" })).await.expect(400);
        let stranger = app.user("derby", "sw-2", Role::SocialWorker, &[]);
        assert_eq!(found(&stranger, search).await, [""; 0]);
    }
);
