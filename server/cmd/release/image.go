package main

import (
	"bytes"
	"io"

	registry "github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

// nobody is the user that images run as, by the number that others use for it.
const nobody = 65532

// image writes a file that `docker load` and `podman load` read: the program
// alone, which needs nothing of a system.
func (r *release) image(t target, program []byte) error {
	plain, err := tarred([]entry{
		{name: "quorumlab", data: program, mode: 0o755},
		{name: "NOTICES.txt", data: r.notices, mode: 0o644},
		{name: "tmp/", mode: 0o1777},
		{name: "cache/", mode: 0o755, owner: nobody},
		{name: "data/", mode: 0o700, owner: nobody}, // a new volume takes this owner
	}, r.made)
	if err != nil {
		return err
	}
	layer, err := tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(plain)), nil })
	if err != nil {
		return err
	}
	img, err := mutate.AppendLayers(empty.Image, layer)
	if err != nil {
		return err
	}
	config, err := img.ConfigFile()
	if err != nil {
		return err
	}
	config.Architecture, config.OS, config.Created = t.arch, "linux", v1.Time{Time: r.made}
	config.Config = v1.Config{
		Entrypoint: []string{"/quorumlab"}, Cmd: []string{"serve", "--addr", "0.0.0.0:8080"},
		Env: []string{"XDG_CACHE_HOME=/cache"}, User: "65532:65532", ExposedPorts: map[string]struct{}{"8080/tcp": {}},
		Volumes: map[string]struct{}{"/data": {}},
	}
	if img, err = mutate.ConfigFile(img, config); err != nil {
		return err
	}
	tag, err := registry.NewTag("quorumlab:" + r.version)
	if err != nil {
		return err
	}
	return write(r.file("-image-"+t.String()+".tar"), func() ([]byte, error) {
		var out bytes.Buffer
		err := tarball.Write(tag, img, &out)
		return out.Bytes(), err
	})
}
