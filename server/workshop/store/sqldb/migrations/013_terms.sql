-- +goose Up
ALTER TABLE learners ADD COLUMN left_course BIGINT NOT NULL DEFAULT 0;
ALTER TABLE learners ADD COLUMN readmitted BIGINT NOT NULL DEFAULT 0; -- see type Learner
ALTER TABLE learners ADD COLUMN test_user BIGINT NOT NULL DEFAULT 0;
ALTER TABLE learners ADD COLUMN not_same_as TEXT NOT NULL DEFAULT ''; -- entries, separated by spaces

-- Leaving a course used to delete a person, which hid their grades and certificate.
UPDATE learners SET left_course = dropped, deleted = 0, dropped = 0 WHERE deleted > 0 AND deleted = dropped;

ALTER TABLE staff ADD COLUMN expires BIGINT NOT NULL DEFAULT 0; -- 0: never
ALTER TABLE workshops ADD COLUMN exam_undated BIGINT NOT NULL DEFAULT 0;

-- See type Enrollment.
ALTER TABLE lti_members ADD COLUMN expires BIGINT NOT NULL DEFAULT 0;
ALTER TABLE lti_members ADD COLUMN listed BIGINT NOT NULL DEFAULT 0;
ALTER TABLE lti_members ADD COLUMN launch_role BIGINT NOT NULL DEFAULT 0;
ALTER TABLE lti_members ADD COLUMN test_user BIGINT NOT NULL DEFAULT 0;
ALTER TABLE lti_members ADD COLUMN sections TEXT NOT NULL DEFAULT '';
ALTER TABLE lti_members ADD COLUMN grouped_by TEXT NOT NULL DEFAULT ''; -- the sections from which the group was chosen
UPDATE lti_members SET listed = role WHERE launched < (SELECT synced FROM lti_courses WHERE id = course);

-- See type Course.
ALTER TABLE lti_courses ADD COLUMN term_began BIGINT NOT NULL DEFAULT 0;
ALTER TABLE lti_courses ADD COLUMN new_term BIGINT NOT NULL DEFAULT 0;
ALTER TABLE lti_courses ADD COLUMN makes_groups BIGINT NOT NULL DEFAULT 0;
