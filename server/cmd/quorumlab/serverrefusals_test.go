package main

import (
	"context"
	"errors"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/cli"
)

func TestServerCommandsUseOrRefuseTheirInput(t *testing.T) {
	needSite(t)
	t.Chdir(t.TempDir())
	t.Setenv(cli.DatabaseVariable, "")
	NoError(t, errors.Join(os.WriteFile("file", []byte("text"), 0o600), os.Mkdir("class", 0o700)))
	const (
		serve    = "serve --addr 127.0.0.1:0 "
		database = "postgres://127.0.0.1:1/none"
		add      = "class --data class lti add --issuer https://a.test --client-id one --auth-url https://a.test/auth " +
			"--token-url https://a.test/token --key-set-url https://a.test/keys "
	)
	for _, test := range []struct{ line, want string }{
		{serve + "--retention 30", "--retention requires --data or --database"},
		{serve + "--learner-quota 10", "--learner-quota requires --data or --database"},
		{serve + "--workshop-quota 100", "--workshop-quota requires --data or --database"},
		{serve + "--grading-timeout 1m", "--grading-timeout requires --data or --database"},
		{serve + "--checkpoints new", "--checkpoints requires --data or --database"},
		{serve + "--checkpoint-size 0", "--checkpoint-size requires --data or --database"},
		{serve + "--data new --learner-quota 200 --workshop-quota 100", "--learner-quota cannot exceed --workshop-quota"},
		{serve + "--data new --checkpoints file", "--checkpoints: cannot create the directory file: not a directory"},
		{serve + "--data new --retention 0", "--retention: expected 1 to 36500 days"},
		{serve + "--data=", "--data is empty"},
		{serve + "--database=", "--database is empty"},
		{serve + "--data new --oidc-issuer=", "--oidc-issuer is empty"},
		{serve + "--replays 0", "--replays: expected 1 to"},
		{serve + "--memory 2147483647", "--memory is in MB"},
		{serve + "--proxy 127.0.0.1", "expected a network such as"},
		{serve + "--lab file", "--lab: "},
		{"serve --addr 8080", "--addr: expected HOST:PORT"},
		{"grader --checkpoints file --database " + database, "--checkpoints: cannot create"},
		{"class bakup", `unknown command "bakup"`},
		{"class lti lst", `unknown command "lst"`},
		{"class link --data .", "--data: . has other files, but no class.sqlite"},
		{"class link --data new", "--data: cannot read new: no such file or directory"},
		{"class link --data class --url=", "--url is empty"},
		{"class restore --data new none", "cannot restore none: no such file or directory"},
		{"class add-lab --data class none", "cannot read none: no such file or directory"},
		{"class backup --data class new/backup", "backup: no such file or directory"},
		{"class move --data class --from class --to " + database, "--data has no effect"},
		{"class move --from class --to " + database + " --database " + database, "--database has no effect"},
		{add + "--deployment=", "--deployment is empty"},
		{add + "--name " + strings.Repeat("x", 81), "--name can have at most 80 characters"},
	} {
		ctx, stop := context.WithTimeout(t.Context(), 20*time.Second) // ends a server that has accepted its flags
		cmd := root()
		cmd.SetOut(io.Discard)
		cmd.SetArgs(strings.Fields(test.line))
		if err := cmd.ExecuteContext(ctx); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got %v, want %q", test.line, err, test.want)
		}
		stop()
	}
	if _, err := os.Stat("new"); err == nil {
		t.Error("a refused command has created its directory")
	}
}
