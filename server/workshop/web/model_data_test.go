package web_test

import (
	"slices"
	"strings"
	"time"

	. "quorumlab/internal/test/workshoptest"
)

// erase replaces a person by a new one with the same name, who inherits only a roster entry and its used attempts.
func (m *model) erase(p *modelPerson) {
	if !p.signedIn() || len(m.group(p)) > 1 || m.IntN(2) == 0 {
		return
	}
	onRoster := len(Column(m.T, m.Store, "SELECT id FROM learners WHERE id = ? AND key <> ''", p.id)) > 0
	p.device.Learner = p.id
	p.device.Do(303, "POST /my/delete", "")
	fresh := &modelPerson{name: p.name, runs: map[string]*Run{}}
	ids := Column(m.T, m.Store, "SELECT id FROM learners WHERE name = ?", p.name)
	if onRoster != (len(ids) == 1) {
		m.T.Fatalf("%s, on the roster: %v, has %d entries after erasing their data", p.name, onRoster, len(ids))
	} else if onRoster {
		fresh.id, fresh.until, fresh.erasedAttempts = ids[0], p.until, p.erasedAttempts+len(p.attempts)
		m.happened["erase-attempts"] += fresh.erasedAttempts
	}
	p.deleted, m.people[slices.Index(m.people, p)] = true, fresh
}

// copyWorkshop copies the workshop into the summer. The later checks show that the original is unchanged.
func (m *model) copyWorkshop() {
	zone, err := time.LoadLocation("America/New_York")
	NoError(m.T, err)
	id := strings.Split(m.Staff("/copy", "title=Copy&day=2030-07-08&zone="+zone.String()), "/")[3]
	copied, err := m.Store.Records.WorkshopByID(m.T.Context(), id)
	NoError(m.T, err)
	want := "2030-07-08 " + m.due.In(zone).Format(time.TimeOnly)
	if got := copied.Due.In(zone).Format(time.DateTime); !m.due.IsZero() && got != want {
		m.T.Errorf("the copy is due on %s, want %s", got, want)
	}
	if copied.Learners != 0 || copied.State(m.Now) != "" || !copied.ExamPaused.IsZero() {
		m.T.Errorf("the copy has the state of the original: %+v", copied)
	}
	m.happened["copy"]++
}

// backUp saves the database and the model. After a restore, browsers resend the work that the server has lost.
func (m *model) backUp() {
	restoreRows, saved := Snapshot(m.T, m.Store), *m
	saved.people, saved.devices = slices.Clone(m.people), slices.Clone(m.devices)
	people, devices, cookies := map[*modelPerson]modelPerson{}, map[*modelDevice]modelDevice{}, map[*Client]string{}
	for _, p := range m.people {
		was := *p
		was.deliveries, was.attempts, was.decided = slices.Clone(p.deliveries), slices.Clone(p.attempts), slices.Clone(p.decided)
		people[p] = was
	}
	for _, device := range m.devices {
		devices[device] = modelDevice{device.Client, device.user, device.offline, slices.Clone(device.queue)}
		cookies[device.Client] = device.Cookie
	}
	m.restore = func() {
		restoreRows()
		*m = saved
		m.Restart()
		for device, was := range devices {
			*device = was
			device.Cookie = cookies[device.Client]
		}
		for _, p := range m.people {
			lost := p.deliveries[len(people[p].deliveries):]
			*p = people[p]
			p.runs = map[string]*Run{}
			for _, d := range lost {
				known := slices.ContainsFunc(p.attempts, func(a modelAttempt) bool { return a.id == d.attempt })
				if d.decision = ""; p.device != nil && (d.attempt == "" || known) {
					p.device.queue = append(p.device.queue, d)
					m.happened["resend"]++
				}
			}
		}
	}
}
