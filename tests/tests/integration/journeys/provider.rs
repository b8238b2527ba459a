//! A real OpenID provider.

use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use serde_json::Value;

/// An OpenID provider made with the package `oidc-provider`. It ends with the test.
pub struct Provider {
    process: Child,
    issuer: String,
}

impl Provider {
    pub fn start() -> Self {
        let root = Path::new(env!("CARGO_MANIFEST_DIR"));
        let packages = root.join("../.local/ci/node");
        assert!(
            packages.join("node_modules/oidc-provider").exists(),
            "oidc-provider is missing: run .ci/tools"
        );
        let mut process = Command::new("node")
            .arg(root.join("openid/provider.mjs"))
            .current_dir(packages)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::null())
            .spawn()
            .expect("node is installed");
        let lines = BufReader::new(process.stdout.take().expect("a pipe")).lines();
        let issuer = lines.map_while(Result::ok).find(|line| line.starts_with("http://"));
        Self { process, issuer: issuer.expect("the provider starts") }
    }

    /// The configuration key `auth.issuers` that trusts it.
    pub fn trusted(&self) -> String {
        format!(
            "[{{issuer = \"{}\", algorithms = [\"RS256\"], councils = [\"derby\"], \
             roles = {{\"Permanence.CaseSystem\" = \"integration_client\", \"Permanence.Panel\" = \"panel_administrator\", \
             \"Permanence.Chair\" = \"panel_chair\"}}}}]",
            self.issuer
        )
    }

    pub async fn token(&self) -> String {
        let request = reqwest::Client::new()
            .post(format!("{}/token", self.issuer))
            .basic_auth("case-system", Some("only-for-tests"))
            .header("content-type", "application/x-www-form-urlencoded")
            .body("grant_type=client_credentials&resource=urn:permanence");
        let answer: Value = request.send().await.expect("an answer").json().await.expect("JSON");
        answer["access_token"].as_str().unwrap_or_else(|| panic!("no token: {answer}")).to_owned()
    }
}

impl Drop for Provider {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}
