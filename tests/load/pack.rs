//! Builds the pack of a sitting with invented papers, in both forms. Prints the time, the size and the memory of the server.
//!
//! `tests/bench/run` builds and runs it. With other options:
//!
//! ```text
//! target/installed/release/examples/pack --database "$(.ci/postgres start --durable)" [--children 12] [--megabytes 100]
//! ```
//!
//! `--database FILE` uses SQLite. Each child has five papers of ten pages, with a picture on each page.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::indexing_slicing,
    clippy::panic,
    clippy::print_stdout,
    clippy::disallowed_methods
)]

#[allow(dead_code, reason = "shared with the `imports` program")]
mod filled;
#[allow(dead_code, reason = "shared with the tests")]
#[path = "../tests/integration/reports/pack/pdf.rs"]
mod pdf;

use std::fs::read_to_string;
use std::time::{Duration, Instant};

use chrono::{Days, Utc};
use filled::{Service, database, number, option, start};
use reqwest::multipart::{Form, Part};
use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};

const PAPERS: u32 = 5;
const PAGES: u32 = 10;

fn paper(bytes: u32) -> Vec<u8> {
    let rows = bytes / PAGES / 1_000;
    let picture =
        format!("/Subtype/Image/Width 1000/Height {rows}/ColorSpace/DeviceGray/BitsPerComponent 8");
    let kids: String = (0..PAGES).map(|page| format!("{} 0 R ", 3 + 3 * page)).collect();
    let mut objects = vec![
        "<</Type/Catalog/Pages 2 0 R>>".to_owned(),
        format!("<</Type/Pages/Count {PAGES}/Kids[{kids}]/MediaBox[0 0 595 842]>>"),
    ];
    for _ in 0..PAGES {
        let (content, image) = (objects.len() + 2, objects.len() + 3);
        objects.extend([
            format!("<</Type/Page/Parent 2 0 R/Contents {content} 0 R/Resources<</XObject<</I {image} 0 R>>>>>>"),
            pdf::stream("", "595 0 0 842 0 0 cm /I Do"),
            pdf::stream(&picture, &"0123456789".repeat(100 * usize::try_from(rows).unwrap())),
        ]);
    }
    pdf::of_objects(&objects.iter().map(String::as_str).collect::<Vec<_>>())
}

fn ask(service: &Service, method: Method, path: &str) -> RequestBuilder {
    let address = format!("{}/v1/councils/derby/{path}", service.address);
    service.client.request(method, address).bearer_auth(&service.token)
}

async fn post(service: &Service, path: &str, body: Value) -> Value {
    let answer = ask(service, Method::POST, path).json(&body).send().await.unwrap();
    assert!(answer.status().is_success(), "{path}: {}", answer.text().await.unwrap());
    answer.json().await.unwrap()
}

async fn filled_sitting(service: &Service, children: u32, file: &[u8]) -> String {
    let day = |later| Utc::now().date_naive() + Days::new(later);
    let made = post(service, "sittings", json!({ "from": day(21), "to": day(90) })).await;
    let sitting = made["made"][0]["id"].as_str().unwrap();
    for child in 0..children {
        let case = json!({ "reference": format!("CH-{child}"), "givenName": "Linnet", "familyName": "Example" });
        let case = post(service, "cases", case).await;
        let booking = json!({
            "caseId": case["id"], "sittingId": sitting, "requestType": "permanent_fostering_match", "requestedBy": "social_worker"
        });
        let booking = post(service, "bookings", booking).await;
        let papers = format!("bookings/{}/papers", booking["booking"]["id"].as_str().unwrap());
        for document in [
            "updated_single_assessment",
            "child_chronology",
            "last_statutory_review_minutes",
            "agency_ssw_report",
            "care_plan",
        ] {
            let booking = post(service, &papers, json!({ "document": document })).await;
            let id = booking["papers"].as_array().unwrap().last().unwrap()["id"].as_str().unwrap();
            let form = Form::new().part("file", Part::bytes(file.to_vec()).file_name("paper.pdf"));
            let upload = ask(service, Method::PUT, &format!("papers/{id}/file")).multipart(form);
            upload.send().await.unwrap().error_for_status().unwrap();
        }
    }
    sitting.to_owned()
}

/// Memory of a process and its children in KiB, without the files that they map: the program and an SQLite database.
fn memory(process: &str) -> u64 {
    let status = read_to_string(format!("/proc/{process}/status")).unwrap_or_default();
    let own = status.lines().find_map(|line| line.strip_prefix("RssAnon:"));
    let own = own.and_then(|line| line.split_whitespace().next()?.parse().ok()).unwrap_or(0);
    let threads =
        std::fs::read_dir(format!("/proc/{process}/task")).into_iter().flatten().flatten();
    let children: String =
        threads.filter_map(|thread| read_to_string(thread.path().join("children")).ok()).collect();
    own + children.split_whitespace().map(memory).sum::<u64>()
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let folder = tempfile::tempdir().unwrap();
    let url = option("--database").expect("--database URL or FILE");
    let service = start(&database(&url).await, folder.path()).await;
    let children = number("--children", 12);
    let file = paper(number("--megabytes", 100) * 1_000_000 / children / PAPERS);
    let path = format!("sittings/{}/pack", filled_sitting(&service, children, &file).await);
    for media_type in ["application/pdf", "application/zip"] {
        let (begun, mut most) = (Instant::now(), 0);
        let download = async {
            let asked = ask(&service, Method::GET, &path).header("accept", media_type);
            asked.send().await.unwrap().error_for_status().unwrap().bytes().await.unwrap().len()
        };
        let watch = async {
            loop {
                most = most.max(memory(&service.process.id().to_string()));
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        };
        let bytes = tokio::select! { bytes = download => bytes, () = watch => 0 };
        println!(
            "{media_type}: {} MB in {:.2?}, at most {} MiB",
            bytes / 1_000_000,
            begun.elapsed(),
            most >> 10
        );
    }
}
