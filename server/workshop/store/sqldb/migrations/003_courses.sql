-- +goose Up
-- The defaults leave the grades of existing workshops unchanged.
ALTER TABLE workshops ADD COLUMN partial_credit BIGINT NOT NULL DEFAULT 0;
ALTER TABLE workshops ADD COLUMN hint_cost BIGINT NOT NULL DEFAULT 0;     -- percent
ALTER TABLE workshops ADD COLUMN solution_cost BIGINT NOT NULL DEFAULT 0; -- percent
ALTER TABLE workshops ADD COLUMN exam_minutes BIGINT NOT NULL DEFAULT 0;  -- 0: the course's
ALTER TABLE workshops ADD COLUMN exam_attempts BIGINT NOT NULL DEFAULT 0; -- 0: unlimited
ALTER TABLE workshops ADD COLUMN closed BIGINT NOT NULL DEFAULT 0;        -- when it was closed manually
ALTER TABLE workshops ADD COLUMN opened_early BIGINT NOT NULL DEFAULT 0;  -- 1: opens does not apply
ALTER TABLE workshops ADD COLUMN reopened BIGINT NOT NULL DEFAULT 0;      -- 1: closes does not apply
ALTER TABLE workshops ADD COLUMN plan TEXT NOT NULL DEFAULT '';
ALTER TABLE workshops ADD COLUMN revision BIGINT NOT NULL DEFAULT 0;      -- counts changes by staff

CREATE TABLE sections (
    id       TEXT PRIMARY KEY,
    workshop TEXT NOT NULL,
    place    BIGINT NOT NULL,
    title    TEXT NOT NULL,
    opens    BIGINT NOT NULL, -- 0: the workshop's date
    due      BIGINT NOT NULL,
    closes   BIGINT NOT NULL
);
CREATE INDEX sections_of_workshop ON sections (workshop);

-- Lessons and exercises share one order. A removed item keeps its work, so it can be added again.
UPDATE tasks SET place = place + (SELECT count(*) FROM readings WHERE readings.workshop = tasks.workshop);
ALTER TABLE tasks ADD COLUMN section TEXT NOT NULL DEFAULT '';
ALTER TABLE tasks ADD COLUMN removed BIGINT NOT NULL DEFAULT 0;
ALTER TABLE tasks ADD COLUMN kind TEXT NOT NULL DEFAULT ''; -- exercise or exam; see Store.backfill
ALTER TABLE tasks ADD COLUMN lab TEXT NOT NULL DEFAULT '';  -- '': the workshop's
ALTER TABLE readings ADD COLUMN section TEXT NOT NULL DEFAULT '';
ALTER TABLE readings ADD COLUMN removed BIGINT NOT NULL DEFAULT 0;

-- Staff other than the owner, who is workshops.instructor.
CREATE TABLE staff (
    workshop   TEXT NOT NULL,
    instructor TEXT NOT NULL,
    role       TEXT NOT NULL,
    PRIMARY KEY (workshop, instructor)
);
CREATE TABLE invitations (
    id       TEXT PRIMARY KEY,
    hash     TEXT NOT NULL UNIQUE,
    workshop TEXT NOT NULL,
    role     TEXT NOT NULL,
    name     TEXT NOT NULL,
    inviter  TEXT NOT NULL,
    expires  BIGINT NOT NULL
);
ALTER TABLE instructors ADD COLUMN assistant BIGINT NOT NULL DEFAULT 0; -- 1: cannot create workshops

-- A session has one learner per workshop. sessions.learner is the one that it joined last.
CREATE TABLE memberships (
    session TEXT NOT NULL REFERENCES sessions (hash) ON DELETE CASCADE,
    learner TEXT NOT NULL,
    PRIMARY KEY (session, learner)
);
CREATE INDEX memberships_of_learner ON memberships (learner);
INSERT INTO memberships (session, learner) SELECT hash, learner FROM sessions WHERE learner <> '';
ALTER TABLE sessions ADD COLUMN device TEXT NOT NULL DEFAULT ''; -- unchanged when the cookie is replaced
ALTER TABLE sessions ADD COLUMN staff_expires BIGINT NOT NULL DEFAULT 0;
UPDATE sessions SET device = hash, staff_expires = expires;
CREATE INDEX sessions_of_person ON sessions (instructor, learner);
CREATE INDEX sessions_by_expiry ON sessions (expires);

-- Links that learners created for themselves, in addition to learners.hash.
CREATE TABLE personal_links (
    hash    TEXT PRIMARY KEY,
    learner TEXT NOT NULL,
    created BIGINT NOT NULL
);

