# The newest child is booked with a request of the type $type on a new sitting on $on.
steps:
- panel_administrator createSitting: { heldOn: $on }
- social_worker createBooking: { requestType: $type }
  name: item
