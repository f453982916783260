CREATE TABLE report (id text PRIMARY KEY, number bigint NOT NULL, status text NOT NULL, pieces int NOT NULL);
