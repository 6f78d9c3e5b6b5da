package apiserver

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
)

// post makes an object.
func (s *asked) post(ctx context.Context, t target, r *rest.Request) (*stored, []string, error) {
	o, warnings, err := body(t, r)
	if err != nil {
		return nil, nil, err
	}
	if t.Kind == requestType.Kind {
		if err := s.ask(t, o, s.as(r)); err != nil {
			return nil, nil, err
		}
	}
	one, err := s.create(ctx, t, o, dry(r))
	return one, warnings, err
}

// dry tells whether a request is only to be tried.
func dry(r *rest.Request) bool { return r.Query.Get("dryRun") == "All" }

// create makes an object, which is the server's from then on.
func (s *Server) create(ctx context.Context, t target, o object.Object, dry bool) (*stored, error) {
	meta := o.Map("metadata")
	if meta == nil {
		meta = object.Map{}
		o["metadata"] = meta
	}
	switch given := o.Namespace(); {
	case t.Cluster:
		delete(meta, "namespace")
	case given != "" && given != t.namespace:
		return nil, object.Refuse(400, "BadRequest", "the namespace of the provided object does not match the namespace sent on the request")
	default:
		meta["namespace"] = t.namespace
	}
	if v := o.Version(); v != "" && v != "0" {
		return nil, object.Refuse(500, "", "resourceVersion should not be set on objects to be created")
	}
	if prefix := o.Text("metadata", "generateName"); o.Name() == "" && prefix != "" {
		meta["name"] = prefix + suffix()
	}
	for _, field := range []string{"resourceVersion", "deletionTimestamp", "deletionGracePeriodSeconds", "selfLink", "managedFields"} {
		delete(meta, field)
	}
	meta["uid"], meta["creationTimestamp"] = object.NewUID(), object.Seconds(time.Now())
	if t.generational() {
		meta["generation"] = int64(1)
	}
	t.name = o.Name()
	if err := s.admit(ctx, t, o); err != nil {
		return nil, err
	}
	t.fill(o)
	if err := s.prepare(ctx, t, o); err != nil {
		return nil, err
	}
	if err := validate(t, o, nil); err != nil {
		return nil, err
	}
	tidy(meta)
	if err := s.charge(ctx, t, o, dry); err != nil {
		return nil, err
	}
	value := valueOf(o)
	if dry {
		if is, err := s.read(ctx, t.key()); err != nil || is != nil {
			return nil, cmp.Or[error](err, exists(t))
		}
		return newStored(t.key(), 0, value), nil
	}
	lease, err := s.lease(ctx, t)
	if err != nil {
		return nil, err
	}
	one, done, err := s.write(ctx, t.key(), 0, o, value, lease)
	if err == nil && !done {
		s.refund(ctx, t, o)
		err = exists(t)
	}
	if err != nil {
		return nil, err
	}
	s.afterCreate(ctx, t, o)
	return one, nil
}

func exists(t target) *object.Status {
	s := object.Refuse(409, "AlreadyExists", "%s %q already exists", t.Name(), t.name)
	s.Details = t.details()
	return s
}

// tidy takes away what is empty in metadata, as the real types do.
func tidy(meta object.Map) {
	for key, v := range meta {
		switch v := v.(type) {
		case object.Map:
			if len(v) == 0 {
				delete(meta, key)
			}
		case object.List:
			if len(v) == 0 {
				delete(meta, key)
			}
		case nil:
			delete(meta, key)
		}
	}
}

// put replaces an object, or its status.
func (s *Server) put(ctx context.Context, t target, r *rest.Request) (*stored, error) {
	given, _, err := body(t, r)
	if err != nil {
		return nil, err
	}
	if name := given.Name(); name != t.name {
		return nil, object.Refuse(400, "BadRequest", "the name of the object (%s) does not match the name on the URL (%s)", name, t.name)
	}
	return s.update(ctx, t, dry(r), func(object.Object) (object.Object, error) { return given, nil })
}

// patch changes an object by a patch.
func (s *Server) patch(ctx context.Context, t target, r *rest.Request) (one *stored, warnings []string, err error) {
	change, err := patchOf(t, r, &warnings)
	if err != nil {
		return nil, nil, err
	}
	if r.Type == object.ApplyPatchType {
		one, err := s.read(ctx, t.key())
		if err == nil && one == nil {
			o, err := change(object.Object{"metadata": object.Map{"name": t.name}})
			if err == nil {
				one, err = s.create(ctx, t, o, dry(r))
			}
			return one, warnings, err
		}
		if err != nil {
			return nil, nil, err
		}
	}
	one, err = s.update(ctx, t, dry(r), change)
	return one, warnings, err
}

