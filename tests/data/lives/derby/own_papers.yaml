# The papers of a match that are about the child.
steps:
- social_worker submitPaperwork: { document: updated_single_assessment }
- social_worker submitPaperwork: { document: child_chronology }
- social_worker submitPaperwork: { document: last_statutory_review_minutes }
