//! A server with an imported caseload of invented children, for the programs that measure it.

use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::time::{Duration, Instant};

use permanence_play::invented::{InventOptions, invent};
use reqwest::Client;
use reqwest::multipart::Form;
use serde_json::Value;

/// The release binary in its own process, with a token for the council Derby.
pub struct Service {
    pub process: Child,
    pub address: String,
    pub token: String,
    pub client: Client,
}

impl Drop for Service {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// The value of a command-line option.
pub fn option(name: &str) -> Option<String> {
    let mut arguments = std::env::args().skip_while(|argument| argument != name);
    arguments.next()?;
    arguments.next()
}

/// The number that a command-line option has.
pub fn number(name: &str, otherwise: u32) -> u32 {
    option(name).map_or(otherwise, |text| text.parse().expect("a number"))
}

/// Creates a new database on the server, so that runs do not share data.
pub async fn database(url: &str) -> String {
    if !url.starts_with("postgres") {
        return url.to_owned();
    }
    let (client, connection) = tokio_postgres::connect(url, tokio_postgres::NoTls).await.unwrap();
    tokio::spawn(connection);
    let name = format!("imports_{}", uuid::Uuid::now_v7().simple());
    client.batch_execute(&format!("CREATE DATABASE {name}")).await.unwrap();
    let (server, _) = url.rsplit_once('/').expect("the URL contains a database name");
    format!("{server}/{name}")
}

/// The program in development mode, with its key in this folder.
pub fn program(folder: &Path) -> Command {
    let file = std::env::current_exe().unwrap().ancestors().nth(2).unwrap().join("permanence");
    let mut command = Command::new(file);
    command.current_dir(folder).env("PERMANENCE__MODE", "development");
    command
}

/// Migrates the database and starts the server.
pub async fn start(database: &str, folder: &Path) -> Service {
    start_with(database, folder, &[]).await
}

/// The same with more settings.
pub async fn start_with(database: &str, folder: &Path, settings: &[(&str, &str)]) -> Service {
    let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
    let command = |arguments: &[&str]| {
        let mut command = program(folder);
        command
            .args(arguments)
            .envs(settings.iter().copied())
            .env("PERMANENCE__DATABASE__URL", database)
            .env("PERMANENCE__SERVER__PORT", port.to_string())
            .env("PERMANENCE__LOG__FILTER", "warn");
        command
    };
    assert!(command(&["migrate"]).status().unwrap().success());
    let roles = ["--role", "head_of_service", "--role", "integration_client", "--role", "auditor"];
    let token = command(&["token", "--council", "derby"]).args(roles).output().unwrap();
    let service = Service {
        token: String::from_utf8(token.stdout).unwrap().trim().to_owned(),
        process: command(&["serve"]).spawn().unwrap(),
        address: format!("http://127.0.0.1:{port}"),
        client: Client::new(),
    };
    let ready = format!("{}/health/ready", service.address);
    while !service.client.get(&ready).send().await.is_ok_and(|answer| answer.status().is_success())
    {
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    service
}

impl Service {
    pub async fn get(&self, path: &str) -> Value {
        let address = format!("{}/v1/councils/derby/{path}", self.address);
        let answer = self.client.get(address).bearer_auth(&self.token).send().await.unwrap();
        answer.json().await.unwrap()
    }

    /// Imports these files, and returns the finished import.
    pub async fn import(&self, files: &[PathBuf], dry_run: bool) -> Value {
        let mut form = Form::new().text("kind", "ssda903").text("dryRun", dry_run.to_string());
        for file in files {
            form = form.file("files", file).await.unwrap();
        }
        let address = format!("{}/v1/councils/derby/imports", self.address);
        let begun = Instant::now();
        let answer = self
            .client
            .post(address)
            .bearer_auth(&self.token)
            .multipart(form)
            .send()
            .await
            .unwrap();
        let mut import: Value = answer.json().await.unwrap();
        println!("sent in {:.2?}", begun.elapsed());
        let path =
            format!("imports/{}", import["id"].as_str().unwrap_or_else(|| panic!("{import}")));
        let mut stage = Value::Null;
        while import["finishedAt"].is_null() {
            tokio::time::sleep(Duration::from_millis(20)).await;
            import = self.get(&path).await;
            if import["stage"] != stage {
                stage = import["stage"].clone();
                println!("{stage} after {:.2?}", begun.elapsed());
            }
        }
        import
    }
}

/// Writes an invented return to a folder, and returns its files.
pub fn invented(wanted: &InventOptions, folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    let mut bytes = 0;
    for file in invent(wanted).files {
        let path = folder.join(&file.name);
        bytes += file.text.len();
        std::fs::write(&path, file.text).unwrap();
        files.push(path);
    }
    println!("{} files with {} MB", files.len(), bytes / 1_000_000);
    files
}
