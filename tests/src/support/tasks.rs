//! Reading and completing tasks.

use serde::Serialize;
use serde_json::Value;

use super::{Asked, Client};

impl Client {
    /// The `followUp` of each task that matches these filters of `listTasks`, such as `kind=action&code=visit_child`.
    /// Without a `status` it includes completed and cancelled tasks.
    pub async fn tasks(&self, filters: &str) -> Vec<Value> {
        let mut query: Vec<&str> = filters.split('&').filter(|it| !it.is_empty()).collect();
        if !query.iter().any(|it| it.starts_with("status=")) {
            query.extend(["status=open", "status=completed", "status=cancelled"]);
        }
        let tasks = self.all(&format!("/tasks?{}", query.join("&"))).await;
        tasks.into_iter().map(|mut task| task["followUp"].take()).collect()
    }

    /// A `completeTask` for the version that this record of a task has.
    pub fn complete(&self, task: &Value, body: impl Serialize) -> Asked {
        let path = format!("/follow-ups/{}/completion", super::id(task));
        self.request(reqwest::Method::POST, &path).if_match(&super::text(&task["etag"])).json(&body)
    }
}
