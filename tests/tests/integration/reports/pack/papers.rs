//! Papers of every kind in a pack.

use permanence_api::auth::Role;
use serde_json::json;

use super::pdf::{FONTS, of_objects, pages, paper, read, saying, stream};
use super::{Derby, page_with, with_poppler};
use crate::support::{NOW, Process, TestApp, councils};

const READER: Role = Role::PanelAdministrator;

/// Both were made with `qpdf --encrypt`. The first opens only with the password `invented`.
const WITH_PASSWORD: &[u8] = include_bytes!("../../../../data/papers/user-password.pdf");
const WITHOUT_PASSWORD: &[u8] = include_bytes!("../../../../data/papers/owner-password.pdf");

/// A filled form with two pages that inherit their size, rotation and font, and with all that must not be in a pack.
fn form(answer: &str) -> Vec<u8> {
    let script = "<</S/JavaScript/JS(forbidden)>>";
    let drawing =
        |text| stream(&format!("/Subtype/Form/BBox[0 0 200 40]/Resources{FONTS}"), &saying(text));
    of_objects(&[
        &format!(
            "<</Type/Catalog/Pages 2 0 R/OpenAction{script}/AcroForm<</Fields[6 0 R]>>\
             /OCProperties<</OCGs[11 0 R]/D<</OFF[11 0 R]>>>>>>"
        ),
        "<</Type/Pages/Count 2/Kids[3 0 R 4 0 R]/MediaBox[0 0 842 1191]/Rotate -90/Resources 12 0 R>>",
        &format!(
            "<</Type/Page/Parent 2 0 R/Contents 5 0 R/AA<</O{script}>>/Annots[7 0 R\
             <</Subtype/FreeText/Rect[100 300 300 340]/DA(/F 12 Tf)/AP<</N 9 0 R>>>>\
             <</Subtype/Link/Rect[0 0 9 9]/A<</S/Launch/F(forbidden.exe)>>>>\
             <</Subtype/Link/Rect[0 0 9 9]/A<</S/URI/URI(javascript:forbidden)>>>>\
             <</Subtype/Link/Rect[0 0 9 9]/A<</S/URI/URI(https://example.org/guide)/Next{script}>>>>\
             <</Subtype/FileAttachment/Rect[0 0 9 9]/FS<</F(a.txt)/EF<</F 10 0 R>>>>>>]>>"
        ),
        "<</Type/Page/Parent 2 0 R/Contents[5 0 R]/Rotate 180/CropBox[0 0 595 842]>>",
        // It does not restore the state of the graphics.
        &stream(
            "",
            &format!(
                "{} /OC /L BDC {} EMC q 0 0 1 1 re W n",
                saying("Question"),
                saying("Old draft")
            ),
        ),
        &format!("<</FT/Tx/T(name)/V({answer})/Kids[7 0 R]/AA<</K{script}>>>>"),
        &format!("<</Subtype/Widget/Parent 6 0 R/Rect[100 100 300 140]/AP<</N 8 0 R>>/A{script}>>"),
        &drawing(answer),
        &drawing("Remark"),
        &stream("", "forbidden"),
        "<</Type/OCG/Name(Draft)>>",
        &FONTS.replacen("<<", "<</Properties<</L 11 0 R>>", 1),
    ])
}

