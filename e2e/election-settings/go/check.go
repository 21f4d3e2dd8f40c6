// Prints, as JSON, the values that hashicorp/raft and the Kubernetes components parse from the generated settings.
package main

import (
	"encoding/json"
	"os"
	"strings"

	"github.com/hashicorp/raft"
	"github.com/spf13/pflag"
	"k8s.io/component-base/config"
	"k8s.io/component-base/config/options"
)

func main() {
	settings := raftSettings()
	settings.LocalID = "1"
	must(raft.ValidateConfig(settings))

	lease := &config.LeaderElectionConfiguration{}
	flags := pflag.NewFlagSet("component", pflag.ContinueOnError)
	options.BindLeaderElectionFlags(lease, flags)
	text, err := os.ReadFile("flags")
	must(err)
	must(flags.Parse(strings.Fields(string(text))))

	must(json.NewEncoder(os.Stdout).Encode(map[string]map[string]float64{
		"hashicorp-raft": {
			"HeartbeatTimeout":   float64(settings.HeartbeatTimeout.Milliseconds()),
			"ElectionTimeout":    float64(settings.ElectionTimeout.Milliseconds()),
			"LeaderLeaseTimeout": float64(settings.LeaderLeaseTimeout.Milliseconds()),
		},
		"kubernetes-lease": {
			"leader-elect-lease-duration": lease.LeaseDuration.Seconds(),
			"leader-elect-renew-deadline": lease.RenewDeadline.Seconds(),
			"leader-elect-retry-period":   lease.RetryPeriod.Seconds(),
		},
	}))
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
