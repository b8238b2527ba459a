ALTER TABLE panel_members DROP COLUMN qualified_on;
ALTER TABLE panel_members DROP COLUMN independent;
