title: A plan with relatives asks once whether it is for special guardianship
steps:
- include: child_in_care
  with: { placement: U3, provider: PR1 }
- day: 2026-04-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-01, details: { option: family_and_friends } }
- social_worker listTasks: { mine: true }
  gives: { DUD-ACTION-03: { code: confirm_special_guardianship } }
  says: ["Check whether this is a plan for special guardianship"]
- team_manager listOverdueChildren: { list: overdue }
  omits: [DUD-ACTION-03, DUD-ASSESSMENT-02]
- day: 2026-04-08
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-04-08, details: { option: special_guardianship } }
- social_worker listTasks: { mine: true }
  gives: { DUD-ACTION-03: { code: send_sgo_referral_form } }
  lacks: { items: [{ followUp: { code: confirm_special_guardianship } }] }

# After a no, a new version of the plan does not ask again.
- day: 2026-09-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-09-01, details: { option: family_and_friends } }
- social_worker completeTask: { followUpId: $confirm_special_guardianship }
- day: 2026-10-01
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-10-01, details: { option: family_and_friends } }
- social_worker listTasks: { code: confirm_special_guardianship }
  has: { items: [] }
