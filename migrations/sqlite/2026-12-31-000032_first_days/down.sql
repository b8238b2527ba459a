DROP TABLE review_senders;
DROP TABLE first_days;
