package build

import (
	"compress/gzip"
	"context"
	"encoding/json"
	"os"
	"path/filepath"

	"quorumlab/server/site"
)

// maxHostedBytes is Cloudflare's size limit for one file.
const maxHostedBytes = 25 << 20

// hostedUncompressed reports whether a static host gets the uncompressed form of f.
// Pages request WebAssembly files in compressed form, so large ones can be left out.
func hostedUncompressed(f site.File) bool {
	return f.Bytes <= maxHostedBytes || !f.Packed || filepath.Ext(f.Path) != ".wasm"
}

// Write puts the site into a folder, as a static host wants it: every file,
// and its compressed forms beside it. A lab over 25 MiB is written only in its
// compressed forms. The folder should be empty.
func (b *Built) Write(ctx context.Context, folder string) error {
	for _, f := range b.files.sorted() {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := writeFile(folder, f, hostedUncompressed(f.File)); err != nil {
			return err
		}
	}
	return b.writeEarlier(ctx, folder)
}

// writeEarlier adds the files of earlier releases. Those that this site has
// itself are the same: their names hold their hashes.
func (b *Built) writeEarlier(ctx context.Context, folder string) error {
	if !b.earlier {
		return nil
	}
	for _, f := range site.Earlier() {
		if err := ctx.Err(); err != nil {
			return err
		}
		if b.files[f.Path] != nil {
			continue
		}
		earlier := &file{File: *f}
		var err error
		if hostedUncompressed(*f) {
			if earlier.data, err = f.In(""); err != nil {
				return err
			}
		}
		if f.Packed {
			if earlier.br, err = f.In("br"); err != nil {
				return err
			}
			if earlier.gz, err = f.In("gzip"); err != nil {
				return err
			}
		}
		if err := writeFile(folder, earlier, hostedUncompressed(*f)); err != nil {
			return err
		}
	}
	return nil
}

// Embed puts the site and its kit into the folder that package site embeds. It
// leaves out what a .gz also holds: lab.wasm alone would make the binary 15 MB
// larger.
func (b *Built) Embed(folder string) error {
	root := filepath.Join(folder, "files")
	if err := os.RemoveAll(root); err != nil {
		return err
	}
	for _, f := range b.files.sorted() {
		if hostingOnly[f.Path] {
			continue
		}
		if err := writeFile(root, f, !f.Packed); err != nil {
			return err
		}
	}
	list, err := json.Marshal(b.list())
	if err != nil {
		return err
	}
	kit, err := b.kit.keep()
	if err != nil {
		return err
	}
	if kit, err = gzipTo(gzip.BestCompression)(kit); err != nil {
		return err
	}
	if err := replaceFile(filepath.Join(folder, site.KitName), kit); err != nil {
		return err
	}
	return replaceFile(filepath.Join(folder, site.ListName), list)
}

func writeFile(root string, f *file, plain bool) error {
	name := filepath.Join(root, filepath.FromSlash(f.Path))
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		return err
	}
	if plain {
		data, err := f.plain()
		if err != nil {
			return err
		}
		if err := os.WriteFile(name, data, 0o666); err != nil {
			return err
		}
	}
	if !f.Packed {
		return nil
	}
	for encoding, suffix := range map[string]string{"br": ".br", "gzip": ".gz"} {
		data, err := f.packed(encoding)
		if err != nil {
			return err
		}
		if err := os.WriteFile(name+suffix, data, 0o666); err != nil {
			return err
		}
	}
	return nil
}
