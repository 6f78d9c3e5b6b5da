package apiserver

import (
	"context"
	"crypto/sha256"
	"encoding/base32"
	"slices"
	"strings"
	"time"

	"quorumlab/lab"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

// How an API server shows the others that it is there: by a key of its own with a short lease. All
// of them together are the endpoints of the service kubernetes.
const (
	presentFolder = registry + "masterleases/"
	presentEvery  = 10 * time.Second
	presentLasts  = 15 * time.Second
	identityLasts = time.Hour
	identifyEvery = time.Minute
)

var (
	endpointsType = resource.Of("", "endpoints")
	slicesType    = resource.Of("discovery.k8s.io", "endpointslices")
	leasesType    = resource.Of("coordination.k8s.io", "leases")
)

// present tells that the server is there until ctx ends.
func (s *Server) present(ctx context.Context) {
	if s.Address == "" {
		return
	}
	// The names of the machine and of the program, each behind its length.
	sum := sha256.Sum256([]byte("\x00" + string([]byte{byte(len(s.Name))}) + s.Name + "\x00\x0ekube-apiserver"))
	identity := "apiserver-" + strings.ToLower(base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(sum[:16]))
	holder := identity + "_" + object.NewUID()
	lease, identified := int64(0), time.Time{}
	for ctx.Err() == nil {
		limited, cancel := context.WithTimeout(ctx, presentEvery)
		var err error
		lease, err = s.appear(limited, lease)
		if err == nil && time.Since(identified) >= identifyEvery {
			if err = s.identify(limited, identity, holder); err == nil {
				identified = time.Now()
			}
		}
		if err == nil {
			err = s.gather(limited)
		}
		cancel()
		if err != nil && ctx.Err() == nil {
			s.Log("E", "controller.go:195", `"Unhandled Error" err="unable to sync kubernetes service: `+err.Error()+`"`)
		}
		lab.Sleep(ctx, presentEvery)
	}
}

// appear keeps the key there that the server is known by, and gives its lease: the one that it had,
// as long as that lives.
func (s *Server) appear(ctx context.Context, had int64) (lease int64, err error) {
	if had != 0 && s.cache.latest(presentFolder+s.Address) != nil {
		if r, err := s.etcd.KeepAliveOnce(ctx, had); err == nil && r.TTL > 0 {
			return had, nil
		}
	}
	r, err := s.etcd.LeaseGrant(ctx, &api.LeaseGrantRequest{TTL: int64(presentLasts / time.Second)})
	if err != nil {
		return 0, err
	}
	value := object.Object{"kind": "Endpoints", "apiVersion": "v1", "metadata": object.Map{}, "subsets": object.List{object.Map{"addresses": object.List{object.Map{"ip": s.Address}}}}}
	_, err = s.etcd.Put(ctx, &api.PutRequest{Key: []byte(presentFolder + s.Address), Value: value.Encode(), Lease: r.ID})
	return r.ID, err
}

// identify renews the lease among the objects that stands for the server.
func (s *Server) identify(ctx context.Context, identity, holder string) error {
	spec := object.Map{"holderIdentity": holder, "leaseDurationSeconds": int64(identityLasts / time.Second), "renewTime": object.Micros(time.Now())}
	t := target{Type: leasesType, namespace: "kube-system", name: identity}
	if s.cache.latest(t.key()) == nil {
		_, err := s.create(ctx, target{Type: leasesType, namespace: t.namespace}, object.Object{
			"kind": "Lease", "apiVersion": leasesType.APIVersion(), "spec": spec,
			"metadata": object.Map{"name": identity, "namespace": t.namespace, "labels": object.Map{"apiserver.kubernetes.io/identity": "kube-apiserver", "kubernetes.io/hostname": s.Name}},
		}, false)
		return err
	}
	_, err := s.update(ctx, t, false, func(was object.Object) (object.Object, error) {
		o := was.Clone()
		o.Set(spec, "spec")
		return o, nil
	})
	return err
}

// gather makes the endpoints of the service kubernetes those that are there.
func (s *Server) gather(ctx context.Context) error {
	there := []string{s.Address}
	others, _ := s.cache.below(presentFolder)
	for _, one := range others {
		there = append(there, one.key[len(presentFolder):])
	}
	slices.Sort(there)
	there = slices.Compact(there)
	addresses, endpoints := object.List{}, object.List{}
	for _, ip := range there {
		addresses = append(addresses, object.Map{"ip": ip})
		endpoints = append(endpoints, object.Map{"addresses": object.List{ip}, "conditions": object.Map{"ready": true}})
	}
	for _, one := range []struct {
		*resource.Type
		path []string
		want object.List
	}{{endpointsType, []string{"subsets"}, object.List{object.Map{"addresses": addresses, "ports": object.List{object.Map{"name": "https", "port": int64(s.Options.Port), "protocol": "TCP"}}}}}, {slicesType, []string{"endpoints"}, endpoints}} {
		t := target{Type: one.Type, namespace: "default", name: "kubernetes"}
		if s.cache.latest(t.key()) == nil {
			continue // it is about to be made
		}
		_, err := s.update(ctx, t, false, func(was object.Object) (object.Object, error) {
			o := was.Clone()
			o.Set(one.want, one.path...)
			return o, nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}
