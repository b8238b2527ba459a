# Books a Staying Put case with all its papers.
steps:
- social_worker createBooking: { requestType: staying_put }
  name: staying
- social_worker submitPaperwork: { bookingId: $staying, document: living_together_agreement }
- social_worker submitPaperwork: { bookingId: $staying, document: staying_put_proposal }
- social_worker submitPaperwork: { bookingId: $staying, document: latest_pathway_plan }
