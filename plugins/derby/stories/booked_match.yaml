# Books a permanent fostering match with all its papers.
steps:
- social_worker createBooking: { requestType: permanent_fostering_match }
  name: match
- social_worker submitPaperwork: { bookingId: $match, document: updated_single_assessment }
- social_worker submitPaperwork: { bookingId: $match, document: child_chronology }
- social_worker submitPaperwork: { bookingId: $match, document: last_statutory_review_minutes }
- social_worker submitPaperwork: { bookingId: $match, document: agency_ssw_report }
