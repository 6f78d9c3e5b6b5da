package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/remote"
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/signinstore"
)

const registrationLinkLife = 7 * 24 * time.Hour

// ltiCommands are the subcommands of `class lti`.
type ltiCommands struct {
	with func(storeCommand) func(*cobra.Command, []string) error
	// publicURL returns the value of --url, or else the URL of the server that started last.
	publicURL func(cmd *cobra.Command, s *store.Store, flag string) (string, error)
}

func (l ltiCommands) command() *cobra.Command {
	cmd := &cobra.Command{
		Use: "lti", Short: "Register learning management systems with LTI 1.3",
		Long: `lti manages the learning management systems (LMS) whose courses can use this
server. You can run it while the server is running. See docs/host/lms-setup.md in the
repository.`,
		Example: "  quorumlab class lti link --data ~/class\n  quorumlab class lti list --data ~/class",
		Args:    NoArgs,
		RunE:    showHelp,
	}
	cmd.AddCommand(l.link(), l.config(), l.add(), l.set(), l.list(), l.remove(), l.rotateKey())
	return cmd
}

// withURL adds --url to a command that prints the server's addresses.
func (l ltiCommands) withURL(cmd *cobra.Command, do func(cmd *cobra.Command, s *store.Store, base string) error) *cobra.Command {
	flag := cmd.Flags().String("url", "", "public `URL` of the server (default: its URL when it last started)")
	cmd.Args = NoArgs
	cmd.RunE = l.with(func(cmd *cobra.Command, s *store.Store, _ []string) error {
		base, err := l.publicURL(cmd, s, *flag)
		if err != nil {
			return err
		} else if err := remote.CheckURL(base); err != nil {
			return fmt.Errorf("an LMS requires TLS: %w. Start the server with its public --url", err)
		}
		return do(cmd, s, base)
	})
	return cmd
}

func (l ltiCommands) link() *cobra.Command {
	return l.withURL(&cobra.Command{
		Use: "link", Short: "Print a link with which an LMS administrator registers the server",
		Long:    "link prints a URL for dynamic registration. It works once, and expires after\nseven days.",
		Example: "  quorumlab class lti link --data ~/class",
	}, func(cmd *cobra.Command, s *store.Store, base string) error {
		word, err := s.SignIn.NewTicket(cmd.Context(), signinstore.RegistrationTicket, "", registrationLinkLife)
		if err == nil {
			fmt.Fprintln(cmd.OutOrStdout(), base+lti.RegisterPath+word)
		}
		return err
	})
}

func (l ltiCommands) config() *cobra.Command {
	return l.withURL(&cobra.Command{
		Use: "config", Short: "Print the values for registering the server by hand",
		Example: "  quorumlab class lti config --data ~/class",
	}, func(cmd *cobra.Command, s *store.Store, base string) error {
		keys, err := s.LTI.LTIKeys(cmd.Context())
		if err != nil {
			return err
		}
		asJWK, asPEM, err := keys.Pasteable()
		if err != nil {
			return err
		}
		fmt.Fprintf(cmd.OutOrStdout(), `Tool URL and redirect URI: %s
Login URL:                 %s
Deep Linking URL:          %s
Key set URL:               %s
Custom parameter:          %s
Sections, in Canvas:       %s
Groups, in Moodle:         %s

If the LMS cannot reach the key set, paste the current key in one of these forms:

%s

%s`, base+lti.LaunchPath, base+lti.LoginPath, base+lti.DeepLinkPath, base+lti.KeySetPath, lti.HistorySetting,
			lti.CanvasSectionsSetting, lti.MoodleSectionsSetting, asJWK, asPEM)
		return nil
	})
}

