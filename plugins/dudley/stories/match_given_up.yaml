title: Talks with the carer add up, and the work on a match ends with the plan of fostering
steps:
- include: fostering_plan
  with: { placement: U6, provider: PR4 }
- day: 2026-04-08
- social_worker submitForm:
    form: carer_talk
    content: { talkedOn: 2026-04-08, workers: [social_worker, fostering_permanency_worker], talkedAbout: [special_guardianship] }
- team_manager listExceptions: {}
  finds: { DUD-ACTION-04: carer_talk_incomplete }
- day: 2026-04-15
- social_worker submitForm:
    form: carer_talk
    content: { talkedOn: 2026-04-15, workers: [social_worker, fostering_permanency_worker], talkedAbout: [transfer_to_council] }
- social_worker submitForm: { form: matching_meeting_report, content: { metOn: 2026-04-15, markedComplex: true, chair: social_worker } }
- team_manager listExceptions: {}
  clears: [DUD-ACTION-04]
  finds: { DUD-MEETING-01: complex_case_needs_fostering_team_manager }
- day: 2026-05-06
- social_worker createCareEvent: { kind: permanence_plan, startedOn: 2026-05-06, details: { option: special_guardianship } }
- team_manager listExceptions: {}
  clears: [DUD-MEETING-01]
