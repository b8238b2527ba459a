# The council, the edition of its policy, and the points that the policy does not cover.

format: 2

council:
  code: east-riding
  name: East Riding of Yorkshire Council
  gss: E06000011
  usual_children: 363 # looked after on a usual day, as last published

edition:
  id: v8
  title: Permanency Planning for Children in Care - Procedure
  published: '2023-12-01'

# Answers list these points, so that silence is not mistaken for approval.
silent:
  - topic: How many members make a quorum of the Permanency Panel.
    capabilities: [quorum, decision]
  - topic: Which papers the Permanency Panel requires, and by when.
    capabilities: [paperwork, booking, sittings]
  - topic: What happens to an item whose papers are late or missing.
    capabilities: [paperwork, booking]
  - topic: Who attends the Permanency Panel for an item, the social worker included.
    capabilities: [booking, quorum]
  - topic: Minutes of the Permanency Panel, who writes them and who receives them.
    capabilities: [follow_up, decision]
  - topic: Letters and actions after a decision.
    capabilities: [follow_up]
  - topic: Decisions outside the Permanency Panel, and how they are reported to it.
    capabilities: [urgent_decision, decision]
  - topic: Appeals against a recommendation or a decision.
    capabilities: [decision]
  - topic: Legal advice and confidentiality.
    capabilities: [booking, decision]
  - topic: On which day of the month the Permanency Panel meets (ERY-FREQUENCY-02).
    capabilities: [sittings]
  - topic: Whether any panel considers long-term fostering without a carer's order, residential care or a return home (ERY-ROUTE-03).
    capabilities: [routing, booking]
  - topic: How soon a carer's order goes to the Permanency Panel (ERY-ROUTE-02).
    capabilities: [routing, checkpoints, exceptions]
  - topic: How soon an early review follows once a plan has failed, and who convenes it (ERY-MEETING-02).
    capabilities: [checkpoints, exceptions]
  - topic: How soon the reviewing officer is informed of an event or setback (ERY-ACTION-04).
    capabilities: [follow_up, exceptions]
  - topic: How soon the adoption plan is circulated (ERY-DISTRIBUTION-02).
    capabilities: [follow_up]
  - topic: Tracker sections.
    capabilities: [tracking]
  - topic: Periodic reports and indicators.
    capabilities: [reports]

clauses:
- id: ERY-RECORD-14
  at: "Document foot"
  says: The rules name the edition of the procedure that they implement, so that each answer can be traced to it.
  values:
    version: v8
    last_updated: '2023-12-01'
  held_in:
    - edition
