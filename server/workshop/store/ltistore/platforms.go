package ltistore

import (
	"context"
	"database/sql"
	"slices"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/store/sqldb"
)

var lockPlatforms = sqldb.LockName("quorumlab platforms")

// LTIKeys returns the server's signing keys. The first call on any server creates them.
func (s *Store) LTIKeys(ctx context.Context) (lti.Keys, error) {
	for {
		var keys lti.Keys
		err := s.db.Each(ctx, func(scan sqldb.ScanFunc) error {
			keys = append(keys, nil)
			return scan(&keys[len(keys)-1])
		}, "SELECT private FROM lti_keys ORDER BY number")
		if err != nil || len(keys) >= 2 {
			return keys, err
		}
		key, err := lti.NewKey()
		if err == nil {
			_, err = s.db.Exec(ctx, "INSERT INTO lti_keys (number, private) VALUES (?, ?) ON CONFLICT DO NOTHING", len(keys), key)
		}
		if err != nil {
			return nil, err
		}
	}
}

// RotateLTIKeys makes the next key the current one, adds a new next key, and deletes the previous one.
func (s *Store) RotateLTIKeys(ctx context.Context) error {
	key, err := lti.NewKey()
	if err != nil {
		return err
	} else if _, err := s.LTIKeys(ctx); err != nil {
		return err
	}
	return s.db.TransactUsingReserve(ctx, lockPlatforms, func(tx *sql.Tx) error {
		if _, err := tx.Exec("INSERT INTO lti_keys (number, private) VALUES ((SELECT max(number) + 1 FROM lti_keys), ?)", key); err != nil {
			return err
		}
		_, err := tx.Exec("DELETE FROM lti_keys WHERE number < (SELECT max(number) - 2 FROM lti_keys)")
		return err
	})
}

func loadPlatforms(ctx context.Context, db sqldb.Querier, where string, args ...any) (all []*lti.Platform, err error) {
	err = sqldb.EachRow(ctx, db, func(scan sqldb.ScanFunc) error {
		p, deployments := &lti.Platform{}, ""
		err := scan(&p.ID, &p.Name, &p.Issuer, &p.ClientID, &p.AuthURL, &p.TokenURL, &p.KeySetURL, &p.Audience, &deployments)
		p.Deployments = strings.FieldsFunc(deployments, func(r rune) bool { return r == '\n' })
		all = append(all, p)
		return err
	}, `SELECT id, name, issuer, client_id, auth_url, token_url, key_set_url, audience, deployments FROM lti_platforms `+
		where+" ORDER BY name, id", args...)
	return all, err
}

// Platforms returns every registration.
func (s *Store) Platforms(ctx context.Context) ([]*lti.Platform, error) {
	return loadPlatforms(ctx, s.db.Read, "")
}

// Platform returns a registration, or [workshop.ErrNone].
func (s *Store) Platform(ctx context.Context, id string) (*lti.Platform, error) {
	return sqldb.First(loadPlatforms(ctx, s.db.Read, "WHERE id = ?", id))
}

// PlatformsOf returns an issuer's registrations, or only the one with a client ID if that is not empty.
func (s *Store) PlatformsOf(ctx context.Context, issuer, clientID string) ([]*lti.Platform, error) {
	return loadPlatforms(ctx, s.db.Read, "WHERE issuer = ?1 AND (?2 = '' OR client_id = ?2)", issuer, clientID)
}

// SavePlatform changes a registration, or adds one and sets its ID. If registrationLink is not empty, it uses up that
// link's secret or returns [workshop.ErrNone].
func (s *Store) SavePlatform(ctx context.Context, p *lti.Platform, registrationLink string) error {
	if err := p.Check(); err != nil {
		return workshop.Invalid("%v", err)
	}
	if p.ID == "" {
		p.ID = workshop.NewID()[:8]
	}
	return s.db.TransactUsingReserve(ctx, lockPlatforms, func(tx *sql.Tx) error {
		if registrationLink != "" {
			if err := s.signIn.UseTicket(tx, signinstore.RegistrationTicket, registrationLink); err != nil {
				return err
			}
		}
		err := sqldb.CheckCount(tx, 0, workshop.Invalid("this issuer and client ID are already registered"),
			"SELECT count(*) FROM lti_platforms WHERE issuer = ? AND client_id = ? AND id <> ?", p.Issuer, p.ClientID, p.ID)
		if err != nil {
			return err
		}
		_, err = tx.Exec(`INSERT INTO lti_platforms
			(id, name, issuer, client_id, auth_url, token_url, key_set_url, audience, deployments)
			VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9) ON CONFLICT (id) DO UPDATE SET
			name = ?2, client_id = ?4, auth_url = ?5, token_url = ?6, key_set_url = ?7, audience = ?8, deployments = ?9`,
			p.ID, p.Name, p.Issuer, p.ClientID, p.AuthURL, p.TokenURL, p.KeySetURL, p.Audience, strings.Join(p.Deployments, "\n"))
		return err
	})
}

// PinDeployment sets the deployment of a registration that has none, and refuses any other from then on.
func (s *Store) PinDeployment(ctx context.Context, p *lti.Platform, deployment string) error {
	if len(p.Deployments) > 0 {
		return nil
	}
	_, err := s.db.Exec(ctx, "UPDATE lti_platforms SET deployments = ? WHERE id = ? AND deployments = ''", deployment, p.ID)
	if err != nil {
		return err
	}
	if p, err = s.Platform(ctx, p.ID); err == nil && !slices.Contains(p.Deployments, deployment) {
		return p.UnknownDeployment(deployment)
	}
	return err
}

// RemovePlatform deletes a registration and disconnects its courses. People keep their identities, so they find their
// work again if the LMS is registered once more.
func (s *Store) RemovePlatform(ctx context.Context, id string) error {
	return s.db.TransactUsingReserve(ctx, lockPlatforms, func(tx *sql.Tx) error {
		if err := sqldb.RequireRow(tx, "lti_platforms", id); err != nil {
			return err
		} else if err := DeleteCourses(tx, "platform = ?", id); err != nil {
			return err
		}
		_, err := tx.Exec("DELETE FROM lti_platforms WHERE id = ?", id)
		return err
	})
}
