# How actions and flags read in minutes and on to-do lists.

codes:
  panels_and_meetings:
    title: Panels and meetings
    codes:
      permanency_panel: {}
  actions:
    title: Actions
    codes:
      add_minutes_to_child_file: { label: Add the minutes to the child's file }
      allocate_sgo_assessment: { label: Allocate the Special Guardianship assessment }
      allocate_single_assessment: { label: Allocate a Single Assessment of the placement }
      attach_signed_copy_to_file: { label: Put a signed copy on the child's file }
      book_next_available_panel: { label: Book the case onto the next panel with room }
      chair_case_note: { label: Write the Chair's case note of the decision }
      chair_liaise_with_social_worker: { label: Discuss the decision with the child's social worker }
      change_carer_approval_long_term: { label: Change the carers' approval to long-term at their next review }
      develop_action_plan: { label: Write an action plan with dates }
      give_signed_copy_to_carer: { label: Give the carers a signed copy }
      invite_transfer_to_council: { label: Invite the carers to transfer to the council }
      my_life_my_journey_note: { label: Write a My Life My Journey note for the child }
      offer_matching_allowance: { label: Offer an allowance that matches the agency's }
      revisit_birth_family_viability: { label: Look again at whether relatives can care for the child }
      send_decision_letter: { label: Send the carers the decision letter }
      sign_off_staying_put_agreement: { label: Sign off the Staying Put agreement }
      sign_off_support_plan: { label: Sign off the support plan }
      ssw_discuss_outcome_with_carer: { label: Discuss the outcome and the next steps with the carers }
      update_child_file: { label: Record the decision on the child's file }
      update_single_assessment: { label: Update the Single Assessment }
      urgent_care_planning: { label: Consider urgently whether the placement can continue }
      visit_child: { label: Visit the child and explain the decision }
      visit_child_and_carer: { label: Visit the child and the carers and explain the decision }
  flags:
    title: Flags
    codes:
      slot_too_short: { label: Slot too short }
