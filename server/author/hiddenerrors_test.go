package author

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/course/content"
)

func TestFind(t *testing.T) {
	for script, want := range map[string][]int{
		"etcdutl snapshot restore a.db 2>/dev/null":    {1},
		"etcdctl put get 1 &> /dev/null":               {1},
		"mv a b > /dev/null 2>&1":                      {1},
		"mv a b >& /dev/null":                          {1},
		"mv a b 2>&-":                                  {1},
		"mv a b 2>&1 | tail -n 1":                      {1},
		"mv a b |& sort | grep x":                      {1},
		"$UNKNOWN 2>> /dev/null":                       {1},
		"exec 2> /dev/null":                            {1},
		"sed -Ei s/a/b/ f 2> /dev/null":                {1},
		"curl -sd {} m1/v3/kv/put 2> /dev/null":        {1},
		"for i in 1; do\nrm a; rm b\ndone 2>/dev/null": {3},
		"{ ls; x=$(rm a); } 2> /dev/null":              {1},
		"f() { f; rm a; }\n\nf 2> /dev/null":           {3},
		"f() { rm a 2> /dev/null; }\n\nf":              {1},
		"sudo -u etcd timeout 5 rm a 2> /dev/null":     {1},
		"ssh a 'ls; rm a' 2> /dev/null":                {1},
		"ls\nssh $a \"ls\nrm $b 2> /dev/null\"":        {3},
		"ssh a 'A=1 rm a 2> /dev/null'":                {1},
		"bash -ec 'rm a 2> /dev/null'":                 {1},
		"ssh a sudo bash <<E\nrm a 2>&-\nE":            {2},
		"cat > job <<'E'\n#!/bin/sh\nrm a 2>&-\nE":     {3},
		"cat > job.sh <<'E'\nrm a 2>&-\nE":             {2},

		"mv a b > /dev/null":                             nil,
		"mv a b 2>&1 > /dev/null":                        nil,
		"mv a b >> log 2>&1":                             nil,
		"mv a b | tail -n 1":                             nil,
		"mv a b 2>&1 | sudo tee log":                     nil,
		"out=$(mv a b 2>&1)":                             nil,
		"ls $(mv a b) 2> /dev/null":                      nil,
		"echo 'rm a 2> /dev/null'":                       nil,
		"cat > notes <<E\nrm a 2>&-\nE":                  nil,
		"etcdctl --endpoints $e -w json get a 2>&-":      nil,
		"f() { ls; }\n\nf 2> /dev/null":                  nil,
		"ssh -p 22 a sudo A=1 timeout 5 /bin/ls 2>&-":    nil,
		"until kubectl get nodes; do sleep 1; done 2>&-": nil,
		"> file; sudo; ssh; bash -c":                     nil,
		"if unfinished":                                  nil,
	} {
		var blocks []content.Block
		line := 1
		for block := range strings.SplitAfterSeq(script, "\n\n") {
			blocks = append(blocks, content.Block{Lang: "sh", Text: block, Line: line})
			line += strings.Count(block, "\n")
		}
		var got []int
		for _, problem := range FindHiddenErrors("x.md", blocks) {
			got = append(got, problem.Line)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%q: got warnings in lines %v, want %v", script, got, want)
		}
	}
}

func TestBuiltInLessonsHideNoErrors(t *testing.T) {
	lessons, err := content.Load(content.Embedded())
	if err != nil {
		t.Fatal(err)
	}
	for _, lesson := range lessons {
		for _, problem := range FindHiddenErrors(lesson.File, lesson.Code) {
			t.Error(problem)
		}
	}
}
