module check

go 1.25

require (
	github.com/cenkalti/backoff/v5 v5.0.3
	github.com/hashicorp/go-retryablehttp v0.7.8
	go.temporal.io/sdk v1.53.0
	google.golang.org/grpc v1.85.0
	google.golang.org/protobuf v1.36.11
	istio.io/api v1.31.4
	k8s.io/api v0.36.5
	sigs.k8s.io/gateway-api v1.4.0
	sigs.k8s.io/yaml v1.6.0
)
