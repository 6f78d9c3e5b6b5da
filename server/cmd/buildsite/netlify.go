package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"
)

// This file stops a production build on Netlify that would take a lab away from learners. A saved or shared run
// opens only in the lab that made it, and a site has only its own lab and those of releases.

// replaceVariable names the lab that the owner agrees to remove, or is "any". Naming one keeps later labs protected,
// even if the owner forgets the variable.
const replaceVariable = "QUORUMLAB_REPLACE_LAB"

// firstVariable names the lab of a first deployment, which may go to a site that cannot be read yet. It has no effect
// on a build of another lab, so it does no harm if the owner forgets it.
const firstVariable = "QUORUMLAB_FIRST_LAB"

const (
	timeout         = 30 * time.Second
	maxPageBytes    = 4 << 20
	shortHashLength = 10 // as in a lab's file name
)

// labFile matches a lab's address in a page of any release.
var labFile = regexp.MustCompile(`\blab-([0-9a-f]{10})\.wasm`)

// checkPublishedLabs returns an error with instructions if the site at siteURL has a lab that is not in labs, which are the
// SHA-256 hashes of the new site's, starting with its own. A site that cannot be read is an error too. getenv reads
// Netlify's build variables. The note says why the build may continue.
func checkPublishedLabs(ctx context.Context, siteURL string, labs []string, getenv func(string) string) (note string, err error) {
	if deployContext := getenv("CONTEXT"); deployContext != "" && deployContext != "production" {
		return "not a production build, so the published lab stays", nil
	}
	replace := strings.Fields(getenv(replaceVariable))
	if slices.Contains(replace, "any") {
		return "warning: " + replaceVariable + " is any, so learners' saved runs may no longer open", nil
	}
	published, status, err := publishedLabs(ctx, siteURL)
	if status == http.StatusNotFound {
		return "no lab is published at " + siteURL + " yet", nil
	}
	if err != nil {
		// Only the owner can tell a new domain from a published site that is down. Netlify's variables cannot, because
		// its cache can be cleared or expire.
		own := labs[0][:shortHashLength]
		if strings.TrimSpace(getenv(firstVariable)) == own {
			return "the site cannot be read, but " + firstVariable + " names this lab as that of the first deployment", nil
		}
		return "", fmt.Errorf(unreadable, siteURL, err, firstVariable, own, replaceVariable)
	}
	lost := slices.DeleteFunc(published, func(short string) bool {
		return slices.ContainsFunc(labs, func(lab string) bool { return strings.HasPrefix(lab, short) })
	})
	if len(lost) == 0 {
		return "this build has every lab that is published at " + siteURL, nil
	}
	names := strings.Join(lost, " ")
	if slices.ContainsFunc(lost, func(short string) bool { return !slices.Contains(replace, short) }) {
		return "", fmt.Errorf(stranding, siteURL, names, replaceVariable)
	}
	return "warning: removing the lab " + names + ", as " + replaceVariable + " allows", nil
}

const unreadable = `cannot tell which lab is published at %s: %w
Nothing was deployed, because learners might lose the runs that they saved or shared.

If the site has been deployed before, retry the deployment when the site responds.

If this is its first deployment, set the environment variable %s to "%s" in the project's
settings, and retry the deployment. The variable applies only to this lab, so you can leave it set.

If the site is private, set %s to "any" instead, and run "make keep" before each update yourself`

const stranding = `this build lacks the lab %[2]s, which is published at %[1]s.
Learners could no longer open the runs that they saved or shared with it. The published site is unchanged.

To keep those runs, find the commit of the published deploy on Netlify's Deploys page, and run in a clone:

    make keep COMMIT=THAT_COMMIT
    git add server/released
    git commit -m "Keep the published lab"
    git push

To replace the lab anyway, set the environment variable %[3]s to "%[2]s" in the project's
settings, and retry the deployment. Learners keep their progress either way`

// publishedLabs returns the short hashes of the labs that a site offers. status is 0 if there was no response.
func publishedLabs(ctx context.Context, siteURL string) (labs []string, status int, err error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, siteURL+"/lab/", nil)
	if err != nil {
		return nil, 0, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, 0, err
	}
	defer response.Body.Close()
	status = response.StatusCode
	if status != http.StatusOK {
		return nil, status, fmt.Errorf("/lab/ responded with status %d", status)
	}
	page, err := io.ReadAll(io.LimitReader(response.Body, maxPageBytes))
	if err != nil {
		return nil, status, err
	}
	for _, match := range labFile.FindAllSubmatch(page, -1) {
		labs = append(labs, string(match[1]))
	}
	if labs == nil {
		return nil, status, fmt.Errorf("%s/lab/ is not a page of Quorum Lab", siteURL)
	}
	slices.Sort(labs)
	return slices.Compact(labs), status, nil
}
