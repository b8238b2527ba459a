//! The forms that the policy requires for an agenda item, each with its latest submission, as the API returns them.

use permanence_api_macros::dto;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::rulebook::Form;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Value, json};

use crate::bookings::item::Item;
use crate::bookings::item_forms::{filled_in, needed};
use crate::forms::views::FormSubmissionView;

/// A form that the hearing of a request needs. Its answers are in the child's minute.
#[dto]
pub struct ItemForm {
    /// Code of the form.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_tracking")]
    pub form: String,
    /// Its title.
    #[rule(len(1, 500))]
    #[schema(example = "Tracking of a permanence plan")]
    pub title: String,
    /// JSON Schema (2020-12) of its content, with the day of the sitting filled in.
    #[schema(value_type = Object, example = json!({"type": "object"}))]
    pub schema: Value,
    /// What was submitted for this hearing, to change with `updateFormSubmission`. If it is null, call `submitForm` with the
    /// `bookingId`.
    #[schema(example = json!(null))]
    pub submission: Option<FormSubmissionView>,
}

impl ItemForm {
    pub(super) async fn all(
        context: &CouncilContext,
        item: &Item,
    ) -> Result<Vec<Self>, ServiceError> {
        let (booking, held_on) = (&item.booking, item.sitting.held_on);
        let policy = context.policy(held_on)?;
        let forms: Vec<&Form> = needed(policy, &booking.request_type).collect();
        if forms.is_empty() || !context.caller.access.opens(&item.child.case) {
            return Ok(Vec::new());
        }
        let read = context
            .read(async |conn, council| filled_in(conn, council, policy, booking, held_on).await);
        let filled = read.await?;
        let view = |form: &Form| {
            let mut schema = Value::Object(form.schema.clone());
            let day = schema.pointer_mut(&format!("/properties/{}", camel(fact::PANEL_DATE)));
            if let Some(Value::Object(field)) = day {
                field.extend([
                    ("default".to_owned(), json!(held_on)),
                    ("readOnly".to_owned(), json!(true)),
                ]);
            }
            let submission =
                filled.iter().find(|it| it.form == form.code).map(FormSubmissionView::from);
            Self { form: form.code.to_string(), title: form.title.clone(), schema, submission }
        };
        Ok(forms.into_iter().map(view).collect())
    }
}
