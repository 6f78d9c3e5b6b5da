-- +goose Up
-- Numbers the learners of a workshop in the order in which they first open an incident. 0: they have not.
ALTER TABLE learners ADD COLUMN seat BIGINT NOT NULL DEFAULT 0;
