-- +goose Up
ALTER TABLE workshops ADD COLUMN sign_in_only BIGINT NOT NULL DEFAULT 0;
ALTER TABLE workshops ADD COLUMN email_domain TEXT NOT NULL DEFAULT '';
ALTER TABLE staff ADD COLUMN from_lms BIGINT NOT NULL DEFAULT 0;   -- 1: the role follows an LMS course
ALTER TABLE learners ADD COLUMN dropped BIGINT NOT NULL DEFAULT 0; -- equals deleted if leaving an LMS course caused that

-- An account without a password has instructors.password = ''. The issuer of an LMS starts with 'lti:'.
CREATE TABLE account_identities (
    issuer     TEXT NOT NULL,
    subject    TEXT NOT NULL,
    instructor TEXT NOT NULL,
    label      TEXT NOT NULL,
    PRIMARY KEY (issuer, subject)
);
CREATE INDEX identities_of_account ON account_identities (instructor);

CREATE TABLE learner_identities (
    issuer   TEXT NOT NULL,
    subject  TEXT NOT NULL,
    workshop TEXT NOT NULL,
    learner  TEXT NOT NULL,
    PRIMARY KEY (issuer, subject, workshop)
);
CREATE INDEX identities_of_learner ON learner_identities (learner);

-- Used nonces, registration links, and the launches of staff who are filling in a form.
CREATE TABLE tickets (hash TEXT PRIMARY KEY, data TEXT NOT NULL, expires BIGINT NOT NULL);
CREATE INDEX tickets_by_expiry ON tickets (expires);

CREATE TABLE lti_keys (number BIGINT PRIMARY KEY, private BYTEA NOT NULL);

CREATE TABLE lti_platforms (
    id          TEXT PRIMARY KEY,
    name        TEXT NOT NULL,
    issuer      TEXT NOT NULL,
    client_id   TEXT NOT NULL,
    auth_url    TEXT NOT NULL,
    token_url   TEXT NOT NULL,
    key_set_url TEXT NOT NULL,
    audience    TEXT NOT NULL,
    deployments TEXT NOT NULL, -- one per line
    UNIQUE (issuer, client_id)
);

CREATE TABLE lti_courses (
    id               TEXT PRIMARY KEY,
    platform         TEXT NOT NULL,
    deployment       TEXT NOT NULL,
    context          TEXT NOT NULL,
    workshop         TEXT NOT NULL,
    title            TEXT NOT NULL,
    disconnected     BIGINT NOT NULL DEFAULT 0,  -- 1: it is kept only to know what was sent, should it be connected again
    resend           BIGINT NOT NULL DEFAULT 0,  -- requests to send every score
    roster_url       TEXT NOT NULL DEFAULT '',
    line_items_url   TEXT NOT NULL DEFAULT '',
    line_items_scope TEXT NOT NULL DEFAULT '',
    launched         BIGINT NOT NULL DEFAULT 0,
    sync_at          BIGINT NOT NULL DEFAULT 0,  -- when to read the roster and the columns; 0: after the next launch
    synced           BIGINT NOT NULL DEFAULT 0,
    sync_problem     TEXT NOT NULL DEFAULT '',
    revision         BIGINT NOT NULL DEFAULT -1, -- of the workshop, when the scores were calculated
    leased_until     BIGINT NOT NULL DEFAULT 0,  -- one server works on a course at a time
    failures         BIGINT NOT NULL DEFAULT 0,  -- in a row, of sending during an outage
    retry_at         BIGINT NOT NULL DEFAULT 0,
    problem          TEXT NOT NULL DEFAULT '',
    UNIQUE (platform, deployment, context)
);
CREATE INDEX lti_courses_of_workshop ON lti_courses (workshop);

CREATE TABLE lti_members (
    course   TEXT NOT NULL,
    subject  TEXT NOT NULL,
    role     BIGINT NOT NULL, -- lti.Role
    learner  TEXT NOT NULL,   -- '' for staff
    launched BIGINT NOT NULL,
    stale    BIGINT NOT NULL, -- changes since the member's scores were calculated
    PRIMARY KEY (course, subject)
);
CREATE INDEX lti_members_of_learner ON lti_members (learner);
CREATE INDEX lti_members_stale ON lti_members (course) WHERE stale > 0;

-- Line items: the columns of the LMS gradebook.
CREATE TABLE lti_columns (
    id     TEXT PRIMARY KEY,
    course TEXT NOT NULL,
    item   TEXT NOT NULL,
    link   TEXT NOT NULL,  -- the resource link, if it is known
    url    TEXT NOT NULL,  -- '': it has yet to be found or created
    gone   BIGINT NOT NULL -- 1: it was deleted in the LMS
);
CREATE INDEX lti_columns_of_course ON lti_columns (course);

-- The outbox: the latest score for each column and member.
CREATE TABLE lti_scores (
    column_id  TEXT NOT NULL,
    subject    TEXT NOT NULL,
    course     TEXT NOT NULL,
    learner    TEXT NOT NULL,
    hundredths BIGINT NOT NULL,
    maximum    BIGINT NOT NULL, -- 0: the score is removed
    submitted  BIGINT NOT NULL,
    state      TEXT NOT NULL,   -- workshop.Delivery
    attempted  BIGINT NOT NULL, -- the timestamp that was sent last
    failures   BIGINT NOT NULL,
    retry_at   BIGINT NOT NULL,
    problem    TEXT NOT NULL,
    PRIMARY KEY (column_id, subject)
);
CREATE INDEX lti_scores_of_course ON lti_scores (course, state, retry_at);
CREATE INDEX lti_scores_of_learner ON lti_scores (learner);
