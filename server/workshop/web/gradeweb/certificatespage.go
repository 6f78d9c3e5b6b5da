package gradeweb

import (
	"cmp"
	"net/http"
	"strconv"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

const suggestedCertificateScore = 80

func ShowCertificateSettings(c *handler.Call) error {
	w := c.Workshop
	return c.RenderInWorkshop(http.StatusOK, "certificates", handler.View{
		"Score": cmp.Or(w.CertificateScore, suggestedCertificateScore), "Withheld": w.HasExam() && w.ExamWithheld(),
	})
}

func SaveCertificateSettings(c *handler.Call) error {
	score, err := strconv.Atoi(strings.TrimSpace(c.FormValue("score")))
	if c.FormValue("enabled") != "1" {
		score = 0
	} else if err != nil || score < 1 || score > 100 {
		return workshop.ErrCertificateScore
	}
	return c.Saved(c.Store.Grades.SetCertificateScore(c.Ctx(), c.Workshop, score), "/certificates")
}
