package etcdctl

import (
	"fmt"

	"quorumlab/lab/etcd/api"
)

func (p *jsonPrinter) memberAdd(r *api.MemberAddResponse) error {
	return p.writeMembers(r, r.Header, r.Member, r.Members)
}

func (p *jsonPrinter) memberRemove(_ uint64, r *api.MemberRemoveResponse) error {
	return p.writeMembers(r, r.Header, nil, r.Members)
}

func (p *jsonPrinter) memberUpdate(_ uint64, r *api.MemberUpdateResponse) error {
	return p.writeMembers(r, r.Header, nil, r.Members)
}

func (p *jsonPrinter) memberPromote(_ uint64, r *api.MemberPromoteResponse) error {
	return p.writeMembers(r, r.Header, nil, r.Members)
}

// hexIDMember is a member whose ID is a hexadecimal string, and whose other fields are unchanged.
type hexIDMember struct {
	ID string `json:"ID"`
	*api.Member
}

// writeMembers prints a response of the Cluster service, which consists of the other arguments.
func (p *jsonPrinter) writeMembers(response any, h api.Header, added *api.Member, members []*api.Member) error {
	if !p.hexChanges {
		return p.write(response)
	}
	var form struct {
		Header  hexHeader      `json:"header"`
		Member  *hexIDMember   `json:"member,omitempty"`
		Members []*hexIDMember `json:"members"`
	}
	form.Header = hexHeader{fmt.Sprintf("%x", h.ClusterID), fmt.Sprintf("%x", h.MemberID), h.RaftTerm}
	if added != nil {
		form.Member = &hexIDMember{fmt.Sprintf("%x", added.ID), added}
	}
	for _, m := range members {
		form.Members = append(form.Members, &hexIDMember{fmt.Sprintf("%x", m.ID), m})
	}
	return p.write(form)
}
