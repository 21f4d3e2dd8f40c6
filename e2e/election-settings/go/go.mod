module check

go 1.25

require (
	github.com/hashicorp/raft v1.7.3
	github.com/spf13/pflag v1.0.10
	k8s.io/component-base v0.36.5
)
