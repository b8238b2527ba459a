//! The role `panel_chair` alone gives nothing, so the ready-made chair is appointed before their first request.
//!
//! A test about appointments uses other users, from `TestApp::user`, or appoints the panel's chair itself.

use std::sync::Arc;

use serde_json::{Value, json};
use tokio::sync::OnceCell;

use super::Client;

/// The user id of the ready-made chair.
pub const CHAIR: &str = "test-panel_chair";

/// The appointment of the ready-made chair on one server and at one council.
pub(super) struct Appointment {
    pub(super) administrator: Client,
    pub(super) done: Arc<OnceCell<()>>,
}

impl Appointment {
    pub(super) async fn make(&self) {
        self.done.get_or_init(|| Box::pin(self.administrator.appoint_chair(CHAIR))).await;
    }
}

impl Client {
    /// As the administrator, appoints a user to chair each panel that has never had a chair with a user id.
    pub async fn appoint_chair(&self, user: &str) {
        let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
        let council = self.get("").await;
        if council.status != 200 {
            return;
        }
        let terms = self.all("/members").await;
        for panel in list(&council.json()["panels"]) {
            let of_sessions =
                list(&panel["sessions"]).into_iter().flat_map(|it| list(&it["chair"]));
            let mut posts = vec![json!("panel_chair")];
            posts.extend(list(&panel["chair"]).into_iter().chain(of_sessions));
            let chairs = |it: &Value| {
                it["panel"] == panel["code"]
                    && it["personRef"].is_string()
                    && posts.contains(&it["role"])
            };
            if terms.iter().any(chairs) {
                continue;
            }
            for post in &posts {
                let term = json!({
                    "panel": panel["code"], "role": post, "personRef": user, "name": "Rowan Ashdown", "fromOn": "2020-01-01",
                });
                if self.post("/members", term).await.status == 201 {
                    break;
                }
            }
        }
    }
}
