-- +goose Up
-- exam_undated now marks a draft exam, which can have no tasks. The column keeps its name, because servers of the
-- previous release read it during a rolling update.
UPDATE workshops SET exam_undated = 0
    WHERE NOT EXISTS (SELECT 1 FROM tasks WHERE workshop = workshops.id AND kind = 'exam' AND removed = 0);
ALTER TABLE workshops ADD COLUMN exam_closed BIGINT NOT NULL DEFAULT 0;

ALTER TABLE learners ADD COLUMN admitted BIGINT NOT NULL DEFAULT 0; -- see type Learner
ALTER TABLE learners ADD COLUMN invited BIGINT NOT NULL DEFAULT 0;  -- staff issued the link in hash
UPDATE learners SET invited = 1 WHERE seen = 0;
-- An exam that was open stays open to the people who had joined.
UPDATE learners SET admitted = 1 WHERE id IN (SELECT learner FROM learner_identities) OR seen > 0 AND workshop IN
    (SELECT workshop FROM tasks JOIN workshops ON id = workshop WHERE kind = 'exam' AND removed = 0 AND exam_undated = 0);

UPDATE submissions SET role = 'due' WHERE role = 'earlier'; -- see type RunRole

-- The browsers in which an entry has signed in. Unlike memberships, they outlast signing out.
CREATE TABLE learner_devices (
    learner TEXT NOT NULL REFERENCES learners (id) ON DELETE CASCADE,
    device  TEXT NOT NULL,
    PRIMARY KEY (learner, device)
);

-- What has yet to be erased from the copies in the data directory; see copyerasure.go.
ALTER TABLE pending_erasures ADD COLUMN workshop TEXT NOT NULL DEFAULT ''; -- '': only the database file is left to rewrite
ALTER TABLE pending_erasures ADD COLUMN entry TEXT NOT NULL DEFAULT '';    -- '': the whole workshop
ALTER TABLE pending_erasures ADD COLUMN name_hash TEXT NOT NULL DEFAULT '';

-- instructors.assistant is now 0 only if the operator lets the account create workshops. Every other account can do so
-- while it has a role that allows it. An LMS made the first kind below, and an invitation the second: its history
-- entry is as old as the account.
UPDATE instructors SET assistant = 1 WHERE password = ''
    AND NOT EXISTS (SELECT 1 FROM account_identities WHERE instructor = instructors.id AND issuer NOT LIKE 'lti:%');
UPDATE instructors SET assistant = 1 WHERE id IN (
    SELECT who FROM changes JOIN instructors AS account ON account.id = who
    WHERE what LIKE '% joined as %' AND made - account.created BETWEEN 0 AND 1000000);

-- See type Rules. Stored workshops continue to show their solutions from the start.
ALTER TABLE workshops ADD COLUMN withhold_solutions BIGINT NOT NULL DEFAULT 0;

-- See type Work.
ALTER TABLE works ADD COLUMN revealed BIGINT NOT NULL DEFAULT 0;
UPDATE works SET revealed = 1
WHERE EXISTS (SELECT 1 FROM help WHERE help.learner = works.learner AND help.exercise = works.exercise AND what = 'solution')
    AND EXISTS (SELECT 1 FROM inputs WHERE work = works.id AND texts LIKE '%{"type":"reveal"}%');

-- See type Submission. Stored runs have no incident, so no debrief changes their grades.
ALTER TABLE submissions ADD COLUMN incident BIGINT NOT NULL DEFAULT 0;
ALTER TABLE submissions ADD COLUMN debriefed BIGINT NOT NULL DEFAULT 0;

-- The people whose points changed when staff undid a correction. Later work makes that impossible to calculate.
CREATE TABLE undone_grades (
    learner    TEXT NOT NULL REFERENCES learners (id) ON DELETE CASCADE,
    correction TEXT NOT NULL REFERENCES corrections (id) ON DELETE CASCADE,
    PRIMARY KEY (learner, correction)
);
