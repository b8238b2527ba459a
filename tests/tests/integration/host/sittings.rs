//! A plugin that does not declare which rules read the sittings gets them in every rule.

use chrono::NaiveDate;
use permanence_core::{FactName, FactValue, Facts};

use super::workshop::*;

#[test]
fn a_rule_gets_the_sittings_without_listing_them_and_a_long_calendar_does_not_fail() {
    let council = council(&settings(&[&rust_plugin("panics_in_calls")]));
    let today: NaiveDate = "2026-03-02".parse().unwrap();
    let sent = |sittings: usize| {
        let days =
            FactValue::List(today.iter_weeks().take(sittings).map(FactValue::Date).collect());
        let facts = Facts::from_iter([(FactName::new("panel_dates").unwrap(), days)]);
        let (clause, before) = ("ANY-GOOD-01".parse().unwrap(), council.sent_bytes());
        council.evaluate_clause_here(&clause, &council.ask(today, facts)).unwrap();
        council.sent_bytes() - before
    };
    assert_eq!(sent(201) - sent(1), 200 * r#","2026-03-02""#.len());
    assert_eq!(sent(2_000), sent(1_000));
}
