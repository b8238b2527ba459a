-- The qualities of a member that a quorum can ask for; null if they are not recorded.
ALTER TABLE panel_members ADD COLUMN independent INTEGER;
ALTER TABLE panel_members ADD COLUMN qualified_on TEXT;
