# What the Permanency Panel has to know about the Adoption Panel and about its own members, and its monthly sitting.

forms:
- code: adoption_panel_membership
  title: Adoption Panel members
  about: council
  clauses: [ERY-MEMBERSHIP-01, ERY-CHAIR-01]
  schema:
    type: object
    additionalProperties: false
    required: [adoptionPanelMembers]
    properties:
      adoptionPanelMembers:
        type: array
        maxItems: 200
        description: All current members; the latest list counts
        items:
          type: object
          additionalProperties: false
          required: [name]
          properties:
            name: { type: string, minLength: 1, maxLength: 200, description: The name as in the appointment }
            role: { type: string, enum: [chair, deputy_chair, member], description: The post on the Adoption Panel }

- code: adoption_panel_meeting
  title: Adoption Panel meeting
  about: council
  clauses: [ERY-FREQUENCY-03]
  schema:
    type: object
    additionalProperties: false
    required: [heldOn]
    properties:
      heldOn: { type: string, format: date, description: Day of the meeting }
      endTime: { type: string, pattern: '^([01][0-9]|2[0-3]):[0-5][0-9]$', examples: ['12:30'], description: When it ends }

- code: employment_declaration
  title: Employment declaration
  about: council
  clauses: [ERY-CHAIR-02]
  schema:
    type: object
    description: A declaration of work for the council, by a chair or an independent member.
    additionalProperties: false
    required: [name, employedBy]
    properties:
      name: { type: string, minLength: 1, maxLength: 200, description: "The name as in the appointment; a person's latest declaration counts" }
      employedBy:
        type: string
        enum: [council, children_families_and_schools_service, neither]
        description: For whom the person works, or last worked
      employmentStartedOn: { type: string, format: date, description: First day of that work }
      employmentEndedOn: { type: string, format: date, description: Its last day; empty while it continues }

facts:
  adoption_panel_meeting_forms:
    type: { list: { record: { held_on: date, end_time: time } } }
    planned: true
    means: The meetings of the Adoption Panel that are on record.
  employment_declaration_forms:
    type: { list: { record: { name: text, employed_by: { code: null }, employment_started_on: date, employment_ended_on: date } } }
    means: What chairs and independent members have declared about work for the council, oldest first.

duties:
- code: hold_monthly_panel
  clauses: [ERY-FREQUENCY-02]
  next_step: Arrange a meeting of the Permanency Panel in this month.
  responsible: panel_administrator
  every: 1 calendar_months
  panel: permanence_panel
  fact: panel_dates
