package manifest

import (
	"bytes"
	"path"
	"strings"

	"quorumlab/lab/disk/files"
)

// Copies returns the other files in a manifest's directory that define the same static Pod. The manifest must be named
// after its Pod, as kubeadm's are. The kubelet reads such copies too, and runs only one Pod of each name.
func Copies(disk *files.FS, original string) (copies []string) {
	if _, err := disk.Stat(original); err != nil {
		return nil
	}
	name := strings.TrimSuffix(path.Base(original), ".yaml")
	for _, file := range disk.Glob(path.Dir(original) + "/*") {
		text, err := disk.ReadFile(file)
		// The grader asks often, and searching is much faster than parsing.
		if err != nil || file == original || !bytes.Contains(text, []byte("name: "+name+"\n")) {
			continue
		}
		if pod, err := Read(text, path.Base(file), ""); err == nil && pod.Metadata.Name == name {
			copies = append(copies, file)
		}
	}
	return copies
}
