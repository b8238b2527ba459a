//! The ways in which a child can get a permanent home.

use crate::care::EndReason;
use crate::contract::fact;

/// A permanence option, by its code in the vocabulary's list `options`.
///
/// The list is open. An option of a council's own is as valid as the constants, and none of the rules here applies to it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PermanenceOption<'a>(&'a str);

impl PermanenceOption<'static> {
    /// Return to the parents.
    pub const RETURN_HOME: Self = Self("return_home");
    /// A home with relatives or friends.
    pub const FAMILY_AND_FRIENDS: Self = Self("family_and_friends");
    /// Adoption.
    pub const ADOPTION: Self = Self("adoption");
    /// A special guardianship order.
    pub const SPECIAL_GUARDIANSHIP: Self = Self("special_guardianship");
    /// A child arrangements order.
    pub const CHILD_ARRANGEMENTS: Self = Self("child_arrangements");
    /// Long-term fostering.
    pub const PERMANENT_FOSTERING: Self = Self("permanent_fostering");
    /// Long-term residential care.
    pub const RESIDENTIAL: Self = Self("residential");
    /// Supported living in the community.
    pub const SUPPORTED_INDEPENDENT_LIVING: Self = Self("supported_independent_living");

    /// The options that a court grants by an order that ends care, each with the fact for the day of that order.
    const ORDERS: [(Self, &'static str); 3] = [
        (Self::ADOPTION, fact::ADOPTION_ORDER_ON),
        (Self::SPECIAL_GUARDIANSHIP, fact::SPECIAL_GUARDIANSHIP_ORDER_ON),
        (Self::CHILD_ARRANGEMENTS, fact::CHILD_ARRANGEMENTS_ORDER_ON),
    ];

    /// The facts for the days of all orders that end care. A child who is still in care has none of them.
    pub fn order_facts() -> [&'static str; 3] {
        Self::ORDERS.map(|(_, fact)| fact)
    }

    /// The option that a court has granted, if an episode of care ended for this reason.
    pub fn ordered_at(end: EndReason) -> Option<Self> {
        match end {
            EndReason::ChildArrangementsOrder => Some(Self::CHILD_ARRANGEMENTS),
            _ if end.is_adoption() => Some(Self::ADOPTION),
            _ if end.is_special_guardianship() => Some(Self::SPECIAL_GUARDIANSHIP),
            _ => None,
        }
    }
}

impl<'a> PermanenceOption<'a> {
    /// The option with this code, shared or of a council.
    pub const fn new(code: &'a str) -> Self {
        Self(code)
    }

    /// The value of the fact `option`.
    pub const fn code(self) -> &'a str {
        self.0
    }

    /// The fact for the day of its order; `None` if no order grants it.
    pub fn order_fact(self) -> Option<&'static str> {
        let mut orders = PermanenceOption::ORDERS.into_iter();
        orders.find(|(option, _)| option.code() == self.code()).map(|(_, fact)| fact)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::care::CodedValue;
    use crate::vocabulary::Vocabulary;

    #[test]
    fn the_options_and_the_facts_of_their_orders_are_in_the_vocabulary() {
        let vocabulary = Vocabulary::shared();
        let options = vocabulary.lists().get("options").unwrap();
        assert!(options.open);
        for option in [
            PermanenceOption::RETURN_HOME,
            PermanenceOption::FAMILY_AND_FRIENDS,
            PermanenceOption::ADOPTION,
            PermanenceOption::SPECIAL_GUARDIANSHIP,
            PermanenceOption::CHILD_ARRANGEMENTS,
            PermanenceOption::PERMANENT_FOSTERING,
            PermanenceOption::RESIDENTIAL,
            PermanenceOption::SUPPORTED_INDEPENDENT_LIVING,
        ] {
            assert!(options.codes.contains_key(option.code()), "{option:?}");
        }
        for name in PermanenceOption::order_facts() {
            assert!(vocabulary.facts().contains_key(name), "{name}");
        }
    }

    #[test]
    fn only_the_ends_of_care_with_an_order_have_the_day_of_one() {
        for end in EndReason::ALL {
            let expected = match end.code() {
                "E11" | "E12" => Some("adoption_order_on"),
                "E41" => Some("child_arrangements_order_on"),
                "E43" | "E44" | "E45" | "E46" | "E47" | "E48" => {
                    Some("special_guardianship_order_on")
                }
                _ => None,
            };
            let option = PermanenceOption::ordered_at(*end);
            assert_eq!(option.and_then(PermanenceOption::order_fact), expected, "{end}");
        }
    }

    #[test]
    fn an_option_of_a_council_keeps_its_code_and_has_no_order() {
        let own = PermanenceOption::new("shared_lives");
        assert_eq!((own.code(), own.order_fact()), ("shared_lives", None));
        assert_eq!(PermanenceOption::new("adoption"), PermanenceOption::ADOPTION);
    }
}
