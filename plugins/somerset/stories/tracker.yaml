title: A child is followed on the tracker
steps:
- day: 2026-01-05
- include: child_in_care
- team_manager listExceptions:
  finds: { SOM-TRACKER-01: not_on_tracker }
- panel_administrator recordTrackerEntry: { tracker: permanence_panel_tracker }
- team_manager listExceptions:
  clears: [SOM-TRACKER-01]
