-- The first of several forms that one person submitted with the same content on one day.
ALTER TABLE form_submissions ADD COLUMN repeats_id BLOB;
