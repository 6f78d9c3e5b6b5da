package etcdctl

import (
	"fmt"
	"regexp"
	"sync"

	"quorumlab/lab/etcd/tool"
)

// words of a line that a command reads: in double quotes, in single quotes, or
// neither. A quote that nothing closes is passed over.
var wordPattern = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`"(?:[^"\\]|\\.)*"|'[^']*'|[^'"\s]\S*`)
})

// argify splits a line as the real one does.
func argify(line string) ([]string, error) {
	args := wordPattern().FindAllString(line, -1)
	for i, word := range args {
		switch word[0] {
		case '\'':
			args[i] = word[1 : len(word)-1]
		case '"':
			if _, err := fmt.Sscanf(word, "%q", &args[i]); err != nil {
				return nil, &tool.Exit{Code: tool.ExitInvalidInput, Err: err}
			}
		}
	}
	return args, nil
}