-- merged is the person's main entry, and parent is the entry that staff chose in the merge.
-- Merges before this schema moved their rows and cannot be undone; their merged_at is 0.
ALTER TABLE learners ADD COLUMN parent TEXT NOT NULL DEFAULT '';
ALTER TABLE learners ADD COLUMN merged_at BIGINT NOT NULL DEFAULT 0;
ALTER TABLE learners ADD COLUMN deleted BIGINT NOT NULL DEFAULT 0;
ALTER TABLE learners ADD COLUMN name_key TEXT NOT NULL DEFAULT ''; -- personname.Key; see Store.backfill
ALTER TABLE learners ADD COLUMN extra_minutes BIGINT NOT NULL DEFAULT 0;
ALTER TABLE learners ADD COLUMN extra_attempts BIGINT NOT NULL DEFAULT 0;
ALTER TABLE learners ADD COLUMN bytes BIGINT NOT NULL DEFAULT 0;    -- counted against the quota
ALTER TABLE learners ADD COLUMN revision BIGINT NOT NULL DEFAULT 0; -- counts changes to their row of the board
ALTER TABLE learners ADD COLUMN last_work TEXT NOT NULL DEFAULT '';
-- Earlier merges dropped the merged entry's extension. Reviving it would change grades.
UPDATE learners SET parent = merged, until = 0 WHERE merged <> '';
UPDATE learners SET
    last_work = coalesce((SELECT id FROM works WHERE learner = learners.id ORDER BY seen DESC LIMIT 1), ''),
    bytes = (SELECT coalesce(sum(works.bytes), 0) FROM works WHERE learner = learners.id)
        + (SELECT coalesce(sum(length(recording)), 0) FROM submissions WHERE learner = learners.id);
CREATE INDEX learners_by_merged ON learners (merged, workshop, trial, deleted);
CREATE INDEX learners_by_name ON learners (workshop, name_key);

-- Extensions for one section. learners.until applies to the whole workshop.
CREATE TABLE extensions (
    learner TEXT NOT NULL,
    section TEXT NOT NULL,
    until   BIGINT NOT NULL,
    PRIMARY KEY (learner, section)
);

CREATE TABLE exam_attempts (
    id       TEXT PRIMARY KEY, -- determines the seeds and variants of its tasks
    learner  TEXT NOT NULL,
    began    BIGINT NOT NULL,
    minutes  BIGINT NOT NULL,  -- without the learner's extra time
    finished BIGINT NOT NULL   -- 0: not ended by the learner
);
CREATE INDEX exam_attempts_of_learner ON exam_attempts (learner);

ALTER TABLE submissions ADD COLUMN unfinished BIGINT NOT NULL DEFAULT 0; -- 1: the server made it from saved inputs
ALTER TABLE submissions ADD COLUMN attempt TEXT NOT NULL DEFAULT '';
ALTER TABLE submissions ADD COLUMN decision BIGINT NOT NULL DEFAULT 0;   -- scoring.Decision
ALTER TABLE submissions ADD COLUMN trace TEXT NOT NULL DEFAULT '';       -- see traceOf
ALTER TABLE submissions ADD COLUMN pauses TEXT NOT NULL DEFAULT '';      -- JSON: ticks between the first inputs
-- Earlier releases stored only runs that counted, even if the closing date was moved afterwards.
UPDATE submissions SET decision = 1;

ALTER TABLE works ADD COLUMN attempt TEXT NOT NULL DEFAULT '';
ALTER TABLE works ADD COLUMN superseded BIGINT NOT NULL DEFAULT 0;   -- 1: another device continued instead
ALTER TABLE works ADD COLUMN grade_at BIGINT NOT NULL DEFAULT 0;     -- 0: it has no ungraded inputs
ALTER TABLE works ADD COLUMN graded_steps BIGINT NOT NULL DEFAULT 0; -- passed, when it was last graded
CREATE INDEX works_to_grade ON works (grade_at) WHERE grade_at > 0;
ALTER TABLE inputs ADD COLUMN received BIGINT NOT NULL DEFAULT 0;
UPDATE inputs SET received = coalesce((SELECT typed FROM works WHERE id = work), 0);

-- When a learner first opened each hint or the solution.
CREATE TABLE help (
    learner  TEXT NOT NULL,
    exercise TEXT NOT NULL,
    what     TEXT NOT NULL, -- 'solution', or 'hint NUMBER STEP'
    opened   BIGINT NOT NULL,
    PRIMARY KEY (learner, exercise, what)
);
-- sqlite only
INSERT INTO help (learner, exercise, what, opened)
SELECT learner, exercise, what, min(typed) FROM (
    SELECT learner, exercise, typed, CASE WHEN value ->> '$[1].type' = 'reveal' THEN 'solution' ELSE
        'hint ' || row_number() OVER (PARTITION BY work, value ->> '$[1].step')
        || ' ' || coalesce(value ->> '$[1].step', '') END AS what
    FROM works JOIN inputs ON work = works.id, json_each(CASE WHEN json_valid(texts) THEN texts ELSE '[]' END)
    WHERE value ->> '$[1].type' IN ('hint', 'reveal')
) GROUP BY learner, exercise, what;
-- end

-- Work that is not a run: the progress in a lesson, or the draft of a runbook.
CREATE TABLE drafts (
    learner TEXT NOT NULL,
    item    TEXT NOT NULL,
    body    TEXT NOT NULL,
    saved   BIGINT NOT NULL,
    PRIMARY KEY (learner, item)
);

ALTER TABLE marks ADD COLUMN hundredths BIGINT NOT NULL DEFAULT 0; -- added to points
ALTER TABLE changes ADD COLUMN other TEXT NOT NULL DEFAULT '';     -- a second learner that the entry names
