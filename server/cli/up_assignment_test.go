package cli

import "testing"

func TestAssignmentSuitsTheShell(t *testing.T) {
	const endpoints, key = "A=http://127.0.0.1:1,http://127.0.0.1:2", `A=C:\Users\O'Neil B\key.pem`
	for _, test := range []struct{ variable, goos, shell, want string }{
		{endpoints, "linux", "", "export " + endpoints},
		{endpoints, "darwin", "/bin/zsh", "export " + endpoints},
		{endpoints, "windows", "", "$env:A = 'http://127.0.0.1:1,http://127.0.0.1:2'"},
		{key, "windows", "", `$env:A = 'C:\Users\O''Neil B\key.pem'`},
		{key, "windows", "/usr/bin/bash", `export A='C:\Users\O'\''Neil B\key.pem'`},
	} {
		if got := assignment(test.variable, test.goos, test.shell); got != test.want {
			t.Errorf("%+v: got %s", test, got)
		}
	}
}
