//! The sender of a PDF file that the pack cannot print learns that at once.

use serde_json::json;

use super::Panel;
use crate::databases::TestDatabase;
use crate::support::pdf;

#[tokio::test]
async fn a_file_that_is_cut_off_is_refused_and_another_unreadable_one_is_named() {
    let (panel, sittings) = Panel::on(&TestDatabase::sqlite()).await;
    let booking = panel.booked("CH-1", &sittings[0]).await.1;
    let paper = panel.paper(&booking, "child_chronology").await;
    let whole = pdf("An invented chronology");
    let half = &whole[..whole.len() / 2];
    let refused = panel.upload(&paper, half).await;
    assert_eq!(refused.faults(), [("/content".to_owned(), "damaged_file".to_owned())]);
    assert_eq!(panel.stored().await, (0, 0));

    let locked = include_bytes!("../../../../data/papers/user-password.pdf");
    let files: [(&[u8], Option<&str>); 4] = [
        (&[half, b"\n%%EOF\n"].concat(), Some("its pages cannot be read")),
        (locked, Some("it needs a password")),
        (b"Plain words.", Some("not a PDF file")),
        (&whole, None),
    ];
    for (file, why) in files {
        panel.upload(&paper, file).await.expect(200);
        let shown =
            panel.clerk().get(&format!("/bookings/{booking}")).ok().await["papers"][0].take();
        assert_eq!(
            [&shown["inPack"], &shown["whyNotInPack"]],
            [&json!(why.is_none()), &json!(why)]
        );
    }
}

#[tokio::test]
async fn a_paper_does_not_count_as_sent_while_its_pages_cannot_be_read() {
    let (panel, sittings) = Panel::on(&TestDatabase::sqlite()).await;
    let booking = panel.booked("CH-1", &sittings[0]).await.1;
    let paper = panel.paper(&booking, "child_chronology").await;
    let whole = pdf("An invented chronology");
    let damaged = [&whole[..whole.len() / 2], b"\n%%EOF\n"].concat();
    for (file, counts) in [(&whole, true), (&damaged, false), (&whole, true)] {
        panel.upload(&paper, file).await.expect(200);
        let shown = panel.clerk().get(&format!("/bookings/{booking}")).ok().await;
        let mut entries = shown["checklist"].as_array().unwrap().iter();
        let entry = entries.find(|it| it["document"] == "child_chronology").unwrap();
        assert_eq!(entry["receivedAt"].is_string(), counts, "{entry}");
        assert_eq!(entry["counts"], counts, "{entry}");
        assert_eq!(shown["findings"].to_string().contains("paper_damaged"), !counts);
        assert_eq!(shown["papers"].as_array().unwrap().len(), 1);
    }
}
