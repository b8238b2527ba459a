-- SQLite needs no table for this: a backup has a mark in the header of its file. It has no roles either.
SELECT 1;
