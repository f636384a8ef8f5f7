// Command kubelet-oracle records what the real kubelet does with the Pods of a scenario. See ../README.md.
package main

import (
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/klog/v2"
)

const usage = "usage: kubelet-oracle run [--trace] [--runs N] [--longer DURATION] [--jitter 0..99] [--real-time] [--log LEVEL] SCENARIO.yaml"

// A kubelet that is younger than a probe's period delays that probe at random, so it starts well before time zero.
const warmUp = 31 * time.Second

func main() {
	flags := flag.NewFlagSet("run", flag.ExitOnError)
	flags.Bool("trace", true, "has no effect; the command line is that of rollscope")
	runs := flags.Int("runs", 1, "number of runs; an empty line separates their traces")
	longer := flags.Duration("longer", 0, "how long to go on after until")
	realTime := flags.Bool("real-time", false, "use the wall clock")
	jitter := flags.Int64("jitter", -1, "fix the jitter of waits, from 0 (shortest) to 99 (longest)")
	level := flags.String("log", "", "show the kubelet's log at this level")
	if len(os.Args) < 3 || os.Args[1] != "run" || flags.Parse(os.Args[2:]) != nil || flags.NArg() != 1 {
		fmt.Fprintln(os.Stderr, usage)
		os.Exit(2)
	}
	sc, err := readScenario(flags.Arg(0))
	exitOn(err)
	if !isConfined() {
		for i := range *runs {
			if i > 0 {
				fmt.Println()
			}
			exitOn(runConfined())
		}
		return
	}
	exitOn(enterRoot())
	setUpLog(*level)
	if *jitter >= 0 {
		fixJitter(min(*jitter, 99))
	}
	run := func() {
		exitOn(play(sc, *longer, os.Stdout))
		os.Exit(0) // a kubelet cannot be stopped
	}
	if *realTime {
		run()
	}
	// Virtual time stands still while a goroutine waits for a channel that was made outside the bubble.
	wait.NeverStop = nil
	os.Args = os.Args[:1]
	bubble := testing.InternalTest{Name: "kubelet", F: func(t *testing.T) { synctest.Test(t, func(*testing.T) { run() }) }}
	testing.Main(func(string, string) (bool, error) { return true, nil }, []testing.InternalTest{bubble}, nil, nil)
}

// play runs a scenario once. The kubelet starts at a random time, so its periodic loops have another phase in each run.
func play(sc *scenario, longer time.Duration, out io.Writer) error {
	zero := time.Now().Add(warmUp + time.Minute).Truncate(time.Second)
	time.Sleep(rand.N(time.Minute))
	trace := &trace{zero: zero, out: out, last: map[string]string{}}
	store, err := newStore(trace)
	if err != nil {
		return err
	}
	runtime := newRuntime(sc.Cluster.Images)
	if err := startKubelet(store.client, runtime, trace); err != nil {
		return err
	}
	for _, step := range sc.Steps {
		time.Sleep(time.Until(zero.Add(step.At)))
		switch {
		case step.Inject != nil:
			runtime.setImage(step.Inject.Image, step.Inject.Becomes)
		case step.Run != "":
			err = store.kubectl(step.Run)
		default:
			err = store.apply(step.Apply)
		}
		if err != nil {
			return fmt.Errorf("step at %s: %w", step.At, err)
		}
	}
	time.Sleep(time.Until(zero.Add(sc.Until + longer)))
	return nil
}

func setUpLog(level string) {
	// The second handler limits its rate by the wall clock, which virtual time never reaches.
	utilruntime.ErrorHandlers = utilruntime.ErrorHandlers[:1]
	if level == "" {
		klog.SetLoggerWithOptions(logr.Discard(), klog.ContextualLogger(true))
		return
	}
	flags := flag.NewFlagSet("klog", flag.ExitOnError)
	klog.InitFlags(flags)
	exitOn(flags.Set("v", level))
}

func exitOn(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "kubelet-oracle:", err)
		os.Exit(1)
	}
}
