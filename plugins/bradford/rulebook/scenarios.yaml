# The most likely routes by age and by whether family or friends can help.

clauses:
  - id: BRA-GUIDANCE-21
    at: App. 2, Key features
    topic: guidance
    kind: text
    says: The route depends on the child's age and wishes, on whether relatives or friends can help, and on the child's
      needs.
    values:
      features: [age_and_view, relative_or_friend_available, needs_attachment_and_family_functioning]
  - id: BRA-ROUTE-11
    at: App. 2, Scenarios
    topic: route
    kind: rule
    says: One of four scenarios applies, depending on the child's age and on whether connected people are available. Each
      scenario lists who to invite, what to consider and the most likely outcomes in order.
    reading: These are the most likely routes, and others remain possible. Connected people are available to a child who
      lives with them, unless staff say otherwise.
  - id: BRA-ROUTE-12
    at: App. 2, Scenarios (headings)
    topic: route
    kind: rule
    says: The age bands omit the age of seven and end at 16. A child aged seven is put in the younger band, with a warning.
      No scenario applies from the age of 17.
    reading: The policy states that the older band starts at eight.
  - id: BRA-ROUTE-13
    at: App. 2, sentence before the scenarios
    topic: route
    kind: rule
    says: Adoption is possible at any age, even if the scenario does not list it.

derived:
  has_connected_people:
    means: Whether connected people are available, as staff have said or else as the placement shows.
    first_of: [{when: {fact: connected_people_available, absent: false}, fact: connected_people_available}, lives_with_connected_people]
    if_unknown: ignore

