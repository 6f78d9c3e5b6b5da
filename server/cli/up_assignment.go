package cli

import "strings"

// assignment returns the command that sets NAME=VALUE in the user's shell. On Windows that is PowerShell, unless a
// POSIX shell such as Git Bash has set $SHELL.
func assignment(variable, goos, shell string) string {
	name, value, _ := strings.Cut(variable, "=")
	if goos == "windows" && shell == "" {
		return "$env:" + name + " = '" + strings.ReplaceAll(value, "'", "''") + "'"
	}
	if strings.ContainsAny(value, " \t\\'\"`$&|;<>()") { // such as the path of a certificate
		value = "'" + strings.ReplaceAll(value, "'", `'\''`) + "'"
	}
	return "export " + name + "=" + value
}
