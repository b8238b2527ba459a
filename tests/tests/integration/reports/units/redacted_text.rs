//! Which texts a redaction searches, and what it removes.

use permanence_cases::disposed::text::{fingerprint, is_free, part_with, remove};

#[test]
fn only_whole_words_are_removed() {
    for (text, part, left) in [
        (
            "Ava is available, said Ava's aunt",
            "Ava",
            "[removed] is available, said [removed]'s aunt",
        ),
        ("Avalon", "Ava", "Avalon"),
        ("Zoë, not Zoëy", "Zoë", "[removed], not Zoëy"),
        ("Éno no no", "no no", "Éno [removed]"),
        ("a(b)c", "(b)", "a[removed]c"),
        ("anything", "", "anything"),
    ] {
        let mut edited = text.to_owned();
        assert_eq!(remove(&mut edited, part), text != left);
        assert_eq!(edited, left);
    }
}

#[test]
fn codes_dates_and_the_ids_of_staff_are_not_free_text() {
    let free =
        |path: &str, text| is_free(&path.split('/').map(String::from).collect::<Vec<_>>(), text);
    assert!(free("details/note", "approved") && free("content/anything", "Seen at home"));
    assert!(free("givenName", "JO") && free("details/person", "Her aunt"));
    for (path, text) in [
        ("outcome", "approved"),
        ("details/end", "E11"),
        ("dateOfBirth", "2017-05-04"),
        ("createdAt", "2026-03-02T09:00:00Z"),
        ("slotStartsAt", "09:30:00"),
        ("person", "Sam Invented"),
        ("bookedBy", "Sam Invented"),
    ] {
        assert!(!free(path, text), "{path}");
    }
}

#[test]
fn a_fingerprint_finds_its_text_only_with_the_key() {
    let (text, print) = ("Née Finch; her aunt spoke.", fingerprint(b"key", "her aunt"));
    assert_eq!(part_with(text, b"key", &print), Some("her aunt"));
    assert_eq!(part_with(text, b"other", &print), None);
    assert_eq!(part_with("short", b"key", &print), None);
}
