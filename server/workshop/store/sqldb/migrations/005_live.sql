-- +goose Up
CREATE TABLE presentations (
    id        TEXT PRIMARY KEY,
    workshop  TEXT NOT NULL,
    title     TEXT NOT NULL,
    presenter TEXT NOT NULL,             -- an instructor's ID
    began     BIGINT NOT NULL,
    seen      BIGINT NOT NULL,           -- when the presenter last stored something
    ended     BIGINT NOT NULL DEFAULT 0,
    tab       TEXT NOT NULL DEFAULT '',  -- the browser tab that may write
    run       TEXT NOT NULL DEFAULT '',  -- the current one
    scene     TEXT NOT NULL,             -- JSON; see type scene
    bytes     BIGINT NOT NULL DEFAULT 0,
    revision  BIGINT NOT NULL DEFAULT 1
);
CREATE INDEX presentations_of_workshop ON presentations (workshop, ended);

-- One row for each cluster or branch that was shown. Its inputs are never graded.
CREATE TABLE presented_runs (
    presentation TEXT NOT NULL,
    id           TEXT NOT NULL, -- chosen by the browser
    title        TEXT NOT NULL,
    begun        TEXT NOT NULL, -- JSON: a recording without its inputs
    began        BIGINT NOT NULL,
    first_tick   BIGINT NOT NULL,
    ticks        BIGINT NOT NULL DEFAULT 0,
    inputs       BIGINT NOT NULL DEFAULT 0,
    PRIMARY KEY (presentation, id)
);
CREATE TABLE presented_inputs (
    presentation TEXT NOT NULL,
    run          TEXT NOT NULL,
    place        BIGINT NOT NULL, -- of the first of them
    texts        TEXT NOT NULL,   -- a JSON array
    PRIMARY KEY (presentation, run, place)
);

CREATE TABLE polls (
    presentation TEXT NOT NULL,
    id           TEXT NOT NULL, -- chosen by the browser
    run          TEXT NOT NULL,
    tick         BIGINT NOT NULL,
    asked        BIGINT NOT NULL,
    body         TEXT NOT NULL, -- JSON; see type poll
    PRIMARY KEY (presentation, id)
);
-- The learner is stored only so that each has one answer, and so that it is erased with them.
CREATE TABLE poll_answers (
    presentation TEXT NOT NULL,
    poll         TEXT NOT NULL,
    learner      TEXT NOT NULL,
    answer       TEXT NOT NULL,
    PRIMARY KEY (presentation, poll, learner)
);

CREATE TABLE hands (
    learner TEXT PRIMARY KEY,
    message TEXT NOT NULL,
    raised  BIGINT NOT NULL
);
CREATE TABLE watchers (
    learner    TEXT NOT NULL,
    instructor TEXT NOT NULL,
    expires    BIGINT NOT NULL,
    PRIMARY KEY (learner, instructor)
);
CREATE TABLE notes (
    learner    TEXT NOT NULL,
    id         TEXT NOT NULL, -- chosen by the browser, so that a note can be sent again
    instructor TEXT NOT NULL,
    work       TEXT NOT NULL, -- '': not pinned to a run
    tick       BIGINT NOT NULL,
    message    TEXT NOT NULL,
    sent       BIGINT NOT NULL,
    dismissed  BIGINT NOT NULL DEFAULT 0,
    PRIMARY KEY (learner, id)
);
