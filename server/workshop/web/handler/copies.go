package handler

import "quorumlab/internal/readable"

// BackupsKeepData names what no erasure covers.
const BackupsKeepData = "Backups that the administrator has made keep the data until they are deleted."

// ErasureReach tells staff who confirm an erasure which other copies of the data it covers.
func (c *Call) ErasureReach() string {
	copies, _ := c.Store.Copies(c.Ctx()) // the erasure does not depend on this list
	if len(copies) == 0 {
		return BackupsKeepData
	}
	return "It also covers the server's " + readable.Count(len(copies), "rollback file") + ", listed on the Storage page. " +
		BackupsKeepData
}
