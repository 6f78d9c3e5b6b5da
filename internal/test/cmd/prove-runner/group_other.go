//go:build !unix

package main

import "os/exec"

func runWithChildren(cmd *exec.Cmd) error { return cmd.Run() }