// platformFlags adds the flags of add and set. The function that it returns applies those that were given.
func platformFlags(cmd *cobra.Command) func(*lti.Platform) {
	flags := cmd.Flags()
	flags.String("name", "", "`NAME` of the LMS for its users (default: the host of --auth-url)")
	flags.String("client-id", "", "the client `ID` that the LMS has given this server")
	flags.String("auth-url", "", "`URL` of the authorization endpoint of the LMS")
	flags.String("token-url", "", "`URL` of the access token endpoint of the LMS")
	flags.String("key-set-url", "", "`URL` of the public keys of the LMS")
	flags.String("audience", "", "`AUDIENCE` of access token requests (default: --token-url)")
	AllowEmpty(flags, "name", "audience")
	allowed := flags.StringSlice("deployment", nil, "accept launches from the deployment with this `ID`")
	cmd.PreRunE = func(*cobra.Command, []string) error {
		// Without a deployment, a registration would accept that of the first launch.
		isBlank := func(id string) bool { return strings.TrimSpace(id) == "" }
		if flags.Changed("deployment") && (len(*allowed) == 0 || slices.ContainsFunc(*allowed, isBlank)) {
			return errors.New("--deployment is empty: give it a value, or omit it")
		}
		if utf8.RuneCountInString(flags.Lookup("name").Value.String()) > workshop.MaxName {
			return fmt.Errorf("--name can have at most %d characters", workshop.MaxName)
		}
		return nil
	}
	return func(p *lti.Platform) {
		for name, field := range map[string]*string{
			"name": &p.Name, "client-id": &p.ClientID, "auth-url": &p.AuthURL, "token-url": &p.TokenURL,
			"key-set-url": &p.KeySetURL, "audience": &p.Audience,
		} {
			if flags.Changed(name) {
				*field = strings.TrimSpace(flags.Lookup(name).Value.String())
			}
		}
		p.Name = cmp.Or(workshop.FitName(p.Name, workshop.MaxName), p.Host())
		for _, id := range *allowed {
			if id = strings.TrimSpace(id); !slices.Contains(p.Deployments, id) {
				p.Deployments = append(p.Deployments, id)
			}
		}
	}
}

func (l ltiCommands) add() *cobra.Command {
	cmd := &cobra.Command{
		Use: "add", Short: "Register an LMS by hand", Args: NoArgs,
		Long: `add registers an LMS with the values that it shows after you have entered those of
"quorumlab class lti config". Without --deployment, the first launch sets the
deployment, and any other is refused.`,
		Example: `  quorumlab class lti add --data ~/class --issuer https://moodle.example.edu \
    --client-id CLIENT_ID --deployment 1 \
    --auth-url https://moodle.example.edu/mod/lti/auth.php \
    --token-url https://moodle.example.edu/mod/lti/token.php \
    --key-set-url https://moodle.example.edu/mod/lti/certs.php`,
	}
	issuer := cmd.Flags().String("issuer", "", "the issuer `URL` of the LMS, also called its platform ID")
	apply := platformFlags(cmd)
	for _, name := range []string{"issuer", "client-id", "auth-url", "token-url", "key-set-url"} {
		_ = cmd.MarkFlagRequired(name) // it fails only for an unknown flag
	}
	cmd.RunE = l.with(func(cmd *cobra.Command, s *store.Store, _ []string) error {
		p := &lti.Platform{Issuer: strings.TrimSpace(*issuer)}
		apply(p)
		return savePlatform(cmd, s, p)
	})
	return cmd
}

func (l ltiCommands) set() *cobra.Command {
	cmd := &cobra.Command{
		Use: "set ID", Short: "Change a registration, or its deployments", Args: cobra.ExactArgs(1),
		Example: "  quorumlab class lti set --data ~/class k3x7m2qa --deployment 2",
	}
	apply := platformFlags(cmd)
	refused := cmd.Flags().StringSlice("remove-deployment", nil, "refuse launches from the deployment with this `ID`")
	cmd.RunE = l.with(func(cmd *cobra.Command, s *store.Store, args []string) error {
		p, err := s.LTI.Platform(cmd.Context(), args[0])
		if err != nil {
			return unknownPlatform(err, args[0])
		}
		apply(p)
		for _, id := range *refused {
			i := slices.Index(p.Deployments, id)
			if i < 0 || len(p.Deployments) == 1 { // without any, the next launch would set one
				return fmt.Errorf("--remove-deployment %q: it must be one of several; the registration has %q", id,
					p.Deployments)
			}
			p.Deployments = slices.Delete(p.Deployments, i, i+1)
		}
		return savePlatform(cmd, s, p)
	})
	return cmd
}

