format: 2
council: { code: anytown, name: Anytown Council, gss: E00000000 }
edition: { id: "2026", title: Permanence procedure }
codes:
  actions:
    agree_funding: { label: Agree the funding, group: signatures }
    find_carers: Find carers
clauses:
  - id: ANY-FUNDING-01
    says: The head of service agrees the funding within {within} of a placement.
    per: placement
    task: { do: agree_funding, within: 5 working_days }
    responsible: head_of_service
  - id: ANY-CARERS-01
    says: The head of service has carers found within {within} of a placement.
    per: placement
    task: { do: find_carers, within: 5 working_days }
    responsible: head_of_service