rules:
  - clauses: [BRA-ROUTE-11, BRA-ROUTE-12]
    rule:
      age_band: {returns: {age: age}}

  # At seven the younger band counts, with a warning. From 17 on no scenario fits.
  - clauses: [BRA-ROUTE-11, BRA-ROUTE-12]
    severity: information
    rule:
      lookup:
        rows:
          - when:
              all:
                - any:
                    - all: [{fact: date_of_birth, on_or_before: {fact: as_of, offset: -7 years}}, {fact: date_of_birth, after: {fact: as_of, offset: -8 years}}]
                    - all: [{fact: date_of_birth, known: false}, {fact: age, at_least: 7}, {fact: age, at_most: 7}]
                - {fact: has_connected_people, is: false}
            gives:
              scenario: 1
              invited_roles: [team_manager, social_worker, one_adoption_representative]
              panel_considers: {forum: adoption_agency_decision_maker, considers: [should_be_placed_for_adoption, match, adoption_support]}
              outcomes_in_order: [early_permanence, adoption, special_guardianship, permanent_fostering]
              warning: age_band_gap
              message: null
            flag: age_band_gap
          - when:
              all:
                - any:
                    - all: [{fact: date_of_birth, on_or_before: {fact: as_of, offset: -7 years}}, {fact: date_of_birth, after: {fact: as_of, offset: -8 years}}]
                    - all: [{fact: date_of_birth, known: false}, {fact: age, at_least: 7}, {fact: age, at_most: 7}]
                - {fact: has_connected_people, is: true}
            gives:
              scenario: 2
              invited_roles: [team_manager, social_worker, connected_carer_supervising_social_worker]
              panel_considers: {forum: fostering_panel, considers: [permanence_need, connected_carer_approval, match, support]}
              outcomes_in_order: [special_guardianship, child_arrangements, care_order_with_move_to_sgo_or_cao]
              warning: age_band_gap
              message: null
            flag: age_band_gap
          - when:
              all:
                - any:
                    - all: [{fact: date_of_birth, after: {fact: as_of, offset: -8 years}}]
                    - all: [{fact: date_of_birth, known: false}, {fact: age, at_most: 7}]
                - {fact: has_connected_people, is: false}
            gives:
              scenario: 1
              invited_roles: [team_manager, social_worker, one_adoption_representative]
              panel_considers: {forum: adoption_agency_decision_maker, considers: [should_be_placed_for_adoption, match, adoption_support]}
              outcomes_in_order: [early_permanence, adoption, special_guardianship, permanent_fostering]
              warning: null
              message: null
          - when:
              all:
                - any:
                    - all: [{fact: date_of_birth, after: {fact: as_of, offset: -8 years}}]
                    - all: [{fact: date_of_birth, known: false}, {fact: age, at_most: 7}]
                - {fact: has_connected_people, is: true}
            gives:
              scenario: 2
              invited_roles: [team_manager, social_worker, connected_carer_supervising_social_worker]
              panel_considers: {forum: fostering_panel, considers: [permanence_need, connected_carer_approval, match, support]}
              outcomes_in_order: [special_guardianship, child_arrangements, care_order_with_move_to_sgo_or_cao]
              warning: null
              message: null
          - when:
              all:
                - any:
                    - all: [{fact: date_of_birth, on_or_before: {fact: as_of, offset: -8 years}}, {fact: date_of_birth, after: {fact: as_of, offset: -17 years}}]
                    - all: [{fact: date_of_birth, known: false}, {fact: age, at_least: 8}, {fact: age, at_most: 16}]
                - {fact: has_connected_people, is: false}
            gives:
              scenario: 3
              invited_roles: [team_manager, social_worker, fostering_team_representative, residential_service_representative]
              panel_considers: {forum: null, considers: [permanence_need, best_placement_type, carer_approval, support_evaluation_and_plan, match]}
              outcomes_in_order: [special_guardianship, child_arrangements, permanent_fostering, residential]
              warning: null
              message: null
          - when:
              all:
                - any:
                    - all: [{fact: date_of_birth, on_or_before: {fact: as_of, offset: -8 years}}, {fact: date_of_birth, after: {fact: as_of, offset: -17 years}}]
                    - all: [{fact: date_of_birth, known: false}, {fact: age, at_least: 8}, {fact: age, at_most: 16}]
                - {fact: has_connected_people, is: true}
            gives:
              scenario: 4
              invited_roles: [team_manager, social_worker, connected_carers_sgo_team]
              panel_considers: {forum: null, considers: [permanence_need, connected_carer_approval, match, support]}
              outcomes_in_order: [special_guardianship, child_arrangements, care_order_with_move_to_sgo_or_cao]
              warning: null
              message: null
          - when:
              all:
                - any:
                    - all: [{fact: date_of_birth, on_or_before: {fact: as_of, offset: -17 years}}]
                    - all: [{fact: date_of_birth, known: false}, {fact: age, at_least: 17}]
            gives: {scenario: null, invited_roles: [], outcomes_in_order: [], warning: null, message: see leaving-care options}
        otherwise: {scenario: null, invited_roles: [], outcomes_in_order: [], warning: null, message: null}

  # Adoption is always among the options; where the scenario does not name it, the answer says so.
  - clauses: [BRA-ROUTE-13]
    concerns:
      any:
        - {fact: scenario, absent: false}
        - all:
            - any: [{fact: date_of_birth, absent: false}, {fact: age, absent: false}]
            # Every stored child has an age: the reminder waits until a scenario can be chosen.
            - any: [{fact: facts_known_to, absent: true}, {fact: has_connected_people, known: true}]
    severity: information
    message: Adoption remains possible at any age, although it is not among the likeliest routes for this child.
    # It is guidance for planning, so a booking and its pack do not list it.
    unmet:
      - result: adoption_in_outcomes_in_order
        flag: adoption_possible_at_any_age
        when: {any: [{fact: facts_known_to, absent: true}, {fact: request_type, absent: true}]}
    rule:
      lookup:
        rows:
          - when:
              any:
                - {fact: scenario, is: 1}
                - all:
                    - {fact: scenario, known: false}
                    - any:
                        - all: [{fact: date_of_birth, after: {fact: as_of, offset: -8 years}}]
                        - all: [{fact: date_of_birth, known: false}, {fact: age, at_most: 7}]
                    - {fact: has_connected_people, is: false}
            gives: {available_options: [early_permanence, adoption, special_guardianship, permanent_fostering], adoption_in_outcomes_in_order: true, message: null}
          - when:
              any:
                - {fact: scenario, is: 2}
                - all:
                    - {fact: scenario, known: false}
                    - any:
                        - all: [{fact: date_of_birth, after: {fact: as_of, offset: -8 years}}]
                        - all: [{fact: date_of_birth, known: false}, {fact: age, at_most: 7}]
                    - {fact: has_connected_people, is: true}
            gives:
              available_options: [special_guardianship, child_arrangements, care_order_with_move_to_sgo_or_cao, adoption]
              adoption_in_outcomes_in_order: false
              message: adoption_possible_at_any_age
          - when:
              any:
                - {fact: scenario, is: 3}
                - all:
                    - {fact: scenario, known: false}
                    - any:
                        - all: [{fact: date_of_birth, on_or_before: {fact: as_of, offset: -8 years}}, {fact: date_of_birth, after: {fact: as_of, offset: -17 years}}]
                        - all: [{fact: date_of_birth, known: false}, {fact: age, at_least: 8}, {fact: age, at_most: 16}]
                    - {fact: has_connected_people, is: false}
            gives:
              available_options: [special_guardianship, child_arrangements, permanent_fostering, residential, adoption]
              adoption_in_outcomes_in_order: false
              message: adoption_possible_at_any_age
          - when:
              any:
                - {fact: scenario, is: 4}
                - all:
                    - {fact: scenario, known: false}
                    - any:
                        - all: [{fact: date_of_birth, on_or_before: {fact: as_of, offset: -8 years}}, {fact: date_of_birth, after: {fact: as_of, offset: -17 years}}]
                        - all: [{fact: date_of_birth, known: false}, {fact: age, at_least: 8}, {fact: age, at_most: 16}]
                    - {fact: has_connected_people, is: true}
            gives:
              available_options: [special_guardianship, child_arrangements, care_order_with_move_to_sgo_or_cao, adoption]
              adoption_in_outcomes_in_order: false
              message: adoption_possible_at_any_age
          - gives: {available_options: [adoption], adoption_in_outcomes_in_order: false, message: adoption_possible_at_any_age}
