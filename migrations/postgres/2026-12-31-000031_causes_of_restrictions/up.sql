-- The server fills this in for restricted cases when it starts, because each change of a case needs an audit event.
ALTER TABLE cases ADD COLUMN restrictions jsonb NOT NULL DEFAULT '[]';
