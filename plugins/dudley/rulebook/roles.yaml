# One code for each role, even if the guide has several names for it.

clauses:
  - id: DUD-ROLE-01
    at: Notification when a child becomes looked after; Achieving early permanence panel; Single track plan of long-term
      fostering
    topic: role
    says: The guide uses several names for some roles. Each role has one code here.
    reading: Any title with "permanence" or "permanency" and "worker" means the fostering service's permanency worker.
      If the guide only says Service Manager, either of the two on the panel is accepted.
    held_in:
      - codes:
          list: roles
          codes: [social_worker, team_manager, court_progression_manager, permanency_coordinator, service_manager_fostering_adoption,
            service_manager_children_in_care_care_leavers, panel_administrator, fostering_team_manager, sgo_team_manager,
            adoption_team_manager, fostering_permanency_worker, fostering_family_finder, adoption_family_finder,
            sgo_social_worker, service_manager, head_of_service, head_of_service_lac, chief_officer, foster_carer]
      - codes: {list: services_and_teams, codes: [placements_team, commissioning_team]}
    values:
      roles:
        - social_worker
        - team_manager
        - court_progression_manager
        - permanency_coordinator
        - service_manager_fostering_adoption
        - service_manager_children_in_care_care_leavers
        - panel_administrator
        - fostering_team_manager
        - sgo_team_manager
        - adoption_team_manager
        - fostering_permanency_worker
        - fostering_family_finder
        - adoption_family_finder
        - sgo_social_worker
        - placements_team
        - commissioning_team
        - service_manager
        - head_of_service
        - head_of_service_lac
        - chief_officer
        - foster_carer
