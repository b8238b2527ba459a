# The panel sits today, which is $on, and ratifies a request of the type $type for the newest child.
steps:
- include: booked
- include: all_present
- panel_chair recordDecision: { outcome: ratified, rationale: The panel heard the case., timescale: Within a month }
