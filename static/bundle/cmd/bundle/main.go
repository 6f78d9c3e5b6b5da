// Command bundle turns TypeScript entry files into JavaScript for Node, one
// file each: bundle --out DIR FILE.ts… With --script FILE.ts, it prints that file as a script for `node --eval`.
package main

import (
	"flag"
	"fmt"
	"log"
	"os"
	"strings"

	"quorumlab/static/bundle"
)

func main() {
	out := flag.String("out", "", "the directory to write to")
	external := flag.String("external", "playwright-core", "packages to leave out, separated by commas")
	script := flag.String("script", "", "the file to print as a script, instead")
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "usage: bundle --out DIR [--external NAME,…] FILE.ts…")
		flag.PrintDefaults()
	}
	flag.Parse()
	if *script != "" {
		text, err := bundle.NodeScript(*script)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Print(text)
		return
	}
	if *out == "" || flag.NArg() == 0 {
		flag.Usage()
		os.Exit(2)
	}
	if err := bundle.Node(*out, flag.Args(), strings.Split(*external, ",")...); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
