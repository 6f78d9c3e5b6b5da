package cli

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/signinstore"
	"quorumlab/server/workshop/web/handler"
)

const signInTestLife = 24 * time.Hour

func (l ltiCommands) testSignIn() *cobra.Command {
	return l.withURL(&cobra.Command{
		Use: "test-sign-in", Short: "Print a link that explains a single sign-on or a launch from an LMS",
		Long: `test-sign-in prints a link that works for one day. Whoever opens it can sign in
with the identity provider, or launch from an LMS, and see which claims arrived,
what the server concluded, and which setting would change that. The test shows
no tokens, and signs no one in.`,
		Example: "  quorumlab class test-sign-in --data ~/class",
	}, func(cmd *cobra.Command, s *store.Store, base string) error {
		word, err := s.SignIn.NewTicket(cmd.Context(), signinstore.SignInTestTicket, "", signInTestLife)
		if err == nil {
			fmt.Fprintln(cmd.OutOrStdout(), base+handler.SignInTestPath+word)
		}
		return err
	})
}
