# The council, the edition of its policy, and the points that the policy leaves open.

format: 2

council:
  code: derby
  name: Derby City Council
  gss: E06000015
  usual_children: 545 # looked after on a usual day, as last published

edition:
  id: '6.0'
  title: Derby City Council Permanency Policy
  published: 2025-12

# Answers to these kinds of question list the open points, so that they are not mistaken for permission.
silent:
  - topic: How many members make a quorum (DER-QUORUM-01).
    capabilities: [quorum, decision]
  - topic: Who chairs the afternoon Special Guardianship session and Staying Put (DER-CHAIR-03).
    capabilities: [quorum, sittings, paperwork]
  - topic: How long a permanent fostering slot is, clock times, and how many slots there are (DER-SLOT-05).
    capabilities: [sittings, booking]
  - topic: Whether the social worker attends ordinary permanent fostering items (DER-ATTENDANCE-04).
    capabilities: [booking, quorum]
  - topic: When actions after a decision are due (DER-ACTION-10).
    capabilities: [follow_up]
  - topic: Legal advice at panel, declarations of interest, confidentiality and appeals.
    capabilities: [booking, quorum, decision, follow_up]
  - topic: Whether a decision taken outside panel is ratified afterwards (DER-RETROSPECTIVE-01).
    capabilities: [urgent_decision, decision]
  - topic: Letters after Special Guardianship and Staying Put decisions (DER-LETTER-01).
    capabilities: [follow_up]
