package apiserver

import (
	"context"
	"maps"
	"slices"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

var quotaType = resource.Of("", "resourcequotas")

// charge counts a new object in the quotas of its namespace, or refuses it.
func (s *Server) charge(ctx context.Context, t target, o object.Object, dry bool) error {
	asked := resource.QuotaUsage(t.Type, o)
	count := func(q object.Object) (object.Map, error) {
		used, err := resource.ChargeQuota(q, o, asked)
		if err != nil {
			return nil, forbidden(t, err.Error())
		}
		return used, nil
	}
	if err := s.quotas(ctx, t, o, true, count); err != nil || dry { // what one quota refuses is counted in none
		return err
	}
	return s.quotas(ctx, t, o, false, count)
}

// refund takes an object out of them that is gone, or has not come.
func (s *Server) refund(ctx context.Context, t target, o object.Object) {
	had := resource.QuotaUsage(t.Type, o)
	s.complain(s.quotas(ctx, t, o, false, func(q object.Object) (object.Map, error) { return resource.RefundQuota(q, had), nil }))
}

// quotas changes what is used of each quota that is about an object.
func (s *Server) quotas(ctx context.Context, t target, o object.Object, dry bool, count func(object.Object) (object.Map, error)) error {
	if t.Cluster || t.Kind == "Event" || t.Kind == "Lease" {
		return nil
	}
	all, _ := s.cache.below(quotaType.Key(t.namespace, ""))
	for _, one := range all {
		q, err := one.object()
		if err != nil {
			return err
		}
		if !resource.QuotaCovers(q, t.Type, o) {
			continue
		}
		at := target{Type: quotaType, namespace: t.namespace, name: q.Name(), sub: "status"}
		if _, err := s.update(ctx, at, dry, func(q object.Object) (object.Object, error) {
			used, err := count(q)
			if err != nil || used == nil { // its controller has not counted yet
				return q, err
			}
			next := maps.Clone(q)
			next["status"] = object.Map{"hard": q.At("status", "hard"), "used": used}
			return next, nil
		}); err != nil && !object.IsReason(err, "NotFound") {
			return err
		}
	}
	return nil
}

var scopes = []any{"BestEffort", "NotBestEffort", "Terminating", "NotTerminating", "PriorityClass", "CrossNamespacePodAffinity", "VolumeAttributesClass"}

// quotaScopes checks of which pods a quota is to be.
func quotaScopes(spec object.Object) (all []problem) {
	given := spec.List("scopes")
	if slices.ContainsFunc(given, func(one any) bool { return !slices.Contains(scopes, one) }) {
		all = append(all, problem{"spec.scopes", "Invalid value", string(object.Encode(given)) + ": unsupported scope"})
	}
	return all
}
