package content

// PartSummaries say of each part of the course what it is about, for the map.
var PartSummaries = map[string]string{
	"Foundations": "What etcd stores, why one member is not enough, and how a cluster survives a failure.",
	"Consensus":   "Raft elections, log replication and quorum, and the guarantees that they give to clients.",
	"Operations":  "Install, monitor, resize, secure, back up, repair and upgrade an etcd cluster.",
	"Kubernetes":  "Build, maintain and troubleshoot kubeadm clusters, and practice for the CKA exam.",
}
