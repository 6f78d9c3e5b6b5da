package kubeadm

import (
	"cmp"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
)

const certsSecret = "kubeadm-certs"

// certsReaders let nodes that join read it.
const certsReaders = `{"kind":"Role","apiVersion":"rbac.authorization.k8s.io/v1","metadata":{"name":"kubeadm:kubeadm-certs","namespace":"kube-system"},"rules":[{"apiGroups":[""],"resourceNames":["kubeadm-certs"],"resources":["secrets"],"verbs":["get"]}]}
{"kind":"RoleBinding","apiVersion":"rbac.authorization.k8s.io/v1","metadata":{"name":"kubeadm:kubeadm-certs","namespace":"kube-system"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"kubeadm:kubeadm-certs"},"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"Group","name":"system:bootstrappers:kubeadm:default-node-token"}]}
`

// sharedFile is a file that all control plane nodes have in common, with its key in the Secret.
type sharedFile struct{ key, path string }

func (s *setup) shared() (files []sharedFile) {
	names := "ca.crt ca.key front-proxy-ca.crt front-proxy-ca.key sa.key sa.pub"
	if !s.outside() {
		names += " etcd/ca.crt etcd/ca.key"
	}
	for _, name := range strings.Fields(names) {
		files = append(files, sharedFile{strings.ReplaceAll(name, "/", "-"), path.Join(s.pki(), name)})
	}
	etcd := s.externalEtcdFiles()
	files = append(files, sharedFile{"external-etcd-ca.crt", etcd.TrustedCA},
		sharedFile{"external-etcd.crt", etcd.Cert}, sharedFile{"external-etcd.key", etcd.Key})
	return slices.DeleteFunc(files, func(f sharedFile) bool { return f.path == "" })
}

// limitLifetime makes a bootstrap token that expires in two hours the owner of the Secret.
func (s *setup) limitLifetime(a *server, secret object.Object) error {
	const description = "Proxy for managing TTL for the kubeadm-certs secret"
	token, err := a.Create(s.Ctx, secrets, secretOf(newToken(), description, nil, nil, s.Now().Add(2*time.Hour)))
	owner := object.Map{"apiVersion": "v1", "kind": "Secret", "name": token.Name(), "uid": token.UID(), "controller": true}
	secret.Set(object.List{owner}, "metadata", "ownerReferences")
	return err
}

// sealer encrypts with a certificate key: AES-256-GCM, as kubeadm does.
func sealer(key string) (cipher.AEAD, error) {
	b, err := hex.DecodeString(key)
	if err != nil {
		return nil, fmt.Errorf("error decoding certificate key: %w", err)
	}
	if len(b) != 32 {
		return nil, fmt.Errorf("certificate key is not an AES key of size 32 bytes: it has %d", len(b))
	}
	block, err := aes.NewCipher(b)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCM(block)
}

// uploadCerts puts what control planes share into the cluster, for two hours and encrypted.
func (s *setup) uploadCerts() error {
	if !s.yes("upload-certs") {
		s.say("[upload-certs] Skipping phase. Please see --upload-certs")
		return nil
	}
	key := cmp.Or(s.text("certificate-key"), s.own.Text("certificateKey"), newKey())
	s.own["certificateKey"] = key
	seal, err := sealer(key)
	if err != nil {
		return err
	}
	a, err := s.admin()
	if err != nil {
		return err
	}
	defer a.close()
	data := object.Map{}
	for _, file := range s.shared() {
		text, err := s.read(file.path)
		if errors.Is(err, fs.ErrNotExist) { // such as the key of an external CA
			data[file.key] = ""
			continue
		}
		if err != nil {
			return fmt.Errorf("error uploading certs: %w", err)
		}
		nonce := make([]byte, seal.NonceSize())
		_, _ = rand.Read(nonce) // it never fails
		data[file.key] = base64.StdEncoding.EncodeToString(seal.Seal(nonce, nonce, text, nil))
	}
	s.say("[upload-certs] Storing the certificates in Secret %q in the %q Namespace", certsSecret, system)
	o := fresh(secrets, system, certsSecret)
	o["type"], o["data"] = "Opaque", data
	if err := s.limitLifetime(a, o); err != nil {
		return fmt.Errorf("error uploading certs: error creating token: %w", err)
	}
	if err := a.put(s.Ctx, secrets, o); err != nil {
		return fmt.Errorf("error uploading certs: %w", err)
	}
	if err := a.putLines(s.Ctx, certsReaders); err != nil {
		return fmt.Errorf("error uploading certs: %w", err)
	}
	if !s.yes("skip-certificate-key-print") {
		s.say("[upload-certs] Using certificate key:\n%s", key)
	}
	return nil
}

// downloadCerts gets them on another machine.
func (s *setup) downloadCerts(a *server, key string) error {
	s.say("[download-certs] Downloading the certificates in Secret %q in the %q Namespace", certsSecret, system)
	o, err := a.Get(s.Ctx, secrets, system, certsSecret)
	if object.IsReason(err, "NotFound") {
		return fmt.Errorf("error downloading certs: error downloading the secret: Secret %q was not found in the %q Namespace. This Secret might have expired. Please, run `kubeadm init phase upload-certs --upload-certs` on a control plane to generate a new one", certsSecret, system)
	}
	if err != nil {
		return fmt.Errorf("error downloading certs: error downloading the secret: %w", err)
	}
	seal, err := sealer(key)
	if err != nil {
		return fmt.Errorf("error downloading certs: %w", err)
	}
	s.say("[download-certs] Saving the certificates to the folder: %q", s.pki())
	for _, file := range s.shared() {
		if o.At("data", file.key) == "" {
			continue
		}
		text, err := base64.StdEncoding.DecodeString(o.Text("data", file.key))
		if err != nil || len(text) < seal.NonceSize() {
			return fmt.Errorf("error downloading certs: the Secret does not include the required certificate or key - name: %s, path: %s", file.key, file.path)
		}
		n := seal.NonceSize()
		if text, err = seal.Open(nil, text[:n], text[n:], nil); err != nil {
			return errors.New("error downloading certs: error decoding secret data with provided key: cipher: message authentication failed")
		}
		if err := s.write(file.path, text); err != nil {
			return err
		}
	}
	return nil
}
