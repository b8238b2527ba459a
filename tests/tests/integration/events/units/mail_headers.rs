//! Typed text in the headers of a mail.

use permanence_events::mail::mime::{address, one_line};

#[test]
fn typed_text_is_one_address_or_none() {
    assert!(address(" jo.o'test+panel@anytown.example ").is_some());
    for typed in [
        "",
        "ask the team",
        "a@anytown.example,b@anytown.example",
        "Jo <jo@anytown.example>",
        "a@anytown.example\r\nBcc: b@other.example",
        "\"a\r\n\"@anytown.example",
        "zoë@anytown.example",
    ] {
        assert_eq!(address(typed), None, "{typed}");
    }
}

#[test]
fn typed_text_stays_on_its_line() {
    assert_eq!(one_line("Room 1\r\nBcc: b@other.example"), "Room 1  Bcc: b@other.example");
}
