package backup

import (
	"bytes"
	"cmp"
	"hash/maphash"
	"slices"

	"quorumlab/internal/readable"
)

// keySpace follows the revisions in order, and tells live data from history.
type keySpace struct {
	// live is indexed by a hash, so that a key costs the same whatever its length. The seed is random; with ten million
	// keys, two of them are counted as one in about three of a million checks.
	live       liveKeys
	seed       maphash.Seed
	groups     groups
	secrets    secrets
	kubernetes bool
}

func newKeySpace() *keySpace {
	return &keySpace{seed: maphash.MakeSeed(), groups: groups{}}
}

// add counts a record of the given size, and moves the key's previous one to the history. It reports whether the
// record follows from that one: a put counts the key's version up from 1, and only a live key can be deleted.
func (k *keySpace) add(key, value []byte, version uint64, size int, tombstone bool) (follows bool) {
	var change Group
	slot := k.live.slot(maphash.Bytes(k.seed, key))
	old := *slot
	wasLive := old.bytes > 0
	if wasLive {
		change = Group{Keys: -1, LiveBytes: -int64(old.bytes), HistoryRevisions: 1, HistoryBytes: int64(old.bytes)}
		k.secrets.supersede(old.storage)
	}
	if tombstone {
		change.add(Group{HistoryRevisions: 1, HistoryBytes: int64(size)})
		*slot = liveKey{hash: old.hash}
		follows = wasLive
	} else {
		change.add(Group{Keys: 1, LiveBytes: int64(size)})
		stored := k.secrets.add(key, value)
		*slot = liveKey{old.hash, uint32(size), stored, uint16(version)}
		follows = uint16(version) == old.version+1 || version == 0 // which only generated files have
		k.kubernetes = k.kubernetes || stored != notSecret || isKubernetesObject(key, value)
	}
	k.groups.add(key, change)
	return follows
}

func (g *Group) add(other Group) {
	g.Keys += other.Keys
	g.LiveBytes += other.LiveBytes
	g.HistoryRevisions += other.HistoryRevisions
	g.HistoryBytes += other.HistoryBytes
}

const (
	maxGroups      = 5000 // later prefixes are counted together
	maxSubgroups   = 100  // more suggest that the second segment is an ID, which says nothing about the space
	maxPrefixBytes = 256

	noPrefix, otherPrefixes = "(no prefix)", "(other prefixes)"
)

// groups counts keys by Kubernetes resource, or else by their first segment. A key always gets the same group.
type groups map[string]*group

type group struct {
	Group
	parts map[string]*Group // by the first two segments; nil once there are too many
}

func (all groups) add(key []byte, change Group) {
	key = key[:min(len(key), maxPrefixBytes)]
	prefix := resourcePrefix(key)
	isResource := prefix != nil
	if !isResource {
		prefix = key[:segmentEnd(key, 0)]
	}
	g := all[string(prefix)]
	switch {
	case g != nil:
	case len(all) >= maxGroups:
		if g = all[otherPrefixes]; g == nil {
			g = &group{}
			all[otherPrefixes] = g
		}
	case isResource:
		g = &group{Group: Group{Resource: readable.Text(resourceName(prefix))}}
		all[string(prefix)] = g
	default:
		g = &group{parts: map[string]*Group{}}
		all[string(prefix)] = g
	}
	g.add(change)
	if g.parts == nil {
		return
	}
	prefix = key[:segmentEnd(key, len(prefix))]
	part := g.parts[string(prefix)]
	if part == nil {
		part = &Group{}
		g.parts[string(prefix)] = part
	}
	if part.add(change); len(g.parts) > maxSubgroups {
		g.parts = nil
	}
}

// segmentEnd returns the position after the next '/' or ':' that ends a segment, or from if there is none.
func segmentEnd(key []byte, from int) int {
	for i := from + 1; i < len(key); i++ {
		if key[i] == '/' || key[i] == ':' {
			return i + 1
		}
	}
	return from
}

func (all groups) space(kubernetes bool) Space {
	space := Space{Groups: []Group{}}
	list := func(prefix string, g Group) {
		g.Prefix = cmp.Or(readable.Text(prefix), noPrefix)
		if !kubernetes { // other applications use /registry/ too
			g.Resource = ""
		}
		space.Groups = append(space.Groups, g)
		space.LiveBytes += g.LiveBytes
		space.HistoryBytes += g.HistoryBytes
	}
	for prefix, g := range all {
		if g.parts == nil {
			list(prefix, g.Group)
		}
		for prefix, part := range g.parts {
			list(prefix, *part)
		}
	}
	slices.SortFunc(space.Groups, func(a, b Group) int {
		return cmp.Or(cmp.Compare(b.LiveBytes+b.HistoryBytes, a.LiveBytes+a.HistoryBytes), cmp.Compare(a.Prefix, b.Prefix))
	})
	return space
}

func hasPrefix(b []byte, prefix string) bool { return bytes.HasPrefix(b, []byte(prefix)) }
