# The panel sits today, which is $on, and decides a request of the type $type for the newest child with $outcome.
steps:
- include: booked
- include: quorate
- panel_chair recordDecision: { outcome: $outcome, rationale: The panel heard the case., consensus: reached }
  name: decision
