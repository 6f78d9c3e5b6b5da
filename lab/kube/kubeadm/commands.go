package kubeadm

import (
	"cmp"
	"strings"
)

// many is a number of arguments that nobody reaches.
const many = 1 << 10

// action is what a command of help.txt does.
type action struct {
	run  func(*tool, []string) error
	args int // the most that it takes
}

// actionOf returns the zero action for a command that only groups others. A phase has the action of its workflow.
func actionOf(path string) action {
	workflow, _, _ := strings.Cut(path, " phase ")
	if name, found := strings.CutPrefix(path, "certs renew "); found && name != "all" {
		return action{run: renewing(name)}
	}
	return actions[workflow]
}

var actions = map[string]action{
	"certs certificate-key":         {run: certificateKey},
	"certs check-expiration":        {run: checkExpiration},
	"certs generate-csr":            {run: requests},
	"certs renew all":               {run: renewing()},
	"completion":                    {completion, many},
	"config images list":            {run: imagesList},
	"config images pull":            {run: imagesPull},
	"config migrate":                {run: migrate},
	"config print init-defaults":    {run: printInit},
	"config print join-defaults":    {run: showing(joinDefaults)},
	"config print reset-defaults":   {run: showing(resetDefaults)},
	"config print upgrade-defaults": {run: showing(upgradeDefaults)},
	"config validate":               {run: validate},
	"init":                          {run: setUp},
	"join":                          {join, 1},
	"kubeconfig user":               {run: addUser},
	"reset":                         {reset, many},
	"token create":                  {tokenCreate, many},
	"token delete":                  {tokenDelete, many},
	"token generate":                {run: tokenGenerate},
	"token list":                    {run: tokenList},
	"upgrade apply":                 {upgradeApply, 1},
	"upgrade diff":                  {upgradeDiff, 1},
	"upgrade node":                  {run: upgradeNode},
	"upgrade plan":                  {upgradePlan, 1},
	"version":                       {run: version},
}

// unsimulated are the flags that are accepted with a notice, each with the only command for which that holds, if any.
// A test requires a case for every other flag.
var unsimulated = map[string]string{
	"allow-experimental-api":           "",
	"allow-experimental-upgrades":      "",
	"allow-missing-template-keys":      "upgrade plan",
	"allow-release-candidate-upgrades": "",
	"config":                           "token create",
	"cri-socket":                       "",
	"feature-gates":                    "",
	"output":                           "upgrade plan",
	"rootfs":                           "",
	"show-managed-fields":              "",
	"v":                                "",
	"vmodule":                          "",
}

func isSimulated(path, flag string) bool {
	only, listed := unsimulated[flag]
	return !listed || cmp.Or(only, path) != path
}
