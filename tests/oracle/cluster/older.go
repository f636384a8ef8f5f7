//go:build before1.36

package main

import (
	"context"
	"errors"
	"time"
)

// kubeScheduler is not there in older releases: scenarios with capacity need 1.36 or later.
type kubeScheduler struct{}

func startKubeScheduler(context.Context, *scheduler) error {
	return errors.New("nodes with capacity need 1.36 or later")
}

func (*kubeScheduler) run() bool                  { return false }
func (*kubeScheduler) nextDue() (time.Time, bool) { return time.Time{}, false }
