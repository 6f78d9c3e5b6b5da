-- +goose Up
-- Times are microseconds since 1970, ids random words; SQL that PostgreSQL 15 understands as well.
CREATE TABLE instructors (
    id       TEXT PRIMARY KEY,
    name     TEXT NOT NULL UNIQUE,
    password TEXT NOT NULL, -- argon2id, with its parameters
    created  BIGINT NOT NULL
);

-- Links that work once: to choose a password.
CREATE TABLE links (
    hash    TEXT PRIMARY KEY, -- SHA-256 of what the link has
    subject TEXT NOT NULL,    -- an instructor's name
    expires BIGINT NOT NULL
);

CREATE TABLE sessions (
    hash       TEXT PRIMARY KEY, -- SHA-256 of the cookie
    instructor TEXT NOT NULL,    -- '' in a learner's
    learner    TEXT NOT NULL,    -- '' in an instructor's
    expires    BIGINT NOT NULL
);

CREATE TABLE workshops (
    id         TEXT PRIMARY KEY,
    instructor TEXT NOT NULL,
    title      TEXT NOT NULL,
    code       TEXT NOT NULL UNIQUE, -- that learners type
    lab        TEXT NOT NULL,        -- SHA-256 of the lab that its worlds run in, for good
    opens      BIGINT NOT NULL,      -- 0: since it was made
    due        BIGINT NOT NULL,      -- what comes later is late; 0: nothing is
    late       BIGINT NOT NULL,      -- percent of its points that a late run gets
    closes     BIGINT NOT NULL,      -- 0: it is open until it is closed by hand
    hints      BIGINT NOT NULL,      -- 1: they may be opened
    solutions  BIGINT NOT NULL,      -- 1: they may be read
    archived   BIGINT NOT NULL,      -- when; 0: it is not
    created    BIGINT NOT NULL
);

CREATE TABLE tasks (
    workshop TEXT NOT NULL,
    place    BIGINT NOT NULL,
    exercise TEXT NOT NULL,
    edition  BYTEA NOT NULL, -- gzip: the exercise as it was when the workshop was made, JSON
    PRIMARY KEY (workshop, exercise)
);

-- Lessons to read.
CREATE TABLE readings (
    workshop TEXT NOT NULL,
    place    BIGINT NOT NULL,
    lesson   TEXT NOT NULL,
    PRIMARY KEY (workshop, lesson)
);

CREATE TABLE learners (
    id       TEXT PRIMARY KEY, -- also what personal seeds and words are made of
    workshop TEXT NOT NULL,
    name     TEXT NOT NULL,
    hash     TEXT NOT NULL UNIQUE, -- SHA-256 of their personal link
    key      TEXT NOT NULL,   -- who it is on a class list: a number, a login, an address; '' for who is on none
    email    TEXT NOT NULL,
    lms      TEXT NOT NULL,   -- JSON: what a learning platform wants back beside the grades
    until    BIGINT NOT NULL, -- their own date in place of due and closes; 0: as everybody's
    trial    BIGINT NOT NULL, -- 1: an instructor who tries it out, and is in no table
    merged   TEXT NOT NULL,   -- the id of who this was as well; '' of everybody else
    joined   BIGINT NOT NULL,
    seen     BIGINT NOT NULL
);
CREATE INDEX learners_of_workshop ON learners (workshop, joined);

-- A run that was handed in. Its verdict is the replay's, whatever the browser said.
CREATE TABLE submissions (
    id        TEXT PRIMARY KEY,
    learner   TEXT NOT NULL,
    exercise  TEXT NOT NULL,
    sent      BIGINT NOT NULL,
    sha256    TEXT NOT NULL, -- of the recording's text
    recording BYTEA NOT NULL, -- gzip
    state     TEXT NOT NULL, -- waiting, judged, refused
    passed    BIGINT NOT NULL,
    points    BIGINT NOT NULL,
    most      BIGINT NOT NULL, -- points there are
    verdict   TEXT NOT NULL, -- JSON; of one that was refused, why
    deeds     TEXT NOT NULL, -- SHA-256 of what was typed, without the learner's own words; '' if that is little
    UNIQUE (learner, exercise, sha256)
);
CREATE INDEX submissions_by_state ON submissions (state, sent);

-- A run that goes on, as far as the server has heard of it.
CREATE TABLE works (
    id       TEXT PRIMARY KEY, -- the browser made it
    learner  TEXT NOT NULL,
    exercise TEXT NOT NULL,
    device   TEXT NOT NULL,   -- which session may write
    begun    TEXT NOT NULL,   -- JSON: a recording without its inputs
    ticks    BIGINT NOT NULL,
    inputs   BIGINT NOT NULL, -- how many there are
    bytes    BIGINT NOT NULL, -- of their text
    typed    BIGINT NOT NULL, -- when the last one came
    passed   BIGINT NOT NULL, -- steps, as the browser says
    steps    BIGINT NOT NULL,
    moved    BIGINT NOT NULL, -- when the last step was passed, or the run began
    hints    BIGINT NOT NULL,
    began    BIGINT NOT NULL,
    seen     BIGINT NOT NULL
);
CREATE INDEX works_of_learner ON works (learner, exercise, seen);

CREATE TABLE inputs (
    work  TEXT NOT NULL,
    place BIGINT NOT NULL, -- of the first of them
    texts TEXT NOT NULL,   -- a JSON array
    PRIMARY KEY (work, place)
);

-- What was changed by hand in a workshop, for whoever asks later.
CREATE TABLE changes (
    id       TEXT PRIMARY KEY,
    workshop TEXT NOT NULL,
    made     BIGINT NOT NULL,
    who      TEXT NOT NULL,
    what     TEXT NOT NULL
);
CREATE INDEX changes_of_workshop ON changes (workshop, made);

-- Marks that somebody has set by hand; the newest counts, the others are its history.
CREATE TABLE marks (
    id         TEXT PRIMARY KEY,
    learner    TEXT NOT NULL,
    exercise   TEXT NOT NULL,
    points     BIGINT NOT NULL, -- -1: what was verified counts again
    reason     TEXT NOT NULL,
    instructor TEXT NOT NULL,
    made       BIGINT NOT NULL
);
CREATE INDEX marks_of_learner ON marks (learner, exercise, made);

-- +goose Down
DROP TABLE changes;
DROP TABLE inputs;
DROP TABLE works;
DROP TABLE marks;
DROP TABLE submissions;
DROP TABLE learners;
DROP TABLE readings;
DROP TABLE tasks;
DROP TABLE workshops;
DROP TABLE sessions;
DROP TABLE links;
DROP TABLE instructors;
