package member

import (
	"context"
	"strconv"
	"strings"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/network/rpc"
)

// Errors of a downgrade.
var (
	errTargetFormat  = &rpc.Failure{Code: "InvalidArgument", Text: "etcdserver: wrong downgrade target version format"}
	errTargetVersion = &rpc.Failure{Code: "InvalidArgument", Text: "etcdserver: invalid downgrade target version"}
	errDowngrading   = &rpc.Failure{Code: "FailedPrecondition", Text: "etcdserver: cluster has a downgrade job in progress"}
)

// downgrade carries out a DowngradeRequest; its answer names the cluster's
// version as it was.
func (m *Member) downgrade(ctx context.Context, r *api.DowngradeRequest) (any, error) {
	resp := &api.DowngradeResponse{Version: minorVersion(m.machine.version.snapshot().cluster())}
	var err error
	switch r.Action {
	case api.DowngradeValidate:
		_, err = m.validTarget(ctx, r.Version)
	case api.DowngradeEnable:
		err = m.enableDowngrade(ctx, r.Version)
	case api.DowngradeCancel:
		err = m.cancelDowngrade(ctx)
	default:
		err = &rpc.Failure{Code: "InvalidArgument", Text: "etcdserver: unknown method"}
	}
	if err != nil {
		return nil, err
	}
	resp.Header = m.header()
	return resp, nil
}

// validTarget gives the version in full: the one before the cluster's is the
// only one to go to.
func (m *Member) validTarget(ctx context.Context, version string) (string, error) {
	major, minor, ok := parseVersion(version)
	if !ok {
		return "", errTargetFormat
	}
	if err := m.linearize(ctx); err != nil {
		return "", err
	}
	s := m.machine.version.snapshot()
	atMajor, atMinor, _ := parseVersion(s.cluster())
	switch {
	case major != atMajor || minor != atMinor-1:
		return "", errTargetVersion
	case s.Enabled:
		return "", errDowngrading
	}
	return strconv.Itoa(major) + "." + strconv.Itoa(minor) + ".0", nil
}

func (m *Member) enableDowngrade(ctx context.Context, version string) error {
	target, err := m.validTarget(ctx, version)
	if err != nil {
		return err
	}
	_, err = m.write(ctx, &Command{Version: &versionChange{Downgrade: &api.Downgrade{Enabled: true, TargetVersion: target}}})
	return err
}

// cancelDowngrade succeeds also if there is nothing to cancel, as etcd's does.
func (m *Member) cancelDowngrade(ctx context.Context) error {
	if err := m.linearize(ctx); err != nil {
		return err
	}
	if !m.machine.version.snapshot().Enabled {
		return nil
	}
	_, err := m.write(ctx, &Command{Version: &versionChange{Downgrade: &api.Downgrade{}}})
	return err
}

// parseVersion reads "3.5" or "3.5.0".
func parseVersion(s string) (major, minor int, ok bool) {
	parts := strings.Split(s, ".")
	if len(parts) != 2 && len(parts) != 3 {
		return 0, 0, false
	}
	var numbers [3]int
	for i, p := range parts {
		n, err := strconv.ParseUint(p, 10, 16)
		if err != nil {
			return 0, 0, false
		}
		numbers[i] = int(n)
	}
	return numbers[0], numbers[1], true
}

// minorVersion is "3.6" for "3.6.0".
func minorVersion(version string) string {
	major, minor, _ := parseVersion(version)
	return strconv.Itoa(major) + "." + strconv.Itoa(minor)
}
