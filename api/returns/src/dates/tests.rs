#![allow(clippy::unwrap_used)]
use super::*;

fn day(text: &str) -> NaiveDate {
    text.parse().unwrap()
}

#[test]
fn unambiguous_formats_are_read_in_every_file() {
    for text in [
        "2025-02-03",
        "2025/2/3",
        "2025-02-03 00:00:00.000",
        "2025-02-03T00:00:00Z",
        "2025-02-03T00:00:00+00:00",
        "20250203",
        "03-Feb-2025",
        "3 February 2025",
        "03-FEB-25",
        "Feb  3 2025 12:00AM",
        "Mon 3 Feb 2025",
        "Monday, 3rd February 2025",
        "2025-Feb-03",
        "45691",
        "45691.0",
        " 03.Feb.2025 ",
    ] {
        assert_eq!(written(text), DateCell::Day(day("2025-02-03")), "{text}");
    }
}

#[test]
fn ambiguous_numbers_keep_both_readings() {
    for text in ["03/02/2025", "3/2/2025 0:00", "03.02.25", "03-02-2025 00:00:00"] {
        let found = written(text);
        assert_eq!(found.day(Order::DayFirst), Some(day("2025-02-03")), "{text}");
        assert_eq!(found.day(Order::MonthFirst), Some(day("2025-03-02")), "{text}");
    }
    let one_way = written("30/01/2014");
    assert_eq!(one_way.day(Order::MonthFirst), None);
    assert_eq!(written("03/03/2025"), DateCell::Day(day("2025-03-03")));
    assert_eq!(written("31/12/99").day(Order::DayFirst), Some(day("1999-12-31")));
}

#[test]
fn texts_that_are_not_dates_are_rejected() {
    for text in [
        "13/13/2024",
        "29/02/2023",
        "05/2023",
        "1/1",
        "zz/02/2024",
        "*DUMMY*",
        "Q1 2024",
        "12",
        "2024",
        "000731",
        "99999",
        "11121112",
        "3 Foo 2025",
        "03/02/2025 to 04/02/2025",
        "03/02/0025",
    ] {
        assert_eq!(written(text), DateCell::Unusable, "{text}");
    }
    assert_eq!(written("  "), DateCell::Blank);
}

#[test]
fn a_date_of_an_earlier_order_may_be_incomplete() {
    let known = |text, order| partial(text, order).unwrap().unwrap();
    let march = known("zz/03/2012", Order::DayFirst);
    assert_eq!((march.year, march.month, march.day), (2012, Some(3), None));
    assert_eq!(known("03/zz/2012", Order::MonthFirst), march);
    assert_eq!(known("ZZ/ZZ/2012", Order::DayFirst).month, None);
    assert_eq!(known("01/03/2012", Order::DayFirst).month, Some(3));
    assert_eq!(partial("zz/zz/zzzz", Order::DayFirst), Ok(None));
    assert_eq!(partial("", Order::DayFirst), Ok(None));
    for text in ["03/zz/2012", "31/02/2012", "zz/13/2012", "zz"] {
        assert!(partial(text, Order::DayFirst).is_err(), "{text}");
    }
}

#[test]
fn a_time_with_a_zone_gives_the_day_in_england() {
    for (text, expected) in [
        ("2025-06-30T23:00:00Z", "2025-07-01"),
        ("2025-06-30 23:00:00.0000000 +00:00", "2025-07-01"),
        ("2025-06-30 23:00:00+00", "2025-07-01"),
        ("20250630T230000Z", "2025-07-01"),
        ("30/06/2025 11:00 PM UTC", "2025-07-01"),
        ("2025-06-30T19:00:00-0400", "2025-07-01"),
        ("2025-07-01T00:00:00+02:00", "2025-07-01"),
        ("2025-06-30T22:59:59Z", "2025-06-30"),
        ("2025-06-30 23:30 BST", "2025-06-30"),
        ("2025-06-30 23:30", "2025-06-30"),
        ("2025-01-30T23:00:00Z", "2025-01-30"),
    ] {
        assert_eq!(written(text).day(Order::DayFirst), Some(day(expected)), "{text}");
    }
}

#[test]
fn a_placeholder_is_not_a_day_and_a_typing_error_is_not_a_placeholder() {
    for text in [
        "31/12/9999",
        "9999-12-31T23:59:59-05:00",
        "99991231",
        "2958465",
        "31-DEC-4712",
        "01/01/1900",
        "0000-00-00",
    ] {
        assert!(written(text).is_placeholder(), "{text}");
        assert_eq!(written(text).day(Order::DayFirst), None, "{text}");
    }
    for text in ["31/12/3025", "14/05/2205", "31/12/99"] {
        assert!(!written(text).is_placeholder(), "{text}");
    }
}
