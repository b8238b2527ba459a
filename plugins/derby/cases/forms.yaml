# The Appendix 4 report.

# DER-FORM-29: nothing left open
- clause: DER-FORM-29
  as_of: 2025-10-01
  about: two rows open
  facts:
    child_name: Said in full.
    child_date_of_birth: 2016-02-29
    supervising_social_worker_name: Said in full.
    fostering_agency: Said in full.
    child_social_worker_name: Said in full.
    foster_carer_names: [Ann Example, Bob Example]
    children_in_placement: 2
    children_looked_after: 1
    last_fostering_panel_on: 2025-03-12
    fostering_panel_recommendations: none
    statutory_checks_up_to_date: true
    mandatory_training_up_to_date: false
    specialist_training: Said in full.
    training_support_needs: Said in full.
    ability_placement: Said in full.
    ability_health: Said in full.
    ability_education: Said in full.
    ability_emotional_behavioural_therapeutic: Said in full.
    carers_understanding_of_permanence: Said in full.
    carers_views_on_permanence: Said in full.
    supervising_social_worker_views: Said in full.
    signed: true
    signatory_name: Said in full.
    signatory_role: Said in full.
  results: { missing_fields: [ability_contact, signed_on] }
  findings: [form_incomplete]
- clause: DER-FORM-29
  as_of: 2025-10-01
  about: none and no are answers
  facts:
    child_name: Said in full.
    child_date_of_birth: 2016-02-29
    supervising_social_worker_name: Said in full.
    fostering_agency: Said in full.
    child_social_worker_name: Said in full.
    foster_carer_names: [Ann Example, Bob Example]
    children_in_placement: 2
    children_looked_after: 1
    last_fostering_panel_on: 2025-03-12
    fostering_panel_recommendations: none
    statutory_checks_up_to_date: true
    mandatory_training_up_to_date: false
    specialist_training: Said in full.
    training_support_needs: Said in full.
    ability_placement: Said in full.
    ability_health: Said in full.
    ability_education: Said in full.
    ability_emotional_behavioural_therapeutic: Said in full.
    ability_contact: Said in full.
    carers_understanding_of_permanence: Said in full.
    carers_views_on_permanence: Said in full.
    supervising_social_worker_views: Said in full.
    signed: true
    signatory_name: Said in full.
    signatory_role: Said in full.
    signed_on: 2025-09-01
  results: { missing_fields: [] }
  findings: []
- clause: DER-FORM-29
  as_of: 2025-01-01
  about: the day asked about does not matter
  facts:
    child_name: Said in full.
    child_date_of_birth: 2016-02-29
    supervising_social_worker_name: Said in full.
    fostering_agency: Said in full.
    child_social_worker_name: Said in full.
    foster_carer_names: [Ann Example, Bob Example]
    children_in_placement: 2
    children_looked_after: 1
    last_fostering_panel_on: 2025-03-12
    fostering_panel_recommendations: none
    statutory_checks_up_to_date: true
    mandatory_training_up_to_date: false
    specialist_training: Said in full.
    training_support_needs: Said in full.
    ability_placement: Said in full.
    ability_health: Said in full.
    ability_education: Said in full.
    ability_emotional_behavioural_therapeutic: Said in full.
    ability_contact: Said in full.
    carers_understanding_of_permanence: Said in full.
    carers_views_on_permanence: Said in full.
    supervising_social_worker_views: Said in full.
    signed: true
    signatory_name: Said in full.
    signatory_role: Said in full.
    signed_on: 2025-09-01
  results: { missing_fields: [] }
  findings: []
- clause: DER-FORM-29
  as_of: 2025-10-01
  about: not signed
  facts:
    child_name: Said in full.
    child_date_of_birth: 2016-02-29
    supervising_social_worker_name: Said in full.
    fostering_agency: Said in full.
    child_social_worker_name: Said in full.
    foster_carer_names: [Ann Example, Bob Example]
    children_in_placement: 2
    children_looked_after: 1
    last_fostering_panel_on: 2025-03-12
    fostering_panel_recommendations: none
    statutory_checks_up_to_date: true
    mandatory_training_up_to_date: false
    specialist_training: Said in full.
    training_support_needs: Said in full.
    ability_placement: Said in full.
    ability_health: Said in full.
    ability_education: Said in full.
    ability_emotional_behavioural_therapeutic: Said in full.
    ability_contact: Said in full.
    carers_understanding_of_permanence: Said in full.
    carers_views_on_permanence: Said in full.
    supervising_social_worker_views: Said in full.
    signed: false
    signatory_name: Said in full.
    signatory_role: Said in full.
    signed_on: 2025-09-01
  results: { missing_fields: [signed] }
  findings: [form_incomplete]
- clause: DER-FORM-29
  as_of: 2025-10-01
  about: blank and none given
  facts:
    child_name: Said in full.
    child_date_of_birth: 2016-02-29
    supervising_social_worker_name: Said in full.
    fostering_agency: Said in full.
    child_social_worker_name: Said in full.
    foster_carer_names: [Ann Example, Bob Example]
    children_in_placement: 2
    children_looked_after: 1
    last_fostering_panel_on: 2025-03-12
    fostering_panel_recommendations: none
    statutory_checks_up_to_date: true
    mandatory_training_up_to_date: false
    specialist_training: Said in full.
    training_support_needs: Said in full.
    ability_placement: Said in full.
    ability_health: ' '
    ability_education: Said in full.
    ability_emotional_behavioural_therapeutic: Said in full.
    ability_contact: Said in full.
    carers_understanding_of_permanence: Said in full.
    carers_views_on_permanence: Said in full.
    supervising_social_worker_views: Said in full.
    signed: true
    signatory_name: Said in full.
    signatory_role: null
    signed_on: 2025-09-01
  results: { missing_fields: [ability_health, signatory_role] }
  findings: [form_incomplete]
