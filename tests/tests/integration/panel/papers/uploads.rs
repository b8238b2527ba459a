//! What is accepted, what is stored, and how it is returned.

use std::io::{Cursor, Write as _};

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::json;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

use super::{CLERK, DERBY, HEAD, Panel, form, large};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, pdf, wait_until};

const ANY: &str = "application/octet-stream";

const DOCX: &str = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

const ODT: &str = "application/vnd.oasis.opendocument.text";

fn zipped(entries: &[(&str, &str)]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let options = zip::write::SimpleFileOptions::default();
    for (name, text) in entries {
        zip.start_file(*name, options.compression_method(zip::CompressionMethod::Stored)).unwrap();
        zip.write_all(text.as_bytes()).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

/// A compound file with entries of these names.
fn compound(names: &[&str]) -> Vec<u8> {
    let mut file = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1".to_vec();
    for (place, name) in names.iter().enumerate() {
        file.resize(512 + place * 128, 0);
        file.extend(name.encode_utf16().flat_map(u16::to_le_bytes));
    }
    file.resize(1024, 0);
    file
}

fn fault(pointer: &str, code: &str) -> [(String, String); 1] {
    [(pointer.to_owned(), code.to_owned())]
}

#[tokio::test]
async fn the_content_decides_the_type() {
    let (panel, sittings) = Panel::on(&TestDatabase::sqlite()).await;
    let paper = panel.paper(&panel.booked("CH-1", &sittings[0]).await.1, "care_plan").await;
    let word = [("[Content_Types].xml", ""), ("word/document.xml", "")];
    let accepted = [
        ("Plan 1.2", "application/pdf", pdf("A plan")),
        ("plan.DOCX", DOCX, zipped(&word)),
        ("plan.doc", "application/msword", compound(&["Root Entry", "WordDocument"])),
        ("plan.odt", ODT, zipped(&[("mimetype", ODT), ("content.xml", "")])),
        ("scan.png", "image/png", b"\x89PNG\r\n\x1a\n\0".to_vec()),
        ("scan.jpeg", "image/jpeg", b"\xff\xd8\xff\xe0\0".to_vec()),
        ("scan.tiff", "image/tiff", b"II*\0\x08".to_vec()),
        ("plan.txt", "text/plain", "Zoë stays.\r\n".into()),
    ];
    for (place, (name, media_type, content)) in accepted.iter().enumerate() {
        let view = panel.upload_form(&paper, form(name, ANY, content)).await.expect(200).json();
        assert_eq!(view["files"][place]["mediaType"], *media_type);
        panel.upload_form(&paper, form(name, media_type, content)).await.expect(200);
        for (name, media_type) in [("plan.exe", *media_type), (*name, "text/html")] {
            let wrong = panel.upload_form(&paper, form(name, media_type, content)).await;
            assert_eq!(wrong.faults(), fault("/file", "wrong_file_type"), "{name}");
        }
    }
    for content in [
        b"MZ\x90\0".to_vec(),
        b" <!DOCTYPE html>".to_vec(),
        b"Text at first\0".to_vec(),
        zipped(&[word[0], ("xl/workbook.xml", "")]),
        zipped(&[word[0], word[1], ("word/vbaProject.bin", "")]),
        zipped(&word)[..100].to_vec(),
        compound(&["Root Entry", "EncryptedPackage"]),
        compound(&["WordDocument", "_VBA_PROJECT"]),
    ] {
        let refused = panel.upload(&paper, &content).await;
        assert_eq!(refused.faults(), fault("/content", "unsupported_file_type"), "{content:?}");
    }
    assert!(panel.upload(&paper, b"\xff\xfeA\0").await.expect(422).text.contains("UTF-16"));
    let path = format!("/papers/{paper}/file");
    let request = panel.clerk().request(Method::PUT, &path);
    let raw = request.raw(|it| it.header("content-type", "application/pdf").body("%PDF-")).await;
    assert!(raw.expect(415).text.contains("multipart/form-data"));
    assert_eq!(panel.stored().await, (accepted.len(), 0));
}

on_both_databases!(
    async fn a_file_has_versions_and_is_a_download(database: &TestDatabase) {
        let (panel, sittings) = Panel::on(database).await;
        let (case, booking) = panel.booked("CH-1", &sittings[0]).await;
        let paper = panel.paper(&booking, "care_plan").await;
        let path = format!("/papers/{paper}/file");
        panel.get(HEAD, &path).await.problem(404, "not_found");

        let create = async || {
            let body = json!({ "content": "dGVzdA==" });
            let request = panel.clerk().put(&path, body);
            request.header("if-none-match", "*").await
        };
        let first = create().await.expect(200);
        create().await.expect(412);
        let digest = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";
        let expected = json!([{
            "version": 1, "mediaType": "text/plain", "size": 4, "sha256": digest, "uploadedAt": "2026-03-02T09:30:00Z",
        }]);
        assert_eq!(first.json()["files"], expected);
        assert_eq!(panel.upload(&paper, b"test").await.expect(200).text, first.text);

        let second = large(3_000_000);
        let send = || panel.upload_form(&paper, form("Wren Finch.pdf", ANY, &second));
        let (one, other) = tokio::join!(send(), send());
        assert_eq!(one.expect(200).json(), other.expect(200).json());
        assert_eq!(panel.stored().await, (4, 0));
        assert!(panel.file(&paper).await == second);
        assert_eq!(panel.bytes(&format!("{path}?version=1"), ANY).await, b"test");
        panel.get(HEAD, &format!("{path}?version=3")).await.problem(404, "not_found");

        let body = json!({ "content": "dGV4dA==" });
        panel.clerk().put(&path, body).if_match(first.etag()).await.expect(412);

        let read = panel.get(Role::PanelChair, &path).await.expect(200);
        for (name, value) in [
            ("content-type", "application/pdf"),
            ("content-length", "3000000"),
            ("content-disposition", "attachment; filename=\"care_plan-v2.pdf\""),
            ("x-content-type-options", "nosniff"),
            ("cache-control", "no-store"),
        ] {
            assert_eq!(read.header(name), value);
        }
        wait_until(20, async || {
            let log =
                panel.get(Role::Auditor, &format!("/audit-events?limit=200&caseId={case}")).await;
            log.text.contains(read.header("x-request-id")).then_some(()).ok_or(log.text)
        })
        .await;
        let history = panel.get(HEAD, &format!("/cases/{case}/history")).await.expect(200).text;
        assert!(history.contains(digest) && !history.contains("Finch"), "{history}");
    }

    async fn a_refused_or_broken_upload_leaves_nothing(database: &TestDatabase) {
        let (panel, sittings) = Panel::on(database).await;
        let paper = panel.paper(&panel.booked("CH-1", &sittings[0]).await.1, "care_plan").await;
        let path = format!("/papers/{paper}/file");
        let too_large = large(3_000_001);
        for refused in [
            panel.upload(&paper, &too_large).await,
            panel.upload_form(&paper, form("plan.pdf", ANY, &too_large)).await,
        ] {
            assert!(
                refused.problem(413, "payload_too_large").to_string().contains("3000000 bytes")
            );
        }
        let refused = panel.clerk().put(&path, json!({ "content": "not base64" })).await;
        assert_eq!(refused.faults(), fault("/content", "not_base64"));
        let refused = panel
            .clerk()
            .put(&path, json!({ "content": "dGV4dA==", "mediaType": "image/png" }))
            .await;
        assert_eq!(refused.faults(), fault("/content", "wrong_file_type"));
        let refused = panel.upload_form(&paper, form("plan.txt", ANY, b"")).await;
        assert_eq!(refused.faults(), fault("/file", "empty_file"));
        let refused =
            panel.upload_form(&paper, form("plan.txt", ANY, b"a").text("more", "b")).await;
        assert_eq!(refused.faults(), fault("", "unknown_member"));

        // The client stops in the middle of the file.
        let address = panel.app.address().trim_start_matches("http://");
        let mut stream = tokio::net::TcpStream::connect(address).await.expect("a connection");
        let head = format!(
            "PUT {DERBY}{path} HTTP/1.1\r\nhost: {address}\r\nauthorization: Bearer {}\r\ncontent-length: 2900000\r\n\
             content-type: multipart/form-data; boundary=b\r\n\r\n--b\r\ncontent-disposition: form-data; name=\"file\"\r\n\r\n",
            panel.app.token("derby", CLERK)
        );
        stream.write_all(&[head.as_bytes(), &large(2_000_000)].concat()).await.expect("it is sent");
        stream.shutdown().await.expect("it ends");
        let mut answer = String::new();
        let _ = stream.read_to_string(&mut answer).await;
        assert!(!answer.starts_with("HTTP/1.1 2"), "{answer}");

        panel.get(HEAD, &path).await.problem(404, "not_found");
        assert_eq!(panel.stored().await, (0, 0));
    }

    async fn a_damaged_file_is_not_returned(database: &TestDatabase) {
        let (panel, sittings) = Panel::on(database).await;
        let paper = panel.paper(&panel.booked("CH-1", &sittings[0]).await.1, "care_plan").await;
        panel.upload(&paper, b"test").await.expect(200);
        let other = if database.is_postgres() { "'best'::bytea" } else { "CAST('best' AS BLOB)" };
        database.run(&format!("UPDATE file_chunks SET content = {other}")).await;
        panel.get(HEAD, &format!("/papers/{paper}/file")).await.expect(500);
    }

    async fn a_link_is_https_and_is_on_the_agenda(database: &TestDatabase) {
        let (panel, sittings) = Panel::on(database).await;
        let (_, booking) = panel.booked("CH-1", &sittings[0]).await;
        let path = format!("/bookings/{booking}/papers");
        let paper =
            |link: &str| json!({ "document": "care_plan", "reference": "doc-7", "link": link });
        for link in [
            "http://example.org/1",
            "javascript:alert(1)",
            "https://me:secret@example.org/",
            "https://example.org/a b",
        ] {
            let refused = panel.post(CLERK, &path, paper(link)).await.expect(422);
            assert_eq!(refused.faults()[0].0, "/link");
        }
        let link = "https://documents.example.org/7?v=1";
        panel.post(CLERK, &path, paper(link)).await.expect(201);
        let agenda = format!("/sittings/{}/agenda", sittings[0]);
        let listed = panel.get(HEAD, &agenda).ok().await;
        let listed = &listed["entries"][0]["paperDetails"][0];
        assert_eq!((&listed["link"], &listed["reference"]), (&json!(link), &json!("doc-7")));
        let page = panel.get(HEAD, &format!("{agenda}/page")).await.expect(200).text;
        assert!(page.contains("Care plan (doc-7)"), "{page}");
    }
);
