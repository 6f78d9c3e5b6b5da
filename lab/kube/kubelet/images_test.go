package kubelet

import (
	"strings"
	"testing"
)

func TestUnavailable(t *testing.T) {
	for _, c := range []struct{ images, reason string }{
		{"nginx nginx:latest nginx:1.27 nginx:1.27.3-alpine nginx:1.27-alpine3.20 nginx:stable-alpine docker.io/library/nginx:1 busybox:1.28 busybox:1.36.1-uclibc redis:8 redis:7.2-bookworm " +
			"ubuntu:24.04 debian:12-slim python:3.12-slim mysql:8.0 postgres:16-alpine hello-world httpd:2.4.62 node:22-alpine openjdk:17-jdk-slim", ""},
		{"registry.k8s.io/etcd:3.6.6-0 registry.k8s.io/kube-apiserver:v1.35.12 registry.k8s.io/coredns/coredns:v1.13.1 registry.k8s.io/pause:3.10.1 registry.k8s.io/e2e-test-images/agnhost:2.53", ""},
		{"ghcr.io/example/cart:2.4 my-registry.example:5000/team/app:dev bitnami/nginx someone/app:whatever nginx@sha256:" + strings.Repeat("a", 64), ""},
		{"nginx:1.161 nginx:1.91 nginx:1.99.9 nginx:latestt nginx:doesnotexist nginx:v1.27 nginxx nginx-nope:1.27 redis:alpnie busybox:1.370 httpd:24 foo", "ErrImagePull"},
		{"registry.k8s.io/etcd:3.6.600 registry.k8s.io/etcd:v3.6.6-0 registry.k8s.io/kube-apiserver:1.35.12 registry.k8s.io/kube-apiserver:v1.53.1", "ErrImagePull"},
		{"nginx:: Nginx nginx:1.27: nginx:a/b -nginx nginx@1.27", "InvalidImageName"},
	} {
		for _, image := range strings.Fields(c.images) {
			if reason, why := unavailable(image); reason != c.reason || (why == "") != (reason == "") {
				t.Errorf("%s: %q (%s), want %q", image, reason, why, c.reason)
			}
		}
	}
}
