package workshopserver

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"

	"github.com/andybalholm/brotli"
	"github.com/klauspost/compress/gzip"

	"quorumlab/internal/readable"
	"quorumlab/server/engine"
	"quorumlab/server/released"
	"quorumlab/server/site"
	"quorumlab/server/workshop/store"
)

// maxLabBytes bounds what `class add-lab` decompresses.
const maxLabBytes = 256 << 20

// syncLabs makes the database hold the current lab, the site's lab (which differs with --lab)
// and every lab that a workshop uses, and no others. It logs the labs that are unavailable.
func syncLabs(ctx context.Context, store *store.Store, current engine.Lab, files *site.Site, log *slog.Logger) error {
	embedded := files.List.Lab
	if err := store.Labs.PruneLabs(ctx, current.SHA256, embedded.SHA256); err != nil {
		return err
	}
	stored, err := store.Labs.Labs(ctx)
	if err != nil {
		return err
	}
	needed, err := store.Labs.UsedLabs(ctx)
	if err != nil {
		return err
	}
	needed[current.SHA256], needed[embedded.SHA256] = nil, nil
	for sum, workshops := range needed {
		if _, ok := stored[sum]; ok {
			continue
		}
		var compressed []byte
		switch release := released.ByLab(sum); {
		case sum == embedded.SHA256:
			compressed, err = files.Packed(embedded.Path, "gzip")
		case sum == current.SHA256:
			compressed, err = compressLab(current.Wasm)
		case release != nil:
			compressed, err = compressLab(release.Wasm)
		default:
			log.Error("lab is missing", "lab", sum, "workshops", workshops,
				"effect", "its runs cannot be continued or graded", "fix", "quorumlab class add-lab --help")
			continue
		}
		if err == nil && sum == embedded.SHA256 {
			err = store.Labs.AddTrustedLab(ctx, compressed, sum, embedded.Bytes)
		} else if err == nil {
			err = store.Labs.AddLab(ctx, compressed)
		}
		if err != nil {
			return fmt.Errorf("cannot store lab %.12s: %w", sum, err)
		}
	}
	return nil
}

func compressLab(load func() ([]byte, error)) ([]byte, error) {
	wasm, err := load()
	if err != nil {
		return nil, err
	}
	var compressed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&compressed, 6) // fails only for an unknown level
	_, err = w.Write(wasm)
	err = errors.Join(err, w.Close())
	return compressed.Bytes(), err
}

// AddLab stores a lab file that a workshop uses, and returns its SHA-256.
func AddLab(ctx context.Context, store *store.Store, path string) (string, error) {
	wasm, err := readLab(path)
	if err != nil {
		return "", fmt.Errorf("cannot read %s: %w", path, readable.WithoutPath(err))
	}
	used, err := store.Labs.UsedLabs(ctx)
	if err != nil {
		return "", err
	}
	sum := fmt.Sprintf("%x", sha256.Sum256(wasm))
	if used[sum] == nil {
		return "", fmt.Errorf("%s: no workshop uses a lab with this SHA-256 (%s)", path, sum)
	}
	compressed, err := compressLab(func() ([]byte, error) { return wasm, nil })
	if err != nil {
		return "", err
	}
	return sum, store.Labs.AddLab(ctx, compressed)
}

func readLab(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	var wasm io.Reader = file
	switch filepath.Ext(path) {
	case ".br":
		wasm = brotli.NewReader(file)
	case ".gz":
		if wasm, err = gzip.NewReader(file); err != nil {
			return nil, errors.New("it is not a gzip file")
		}
	}
	data, err := io.ReadAll(io.LimitReader(wasm, maxLabBytes+1))
	if len(data) > maxLabBytes {
		return nil, fmt.Errorf("a lab can have at most %d MiB", maxLabBytes>>20)
	} else if errors.Is(err, io.ErrUnexpectedEOF) {
		return nil, errors.New("the file is truncated")
	}
	return data, err
}
