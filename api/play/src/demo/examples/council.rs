//! Demo records that belong to no case: posts, integrations and imports.

use std::time::Duration;

use permanence_core::care::CollectionYear;
use reqwest::Method;
use serde_json::json;

use super::{EXTERNAL, Examples};
use crate::Failure;
use crate::demo::USER;
use crate::demo::json::{at, text};
use crate::remote::{Content, FileToSend};

/// A position in the event feed that no change reaches, so nothing is sent.
const NEVER: i64 = 9_007_199_254_740_991;

/// How often the demo asks for the first delivery of a webhook, and the time between two requests.
const MAX_POLLS: usize = 200;
const POLL_INTERVAL: Duration = Duration::from_millis(100);

impl Examples<'_> {
    /// Appoints the user of the demo to a post.
    pub(super) async fn members(&self) -> Result<(), Failure> {
        let posts = self.codes("roles").into_iter();
        let posts =
            posts.map(|role| json!({ "role": role, "name": "Rowan Ashdown", "personRef": USER }));
        self.try_bodies("appointMember", Method::POST, "/members", posts).await?;
        // A person has one term in a post at a time, so the example appoints another.
        if let Some(term) = self.body_of("appointMember") {
            let other =
                json!({ "role": term.get("role"), "name": "Kit Harrow", "personRef": "sw-105" });
            self.set_body("appointMember", other);
        }
        Ok(())
    }

    /// Creates a sitting for which the user can send apologies, and another for which the user has sent them.
    pub(super) async fn apologies(&self) -> Result<(), Failure> {
        if let Some(sitting) = self.sitting(112).await? {
            self.set_for("sendApologies", "sittingId", at(&sitting, "/id"));
        }
        if let Some(sitting) = self.sitting(126).await? {
            self.post(&format!("/sittings/{}/apologies", text(&sitting, "/id")), json!({})).await?;
            self.set_for("withdrawApologies", "sittingId", at(&sitting, "/id"));
        }
        Ok(())
    }

    /// Registers webhooks to which nothing is sent, and returns the id of the last. That webhook has an address on this machine,
    /// so each delivery to it fails without a request.
    pub(super) async fn webhooks(&self) -> Result<Option<String>, Failure> {
        let body = json!({ "url": "https://systems.example.org/permanence", "since": NEVER });
        let Some(read) = self.post("/webhooks", body.clone()).await? else { return Ok(None) };
        self.set_default("webhookId", at(&read, "/webhook/id"));
        if let Some(removed) = self.post("/webhooks", body.clone()).await? {
            self.set_for("removeWebhook", "webhookId", at(&removed, "/webhook/id"));
        }
        self.set_body("createWebhook", body);
        self.set_body("updateWebhook", json!({ "description": "Updates the case system." }));
        let own = json!({ "url": "https://localhost/permanence", "recordKinds": ["person"] });
        let made = self.post("/webhooks", own).await?;
        Ok(made.map(|made| text(&made, "/webhook/id")))
    }

    /// Waits for the first delivery to a webhook, makes that delivery the example, and then disables the webhook.
    pub(super) async fn delivery(&self, webhook: &str) -> Result<(), Failure> {
        for _ in 0..MAX_POLLS {
            if let Some(delivery) =
                self.page(&format!("webhooks/{webhook}/deliveries")).await?.last()
            {
                self.set_for("listWebhookDeliveries", "webhookId", &json!(webhook));
                self.set_for("redeliverWebhook", "deliveryId", &delivery["id"]);
                break;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        let path = format!("/webhooks/{webhook}");
        self.staff.try_send(Method::PATCH, &path, &json!({ "status": "disabled" })).await?;
        Ok(())
    }

    pub(super) async fn calendar_feeds(&self) -> Result<(), Failure> {
        if let Some(feed) = self.post("/calendar-feeds", json!({})).await? {
            let path = text(&feed, "/path");
            self.set_default("calendarKey", &json!(path.rsplit('/').nth(1)));
        }
        if let Some(feed) = self.post("/calendar-feeds", json!({})).await? {
            self.set_for("revokeCalendarFeed", "feedId", at(&feed, "/feed/id"));
        }
        self.set_body(
            "createCalendarFeed",
            json!({ "description": "Shared calendar of the panel." }),
        );
        Ok(())
    }

    /// Gives a case and a person an id in another system.
    pub(super) async fn external(&self, case: &str) -> Result<(), Failure> {
        let known = self.staff.get(&format!("/cases/{case}")).await?;
        let body = json!({ "reference": at(&known, "/reference") });
        let path = format!("/external/case_system/cases/{EXTERNAL}");
        self.try_bodies("putExternalCase", Method::PUT, &path, [body]).await?;
        let body = super::user();
        let path = format!("/external/case_system/people/{EXTERNAL}");
        self.try_bodies("putExternalPerson", Method::PUT, &path, [body]).await?;
        self.set_default("system", &json!("case_system"));
        self.set_default("externalId", &json!(EXTERNAL));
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
        let import = self.staff.import(&[file]).await?;
        self.set_for("undoImport", "importId", at(&import, "/id"));
        let file = json!({ "name": "reviews.csv", "content": text, "collectionYear": year });
        self.set_body(
            "createImport",
            json!({ "kind": "ssda903", "dryRun": true, "files": [file] }),
        );
        Ok(())
    }
}