with_poppler!(
    async fn a_paper_that_cannot_be_shown_gets_a_page_that_says_why(database: &TestDatabase) {
        let app = TestApp::with(database.clone(), councils(), NOW, &[]).await;
        let derby = Derby::of(&app);
        let sitting = derby.sitting("2026-03-25").await;
        let wren = derby.child("Wren", &sitting).await;
        let whole = paper("The last paper", "");
        let files: [(&[u8], &str); 6] = [
            (b"Plain words.", "This paper is not a PDF file"),
            (WITH_PASSWORD, "This paper is encrypted"),
            (WITHOUT_PASSWORD, "Protected from changes"),
            (&[&whole[..whole.len() / 2], b"\n%%EOF\n"].concat(), "This paper is damaged"),
            (&paper("Ends early", "/Rotate(no)/CropBox[1 1 1 1]/Annots 9 0 R"), "Ends early"),
            (&whole, "The last paper"),
        ];
        for (file, _) in files {
            derby.upload(&wren, "child_chronology", file).await;
        }
        let link = "https://documents.example.org/88121";
        derby.submit(&wren, json!({ "document": "agency_ssw_report", "link": link })).await;
        derby
            .submit(&wren, json!({ "document": "updated_single_assessment", "reference": "doc-7" }))
            .await;

        let pack = pages(&derby.pdf(READER, &sitting).await);

        let others =
            [link, "no file and no link. Reference: doc-7", "required, and has not been received"];
        let texts = files.iter().map(|(_, text)| *text).chain(others);
        let places: Vec<usize> = texts.map(|text| page_with(&pack, text)).collect();
        assert_eq!(places, (pack.len() - 9..pack.len()).collect::<Vec<_>>());
        for (note, place) in [("Encrypted", 1), ("Damaged", 3), ("Linked", 6), ("Not received", 8)]
        {
            assert!(pack[0].contains(&format!("{note} {}", places[place] + 1)), "{}", pack[0]);
        }

        let zip = derby.zip(READER, &sitting).await;
        let named = |name: &str| &zip.iter().find(|(own, _)| own.starts_with(name)).expect(name).1;
        for ((file, _), place) in files.iter().zip(1..) {
            assert_eq!(named(&format!("01/{place:02}-child_chronology-v1.")), file);
        }
        assert!(pages(named("01/07-not-included.pdf"))[0].contains(link));
        assert!(pages(named("contents.pdf"))[0].contains("01/01-child_chronology-v1.txt"));
    }

    async fn the_folders_of_the_zip_file_have_the_numbers_of_the_agenda(database: &TestDatabase) {
        let app = TestApp::with(database.clone(), councils(), NOW, &[]).await;
        let derby = Derby::of(&app);
        let sitting = derby.sitting("2026-03-25").await;
        let (wren, clerk) = (derby.child("Wren", &sitting).await, app.client("derby", READER));
        let lark =
            clerk.booking(&clerk.case("CH-Lark").id().await, &sitting, "permanent_fostering_match");
        lark.set("withBookingId", &wren.booking).create().await;
        derby.child("Ash", &sitting).await;

        let zip = derby.zip(READER, &sitting).await;

        let folders = zip.iter().filter_map(|(name, _)| name.strip_suffix("/00-summary.pdf"));
        assert_eq!(folders.collect::<Vec<_>>(), ["01-1", "01-2", "02"]);
    }

    async fn pages_and_answers_survive_and_scripts_and_attachments_do_not(database: &TestDatabase) {
        let app = TestApp::with(database.clone(), councils(), NOW, &[]).await;
        let derby = Derby::of(&app);
        let sitting = derby.sitting("2026-03-25").await;
        for name in ["Wren", "Lark"] {
            let child = derby.child(name, &sitting).await;
            derby.upload(&child, "child_chronology", &form(&format!("{name}Answer"))).await;
        }

        let file = derby.pdf(READER, &sitting).await;

        let pack = pages(&file);
        for answer in ["WrenAnswer", "LarkAnswer"] {
            let place = page_with(&pack, answer);
            assert!(pack[place].contains("Remark"), "{}", pack[place]);
            for (page, number) in pack[place..=place + 1].iter().zip(place + 1..) {
                assert!(page.contains("Question") && page.contains("Copy for"), "{page}");
                assert!(page.contains(&format!("Page {number} of")), "{page}");
            }
        }
        assert!(!pack.concat().contains("Old draft"), "its layer is hidden");
        assert!(pack[0].contains("Its attachments are only in the original."), "{}", pack[0]);
        let about = read("pdfinfo", &["-l", "99"], &file);
        for part in ["881.605 x 1191 pts", "rot:   270", "rot:   180"] {
            assert_eq!(about.matches(part).count(), 2, "{part}: {about}");
        }
        assert_eq!(String::from_utf8_lossy(&file).matches("https://example.org/guide").count(), 2);
        assert_eq!(read("pdfdetach", &["-list"], &file).trim(), "0 embedded files");
        assert!(!String::from_utf8_lossy(&file).contains("forbidden"));
        let outline = read("pdftohtml", &["-xml", "-stdout", "-i", "-q"], &file);
        let bookmark =
            format!("<item page=\"{}\">Child chronology", page_with(&pack, "LarkAnswer") + 1);
        assert!(outline.contains(&bookmark), "{bookmark}: {outline}");
    }
);

#[tokio::test]
#[ignore = "needs pdftotext: run ./test --all"]
async fn a_paper_that_needs_too_much_memory_ends_only_its_own_process() {
    let (home, scratch) = (tempfile::tempdir().unwrap(), tempfile::tempdir().unwrap());
    let settings = [
        ("PERMANENCE__CLOCK__FIXED", NOW),
        ("PERMANENCE__DATABASE__SCRATCH", scratch.path().to_str().unwrap()),
    ];
    let server = Process::start(home.path(), &settings);
    let derby = Derby(Box::new(|role| server.client("derby", role)));
    let sitting = derby.sitting("2026-03-25").await;
    let wren = derby.child("Wren", &sitting).await;
    let numbers = format!("/Numbers[{}]", "0 ".repeat(3_000_000));
    for file in [paper("Before", ""), paper("Endless", &numbers), paper("Afterwards", "")] {
        derby.upload(&wren, "child_chronology", &file).await;
    }

    let pack = pages(&derby.pdf(READER, &sitting).await);

    let place = page_with(&pack, "too large or too complex");
    assert!(pack[place - 1].contains("Before") && pack[place + 1].contains("Afterwards"));
    assert_eq!(std::fs::read_dir(scratch.path()).unwrap().count(), 0);
}