func unknownPlatform(err error, id string) error {
	if errors.Is(err, workshop.ErrNone) {
		return fmt.Errorf("no registration has the ID %q; see `quorumlab class lti list`", id)
	}
	return err
}

func savePlatform(cmd *cobra.Command, s *store.Store, p *lti.Platform) error {
	if err := s.LTI.SavePlatform(cmd.Context(), p, ""); err != nil {
		return err
	}
	printPlatform(cmd, p)
	return nil
}

// printPlatform quotes what an LMS has supplied, so that a terminal obeys none of it.
func printPlatform(cmd *cobra.Command, p *lti.Platform) {
	deployments := fmt.Sprintf("%q", p.Deployments)
	if len(p.Deployments) == 0 {
		deployments = "set by the first launch"
	}
	fmt.Fprintf(cmd.OutOrStdout(), `%s %q
  issuer       %q
  client ID    %q
  deployments  %s
  auth URL     %q
  token URL    %q
  key set URL  %q
  audience     %q
`, p.ID, p.Name, p.Issuer, p.ClientID, deployments, p.AuthURL, p.TokenURL, p.KeySetURL, cmp.Or(p.Audience, p.TokenURL))
}

func (l ltiCommands) list() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List the registrations", Args: NoArgs, Example: "  quorumlab class lti list --data ~/class",
		RunE: l.with(func(cmd *cobra.Command, s *store.Store, _ []string) error {
			all, err := s.LTI.Platforms(cmd.Context())
			for _, p := range all {
				printPlatform(cmd, p)
			}
			if err == nil && len(all) == 0 {
				fmt.Fprintln(cmd.ErrOrStderr(), "no LMS is registered; see `quorumlab class lti link`")
			}
			return err
		}),
	}
}

func (l ltiCommands) remove() *cobra.Command {
	return &cobra.Command{
		Use: "remove ID", Short: "Remove a registration, and disconnect its courses", Args: cobra.ExactArgs(1),
		Long: `remove refuses further launches from an LMS, and stops sending grades to it.
Workshops, people and their work stay. If you register the LMS again and
instructors connect their courses again, everyone finds their work.`,
		Example: "  quorumlab class lti remove --data ~/class k3x7m2qa",
		RunE: l.with(func(cmd *cobra.Command, s *store.Store, args []string) error {
			if err := s.LTI.RemovePlatform(cmd.Context(), args[0]); err != nil {
				return unknownPlatform(err, args[0])
			}
			fmt.Fprintln(cmd.ErrOrStderr(), "removed", args[0])
			return nil
		}),
	}
}

func (l ltiCommands) rotateKey() *cobra.Command {
	return &cobra.Command{
		Use: "rotate-key", Short: "Sign with the next key", Args: NoArgs,
		Long: `rotate-key starts to sign with the next key, which the key set already has. The
key set keeps the previous key until the next rotation. If you pasted the key
into an LMS, paste the new one from "quorumlab class lti config".`,
		Example: "  quorumlab class lti rotate-key --data ~/class",
		RunE: l.with(func(cmd *cobra.Command, s *store.Store, _ []string) error {
			if err := s.LTI.RotateLTIKeys(cmd.Context()); err != nil {
				return err
			}
			fmt.Fprintln(cmd.ErrOrStderr(), "rotated the signing key")
			return nil
		}),
	}
}
