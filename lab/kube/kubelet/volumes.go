package kubelet

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/shell"
)

// podDirectory holds the volumes that are deleted with a Pod.
func podDirectory(uid string) string { return path.Join("/var/lib/kubelet/pods", uid) }

// setUpVolume returns the host path of a volume. Volumes that have no other location are created at dir.
func (k *Kubelet) setUpVolume(v object.Object, dir string, get getter) (string, error) {
	disk := k.machine.Files()
	if v["hostPath"] != nil {
		dir = v.Text("hostPath", "path")
		return dir, prepareHostPath(disk, dir, v.Text("hostPath", "type"))
	}
	if name := v.Text("persistentVolumeClaim", "claimName"); name != "" {
		claim, err := get("persistentvolumeclaims", name)
		if name = claim.Text("spec", "volumeName"); name == "" {
			return "", cmp.Or(err, errors.New("PVC is not bound"))
		}
		pv, err := get("persistentvolumes", name)
		if err != nil {
			return "", err
		}
		dir = cmp.Or(pv.Text("spec", "hostPath", "path"), pv.Text("spec", "local", "path"), "/mnt/"+name)
	} else if v["nfs"] != nil || v["csi"] != nil || v["iscsi"] != nil || v["flexVolume"] != nil {
		return "", errors.New("the lab does not simulate network storage")
	}
	err := disk.MkdirAll(dir, 0o755)
	for _, source := range append(v.Items("projected", "sources"), v) {
		err = cmp.Or(err, writeData(disk, source, dir, get))
	}
	return dir, err
}

// writeData writes the entries of a Secret or ConfigMap volume as files. It ignores other sources.
func writeData(disk *files.FS, source object.Object, dir string, get getter) error {
	data, ref, err := readData(source, "", get)
	if err != nil {
		return err
	}
	items := ref.Items("items")
	if len(items) == 0 {
		for _, key := range slices.Sorted(maps.Keys(data)) {
			items = append(items, object.Object{"key": key, "path": key})
		}
	}
	for _, item := range items {
		value, found := data[item.Text("key")]
		if !found && !ref.True("optional") {
			return fmt.Errorf("references non-existent key: %s", item.Text("key"))
		}
		file, mode := path.Join(dir, files.Clean(item.Text("path"))), cmp.Or(item.Int("mode"), ref.Int("defaultMode"), 0o644)
		if found {
			err = cmp.Or(err, disk.MkdirAll(path.Dir(file), 0o755), disk.WriteFile(file, []byte(value), fs.FileMode(mode).Perm()))
		}
	}
	return err
}

// prepareHostPath checks the type of a hostPath volume, and creates it if the type allows that.
func prepareHostPath(disk *files.FS, name, kind string) error {
	switch entry, err := disk.Stat(name); {
	case kind == "Directory" && err != nil, strings.HasPrefix(kind, "Directory") && err == nil && !entry.IsDir():
		return fmt.Errorf("hostPath type check failed: %s is not a directory", name)
	case kind == "File" && err != nil, strings.HasPrefix(kind, "File") && entry.IsDir():
		return fmt.Errorf("hostPath type check failed: %s is not a file", name)
	case kind == "FileOrCreate" && err != nil:
		return disk.WriteFile(name, nil, 0o644)
	case err != nil:
		return disk.MkdirAll(name, 0o755)
	}
	return nil
}

// placeOf returns the mapping from a container's paths to the host's.
func (w *workload) placeOf(c object.Object, root string) func(string) string {
	mounts := shell.Mounts{"/": root}
	for _, m := range c.Items("volumeMounts") {
		mounts[files.Clean(m.Text("mountPath"))] = path.Join(w.volumes[m.Text("name")], files.Clean(m.Text("subPath")))
	}
	return mounts.Place
}
