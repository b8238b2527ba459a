# An invented council with the steps that the tests need: an urgent decision, and a panel that only recommends.
format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
edition: { id: "2026", title: Permanence procedure }
codes:
  request_types:
    carer_approval: { label: Approval of a carer, group: carers }

panels:
  permanence_panel:
    id: ANY-PANEL
    at: section 3
    sits: { monthly: [first tuesday, third tuesday], from: "09:30", to: "13:00" }
    chair: [head_of_service]
    members: [iro_manager]
    hears:
      permanence_plan_tracking: [care_plan]
    outcomes: [agreed, not_agreed, deferred]
    urgent: { decided_by: head_of_service, ratified: next_sitting }

  fostering_panel:
    extends: england.fostering_panel
    hears: [carer_approval]
