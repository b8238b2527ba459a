//! Demo records that belong to no case: posts, integrations and imports.

use std::time::Duration;

use permanence_core::care::CollectionYear;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_http::openapi::list;
use reqwest::Method;
use serde_json::{Value, json};

use super::{EXTERNAL, Panel, USER, at, text};
use crate::cli::Failure;
use crate::cli::remote::{Content, FileToSend};

/// A position in the event feed that no change reaches, so nothing is sent.
const NEVER: i64 = 9_007_199_254_740_991;

/// Number of looks for a delivery, and the time between them.
const LOOKS: (usize, Duration) = (200, Duration::from_millis(100));

/// The user id and the name of the person who chairs every panel.
const CHAIR: (&str, &str) = ("demo-chair", "Morgan Thistledown");

impl Panel<'_> {
    /// Appoints a chair to each panel, for a term that includes the past sittings.
    pub(super) async fn appoint_chairs(&self) -> Result<(), Failure> {
        let council = self.remote.get(&self.base).await?;
        for panel in list(council.get("panels")) {
            let parts = std::iter::once(panel).chain(list(panel.get("sessions")));
            let posts = parts.flat_map(|part| list(part.get("chair"))).filter_map(Value::as_str);
            for post in posts.chain([PANEL_CHAIR]) {
                let term = json!({
                    "panel": panel["code"], "role": post, "personRef": CHAIR.0, "name": CHAIR.1, "fromOn": self.day(-90),
                });
                if self.post("/members", term).await?.is_some() {
                    break;
                }
            }
        }
        Ok(())
    }

    pub(super) async fn beside(&self, case: &str) -> Result<(), Failure> {
        let posts = self.codes("roles").into_iter();
        let posts =
            posts.map(|role| json!({ "role": role, "name": "Rowan Ashdown", "personRef": USER }));
        self.first("appointMember", Method::POST, "/members", posts).await?;
        // A person has one term in a post at a time, so the example appoints another.
        if let Some(term) = self.body_of("appointMember") {
            let other =
                json!({ "role": term.get("role"), "name": "Kit Harrow", "personRef": "sw-105" });
            self.body("appointMember", other);
        }
        self.apologies().await?;
        self.calendar_feeds().await?;
        self.external(case).await
    }

    /// A sitting for which the user can send apologies, and one for which they have.
    async fn apologies(&self) -> Result<(), Failure> {
        if let Some(sitting) = self.sitting(112).await? {
            self.own("sendApologies", "sittingId", at(&sitting, "/id"));
        }
        if let Some(sitting) = self.sitting(126).await? {
            self.post(&format!("/sittings/{}/apologies", text(&sitting, "/id")), json!({})).await?;
            self.own("withdrawApologies", "sittingId", at(&sitting, "/id"));
        }
        Ok(())
    }

    /// Registers addresses to which nothing is sent. The last one belongs to this machine, so each delivery to it fails without a
    /// request; its id is returned.
    pub(super) async fn webhooks(&self) -> Result<Option<String>, Failure> {
        let body = json!({ "url": "https://systems.example.org/permanence", "since": NEVER });
        let Some(read) = self.post("/webhooks", body.clone()).await? else { return Ok(None) };
        self.value("webhookId", at(&read, "/webhook/id"));
        if let Some(removed) = self.post("/webhooks", body.clone()).await? {
            self.own("removeWebhook", "webhookId", at(&removed, "/webhook/id"));
        }
        self.body("createWebhook", body);
        self.body("updateWebhook", json!({ "description": "Updates the case system." }));
        let own = json!({ "url": "https://localhost/permanence", "recordKinds": ["person"] });
        let made = self.post("/webhooks", own).await?;
        Ok(made.map(|made| text(&made, "/webhook/id")))
    }

    /// Waits for the first delivery to a webhook, which is the example of one, and then disables the webhook.
    pub(super) async fn delivery(&self, webhook: &str) -> Result<(), Failure> {
        for _ in 0..LOOKS.0 {
            if let Some(delivery) =
                self.page(&format!("webhooks/{webhook}/deliveries")).await?.last()
            {
                self.own("listWebhookDeliveries", "webhookId", &json!(webhook));
                self.own("redeliverWebhook", "deliveryId", &delivery["id"]);
                break;
            }
            tokio::time::sleep(LOOKS.1).await;
        }
        let path = format!("{}/webhooks/{webhook}", self.base);
        self.remote.attempt(Method::PATCH, &path, &json!({ "status": "disabled" })).await?;
        Ok(())
    }

    async fn calendar_feeds(&self) -> Result<(), Failure> {
        if let Some(feed) = self.post("/calendar-feeds", json!({})).await? {
            let path = text(&feed, "/path");
            self.value("calendarKey", &json!(path.rsplit('/').nth(1)));
        }
        if let Some(feed) = self.post("/calendar-feeds", json!({})).await? {
            self.own("revokeCalendarFeed", "feedId", at(&feed, "/feed/id"));
        }
        self.body("createCalendarFeed", json!({ "description": "Shared calendar of the panel." }));
        Ok(())
    }

    async fn external(&self, case: &str) -> Result<(), Failure> {
        let known = self.remote.get(&format!("{}/cases/{case}", self.base)).await?;
        let body = json!({ "reference": at(&known, "/reference") });
        let path = format!("/external/case_system/cases/{EXTERNAL}");
        self.first("putExternalCase", Method::PUT, &path, [body]).await?;
        let body = super::user();
        let path = format!("/external/case_system/people/{EXTERNAL}");
        self.first("putExternalPerson", Method::PUT, &path, [body]).await?;
        self.value("system", &json!("case_system"));
        self.value("externalId", &json!(EXTERNAL));
        Ok(())
    }

    /// An import of one child, which can be undone because it is the last one. The example for a new import is only a test run.
    pub(super) async fn import(&self) -> Result<(), Failure> {
        let reviewed = self.day(-60);
        let text = format!(
            "CHILD,DOB,REVIEW,REVIEW_CODE\r\n9900001,04/05/2017,{},PN1\r\n",
            reviewed.format("%d/%m/%Y")
        );
        let year = CollectionYear::holding(reviewed).to_string();
        let file = FileToSend {
            name: "reviews.csv".to_owned(),
            content: Content::Bytes(text.clone().into_bytes()),
            year: Some(year.clone()),
        };
        let import = self.remote.import(self.council, &[], &[file], |_, _| ()).await?;
        self.own("undoImport", "importId", at(&import, "/id"));
        let file = json!({ "name": "reviews.csv", "content": text, "collectionYear": year });
        self.body("createImport", json!({ "kind": "ssda903", "dryRun": true, "files": [file] }));
        Ok(())
    }
}
