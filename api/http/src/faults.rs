//! Converts the errors of the `validator` crate to field errors with JSON pointers.
//!
//! That crate's messages repeat the submitted value, which can be a child's data, so only the expected format is passed on.

use validator::{ValidationError, ValidationErrors, ValidationErrorsKind};

use crate::problem::{FieldError, Problem, ProblemCode, RequestPart};

/// All violations found by validator, sorted by pointer.
pub fn field_errors(place: RequestPart, errors: &ValidationErrors) -> Vec<FieldError> {
    let mut found = Vec::new();
    collect(place, "", errors, &mut found);
    found.sort_by(|one, other| one.pointer.cmp(&other.pointer));
    found
}

fn collect(place: RequestPart, base: &str, errors: &ValidationErrors, found: &mut Vec<FieldError>) {
    for (field, kind) in errors.errors() {
        let pointer = format!("{base}/{}", member(field));
        match kind {
            ValidationErrorsKind::Struct(inner) => collect(place, &pointer, inner, found),
            ValidationErrorsKind::List(elements) => {
                for (at, inner) in elements {
                    collect(place, &format!("{pointer}/{at}"), inner, found);
                }
            }
            ValidationErrorsKind::Field(violations) => {
                found.extend(violations.iter().map(|violation| fault(place, &pointer, violation)));
            }
        }
    }
}

const LONG_ENTRY: &str = "long_entry";

/// The most characters of one text in a list.
const MAX_ENTRY_LENGTH: usize = 20_000;

/// Checks the length of each text in a list. `#[dto]` adds it to each such list of a request.
pub fn are_short_texts(texts: &[String]) -> Result<(), ValidationError> {
    let Some(place) = texts.iter().position(|it| it.chars().count() > MAX_ENTRY_LENGTH) else {
        return Ok(());
    };
    let mut error = ValidationError::new(LONG_ENTRY);
    error.add_param("entry".into(), &(place + 1));
    Err(error)
}

fn fault(place: RequestPart, pointer: &str, violation: &ValidationError) -> FieldError {
    let limit =
        |name: &str| violation.params.get(name).map(ToString::to_string).unwrap_or_default();
    let (code, message) = match violation.code.as_ref() {
        code @ ("length" | "regex") if pointer.ends_with("/chairDecision") => {
            let rule = "Send the code of the outcome that the chair chose. The chair's reasons belong in `rationale`.";
            (if code == "regex" { "pattern" } else { code }, rule.to_owned())
        }
        "length" => {
            ("length", format!("The length must be between {} and {}.", limit("min"), limit("max")))
        }
        LONG_ENTRY => (
            "length",
            format!(
                "Entry {} has more than {MAX_ENTRY_LENGTH} characters. Shorten it.",
                limit("entry")
            ),
        ),
        "range" => {
            ("range", format!("The value must be between {} and {}.", limit("min"), limit("max")))
        }
        "regex" if pointer.ends_with("/link") => {
            let rule =
                "The link must begin with `https://` and have no user name, password or spaces.";
            ("pattern", rule.to_owned())
        }
        "regex" => ("pattern", "The format is wrong.".to_owned()),
        other => (other, "The value is invalid.".to_owned()),
    };
    FieldError::at(place, pointer, code, message)
}

/// The JSON name of a field, by serde's rule for `camelCase`, which `#[dto]` always applies.
fn member(field: &str) -> String {
    permanence_core::code::camel(field.trim_start_matches("r#"))
}

pub(super) fn invalid_header(name: &str, advice: &str) -> Problem {
    let error = FieldError::at(RequestPart::Header, format!("/{name}"), "invalid_value", advice);
    Problem::new(ProblemCode::BadRequest, format!("The {name} header is invalid.")).with([error])
}

/// Escapes a member name for a JSON Pointer (RFC 6901).
pub(crate) fn escape(name: &str) -> String {
    name.replace('~', "~0").replace('/', "~1")
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;
    use validator::Validate;

    #[derive(Validate)]
    struct Checked {
        #[validate(length(min = 1, max = 3))]
        short_text: String,
        #[validate(nested)]
        more_parts: Vec<ExamplePart>,
    }

    #[derive(Validate)]
    struct ExamplePart {
        #[validate(range(min = 1, max = 5))]
        how_many: i32,
    }

    #[test]
    fn all_violations_are_reported_with_their_json_names() {
        let checked = Checked {
            short_text: "Zaphod".to_owned(),
            more_parts: vec![ExamplePart { how_many: 9 }],
        };
        let faults = field_errors(RequestPart::Body, &checked.validate().unwrap_err());
        let pointers: Vec<_> = faults.iter().map(|fault| fault.pointer.as_str()).collect();
        assert_eq!(pointers, ["/moreParts/0/howMany", "/shortText"]);
        assert!(
            faults
                .iter()
                .all(|fault| !fault.message.contains("Zaphod") && !fault.message.contains('9'))
        );
    }
}
