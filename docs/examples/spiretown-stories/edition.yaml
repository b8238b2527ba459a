title: The Resource Panel exists from 1 May 2018
steps:
- day: 2018-04-16
# Example 14
- panel_administrator createSitting: { panel: resource_panel, heldOn: 2018-04-23 }
  status: 422
  has: { errors: [{ pointer: /panel, code: unknown_code }] }
- panel_administrator createSitting: { panel: resource_panel, heldOn: 2018-05-14 }
  has: { made: [{ panel: resource_panel, heldOn: 2018-05-14 }] }
