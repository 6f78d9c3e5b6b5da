-- +goose Up
-- Lab builds. They are in the database so that every backup includes them.
CREATE TABLE labs (
    sha256 TEXT PRIMARY KEY, -- of the uncompressed lab.wasm
    bytes  BIGINT NOT NULL,  -- uncompressed
    epoch  TEXT NOT NULL,    -- the host settings that its runs depend on; see released.Host
    rules  BIGINT NOT NULL,
    stored BIGINT NOT NULL,
    gzip   BYTEA NOT NULL
);

-- The labs of a workshop's runs. They can differ from workshops.lab, for example when a
-- learner starts an exercise offline.
CREATE TABLE run_labs (
    workshop TEXT NOT NULL,
    lab      TEXT NOT NULL,
    PRIMARY KEY (workshop, lab)
);
-- sqlite only
INSERT INTO run_labs (workshop, lab)
SELECT DISTINCT learners.workshop, works.begun ->> 'lab'
FROM works JOIN learners ON learners.id = works.learner
WHERE CASE WHEN json_valid(works.begun) THEN length(works.begun ->> 'lab') = 64 END;
-- end

CREATE VIEW used_labs AS
SELECT id AS workshop, lab FROM workshops WHERE lab <> '' UNION SELECT workshop, lab FROM run_labs;

-- The learner that a history entry names, so that the entry is deleted with them. It is '' if
-- the entry names no learner, and '?' if an existing entry does not match exactly one.
ALTER TABLE changes ADD COLUMN learner TEXT NOT NULL DEFAULT '';
-- sqlite only
UPDATE changes SET learner = (
    SELECT CASE WHEN count(*) = 1 THEN min(learners.id) ELSE '?' END FROM learners
    WHERE learners.workshop = changes.workshop AND (
        instr(what, name || ' has until ') = 1
        OR what = name || ' has no date of their own any more'
        OR instr(what, ' and ' || name || ' are one person: ' || name) > 0)
)
WHERE what LIKE '% has until % UTC' OR what LIKE '% has no date of their own any more'
    OR what LIKE '% and % are one person: %';
-- end

-- Deletions whose data may still be in unused parts of the file or in the write-ahead log.
CREATE TABLE pending_erasures (id TEXT PRIMARY KEY);
INSERT INTO pending_erasures (id) SELECT 'schema 1' WHERE EXISTS (SELECT 1 FROM instructors);

-- +goose Down
DROP TABLE pending_erasures;
ALTER TABLE changes DROP COLUMN learner;
DROP VIEW used_labs;
DROP TABLE run_labs;
DROP TABLE labs;