- clause: DER-FORM-29
  as_of: 2025-10-01
  about: an empty form
  facts: { form: agency_ssw_report }
  results:
    missing_fields:
      - child_name
      - child_date_of_birth
      - supervising_social_worker_name
      - fostering_agency
      - child_social_worker_name
      - foster_carer_names
      - children_in_placement
      - children_looked_after
      - last_fostering_panel_on
      - fostering_panel_recommendations
      - statutory_checks_up_to_date
      - mandatory_training_up_to_date
      - specialist_training
      - training_support_needs
      - ability_placement
      - ability_health
      - ability_education
      - ability_emotional_behavioural_therapeutic
      - ability_contact
      - carers_understanding_of_permanence
      - carers_views_on_permanence
      - supervising_social_worker_views
      - signed
      - signatory_name
      - signatory_role
      - signed_on
  findings: [form_incomplete]

- clause: DER-FORM-29
  as_of: 2025-10-01
  about: the form as a whole, two rows open
  facts:
    form: agency_ssw_report
    answers:
      child_name: Said in full.
      child_date_of_birth: 2016-02-29
      supervising_social_worker_name: Said in full.
      fostering_agency: none
      child_social_worker_name: Said in full.
      foster_carer_names: [Ann Example, Bob Example]
      children_in_placement: 2
      children_looked_after: 1
      last_fostering_panel_on: none
      fostering_panel_recommendations: none
      statutory_checks_up_to_date: 'no'
      mandatory_training_up_to_date: false
      mandatory_training_outstanding: First aid, booked for November.
      specialist_training: none
      training_support_needs: none
      ability_to_meet_needs: See below.
      ability_placement: Said in full.
      ability_health: Said in full.
      ability_education: Said in full.
      ability_emotional_behavioural_therapeutic: Said in full.
      ability_contact: null
      carers_understanding_of_permanence: Said in full.
      carers_views_on_permanence: Said in full.
      supervising_social_worker_views: Said in full.
      signed: Di Example
      signatory_name: Di Example
      signatory_role: supervising_social_worker
  results: { missing_fields: [ability_contact, signed_on] }
  findings: [form_incomplete]
- clause: DER-FORM-29
  as_of: 2025-10-01
  about: another form is not checked against these rows
  facts: { form: decision_letter }
  results: { missing_fields: [] }
  findings: []

# DER-FORM-30: open training is explained
- clause: DER-FORM-30
  as_of: 2025-10-01
  about: only what is open
  facts: { mandatory_training_up_to_date: false, outstanding_items: First aid }
  results: { missing_fields: [remedial_action, completion_on] }
  findings: [form_incomplete]
- clause: DER-FORM-30
  as_of: 2025-10-01
  about: answered with the word no
  facts: { mandatory_training_up_to_date: 'no' }
  results: { missing_fields: [outstanding_items, remedial_action, completion_on] }
  findings: [form_incomplete]
- clause: DER-FORM-30
  as_of: 2025-10-01
  about: explained, with a day to come
  facts:
    mandatory_training_up_to_date: false
    outstanding_items: [first_aid]
    remedial_action: Booked.
    completion_on: 2025-11-30
  results: { missing_fields: [] }
  findings: []
- clause: DER-FORM-30
  as_of: 2025-10-01
  about: complete
  facts: { mandatory_training_up_to_date: true }
  results: { missing_fields: [] }
  findings: []

- clause: DER-FORM-30
  as_of: 2025-10-01
  about: the answer as written on the form
  facts: { mandatory_training_up_to_date: 'No', mandatory_training_outstanding: { outstanding_items: First aid } }
  results: { missing_fields: [remedial_action, completion_on] }
  findings: [form_incomplete]
- clause: DER-FORM-30
  as_of: 2025-10-01
  about: the form as a whole
  facts: { answers: { mandatory_training_up_to_date: false, outstanding_items: First aid } }
  results: { missing_fields: [remedial_action, completion_on] }
  findings: [form_incomplete]

# DER-FORM-31: the two numbers fit
- clause: DER-FORM-31
  as_of: 2025-10-01
  about: more looked after than there are
  facts: { children_in_placement: 2, children_looked_after: 3 }
  findings: [form_inconsistent]
- clause: DER-FORM-31
  as_of: 2025-10-01
  about: all of them
  facts: { children_in_placement: 2, children_looked_after: 2 }
  findings: []
- clause: DER-FORM-31
  as_of: 2025-10-01
  about: this child alone
  facts: { children_in_placement: 1, children_looked_after: 1 }
  findings: []
- clause: DER-FORM-31
  as_of: 2025-10-01
  about: no looked-after child
  facts: { children_in_placement: 1, children_looked_after: 0 }
  findings: [form_inconsistent]
- clause: DER-FORM-31
  as_of: 2025-10-01
  about: no child at all
  facts: { children_in_placement: 0, children_looked_after: 0 }
  findings: [form_inconsistent]
- clause: DER-FORM-31
  as_of: 2025-10-01
  about: one number is not known
  facts: { children_in_placement: null, children_looked_after: 2 }
  findings: []
- clause: DER-FORM-31
  as_of: 2025-10-01
  about: the form as a whole
  facts: { answers: { children_in_placement: 2, children_looked_after: 3 } }
  findings: [form_inconsistent]
