# Three members and both presenters are at the newest sitting.
steps:
- panel_administrator recordAttendance:
    chair: head_of_service
    present:
    - { role: head_of_service, capacity: member }
    - { role: social_work_service_manager, capacity: member }
    - { role: court_consultant, capacity: member }
    - { role: social_worker, capacity: presenter }
    - { role: team_manager, capacity: presenter }
