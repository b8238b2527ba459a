# The seven core members and the social worker are at the newest sitting.
steps:
- panel_administrator recordAttendance:
    chair: operations_manager_cla
    present:
    - { role: operations_manager_cla, capacity: member }
    - { role: family_finding_social_worker, capacity: member }
    - { role: iro_manager, capacity: member }
    - { role: childrens_finance_manager, capacity: member }
    - { role: virtual_school_head, capacity: member }
    - { role: foster_carer_representative, capacity: member }
    - { role: operations_manager_leaving_care, capacity: member }
    - { role: social_worker, capacity: presenter }
