# Books a permanent fostering match with all its papers.
steps:
- social_worker createBooking: { requestType: permanent_fostering_match }
  name: match
- social_worker submitPapers:
    papers:
    - { bookingId: $match, document: updated_single_assessment }
    - { bookingId: $match, document: child_chronology }
    - { bookingId: $match, document: last_statutory_review_minutes }
    - { bookingId: $match, document: agency_ssw_report }
