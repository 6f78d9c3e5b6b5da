package member

import (
	"encoding/base64"
	"testing"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/auth"
)

func TestChangePasswordTakesAHash(t *testing.T) {
	hash, _ := auth.HashPassword("hashed")
	encoded := base64.StdEncoding.EncodeToString([]byte(hash))
	alone(t, 0, func(m *Member) {
		for _, err := range []error{
			m.call("Auth/UserAdd", &api.AuthUserAddRequest{Name: "root", Password: "first"}, &api.AuthResponse{}),
			m.call("Auth/UserGrantRole", &api.AuthUserGrantRoleRequest{User: "root", Role: "root"}, &api.AuthResponse{}),
		} {
			if err != nil {
				t.Fatal(err)
			}
		}
		for _, c := range []struct {
			password, hash string
			refused        bool
			valid          string // the only password that works afterwards
		}{
			{"", "not base64", true, "first"},
			{"", encoded, false, "hashed"},
			{"plain", encoded, false, "plain"},
			{"", "", false, "none"},
		} {
			change := &api.AuthUserChangePasswordRequest{Name: "root", Password: c.password, HashedPassword: c.hash}
			if err := m.call("Auth/UserChangePassword", change, &api.AuthResponse{}); (err != nil) != c.refused {
				t.Errorf("%+v: %v", c, err)
			}
			state, enabled := m.machine.content().Auth, auth.New()
			state.Enabled = true
			enabled.Restore(state)
			for _, password := range []string{"first", "hashed", "plain", ""} {
				if _, err := enabled.CheckPassword("root", password); (err == nil) != (password == c.valid) {
					t.Errorf("%+v: logging in with %q: %v", c, password, err)
				}
			}
		}
	})
}
