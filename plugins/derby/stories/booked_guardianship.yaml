# Books a Special Guardianship case with all its papers.
steps:
- social_worker createBooking: { requestType: special_guardianship_support }
  name: guardianship
- social_worker submitPaperwork: { bookingId: $guardianship, document: baaf_form_c }
- social_worker submitPaperwork: { bookingId: $guardianship, document: sgo_support_plan }
