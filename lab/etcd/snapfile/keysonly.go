package snapfile

import (
	"io"

	"quorumlab/lab/etcd/api"
)

// WriteKeysOnly writes a new snapshot with the current keys, leases, roles and user names. It has no values, history,
// password hashes, member addresses or free pages. Authentication is off, because no user could log in.
func (f *File) WriteKeysOnly(w io.Writer) error {
	meta := Meta{Version: f.Version, CompactRevision: f.Latest(), Index: f.Index, Term: f.Term, Leases: f.Leases}
	meta.Auth = api.AuthState{Revision: f.Auth.Revision, Roles: f.Auth.Roles}
	for _, u := range f.Auth.Users {
		user := &api.AuthUser{Name: u.Name, Roles: u.Roles, Options: &api.UserAddOptions{NoPassword: true}}
		meta.Auth.Users = append(meta.Auth.Users, user)
	}
	_, err := Stream(w, meta, func(yield func(Revision) bool) {
		var kv api.KeyValue
		entry := -1
		f.eachRevision(func(key, value []byte) bool {
			if entry++; !f.current[entry] {
				return true
			}
			r, _ := decode(key, value, &kv)
			kv.Value = nil
			return yield(r)
		})
	})
	return err
}
