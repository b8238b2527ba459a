//! Commands that start at the same time share one development key.

use std::process::{Command, Stdio};

use permanence_api::auth::{Authenticator, DevelopmentKey};
use permanence_api::config::Config;

use crate::support::library;

#[tokio::test]
async fn tokens_created_at_the_same_time_on_a_new_folder_have_the_same_key() {
    let folder = tempfile::tempdir().expect("a folder");
    let path = folder.path().join("new/key.pem");
    let commands: Vec<_> = (0..8)
        .map(|_| {
            Command::new(library("permanence"))
                .args(["token", "--council", "anytown", "--role", "auditor"])
                .env("PERMANENCE__MODE", "development")
                .env("PERMANENCE__AUTH__DEVELOPMENT_KEY", &path)
                .stdout(Stdio::piped())
                .stderr(Stdio::piped())
                .spawn()
                .expect("the program starts")
        })
        .collect();
    let outputs: Vec<_> =
        commands.into_iter().map(|command| command.wait_with_output().expect("it ends")).collect();
    let config = Config::load(None, std::iter::empty()).expect("the defaults");
    let key = DevelopmentKey::open(&path).expect("the key");
    let auth = Authenticator::new(&config.auth, &config.limits, Some(&key));
    for output in outputs {
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let token = String::from_utf8(output.stdout).expect("text");
        let caller = auth.authenticate(token.trim()).await;
        assert_eq!(caller.expect("the key is the same").0.subject, "developer");
    }
}
