//! The records that many tests need.

use permanence_api::auth::Role;
use reqwest::Method;
use serde::Serialize;
use serde_json::{Value, json};

use super::{Answered, Asked, Client, id};

/// A record that is not created yet. It starts with the members that its constructor names.
#[must_use]
pub struct Builder {
    request: Asked,
    body: Value,
    /// Where the record is in the response.
    pointer: &'static str,
}

impl Builder {
    /// Sets a member.
    pub fn set(mut self, name: &str, value: impl Serialize) -> Self {
        self.body[name] = json!(value);
        self
    }

    /// Sets all members of this object.
    pub fn with(self, members: Value) -> Self {
        let Value::Object(members) = members else { panic!("{members} is not an object") };
        members.into_iter().fold(self, |builder, (name, value)| builder.set(&name, value))
    }

    /// The request, for further headers, the whole response or a refusal.
    pub fn request(self) -> Asked {
        self.request.json(&self.body)
    }

    /// Expects 201 and returns the record.
    pub async fn create(self) -> Value {
        let pointer = self.pointer;
        let response = self.request().created().await;
        response.pointer(pointer).unwrap_or_else(|| panic!("no {pointer} in {response}")).clone()
    }

    /// Expects 201 and returns the id of the record.
    pub async fn id(self) -> String {
        id(&self.create().await)
    }
}

impl Client {
    fn builder(&self, path: &str, body: Value, pointer: &'static str) -> Builder {
        Builder { request: self.write(Method::POST, path), body, pointer }
    }

    /// A new case.
    pub fn case(&self, reference: &str) -> Builder {
        self.builder("/cases", json!({ "reference": reference }), "")
    }

    /// A new member of staff.
    pub fn person(&self, reference: &str, name: &str) -> Builder {
        let body = json!({ "reference": reference, "name": name, "kind": "staff" });
        self.builder("/people", body, "")
    }

    /// Records the user `test-<role>` as a member of staff who holds this post of the policy.
    pub async fn give_post(&self, user: Role, post: &str) {
        let person = self.person(&format!("test-{}", user.as_str()), "Hollis Invented");
        person.set("roles", [post]).create().await;
    }

    /// A new sitting on this day.
    pub fn sitting(&self, held_on: &str) -> Builder {
        self.builder("/sittings", json!({ "heldOn": held_on }), "/made/0")
    }

    /// A new booking that the social worker has requested.
    pub fn booking(&self, case: &str, sitting: &str, request_type: &str) -> Builder {
        let body = json!({
            "caseId": case, "sittingId": sitting, "requestType": request_type, "requestedBy": "social_worker"
        });
        self.builder("/bookings", body, "/booking")
    }

    /// The case with this reference, or null.
    pub async fn find_case(&self, reference: &str) -> Value {
        self.get(&format!("/cases?reference={reference}")).ok().await["items"][0].clone()
    }

    /// States a fact about a child for the first time.
    pub fn fact(&self, case: &str, name: &str, value: impl Serialize) -> Asked {
        let request = self.request(Method::PUT, &format!("/cases/{case}/facts/{name}"));
        request.json(&json!({ "value": value }))
    }

    /// Records the attendance at the current version of a sitting.
    pub async fn attend(&self, sitting: &str, list: &Value) -> Value {
        let version = self.version(&format!("/sittings/{sitting}")).await;
        let request = self.request(Method::PUT, &format!("/sittings/{sitting}/attendance"));
        request.if_match(&version).json(list).ok().await
    }

    /// Sends an import, and returns it when it has succeeded.
    pub async fn import(&self, body: &Value) -> Value {
        let import = self.follow(&self.post("/imports", body).await.expect(202)).await;
        assert_eq!(import["status"], "succeeded", "{import}");
        import
    }

    /// The same for the files of an SSDA903 return or the lists of Annex A.
    pub async fn import_files(&self, files: impl Serialize) -> Value {
        self.import(&json!({ "kind": "ssda903", "files": files })).await
    }

    /// Returns an accepted import when it has succeeded or failed.
    pub async fn follow(&self, accepted: &Answered) -> Value {
        self.finished(accepted.header("location")).await
    }

    /// The same for the import at this path.
    pub async fn finished(&self, path: &str) -> Value {
        // Longer than the minute after which the import of a stopped worker continues.
        self.poll(300, path, |it| it["status"] == "succeeded" || it["status"] == "failed").await
    }

    /// Undoes an import, and returns it when that has succeeded.
    pub async fn undo_import(&self, import: &Value, reason: &str) -> Value {
        let path = format!("/imports/{}/undo", id(import));
        self.follow_undo(&self.post(&path, json!({ "reason": reason })).await.expect(202)).await
    }

    /// Returns an import when its accepted undo has succeeded.
    pub async fn follow_undo(&self, accepted: &Answered) -> Value {
        let path = accepted.header("location");
        let import = self.poll(60, path, |it| it["undo"]["finishedAt"].is_string()).await;
        assert_eq!(import["undo"]["status"], "succeeded", "{import}");
        import
    }
}