// patchOf reads a patch and gives what it does to an object.
func patchOf(t target, r *rest.Request, warnings *[]string) (func(object.Object) (object.Object, error), error) {
	var patch any
	var err error
	if r.Type == object.ApplyPatchType {
		patch, err = object.ParseYAML(r.Body)
	} else {
		patch, err = object.ParseAny(r.Body)
	}
	if err != nil {
		return nil, object.Refuse(400, "BadRequest", "%s", err)
	}
	list, isList := patch.(object.List)
	m, isMap := patch.(object.Map)
	if r.Type == object.JSONPatchType && !isList || r.Type != object.JSONPatchType && !isMap {
		before, into := "", "map[string]interface {}"
		if r.Type == object.JSONPatchType {
			before, into = "error decoding patch: ", "[]handlers.jsonPatchOp"
		}
		return nil, object.Refuse(400, "BadRequest", "%sjson: cannot unmarshal %s into Go value of type %s", before, object.JSONType(patch), into)
	}
	if t.version != nil && r.Type == object.StrategicPatchType {
		return nil, unread(object.JSONPatchType, object.MergePatchType, object.ApplyPatchType)
	}
	return func(old object.Object) (object.Object, error) {
		var v any
		switch r.Type {
		case object.JSONPatchType:
			v, err = object.JSONPatch(object.Map(old), list)
		case object.MergePatchType:
			v = object.MergePatch(object.Map(old), m)
		case object.StrategicPatchType, object.ApplyPatchType:
			v, err = object.StrategicPatch(old, m, t.Kind)
		default:
			return nil, unread(object.JSONPatchType, object.MergePatchType, object.StrategicPatchType, object.ApplyPatchType)
		}
		if err != nil && r.Type == object.JSONPatchType {
			return nil, object.Refuse(422, "Invalid", "the server rejected our request due to an error in our request")
		}
		if err != nil {
			return nil, object.Refuse(422, "Invalid", "%s", err)
		}
		now, ok := v.(object.Map)
		if !ok {
			return nil, object.Refuse(422, "Invalid", "the result of the patch is not an object")
		}
		o := object.Object(now)
		if t.version != nil { // what its schema does not know any more is taken away
			o = o.Clone()
		}
		if p := t.check(o); p.Wrong != nil {
			why := "unrecognized type: " + p.Wrong.Type
			if p.Wrong.Type == "" {
				why = p.Wrong.Error()
				if strings.HasPrefix(why, "illegal base64") {
					why = "error decoding from json: " + why
				}
			} else if strings.HasPrefix(p.Wrong.Type, "[]") {
				why = "cannot restore slice from string"
			}
			why = fmt.Sprintf("Invalid value: \"%v\": %s", patch, why)
			s := object.Refuse(422, "Invalid", " \"\" is invalid: patch: %s", why)
			s.Details = object.Map{"causes": object.List{object.Map{"reason": "FieldValueInvalid", "message": why, "field": "patch"}}}
			return nil, s
		} else if how := r.Query.Get("fieldValidation"); how != "Ignore" && t.sub == "" {
			if len(p.Unknown) > 0 && how == "Strict" {
				return nil, object.Refuse(422, "Invalid", "%s", strings.Join(unknown(p), ", "))
			}
			*warnings = unknown(p)
		}
		switch {
		case o.Name() != t.name:
			return nil, object.Refuse(400, "BadRequest", "the name of the object (%s) does not match the name on the URL (%s)", o.Name(), t.name)
		case o.Namespace() != t.namespace && t.sub == "":
			return nil, object.Refuse(400, "BadRequest", "the namespace of the provided object does not match the namespace sent on the request")
		}
		return o, nil
	}, nil
}

// unread refuses a body in a form that is none of these.
func unread(types ...string) *object.Status {
	return object.Refuse(415, "UnsupportedMediaType", "the body of the request was in an unknown format - accepted media types include: %s", strings.Join(types, ", "))
}

// update changes an object by a function of what is there, again if somebody else was quicker.
// It begins with what the server knows of the object, and asks etcd when that was not right.
func (s *Server) update(ctx context.Context, t target, dry bool, change func(object.Object) (object.Object, error)) (*stored, error) {
	one, certain := s.cache.latest(t.key()), false
	var same *stored // what the change leaves as it is
	for range 100 {
		if one == nil {
			var err error
			if one, err = s.get(ctx, t, nil); err != nil {
				return nil, err
			}
			if same != nil && one.version == same.version && bytes.Equal(one.value, same.value) && !one.stale {
				return one, nil
			}
			certain = true
		}
		now, gone, err := s.changed(t, one, change)
		if err != nil || now == nil {
			if certain {
				return one, err
			}
			if err == nil {
				same = one
			}
			one = nil // what was known may be out of date
			continue
		}
		if dry {
			return newStored(one.key, one.version, now.value), nil
		}
		var is *stored
		var done bool
		if gone {
			if is, done, err = s.remove(ctx, one.key, one.version); done {
				if was, err := one.object(); err == nil {
					s.afterDelete(ctx, t, was)
				}
				return now, err
			}
		} else {
			is, done, err = s.write(ctx, one.key, one.version, *now.decoded.Load(), now.value, 0)
		}
		switch {
		case err != nil:
			return nil, err
		case done:
			return is, nil
		case is == nil:
			return nil, notFound(t)
		}
		one, certain = is, true
	}
	return nil, errTooOften
}

