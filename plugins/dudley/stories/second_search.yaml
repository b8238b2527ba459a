title: A second external search needs its own copy of the permission
steps:
- include: fostering_plan
  with: { placement: K2, provider: PR4 }
- day: 2026-04-22
- social_worker submitForm:
    form: family_finding_record
    content: { beganOn: 2026-04-01, ownCarersResult: no_internal_resource, allowedOn: 2026-04-20, allowedBy: service_manager,
      allowedInWriting: true, copyToPlacementsOn: 2026-04-21, outsideSearchFrom: 2026-04-22 }
- day: 2026-09-21
- social_worker submitForm:
    form: family_finding_record
    content: { beganOn: 2026-09-01, ownCarersResult: no_internal_resource, allowedOn: 2026-09-18, allowedBy: service_manager,
      allowedInWriting: true, outsideSearchFrom: 2026-09-21 }
- team_manager listExceptions: {}
  finds: { DUD-ACTION-07: permission_not_sent_to_placements }
- day: 2026-09-22
- social_worker updateFormSubmission: { content: { copyToPlacementsOn: 2026-09-22 } }
- team_manager listExceptions: {}
  clears: [DUD-ACTION-07]
