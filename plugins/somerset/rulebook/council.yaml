# The council, the edition of its policy, and the points that the policy leaves open.

format: 2

council:
  code: somerset
  name: Somerset County Council
  gss: E06000066
  usual_children: 624 # looked after on a usual day, as last published

edition:
  id: 2016-10
  title: Permanence Panel - Local guidance (chapter 5.1.6)
  published: 2016-10

# Users with these roles of the API also hold the post.
holders:
  deputy_director_children_and_families: [deputy_director]

# Answers list these points, so that a gap in the policy is not read as permission.
silent:
  - topic: How many members make a quorum (SOM-QUORUM-01).
    capabilities: [quorum, decision]
  - topic: Who chairs (SOM-CHAIR-01).
    capabilities: [quorum, sittings, decision]
  - topic: What happens to a case whose reports are late (SOM-PAPERWORK-01).
    capabilities: [paperwork, booking]
  - topic: How long a slot is and at what time of day the panel sits.
    capabilities: [sittings, booking]
  - topic: Which Thursday the pattern of sittings starts from (SOM-FREQUENCY-01).
    capabilities: [sittings]
  - topic: When actions after a decision are due, and decision letters.
    capabilities: [follow_up, decision]
  - topic: Which permanence options exist besides those that the chapter mentions (SOM-OPTION-01).
    capabilities: [plan_check]
  - topic: Who receives the notes, apart from the files they go on.
    capabilities: [follow_up]
  - topic: Legal advice at panel, declarations of interest, confidentiality and appeals.
    capabilities: [booking, quorum, decision, follow_up]
