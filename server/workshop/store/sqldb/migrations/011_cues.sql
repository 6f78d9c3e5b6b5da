-- +goose Up
ALTER TABLE presented_runs ADD COLUMN cues TEXT NOT NULL DEFAULT '[]'; -- JSON; see type Cue
