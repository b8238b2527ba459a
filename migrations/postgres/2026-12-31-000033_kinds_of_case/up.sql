-- Whose case it is: child or carer. It is null if no one has said.
ALTER TABLE cases ADD COLUMN kind text;
