//! No upload ends the server: input beyond a limit is refused with the name of the limit, by a server with 512 MiB.

mod workbooks;

use permanence_api::auth::Role;
use reqwest::Method;
use reqwest::multipart::{Form, Part};
use rustix::process::{Pid, Resource, Rlimit, prlimit};
use serde_json::Value;
use tempfile::TempDir;

use self::workbooks::{Cell, declaring, ods, xls, xlsb, xlsx, zip};
use crate::support::{Answered, Process, wait_until};

const MIB: usize = 1 << 20;
const HEADING: &str = "CHILD,DOB,REVIEW,REVIEW_CODE\n";
const GOOD: &str = "CHILD,SEX,DOB,ETHNIC,UPN,MOTHER,MC_DOB\n42,1,24/05/2017,WBRI,,,\n";

/// A server that ends when it asks for more than 512 MiB.
struct Limited {
    server: Process,
    _home: TempDir,
}

impl Limited {
    fn start() -> Self {
        let home = tempfile::tempdir().expect("a folder");
        // Otherwise the allocator reserves more than the limit at the start.
        let server = Process::start(home.path(), &[("MIMALLOC_ARENA_RESERVE", "0")]);
        let limit = Some(512 << 20);
        let id = i32::try_from(server.id()).ok().and_then(Pid::from_raw).expect("an id");
        prlimit(Some(id), Resource::Data, Rlimit { current: limit, maximum: limit })
            .expect("a limit");
        Self { server, _home: home }
    }

    async fn post_text(&self, role: Role, path: &str, body: String) -> Answered {
        let request = self.server.ask(role, Method::POST, path);
        request.header("content-type", "application/json").raw(|it| it.body(body)).send().await
    }

    /// Imports a file and a good one after it. Returns the number of rows that were used, and the errors.
    async fn import(&self, name: &str, content: Vec<u8>) -> (Value, Vec<Value>) {
        let form = Form::new().text("kind", "ssda903").text("dryRun", "true");
        let form = form.part("files", Part::bytes(content).file_name(name.to_owned()));
        let form = form.part("files", Part::text(GOOD).file_name("header.csv"));
        let request = self.server.ask(Role::IntegrationClient, Method::POST, "/imports");
        let sent = request.raw(|it| it.multipart(form)).send().await.expect(202).json();
        let path = format!("/imports/{}", sent["id"].as_str().expect("an id"));
        let import = wait_until(120, async || {
            let import = self.server.client("derby", Role::IntegrationClient).get(&path).ok().await;
            match import["status"].as_str() {
                Some("succeeded" | "failed") => Ok(import),
                _ => Err(format!("{import}\n{}", self.server.log())),
            }
        })
        .await;
        assert_eq!(import["status"], "succeeded", "{import}\n{}", self.server.log());
        let errors = self
            .server
            .client("derby", Role::IntegrationClient)
            .get(&format!("{path}/issues?severity=error"))
            .ok()
            .await;
        (import["result"]["rowsUsed"].clone(), errors["items"].as_array().expect("issues").clone())
    }

    /// Insists that nothing of the file is used because of this rule, and that the good file is. Returns the issue.
    async fn refuses(&self, name: &str, content: impl Into<Vec<u8>>, rule: &str) -> Value {
        let (used, errors) = self.import(name, content.into()).await;
        let is_refusal =
            |error: &Value| error["rule"] == rule && error["action"] == "file_not_used";
        assert!(!errors.is_empty() && errors.iter().all(is_refusal), "{name}: {errors:?}");
        assert_eq!(used, 1, "{name}");
        errors[0].clone()
    }
}

/// A table with one review of the child of the good file, and these cells after it.
fn review_and<'a>(more: &[Cell<'a>]) -> Vec<Cell<'a>> {
    let rows =
        [["CHILD", "DOB", "REVIEW", "REVIEW_CODE"], ["42", "24/05/2017", "13/11/2024", "PN1"]];
    let cells = rows.into_iter().zip(0..).flat_map(|(texts, row)| {
        texts.into_iter().zip(0..).map(move |(text, column)| (row, column, text))
    });
    cells.chain(more.iter().copied()).collect()
}

