# The newest child is booked with a request of the type $type on a new sitting on $on.
steps:
- panel_administrator createSitting: { heldOn: $on, startTime: "13:00" }
- social_worker createBooking: { requestType: $type, requestedBy: social_worker }
  name: item
