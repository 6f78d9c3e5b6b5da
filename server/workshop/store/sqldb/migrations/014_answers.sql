-- +goose Up
-- See type Answer. The cascade also applies when a server of an earlier release erases a learner.
CREATE TABLE answers (
    learner  TEXT NOT NULL REFERENCES learners (id) ON DELETE CASCADE,
    lesson   TEXT NOT NULL,
    question TEXT NOT NULL,
    choice   BIGINT NOT NULL,
    correct  BIGINT NOT NULL,
    received BIGINT NOT NULL,
    PRIMARY KEY (learner, lesson, question)
);
