# A statutory review on the day $on endorses the option $option.
steps:
- social_worker createCareEvent: { kind: review, startedOn: $on }
- social_worker submitForm: { form: review_record, content: { heldOn: $on, endorsedOption: $option } }
