-- Whether the row excludes the person from the case instead of giving access.
ALTER TABLE case_access ADD COLUMN excluded INTEGER NOT NULL DEFAULT 0;