// changed makes the next form of an object; nil if it is the same. gone tells that the last
// thing that kept it there has been taken away.
func (s *Server) changed(t target, one *stored, change func(object.Object) (object.Object, error)) (now *stored, gone bool, err error) {
	was, err := one.object()
	if err != nil {
		return nil, false, err
	}
	o, err := change(was)
	if err != nil {
		return nil, false, err
	}
	if o, err = s.next(t, was, o); err != nil {
		return nil, false, err
	}
	value := valueOf(o)
	if bytes.Equal(value, one.value) && !one.stale {
		return nil, false, nil
	}
	now = newStored(one.key, one.version, value)
	now.decoded.Store(&o)
	gone = o.At("metadata", "deletionTimestamp") != nil && len(o.List("metadata", "finalizers")) == 0 && o.Int("metadata", "deletionGracePeriodSeconds") == 0 &&
		(t.Kind != "Namespace" || len(o.List("spec", "finalizers")) == 0)
	return now, gone, nil
}

// kept are fields of metadata that only the server sets.
var kept = []string{"name", "namespace", "uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "generation", "generateName"}

// next makes of what was given what an object may become: a copy, as far as it differs.
func (s *Server) next(t target, was, given object.Object) (object.Object, error) {
	if v := given.Version(); v != "" && v != was.Version() {
		return nil, conflict(t, "the object has been modified; please apply your changes to the latest version and try again")
	}
	if uid := given.UID(); uid != "" && uid != was.UID() {
		return nil, conflict(t, fmt.Sprintf("StorageError: invalid object, Code: 4, Key: %s, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: UID in precondition: %s, UID in object meta: %s", t.key(), uid, was.UID()))
	}
	if t.resource() == besidePods {
		given = joined(was, given)
	}
	o := maps.Clone(given)
	meta := maps.Clone(o.Map("metadata"))
	if meta == nil {
		meta = object.Map{}
	}
	o["metadata"] = meta
	for _, field := range kept {
		if v := was.At("metadata", field); v != nil {
			meta[field] = v
		} else {
			delete(meta, field)
		}
	}
	delete(meta, "managedFields")
	delete(meta, "selfLink")
	o["kind"], o["apiVersion"] = t.Kind, t.APIVersion()
	if t.sub == "binding" { // the server itself has made it
		return o, nil
	}
	if t.sub == "status" { // and nothing else
		for field, v := range was {
			if field != "metadata" && field != "status" {
				o[field] = v
			}
		}
		tidy(meta)
		if t.version != nil {
			return o, validate(t, o, was)
		}
		return o, nil
	}
	if t.hasStatus() {
		if status, ok := was["status"]; ok {
			o["status"] = status
		} else {
			delete(o, "status")
		}
	}
	tidy(meta)
	if t.Kind == requestType.Kind { // what is to be signed stays
		o["spec"] = was["spec"]
	}
	if t.Kind == "Lease" {
		return o, nil
	}
	if sameBut(was, o) {
		if wrong := metadata(t, o); len(wrong) > 0 {
			t.name = o.Name()
			return nil, invalid(t, wrong...)
		}
		return o, nil
	}
	for field, v := range o { // defaults are filled in in place
		if field != "metadata" && field != "status" {
			o[field] = object.Clone(v)
		}
	}
	t.fill(o)
	if t.Kind == "Service" {
		if err := s.address(o, was); err != nil {
			return nil, err
		}
	}
	if t.Kind == "PersistentVolumeClaim" {
		if err := s.grow(t, o, was); err != nil {
			return nil, err
		}
	}
	if err := validate(t, o, was); err != nil {
		return nil, err
	}
	if t.generational() && !sameBut(was, o) {
		meta["generation"] = was.Int("metadata", "generation") + 1
	}
	return o, nil
}

// sameBut tells whether two forms of an object differ in metadata and status only.
func sameBut(a, b object.Object) bool {
	for _, field := range slices.Sorted(maps.Keys(merged(a, b))) {
		if field != "metadata" && field != "status" && !object.Equal(a[field], b[field]) {
			return false
		}
	}
	return true
}

func merged(a, b object.Object) object.Object {
	m := maps.Clone(a)
	maps.Copy(m, b)
	return m
}

// hasStatus tells whether the status of such objects is written by an address of its own.
func (t target) hasStatus() bool {
	if t.version != nil {
		return t.version.At("subresources", "status") != nil
	}
	s := object.ShapeOf(t.Kind)
	_, has := s["status"]
	return has || s == nil
}

// generational tells whether such objects count how often what is wanted has changed.
func (t target) generational() bool {
	return t.version != nil || strings.Contains(" Pod Deployment ReplicaSet DaemonSet StatefulSet ReplicationController Job CronJob EndpointSlice PodDisruptionBudget NetworkPolicy Ingress PriorityClass FlowSchema PriorityLevelConfiguration CustomResourceDefinition ", " "+t.Kind+" ")
}
