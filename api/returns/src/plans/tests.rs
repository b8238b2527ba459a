#![allow(clippy::unwrap_used)]

use super::*;

/// Every spelling in the sources that `spellings.toml` names, after its reading.
const PUBLISHED: &str = "
return_home: a) Return to family
return_home: Return to family
return_home: Return to Birth Parents
return_home: Place with Parent(s)
return_home: Remain with Birth Parents
return_home: Eventual return to birth family (record number of months below)
return_home: Remaining with birth family supported by shared care/short term breaks
return_home: Return to birth family within one month
return_home: Return to birth family within six months
return_home: REMAINSUP
return_home: RETURN1M
return_home: RETURN6M
return_home: RETURNEV
adoption: b) Adoption
adoption: Adoption
adoption: Permanency through Adoption
fostering_for_adoption: Fostering for Adoption
order_for_carers: c) SGO/CAO
order_for_carers: SGO/CAO
order_for_carers: Permanency through Special Guardianship/Residence Order
order_for_carers: Long term fostering/SGO
child_arrangements: CAO
child_arrangements: Child Arrangement Order
child_arrangements: Child placed under Child Arrangement Order
special_guardianship: SGO
special_guardianship: Special Guardianship Order
special_guardianship: Child placed under Special Guardianship Order
special_guardianship: Special Guardianship
supported_independent_living: d) Supported living in the community
supported_independent_living: Supported living in the community
supported_independent_living: Independent Living
supported_independent_living: Supported living in the community (with a view to independence)
supported_independent_living: SUPPLIV
residential: e) Long-term residential placement
residential: Long-term residential placement
residential: LT residential placement
residential: Residential
residential: Long Term Residential
residential: Long term residential placement
residential: Residential Care
residential: Long term Residential Placement until independence
residential: e) Long term residential placement
residential: Residential placement until independence
residential: RESPLMT
permanent_fostering: f) Long-term fostering
permanent_fostering: Fostering
permanent_fostering: Long-term fostering
permanent_fostering: LT fostering
permanent_fostering: Long Term Fostering - Local Authority Foster Carer
permanent_fostering: Long Term Fostering - Agency Foster Carer
permanent_fostering: Long Term Fostering - Connected Person
permanent_fostering: Permanent Fostering
permanent_fostering: Long term fostering
permanent_fostering: Permanency through long term fostering
permanent_fostering: f) Long term fostering
permanent_fostering: Long term placement with foster carers (intended to last until 18, no return home envisaged)
permanent_fostering: LTFOST18
family_and_friends: Long term placement with relatives/friends
family_and_friends: Permanency through long term placement with relatives/friends
family_and_friends: LTRELFR
open: g) Other
open: Other
open: Parallel Plan
open: Concurrent Planning
open: Other, please specify below
open: OTHERPLN
temporary: Transition to Independent Living
temporary: Task Centred/Treatment Placement
temporary: Time Limited Assessment
";

#[test]
fn every_published_spelling_is_looked_up() {
    for (key, text) in PUBLISHED.trim().lines().map(|line| line.split_once(": ").unwrap()) {
        for text in [text.to_owned(), format!(" {}. ", text.to_uppercase())] {
            assert_eq!(read(&text), (PlanReading::of_key(key), true), "{text}");
        }
    }
}

#[test]
fn other_words_are_read_only_if_they_fit_one_plan() {
    for (text, key) in [
        ("Plan for adoption", "adoption"),
        ("SGO to relatives", "special_guardianship"),
        ("SGO or CAO", "order_for_carers"),
        ("Long-term fostering with relatives", "permanent_fostering"),
        ("Parallel: adoption, return home", "open"),
        ("Not yet agreed", "none"),
    ] {
        assert_eq!(read(text), (PlanReading::of_key(key), false), "{text}");
    }
    for text in [
        "Long term fostering (adoption ruled out)",
        "Adoption ruled out",
        "Not adoption",
        "Adoption?",
        "Revoke adoption plan",
        "SGO assessment negative",
        "Foster to adopt / SGO",
        "No plan for adoption",
        "Adoption / fostering",
        "Adoption or stay with aunt",
        "Return home, else SGO",
        "Remain with foster carers",
        "Short term fostering",
        r#"{"LTFOST18": "Y", "ADOPTION": "#,
    ] {
        assert_eq!(read(text).0, PlanReading::NotUnderstood, "{text}");
    }
}

#[test]
fn only_the_ticked_plans_count() {
    for (ticks, key) in [
        (["Y", "", ""], "permanent_fostering"),
        (["N", "Yes", "NULL"], "adoption"),
        (["Y", "Y", ""], "open"),
        (["", "", "Y"], "open"),
        (["", "", ""], "temporary"),
    ] {
        let [fostering, adoption, other] = ticks;
        let text =
            serde_json::json!({ "LTFOST18": fostering, "ADOPTION": adoption, "OTHERPLN": other });
        assert_eq!(read(&text.to_string()).0, PlanReading::of_key(key), "{text}");
    }
}
