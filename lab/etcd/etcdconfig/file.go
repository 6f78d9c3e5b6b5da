package etcdconfig

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.yaml.in/yaml/v2"
)

const clientSection, peerSection = "client-transport-security", "peer-transport-security"

// LoadedFromFile is what etcd logs when it has read a configuration file.
const LoadedFromFile = "loaded server configuration, other configuration command line flags and " +
	"environment variables will be ignored if provided"

// fileKeys maps keys to flags where they differ. A flag whose name maps to "" is not a top-level key.
func fileKeys() map[string]string {
	const client, peer = clientSection + ".", peerSection + "."
	keys := map[string]string{
		client + "allowed-hostname":              "client-cert-allowed-hostname",
		peer + "allowed-hostname":                "peer-cert-allowed-hostname",
		peer + "allowed-cn":                      "peer-cert-allowed-cn",
		peer + "skip-client-san-verification":    "peer-skip-client-san-verification",
		"experimental-snapshot-catch-up-entries": "experimental-snapshot-catchup-entries",
	}
	const shared = "cert-file key-file client-cert-file client-key-file client-cert-auth trusted-ca-file auto-tls"
	for key := range strings.FieldsSeq(shared) {
		keys[client+key], keys[peer+key] = key, "peer-"+key
	}
	for _, name := range append(slices.Collect(maps.Values(keys)), flagsOnly...) {
		keys[name] = ""
	}
	return keys
}

var (
	flagsOnly = strings.Fields(`client-crl-file config-file discovery-cacert discovery-cert discovery-dial-timeout
		discovery-endpoints discovery-fallback discovery-insecure-skip-tls-verify discovery-insecure-transport
		discovery-keepalive-time discovery-keepalive-timeout discovery-key discovery-password discovery-request-timeout
		discovery-token discovery-user peer-crl-file raft-read-timeout raft-write-timeout socket-reuse-address
		socket-reuse-port version`)
	listsInFile = strings.Fields(`cipher-suites client-cert-allowed-hostname log-outputs peer-cert-allowed-cn
		peer-cert-allowed-hostname`)
	// etcd reads these into a second struct, which its error messages name.
	inConfigJSON = strings.Fields(`advertise-client-urls cors feature-gates host-whitelist initial-advertise-peer-urls
		listen-client-http-urls listen-client-urls listen-peer-urls`)
)

// parseFile replaces the given options with those in the configuration file. etcd converts the YAML to JSON and decodes
// that into a struct, so keys are case-insensitive and a value must have the type of its field.
func (c *Config) parseFile(read func(string) ([]byte, error)) error {
	if read == nil {
		return errors.New("--config-file requires a filesystem")
	}
	text, err := read(c.configFile)
	if err != nil {
		return err
	}
	var document any
	if err := yaml.Unmarshal(text, &document); err != nil {
		return fmt.Errorf("error converting YAML to JSON: %w", err)
	}
	clear(c.Given)
	if err := c.parseSection("", document); err != nil {
		return fmt.Errorf("error unmarshaling JSON: while decoding JSON: %w", err)
	}
	top, _ := document.(map[any]any)
	if section, present := top[peerSection]; present && section == nil && c.Version.Minor > 5 {
		return errors.New("invalid " + peerSection)
	}
	return nil
}

// parseSection reads the whole document if name is empty.
func (c *Config) parseSection(name string, value any) (err error) {
	section, isMap := value.(map[any]any)
	switch {
	case value == nil, isMap:
	case name == "":
		return wrongType(jsonKind(value), "value", "embed.configYAML")
	default:
		return wrongType(jsonKind(value), "struct field configYAML.configJSON."+name, "embed.securityConfig")
	}
	values := map[string]any{}
	for key, value := range section {
		values[fmt.Sprint(key)] = value
	}
	renamed, table := fileKeys(), c.table()
	for _, written := range slices.Sorted(maps.Keys(values)) {
		key, value := strings.TrimPrefix(name+"."+strings.ToLower(written), "."), values[written]
		flag, differs := renamed[key]
		if !differs {
			flag = key
		}
		switch i := slices.IndexFunc(table, func(f Flag) bool { return f.Name == flag && f.In(c.Version) }); {
		case key == clientSection, key == peerSection:
			err = c.parseSection(key, value)
		case value == nil:
		case i < 0:
			c.Warnings = append(c.Warnings,
				fmt.Sprintf("ignoring unknown key %s in %s (a real etcd does not log this)", key, c.configFile))
		default:
			err = c.setFromFile(table[i], key, value)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (c *Config) setFromFile(f Flag, key string, value any) error {
	field := "struct field configYAML.Config." + key
	if strings.Contains(key, ".") {
		field = "struct field securityConfig.configJSON." + key
	} else if slices.Contains(inConfigJSON, key) {
		field = "struct field configYAML.configJSON." + key
	}
	text, err := flagSyntax(value, field, f.fileType())
	if text != "" || f.Name == "auto-compaction-mode" { // any other empty string means the default
		c.Given[f.Name] = text
	}
	return err
}

// fileType is the Go type of the field that etcd decodes a flag's key into.
func (f Flag) fileType() string {
	if slices.Contains(listsInFile, f.Name) {
		return "[]string"
	}
	switch f.target.(type) {
	case *bool, *int, *int64, *uint, *uint64, *time.Duration:
		return strings.TrimPrefix(fmt.Sprintf("%T", f.target), "*")
	case *milliseconds:
		return "uint"
	}
	return "string"
}

// flagSyntax converts a YAML value for a field of some type. In a file, a duration is a number of nanoseconds.
func flagSyntax(value any, field, goType string) (string, error) {
	kind, text := jsonKind(value), fmt.Sprint(value)
	switch {
	case kind == goType: // string or bool
		return text, nil
	case kind == "array" && goType == "[]string":
		var items []string
		for _, item := range value.([]any) {
			if text, err := flagSyntax(item, field, "string"); err == nil {
				items = append(items, text)
			} else if item != nil {
				return "", err
			}
		}
		return strings.Join(items, ","), nil
	case kind != "number" || !strings.Contains(goType, "int") && goType != "time.Duration":
		return "", wrongType(kind, field, goType)
	}
	if number, ok := value.(float64); ok && math.Abs(number) < 1e21 { // JSON writes 8e9 as an integer
		text = strconv.FormatFloat(number, 'f', -1, 64)
	}
	number, err := strconv.ParseInt(text, 10, 64)
	if err != nil || number < 0 && goType[0] == 'u' {
		return "", wrongType("number "+text, field, goType)
	} else if goType == "time.Duration" {
		return time.Duration(number).String(), nil
	}
	return text, nil
}

func jsonKind(value any) string {
	switch value.(type) {
	case bool:
		return "bool"
	case int, int64, uint64, float64:
		return "number"
	case []any:
		return "array"
	case map[any]any:
		return "object"
	}
	return "string"
}

func wrongType(kind, target, goType string) error {
	return fmt.Errorf("json: cannot unmarshal %s into Go %s of type %s", kind, target, goType)
}
