package web

import (
	"cmp"
	"net/http"
	"strconv"
	"strings"

	"quorumlab/server/internal/workshop"
)

const suggestedCertificateScore = 80

func (c *call) showCertificateSettings() error {
	w := c.workshop
	return c.renderInWorkshop(http.StatusOK, "certificates", view{
		"Score": cmp.Or(w.CertificateScore, suggestedCertificateScore), "Withheld": w.HasExam() && w.ExamWithheld(),
	})
}

func (c *call) saveCertificateSettings() error {
	score, err := strconv.Atoi(strings.TrimSpace(c.FormValue("score")))
	if c.FormValue("enabled") != "1" {
		score = 0
	} else if err != nil || score < 1 || score > 100 {
		return workshop.ErrCertificateScore
	}
	return c.saved(c.Store.Grades.SetCertificateScore(c.ctx(), c.workshop, score), "/certificates")
}