#[tokio::test]
async fn each_format_of_workbook_is_read_within_the_limits() {
    let (server, cells) = (Limited::start(), review_and(&[]));
    let cell = |(_, _, text): &Cell<'_>| format!(r#"<c t="inlineStr"><is><t>{text}</t></is></c>"#);
    let row = |row: &[Cell<'_>]| format!("<row>{}</row>", row.iter().map(cell).collect::<String>());
    for (name, content) in [
        ("a.xlsx", xlsx(&cells.chunks(4).map(row).collect::<String>(), "")),
        ("a.xlsb", xlsb(&cells, &[])),
        ("a.xls", xls(&cells)),
        ("a.zip", zip(&[("a.ods", &ods(&cells))])),
    ] {
        assert_eq!(server.import(name, content).await, (2.into(), Vec::new()), "{name}");
    }
}

#[tokio::test]
async fn a_small_workbook_cannot_use_all_memory() {
    let server = Limited::start();
    let stray = |row, column| review_and(&[(row, column, "7")]);
    let shared = format!("<row>{}</row>", r#"<c t="s"><v>0</v></c>"#.repeat(40));
    // The first record of the shared texts, with a length of 256 MiB; and without the counts that it must have.
    let (long_record, short_record) = (b"\x9f\x01\xff\xff\xff\x7f", b"\x9f\x01\x00");
    for (name, content, rule) in [
        ("stray.ods", ods(&stray(1_048_002, 77)), "workbook_too_large"),
        ("stray.xls", xls(&stray(65_535, 255)), "workbook_too_large"),
        ("stray.zip", zip(&[("stray.xls", &xls(&stray(65_535, 255)))]), "workbook_too_large"),
        ("wide.xls", xls(&stray(65_535, 65_535)), "sheet_too_large"),
        ("wide.xlsb", xlsb(&stray(2, 4_000_000_000), &[]), "row_too_large"),
        ("record.xlsb", xlsb(&[], long_record), "workbook_too_large"),
        ("damaged.xlsb", xlsb(&[], short_record), "workbook_not_readable"),
        ("repeated.xlsx", xlsx(&shared, &"x".repeat(32_000)), "row_too_large"),
        ("texts.xlsx", declaring(xlsx("", ""), "xl/shared", 2_400_000_000), "archive_too_large"),
    ] {
        server.refuses(name, content, rule).await;
    }
}

#[tokio::test]
async fn an_archive_is_refused_before_it_is_unpacked() {
    let server = Limited::start();
    let archive = |count| {
        let names: Vec<String> = (0..count).map(|number| format!("part{number}.csv")).collect();
        zip(&names.iter().map(|name| (name.as_str(), GOOD.as_bytes())).collect::<Vec<_>>())
    };
    for (name, content, rule) in [
        ("file.zip", declaring(archive(1), "part", (1 << 30) + 1), "archive_too_large"),
        ("total.zip", declaring(archive(5), "part", 1 << 30), "archive_too_large"),
        ("many.zip", archive(1_001), "archive_too_large"),
        ("understated.zip", declaring(archive(1), "part", 10), "archive_not_readable"),
    ] {
        server.refuses(name, content, rule).await;
    }
}

#[tokio::test]
async fn a_row_or_element_beyond_its_limit_rejects_the_file() {
    let server = Limited::start();
    let rows = format!("{HEADING}42,24/05/2017,13/11/2024,PN1\n");
    for rest in [",".repeat(16_384), "x".repeat(MIB + 1), format!("\"{}", "x,\n".repeat(MIB))] {
        let issue = server.refuses("a.csv", format!("{rows}{rest}"), "row_too_large").await;
        assert_eq!(issue["row"], 3, "{issue}");
    }
    let (text, zeros) = ("x".repeat(MIB + 20_000), "0,".repeat(MIB));
    let child = "<CHILD><HEADER><CHILDID>7</CHILDID></HEADER></CHILD>";
    for (name, content) in [
        ("list.json", format!(r#"[{{"a": "{text}"}}]"#)),
        ("tables.json", format!(r#"{{"reviews": [[{zeros}0]]}}"#)),
        ("member.json", format!(r#"{{"a": {{"b": [{zeros}0]}}}}"#)),
        ("text.xml", format!("<R>{child}<A>{text}</A></R>")),
        ("attribute.xml", format!(r#"<R a="{text}"/>"#)),
        ("child.xml", format!("<R><CHILD>{}</CHILD></R>", "<EPISODE></EPISODE>".repeat(60_000))),
        ("deep.xml", "<R>".repeat(101)),
    ] {
        server.refuses(name, content, "element_too_large").await;
    }
}

#[tokio::test]
async fn a_large_file_of_small_elements_is_read() {
    let server = Limited::start();
    let note = " ".repeat(100_000);
    let children = |child: &dyn Fn(u32) -> String| (100..115).map(child).collect::<Vec<_>>();
    let xml = children(&|id| {
        format!(
            "<CHILD><HEADER><CHILDID>{id}</CHILDID><DOB>24/05/2017</DOB>{note}</HEADER></CHILD>"
        )
    });
    let json = children(&|id| format!(r#"{{"la_child_id": "{id}", "note": "{note}"}}"#));
    for (name, content) in [
        ("a.xml", format!("<EXPSSDA903>{}</EXPSSDA903>", xml.concat())),
        ("a.json", format!(r#"{{"version": 1, "children": [{}], "end": null}}"#, json.join(","))),
    ] {
        let (_, errors) = server.import(name, content.into()).await;
        assert!(
            errors.iter().all(|error| error["action"] != "file_not_used"),
            "{name}: {errors:?}"
        );
    }
}

#[tokio::test]
async fn too_many_rows_issues_or_tables_reject_the_file() {
    let server = Limited::start();
    let lines = format!("{HEADING}{}", format!(",,,,\"{}\"\n", "\n".repeat(250_000)).repeat(9));
    server.refuses("lines.csv", lines, "sheet_too_large").await;
    server
        .refuses(
            "child.csv",
            format!("{HEADING}{}", "7\n".repeat(10_001)),
            "too_many_rows_of_child",
        )
        .await;
    // Issues with a long file name count several times.
    let (name, rows) = ("\u{1f4c4}".repeat(1_000), "?\n".repeat(13_000));
    server.refuses(&name, format!("{HEADING}{rows}"), "too_many_issues").await;
    let years: String = (0..150).map(|year| format!("7,,,,{year}\n")).collect();
    let wide = format!("{},YEAR{}\n{years}", HEADING.trim_end(), ",".repeat(16_000));
    let (_, errors) = server.import("years.csv", wide.into()).await;
    assert!(!errors.is_empty() && errors.iter().all(|error| error["rule"] == "too_many_tables"));
}

#[tokio::test]
async fn an_invalid_body_needs_little_memory() {
    let server = Limited::start();
    let files = format!(r#"{{"kind":"ssda903","files":[{}{{}}]}}"#, r#"{"a":0},"#.repeat(MIB));
    let answer = server.post_text(Role::IntegrationClient, "/imports", files).await;
    let problem = answer.problem(413, "payload_too_large");
    assert!(problem["detail"].as_str().is_some_and(|text| text.contains("50000 values")));
    // Each error would have a copy of the long name.
    let name = "x".repeat(MIB / 2);
    for body in [
        format!(r#"{{"{name}": {{{}"a":0}}}}"#, r#""a":0,"#.repeat(40_000)),
        format!(r#"{{"{name}": [{}0]}}"#, r#""\u0000","#.repeat(40_000)),
        format!(r#"{{"reference": "CH-1", "externalRefs": [{}{{}}]}}"#, "{},".repeat(300_000)),
    ] {
        let answer = server.post_text(Role::HeadOfService, "/cases", body).await;
        answer.problem(422, "invalid");
        assert!(answer.text.len() < 2_000, "{} bytes", answer.text.len());
    }
}

#[tokio::test]
async fn large_json_uploads_at_once_are_stored_whole() {
    let home = tempfile::tempdir().expect("a folder");
    let server = Process::start(home.path(), &[("PERMANENCE__SERVER__UPLOAD_LIMIT", "3000000")]);
    // Each needs a temporary file, and only one fits into memory.
    let content = format!("{HEADING}{}", ",".repeat(5 * MIB / 2));
    let ask = || server.ask(Role::IntegrationClient, Method::POST, "/imports");
    let upload = |key: &str, content: &str| {
        let files = serde_json::json!([
            { "name": "a.csv", "content": content },
            { "name": "header.csv", "content": GOOD },
        ]);
        ask().key(key).json(&serde_json::json!({ "kind": "ssda903", "files": files })).send()
    };
    let uploads = ["one", "two", "three"].map(|key| upload(key, &content));
    let answers = futures_util::future::join_all(uploads).await;
    let ids: Vec<Value> =
        answers.into_iter().map(|answer| answer.expect(202).json()["id"].clone()).collect();

    // The key covers the part in the file and the part in memory.
    assert_eq!(upload("one", &content).await.expect(202).json()["id"], ids[0]);
    for other in [content.replacen("CHILD", "child", 1), format!("{content},")] {
        assert_eq!(upload("one", &other).await.status, 422);
    }
    // The same content in a form is the same import.
    let file = Part::text(content).file_name("a.csv");
    let form = Form::new().text("kind", "ssda903").part("files", file);
    let form = form.part("files", Part::text(GOOD).file_name("header.csv"));
    let again = ask().raw(|it| it.multipart(form)).send().await.expect(202).json();
    assert!(ids.contains(&again["id"]), "{again}");
}
